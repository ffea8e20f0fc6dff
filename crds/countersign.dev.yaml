# Generated from the pydantic models by `countersign crds`; do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: approvalrequests.countersign.dev
  labels:
    app.kubernetes.io/version: 0.13.0
spec:
  group: countersign.dev
  scope: Namespaced
  names:
    kind: ApprovalRequest
    listKind: ApprovalRequestList
    plural: approvalrequests
    singular: approvalrequest
    shortNames:
    - approvals
    - approval
    categories:
    - countersign
  versions:
  - name: v1alpha1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        description: A proposed change to the cluster, which the operator executes once after it is approved.
        x-kubernetes-validations:
        - message: This request has been decided, so spec.signatures can no longer be changed.
          rule: '(has(oldSelf.status) && has(oldSelf.status.phase) ? oldSelf.status.phase : ''Pending'')
            == ''Pending'' || (has(self.spec.signatures) ? self.spec.signatures : []) == (has(oldSelf.spec.signatures)
            ? oldSelf.spec.signatures : [])'
        - message: This request has finished, so it can no longer be canceled.
          rule: '(has(oldSelf.status) && has(oldSelf.status.phase) ? oldSelf.status.phase : ''Pending'')
            in [''Pending'', ''Approved'', ''Executing''] || self.spec.cancelled == oldSelf.spec.cancelled'
        - message: This request has not finished, so it cannot be reviewed yet.
          rule: '!((has(oldSelf.status) && has(oldSelf.status.phase) ? oldSelf.status.phase : ''Pending'')
            in [''Pending'', ''Approved'', ''Executing'']) || has(oldSelf.spec.review) || !has(self.spec.review)'
        - message: 'A decision is final: the phase cannot be removed.'
          rule: '!(has(oldSelf.status) && has(oldSelf.status.phase)) || (has(self.status) && has(self.status.phase))'
        properties:
          apiVersion:
            type: string
            description: countersign.dev/v1alpha1.
          kind:
            type: string
            description: ApprovalRequest.
          metadata:
            type: object
          spec:
            type: object
            description: The proposed change. Later you can only approve, deny, cancel or review it, or
              end a hold.
            x-kubernetes-validations:
            - message: Set exactly one of action, operation and steps.
              rule: oldSelf.hasValue() || ([has(self.action), has(self.operation), has(self.steps)].exists_one(each,
                each))
              optionalOldSelf: true
            - message: A hold that was ended cannot be resumed; create a new request.
              rule: '!has(oldSelf.holdEnded) || has(self.holdEnded)'
            - message: A review cannot be removed.
              rule: '!has(oldSelf.review) || has(self.review)'
            - messageExpression: '''spec.'' + (has(self.action) != has(oldSelf.action) ? ''action'' :
                has(self.operation) != has(oldSelf.operation) ? ''operation'' : has(self.steps) != has(oldSelf.steps)
                ? ''steps'' : has(self.leftOut) != has(oldSelf.leftOut) ? ''leftOut'' : has(self.rollbackOnFailure)
                != has(oldSelf.rollbackOnFailure) ? ''rollbackOnFailure'' : has(self.observeFor) != has(oldSelf.observeFor)
                ? ''observeFor'' : has(self.hold) != has(oldSelf.hold) ? ''hold'' : has(self.description)
                != has(oldSelf.description) ? ''description'' : has(self.links) != has(oldSelf.links)
                ? ''links'' : has(self.notPasswords) != has(oldSelf.notPasswords) ? ''notPasswords'' :
                has(self.incident) != has(oldSelf.incident) ? ''incident'' : has(self.playbook) != has(oldSelf.playbook)
                ? ''playbook'' : has(self.undoes) != has(oldSelf.undoes) ? ''undoes'' : has(self.requestedBy)
                != has(oldSelf.requestedBy) ? ''requestedBy'' : has(self.author) != has(oldSelf.author)
                ? ''author'' : has(self.requesterGroups) != has(oldSelf.requesterGroups) ? ''requesterGroups''
                : has(self.submittedBy) != has(oldSelf.submittedBy) ? ''submittedBy'' : has(self.riskLevel)
                != has(oldSelf.riskLevel) ? ''riskLevel'' : has(self.confidence) != has(oldSelf.confidence)
                ? ''confidence'' : has(self.requiredSignatures) != has(oldSelf.requiredSignatures) ? ''requiredSignatures''
                : has(self.blastRadius) != has(oldSelf.blastRadius) ? ''blastRadius'' : has(self.expiresAfter)
                != has(oldSelf.expiresAfter) ? ''expiresAfter'' : has(self.notBefore) != has(oldSelf.notBefore)
                ? ''notBefore'' : '''') + '' cannot be changed after creation; create a new request.'''
              rule: '!(has(self.action) != has(oldSelf.action) || has(self.operation) != has(oldSelf.operation)
                || has(self.steps) != has(oldSelf.steps) || has(self.leftOut) != has(oldSelf.leftOut)
                || has(self.rollbackOnFailure) != has(oldSelf.rollbackOnFailure) || has(self.observeFor)
                != has(oldSelf.observeFor) || has(self.hold) != has(oldSelf.hold) || has(self.description)
                != has(oldSelf.description) || has(self.links) != has(oldSelf.links) || has(self.notPasswords)
                != has(oldSelf.notPasswords) || has(self.incident) != has(oldSelf.incident) || has(self.playbook)
                != has(oldSelf.playbook) || has(self.undoes) != has(oldSelf.undoes) || has(self.requestedBy)
                != has(oldSelf.requestedBy) || has(self.author) != has(oldSelf.author) || has(self.requesterGroups)
                != has(oldSelf.requesterGroups) || has(self.submittedBy) != has(oldSelf.submittedBy) ||
                has(self.riskLevel) != has(oldSelf.riskLevel) || has(self.confidence) != has(oldSelf.confidence)
                || has(self.requiredSignatures) != has(oldSelf.requiredSignatures) || has(self.blastRadius)
                != has(oldSelf.blastRadius) || has(self.expiresAfter) != has(oldSelf.expiresAfter) ||
                has(self.notBefore) != has(oldSelf.notBefore))'
            properties:
              action:
                type: string
                description: The change, as a kubectl command or a plain sentence, for example 'kubectl
                  rollout restart deployment/web'. The operator parses it into an operation and never
                  passes it to a shell. It can also have checks, like an entry of steps. Set exactly one
                  of action, operation and steps.
                maxLength: 4096
                x-kubernetes-validations:
                - message: 'A line cannot begin like the status in kubectl describe (Status:, Phase: or
                    Events:); put such a name in quotes. Control characters are not allowed either.'
                  rule: oldSelf.hasValue() || (!self.matches('[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'))
                  optionalOldSelf: true
                - message: 'A line cannot begin like the status in kubectl describe (Status:, Phase: or
                    Events:); put such a name in quotes. Control characters are not allowed either.'
                  rule: oldSelf.hasValue() || (!self.matches('\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'))
                  optionalOldSelf: true
                - message: spec.action cannot be changed after creation; create a new request.
                  rule: self == oldSelf
              operation:
                type: object
                description: The change in structured form, which is recommended for programs. Set exactly
                  one of action, operation and steps.
                x-kubernetes-validations:
                - message: Specify exactly one of target and targets (neither for Apply, whose manifest
                    names its objects).
                  rule: 'oldSelf.hasValue() || (self.type in [''Apply''] ? !has(self.target) && !has(self.targets)
                    : has(self.target) != has(self.targets))'
                  optionalOldSelf: true
                - message: 'apply is only valid with type Apply: {type: Apply, …, apply: {manifest: ''{apiVersion:
                    v1, kind: ConfigMap, metadata: {name: web}, data: {color: blue}}''}}.'
                  rule: oldSelf.hasValue() || ((self.type == 'Apply') == has(self.apply))
                  optionalOldSelf: true
                - message: syncApplication is only valid with type SyncApplication.
                  rule: oldSelf.hasValue() || (!has(self.syncApplication) || self.type == 'SyncApplication')
                  optionalOldSelf: true
                - message: rollbackApplication is only valid with type RollbackApplication.
                  rule: oldSelf.hasValue() || (!has(self.rollbackApplication) || self.type == 'RollbackApplication')
                  optionalOldSelf: true
                - message: promoteArgoRollout is only valid with type PromoteArgoRollout.
                  rule: oldSelf.hasValue() || (!has(self.promoteArgoRollout) || self.type == 'PromoteArgoRollout')
                  optionalOldSelf: true
                - message: deletePod is only valid with type DeletePod.
                  rule: oldSelf.hasValue() || (!has(self.deletePod) || self.type == 'DeletePod')
                  optionalOldSelf: true
                - message: deleteResource is only valid with type DeleteResource.
                  rule: oldSelf.hasValue() || (!has(self.deleteResource) || self.type == 'DeleteResource')
                  optionalOldSelf: true
                - message: drainNode is only valid with type DrainNode.
                  rule: oldSelf.hasValue() || (!has(self.drainNode) || self.type == 'DrainNode')
                  optionalOldSelf: true
                - message: evictPod is only valid with type EvictPod.
                  rule: oldSelf.hasValue() || (!has(self.evictPod) || self.type == 'EvictPod')
                  optionalOldSelf: true
                - message: 'exec is only valid with type Exec: {type: Exec, …, exec: {command: [date]}}.'
                  rule: oldSelf.hasValue() || ((self.type == 'Exec') == has(self.exec))
                  optionalOldSelf: true
                - message: reconcileFlux is only valid with type ReconcileFlux.
                  rule: oldSelf.hasValue() || (!has(self.reconcileFlux) || self.type == 'ReconcileFlux')
                  optionalOldSelf: true
                - message: 'label is only valid with type Label: {type: Label, …, label: {set: {tier:
                    web}}}.'
                  rule: oldSelf.hasValue() || ((self.type == 'Label') == has(self.label))
                  optionalOldSelf: true
                - message: 'annotate is only valid with type Annotate: {type: Annotate, …, annotate: {set:
                    {note: text}}}.'
                  rule: oldSelf.hasValue() || ((self.type == 'Annotate') == has(self.annotate))
                  optionalOldSelf: true
                - message: 'patch is only valid with type Patch: {type: Patch, …, patch: {patch: ''{"data":
                    {"color": "blue"}}''}}.'
                  rule: oldSelf.hasValue() || ((self.type == 'Patch') == has(self.patch))
                  optionalOldSelf: true
                - message: rollbackRollout is only valid with type RollbackRollout.
                  rule: oldSelf.hasValue() || (!has(self.rollbackRollout) || self.type == 'RollbackRollout')
                  optionalOldSelf: true
                - message: runJob is only valid with type RunJob.
                  rule: oldSelf.hasValue() || (!has(self.runJob) || self.type == 'RunJob')
                  optionalOldSelf: true
                - message: 'scale is only valid with type Scale: {type: Scale, …, scale: {replicas: 3}}.'
                  rule: oldSelf.hasValue() || ((self.type == 'Scale') == has(self.scale))
                  optionalOldSelf: true
                - message: 'setBounds is only valid with type SetBounds: {type: SetBounds, …, setBounds:
                    {minReplicas: 2, maxReplicas: 10}}.'
                  rule: oldSelf.hasValue() || ((self.type == 'SetBounds') == has(self.setBounds))
                  optionalOldSelf: true
                - message: 'setEnv is only valid with type SetEnv: {type: SetEnv, …, setEnv: {set: {NAME:
                    value}}}.'
                  rule: oldSelf.hasValue() || ((self.type == 'SetEnv') == has(self.setEnv))
                  optionalOldSelf: true
                - message: 'setImage is only valid with type SetImage: {type: SetImage, …, setImage: {images:
                    [{container: web, image: ''web:2''}]}}.'
                  rule: oldSelf.hasValue() || ((self.type == 'SetImage') == has(self.setImage))
                  optionalOldSelf: true
                - message: 'setResources is only valid with type SetResources: {type: SetResources, …,
                    setResources: {limits: {memory: 1Gi}}}.'
                  rule: oldSelf.hasValue() || ((self.type == 'SetResources') == has(self.setResources))
                  optionalOldSelf: true
                - message: 'taintNode is only valid with type TaintNode: {type: TaintNode, …, taintNode:
                    {add: [{key: dedicated, effect: NoSchedule}]}}.'
                  rule: oldSelf.hasValue() || ((self.type == 'TaintNode') == has(self.taintNode))
                  optionalOldSelf: true
                - message: AbortArgoRollout and PromoteArgoRollout and RestartArgoRollout and RetryArgoRollout
                    work on Rollout.argoproj.io only.
                  rule: oldSelf.hasValue() || (!(self.type in ['AbortArgoRollout', 'PromoteArgoRollout',
                    'RestartArgoRollout', 'RetryArgoRollout']) || ((!has(self.target) || (has(self.target.apiVersion)
                    && self.target.kind + '.' + self.target.apiVersion.split('/')[0] in ['Rollout.argoproj.io']))
                    && (!has(self.targets) || self.targets.all(each, (has(each.apiVersion) && each.kind
                    + '.' + each.apiVersion.split('/')[0] in ['Rollout.argoproj.io'])))))
                  optionalOldSelf: true
                - message: CordonNode and DrainNode and TaintNode and UncordonNode work on Node only.
                  rule: oldSelf.hasValue() || (!(self.type in ['CordonNode', 'DrainNode', 'TaintNode',
                    'UncordonNode']) || ((!has(self.target) || (self.target.kind in ['Node'] && (!has(self.target.apiVersion)
                    || self.target.apiVersion in ['apps/v1', 'autoscaling/v2', 'batch/v1', 'v1']))) &&
                    (!has(self.targets) || self.targets.all(each, (each.kind in ['Node'] && (!has(each.apiVersion)
                    || each.apiVersion in ['apps/v1', 'autoscaling/v2', 'batch/v1', 'v1']))))))
                  optionalOldSelf: true
                - message: DeletePod and EvictPod and Exec work on Pod only.
                  rule: oldSelf.hasValue() || (!(self.type in ['DeletePod', 'EvictPod', 'Exec']) || ((!has(self.target)
                    || (self.target.kind in ['Pod'] && (!has(self.target.apiVersion) || self.target.apiVersion
                    in ['apps/v1', 'autoscaling/v2', 'batch/v1', 'v1']))) && (!has(self.targets) || self.targets.all(each,
                    (each.kind in ['Pod'] && (!has(each.apiVersion) || each.apiVersion in ['apps/v1',
                    'autoscaling/v2', 'batch/v1', 'v1']))))))
                  optionalOldSelf: true
                - message: PauseRollout and ResumeRollout work on Deployment only.
                  rule: oldSelf.hasValue() || (!(self.type in ['PauseRollout', 'ResumeRollout']) || ((!has(self.target)
                    || (self.target.kind in ['Deployment'] && (!has(self.target.apiVersion) || self.target.apiVersion
                    in ['apps/v1', 'autoscaling/v2', 'batch/v1', 'v1']))) && (!has(self.targets) || self.targets.all(each,
                    (each.kind in ['Deployment'] && (!has(each.apiVersion) || each.apiVersion in ['apps/v1',
                    'autoscaling/v2', 'batch/v1', 'v1']))))))
                  optionalOldSelf: true
                - message: ReconcileFlux and ResumeFlux and SuspendFlux work on Kustomization.kustomize.toolkit.fluxcd.io,
                    HelmRelease.helm.toolkit.fluxcd.io, GitRepository.source.toolkit.fluxcd.io, OCIRepository.source.toolkit.fluxcd.io,
                    HelmRepository.source.toolkit.fluxcd.io, HelmChart.source.toolkit.fluxcd.io, Bucket.source.toolkit.fluxcd.io,
                    ImageRepository.image.toolkit.fluxcd.io, ImageUpdateAutomation.image.toolkit.fluxcd.io
                    only.
                  rule: oldSelf.hasValue() || (!(self.type in ['ReconcileFlux', 'ResumeFlux', 'SuspendFlux'])
                    || ((!has(self.target) || (has(self.target.apiVersion) && self.target.kind + '.' +
                    self.target.apiVersion.split('/')[0] in ['Kustomization.kustomize.toolkit.fluxcd.io',
                    'HelmRelease.helm.toolkit.fluxcd.io', 'GitRepository.source.toolkit.fluxcd.io', 'OCIRepository.source.toolkit.fluxcd.io',
                    'HelmRepository.source.toolkit.fluxcd.io', 'HelmChart.source.toolkit.fluxcd.io', 'Bucket.source.toolkit.fluxcd.io',
                    'ImageRepository.image.toolkit.fluxcd.io', 'ImageUpdateAutomation.image.toolkit.fluxcd.io']))
                    && (!has(self.targets) || self.targets.all(each, (has(each.apiVersion) && each.kind
                    + '.' + each.apiVersion.split('/')[0] in ['Kustomization.kustomize.toolkit.fluxcd.io',
                    'HelmRelease.helm.toolkit.fluxcd.io', 'GitRepository.source.toolkit.fluxcd.io', 'OCIRepository.source.toolkit.fluxcd.io',
                    'HelmRepository.source.toolkit.fluxcd.io', 'HelmChart.source.toolkit.fluxcd.io', 'Bucket.source.toolkit.fluxcd.io',
                    'ImageRepository.image.toolkit.fluxcd.io', 'ImageUpdateAutomation.image.toolkit.fluxcd.io'])))))
                  optionalOldSelf: true
                - message: RestartRollout and RollbackRollout work on Deployment, StatefulSet, DaemonSet
                    only.
                  rule: oldSelf.hasValue() || (!(self.type in ['RestartRollout', 'RollbackRollout']) ||
                    ((!has(self.target) || (self.target.kind in ['Deployment', 'StatefulSet', 'DaemonSet']
                    && (!has(self.target.apiVersion) || self.target.apiVersion in ['apps/v1', 'autoscaling/v2',
                    'batch/v1', 'v1']))) && (!has(self.targets) || self.targets.all(each, (each.kind in
                    ['Deployment', 'StatefulSet', 'DaemonSet'] && (!has(each.apiVersion) || each.apiVersion
                    in ['apps/v1', 'autoscaling/v2', 'batch/v1', 'v1']))))))
                  optionalOldSelf: true
                - message: RollbackApplication and SyncApplication work on Application.argoproj.io only.
                  rule: oldSelf.hasValue() || (!(self.type in ['RollbackApplication', 'SyncApplication'])
                    || ((!has(self.target) || (has(self.target.apiVersion) && self.target.kind + '.' +
                    self.target.apiVersion.split('/')[0] in ['Application.argoproj.io'])) && (!has(self.targets)
                    || self.targets.all(each, (has(each.apiVersion) && each.kind + '.' + each.apiVersion.split('/')[0]
                    in ['Application.argoproj.io'])))))
                  optionalOldSelf: true
                - message: RunJob works on CronJob only.
                  rule: oldSelf.hasValue() || (!(self.type in ['RunJob']) || ((!has(self.target) || (self.target.kind
                    in ['CronJob'] && (!has(self.target.apiVersion) || self.target.apiVersion in ['apps/v1',
                    'autoscaling/v2', 'batch/v1', 'v1']))) && (!has(self.targets) || self.targets.all(each,
                    (each.kind in ['CronJob'] && (!has(each.apiVersion) || each.apiVersion in ['apps/v1',
                    'autoscaling/v2', 'batch/v1', 'v1']))))))
                  optionalOldSelf: true
                - message: Scale works on Deployment, StatefulSet, ReplicaSet and custom kinds (with their
                    apiVersion) only.
                  rule: oldSelf.hasValue() || (!(self.type in ['Scale']) || ((!has(self.target) || (self.target.kind
                    in ['Deployment', 'StatefulSet', 'ReplicaSet'] || !(!has(self.target.apiVersion) ||
                    self.target.apiVersion in ['apps/v1', 'autoscaling/v2', 'batch/v1', 'v1']))) && (!has(self.targets)
                    || self.targets.all(each, (each.kind in ['Deployment', 'StatefulSet', 'ReplicaSet']
                    || !(!has(each.apiVersion) || each.apiVersion in ['apps/v1', 'autoscaling/v2', 'batch/v1',
                    'v1']))))))
                  optionalOldSelf: true
                - message: SetBounds works on HorizontalPodAutoscaler only.
                  rule: oldSelf.hasValue() || (!(self.type in ['SetBounds']) || ((!has(self.target) ||
                    (self.target.kind in ['HorizontalPodAutoscaler'] && (!has(self.target.apiVersion)
                    || self.target.apiVersion in ['apps/v1', 'autoscaling/v2', 'batch/v1', 'v1']))) &&
                    (!has(self.targets) || self.targets.all(each, (each.kind in ['HorizontalPodAutoscaler']
                    && (!has(each.apiVersion) || each.apiVersion in ['apps/v1', 'autoscaling/v2', 'batch/v1',
                    'v1']))))))
                  optionalOldSelf: true
                - message: SetEnv and SetResources work on Deployment, StatefulSet, DaemonSet, ReplicaSet,
                    CronJob only.
                  rule: oldSelf.hasValue() || (!(self.type in ['SetEnv', 'SetResources']) || ((!has(self.target)
                    || (self.target.kind in ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'CronJob']
                    && (!has(self.target.apiVersion) || self.target.apiVersion in ['apps/v1', 'autoscaling/v2',
                    'batch/v1', 'v1']))) && (!has(self.targets) || self.targets.all(each, (each.kind in
                    ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'CronJob'] && (!has(each.apiVersion)
                    || each.apiVersion in ['apps/v1', 'autoscaling/v2', 'batch/v1', 'v1']))))))
                  optionalOldSelf: true
                - message: SetImage works on Deployment, StatefulSet, DaemonSet, ReplicaSet, Pod, CronJob
                    only.
                  rule: oldSelf.hasValue() || (!(self.type in ['SetImage']) || ((!has(self.target) ||
                    (self.target.kind in ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'Pod',
                    'CronJob'] && (!has(self.target.apiVersion) || self.target.apiVersion in ['apps/v1',
                    'autoscaling/v2', 'batch/v1', 'v1']))) && (!has(self.targets) || self.targets.all(each,
                    (each.kind in ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'Pod', 'CronJob']
                    && (!has(each.apiVersion) || each.apiVersion in ['apps/v1', 'autoscaling/v2', 'batch/v1',
                    'v1']))))))
                  optionalOldSelf: true
                - message: Specify the name of the object. Placeholders are allowed only in playbooks.
                  rule: oldSelf.hasValue() || (!(has(self.target) && has(self.target.name) && self.target.name.startsWith('$'))
                    && !(has(self.targets) && self.targets.exists(each, has(each.name) && each.name.startsWith('$'))))
                  optionalOldSelf: true
                - message: spec.operation cannot be changed after creation; create a new request.
                  rule: self == oldSelf
                properties:
                  type:
                    type: string
                    description: The type of operation.
                    enum:
                    - AbortArgoRollout
                    - Annotate
                    - Apply
                    - CordonNode
                    - DeletePod
                    - DeleteResource
                    - DrainNode
                    - EvictPod
                    - Exec
                    - Label
                    - Patch
                    - PauseRollout
                    - PromoteArgoRollout
                    - ReconcileFlux
                    - RestartArgoRollout
                    - RestartRollout
                    - ResumeFlux
                    - ResumeRollout
                    - RetryArgoRollout
                    - RollbackApplication
                    - RollbackRollout
                    - RunJob
                    - Scale
                    - SetBounds
                    - SetEnv
                    - SetImage
                    - SetResources
                    - SuspendFlux
                    - SyncApplication
                    - TaintNode
                    - UncordonNode
                  target:
                    type: object
                    description: The object to operate on.
                    x-kubernetes-validations:
                    - message: Specify exactly one of name and selector.
                      rule: oldSelf.hasValue() || (has(self.name) != has(self.selector))
                      optionalOldSelf: true
                    - message: A name must consist of lowercase letters, digits, hyphens and dots.
                      rule: oldSelf.hasValue() || (!has(self.name) || self.kind in ['Role', 'RoleBinding',
                        'ClusterRole', 'ClusterRoleBinding'] || self.name.startsWith('$') || self.name.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'))
                      optionalOldSelf: true
                    properties:
                      apiVersion:
                        type: string
                        description: API version of the object, for example apps/v1. Required for kinds
                          that are not built into Kubernetes.
                        pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                        maxLength: 128
                      kind:
                        type: string
                        description: Kind of the object, for example Deployment.
                        pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                        minLength: 1
                        maxLength: 63
                      name:
                        type: string
                        description: Name of the object. In a playbook, $(LABEL) is replaced by the value
                          of that alert label.
                        pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                        minLength: 1
                        maxLength: 253
                      selector:
                        type: string
                        description: Label selector, for example app=web,tier!=db. Selects the objects
                          that match when the plan is made. Mutually exclusive with name.
                        minLength: 1
                        maxLength: 1024
                      namespace:
                        type: string
                        description: Namespace of the object. Defaults to the namespace of the request.
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                        minLength: 1
                        maxLength: 63
                    required:
                    - kind
                  targets:
                    type: array
                    description: Multiple objects to operate on, in order. Mutually exclusive with target.
                    maxItems: 16
                    items:
                      type: object
                      description: The object to operate on, identified by name, or the objects that match
                        a label selector.
                      x-kubernetes-validations:
                      - message: Specify exactly one of name and selector.
                        rule: has(self.name) != has(self.selector)
                      - message: A name must consist of lowercase letters, digits, hyphens and dots.
                        rule: '!has(self.name) || self.kind in [''Role'', ''RoleBinding'', ''ClusterRole'',
                          ''ClusterRoleBinding''] || self.name.startsWith(''$'') || self.name.matches(''^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'')'
                      properties:
                        apiVersion:
                          type: string
                          description: API version of the object, for example apps/v1. Required for kinds
                            that are not built into Kubernetes.
                          pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                          maxLength: 128
                        kind:
                          type: string
                          description: Kind of the object, for example Deployment.
                          pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                          minLength: 1
                          maxLength: 63
                        name:
                          type: string
                          description: Name of the object. In a playbook, $(LABEL) is replaced by the
                            value of that alert label.
                          pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                          minLength: 1
                          maxLength: 253
                        selector:
                          type: string
                          description: Label selector, for example app=web,tier!=db. Selects the objects
                            that match when the plan is made. Mutually exclusive with name.
                          minLength: 1
                          maxLength: 1024
                        namespace:
                          type: string
                          description: Namespace of the object. Defaults to the namespace of the request.
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          minLength: 1
                          maxLength: 63
                      required:
                      - kind
                  annotate:
                    type: object
                    description: Parameters of Annotate.
                    properties:
                      set:
                        type: object
                        description: Annotations to set, with their new values.
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          maxLength: 4096
                          x-kubernetes-validations:
                          - message: A line cannot begin like a field of kubectl describe (Status:); put
                              such a name in quotes. Control characters are not allowed either.
                            rule: '!self.matches(''[^\\n\\t\\P{Cc}]'')'
                          - message: A line cannot begin like a field of kubectl describe (Status:); put
                              such a name in quotes. Control characters are not allowed either.
                            rule: '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')'
                      remove:
                        type: array
                        description: Keys of the annotations to remove.
                        maxItems: 32
                        items:
                          type: string
                          pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                          maxLength: 317
                      overwrite:
                        type: boolean
                        description: Allow overwriting an annotation that already has a different value.
                        default: false
                  apply:
                    type: object
                    description: Parameters of Apply.
                    properties:
                      manifest:
                        type: string
                        description: The objects to apply, as YAML or JSON. Separate multiple documents
                          with ---.
                        minLength: 2
                        maxLength: 65536
                        x-kubernetes-validations:
                        - message: 'A line cannot begin like the status in kubectl describe (Status:,
                            Phase: or Events:); put such a name in quotes. Control characters are not
                            allowed either.'
                          rule: oldSelf.hasValue() || (!self.matches('[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'))
                          optionalOldSelf: true
                        - message: 'A line cannot begin like the status in kubectl describe (Status:,
                            Phase: or Events:); put such a name in quotes. Control characters are not
                            allowed either.'
                          rule: oldSelf.hasValue() || (!self.matches('\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'))
                          optionalOldSelf: true
                      forceConflicts:
                        type: boolean
                        description: Take ownership of fields that are owned by other field managers.
                          Those of kubectl, Helm, Argo CD and Flux are taken without it.
                        default: false
                      clientSide:
                        type: boolean
                        description: 'Apply like kubectl apply: remove the fields that the previously
                          applied manifest had and this one lacks. Has no effect on Secrets.'
                      replacesHelm:
                        type: boolean
                        description: With clientSide, also remove what only Helm owns in spec and data.
                      release:
                        type: string
                        description: With clientSide, label the objects as those of this release. An object
                          that has no such label yet loses what only Helm owns.
                        pattern: ^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$
                        maxLength: 63
                      createOnly:
                        type: boolean
                        description: 'Like kubectl create: reject the request if an object exists.'
                    required:
                    - manifest
                  deletePod:
                    type: object
                    description: Parameters of DeletePod.
                    properties:
                      gracePeriodSeconds:
                        type: integer
                        description: Time in seconds that each pod is given to terminate gracefully. Defaults
                          to the pod's own grace period.
                        minimum: 0
                        maximum: 86400
                      force:
                        type: boolean
                        description: Remove the pod from the API immediately, without waiting for the
                          kubelet to confirm that it has terminated.
                        default: false
                  deleteResource:
                    type: object
                    description: Parameters of DeleteResource.
                    properties:
                      cascade:
                        type: string
                        description: 'How to handle the object''s dependents: delete them in the background
                          or foreground, or orphan them.'
                        enum:
                        - background
                        - foreground
                        - orphan
                        default: background
                      gracePeriodSeconds:
                        type: integer
                        description: Time in seconds that each pod is given to terminate gracefully. Defaults
                          to the pod's own grace period.
                        minimum: 0
                        maximum: 86400
                      force:
                        type: boolean
                        description: Delete the object immediately, bypassing graceful deletion.
                        default: false
                      release:
                        type: string
                        description: Delete the object only while it belongs to this release.
                        pattern: ^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$
                        maxLength: 63
                  drainNode:
                    type: object
                    description: Parameters of DrainNode.
                    properties:
                      ignoreDaemonSets:
                        type: boolean
                        description: Skip pods that are managed by a DaemonSet. If false, such a pod prevents
                          the drain.
                        default: false
                      deleteEmptyDirData:
                        type: boolean
                        description: Evict pods that use emptyDir volumes, whose data is lost. If false,
                          such a pod prevents the drain.
                        default: false
                      force:
                        type: boolean
                        description: Evict pods that have no controller to recreate them. If false, such
                          a pod prevents the drain.
                        default: false
                      gracePeriodSeconds:
                        type: integer
                        description: Time in seconds that each pod is given to terminate gracefully. Defaults
                          to the pod's own grace period.
                        minimum: 0
                        maximum: 86400
                      podSelector:
                        type: string
                        description: Label selector that limits which pods are evicted.
                        maxLength: 1024
                  evictPod:
                    type: object
                    description: Parameters of EvictPod.
                    properties:
                      gracePeriodSeconds:
                        type: integer
                        description: Time in seconds that each pod is given to terminate gracefully. Defaults
                          to the pod's own grace period.
                        minimum: 0
                        maximum: 86400
                  exec:
                    type: object
                    description: Parameters of Exec.
                    properties:
                      command:
                        type: array
                        description: The command and its arguments. It is not run in a shell.
                        minItems: 1
                        maxItems: 64
                        items:
                          type: string
                          maxLength: 4096
                          x-kubernetes-validations:
                          - message: A line cannot begin like a field of kubectl describe (Status:); put
                              such a name in quotes. Control characters are not allowed either.
                            rule: '!self.matches(''[^\\n\\t\\P{Cc}]'')'
                          - message: A line cannot begin like a field of kubectl describe (Status:); put
                              such a name in quotes. Control characters are not allowed either.
                            rule: '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')'
                      container:
                        type: string
                        description: Name of the container. Defaults to the pod's default container.
                        pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                        maxLength: 63
                    required:
                    - command
                  label:
                    type: object
                    description: Parameters of Label.
                    properties:
                      set:
                        type: object
                        description: Labels to set, with their new values.
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                          maxLength: 63
                      remove:
                        type: array
                        description: Keys of the labels to remove.
                        maxItems: 32
                        items:
                          type: string
                          pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                          maxLength: 317
                      overwrite:
                        type: boolean
                        description: Allow overwriting a label that already has a different value.
                        default: false
                  patch:
                    type: object
                    description: Parameters of Patch.
                    properties:
                      type:
                        type: string
                        description: 'The patch type: strategic (built-in kinds only), merge (RFC 7386)
                          or json (RFC 6902).'
                        enum:
                        - strategic
                        - merge
                        - json
                        default: strategic
                      patch:
                        type: string
                        description: The patch as JSON or YAML text.
                        minLength: 2
                        maxLength: 65536
                        x-kubernetes-validations:
                        - message: 'A line cannot begin like the status in kubectl describe (Status:,
                            Phase: or Events:); put such a name in quotes. Control characters are not
                            allowed either.'
                          rule: oldSelf.hasValue() || (!self.matches('[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'))
                          optionalOldSelf: true
                        - message: 'A line cannot begin like the status in kubectl describe (Status:,
                            Phase: or Events:); put such a name in quotes. Control characters are not
                            allowed either.'
                          rule: oldSelf.hasValue() || (!self.matches('\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'))
                          optionalOldSelf: true
                      valuesFrom:
                        type: object
                        description: 'Only for an undo: where the old values are that the patch restores.'
                        properties:
                          name:
                            type: string
                            description: Name of the ConfigMap.
                            pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                            maxLength: 253
                          uid:
                            type: string
                            description: Its UID. Absent until the step has run.
                            maxLength: 64
                          revision:
                            type: boolean
                            description: If true, name is a workload, and uid identifies its revision.
                        required:
                        - name
                    required:
                    - patch
                  promoteArgoRollout:
                    type: object
                    description: Parameters of PromoteArgoRollout.
                    properties:
                      full:
                        type: boolean
                        description: Skip all remaining steps, pauses and analyses.
                        default: false
                  reconcileFlux:
                    type: object
                    description: Parameters of ReconcileFlux.
                    properties:
                      withSource:
                        type: boolean
                        description: First reconcile the source of the Kustomization, HelmRelease or HelmChart.
                        default: false
                      force:
                        type: boolean
                        description: Install or upgrade the HelmRelease even if nothing has changed.
                        default: false
                      reset:
                        type: boolean
                        description: Reset the failure counts of the HelmRelease.
                        default: false
                  rollbackApplication:
                    type: object
                    description: Parameters of RollbackApplication.
                    properties:
                      historyId:
                        type: integer
                        description: ID of the sync to return to, as argocd app history lists it. Defaults
                          to the one before the last.
                        minimum: 0
                        maximum: 999999999
                      prune:
                        type: boolean
                        description: Delete the objects of the Application that the revision does not
                          contain.
                        default: false
                  rollbackRollout:
                    type: object
                    description: Parameters of RollbackRollout.
                    properties:
                      revision:
                        type: integer
                        description: The revision to roll back to, as listed by kubectl rollout history.
                          Defaults to the previous revision.
                        minimum: 1
                  runJob:
                    type: object
                    description: Parameters of RunJob.
                    properties:
                      name:
                        type: string
                        description: Name of the Job. Defaults to a name derived from the CronJob's name
                          and the request's UID.
                        pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                        minLength: 1
                        maxLength: 63
                  scale:
                    type: object
                    description: Parameters of Scale.
                    properties:
                      replicas:
                        type: integer
                        description: The desired number of replicas.
                        minimum: 0
                        maximum: 10000
                      currentReplicas:
                        type: integer
                        description: Precondition for the current number of replicas, as in kubectl scale
                          --current-replicas. If it does not match, planning fails.
                        minimum: 0
                        maximum: 10000
                    required:
                    - replicas
                  setBounds:
                    type: object
                    description: Parameters of SetBounds.
                    properties:
                      minReplicas:
                        type: integer
                        description: The minimum number of replicas. Zero requires Kubernetes 1.37 and
                          an Object or External metric.
                        minimum: 0
                        maximum: 10000
                      maxReplicas:
                        type: integer
                        description: The maximum number of replicas. Must be at least minReplicas.
                        minimum: 1
                        maximum: 10000
                    required:
                    - minReplicas
                    - maxReplicas
                  setEnv:
                    type: object
                    description: Parameters of SetEnv.
                    properties:
                      set:
                        type: object
                        description: Environment variables to set, with their new values.
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          maxLength: 4096
                          x-kubernetes-validations:
                          - message: A line cannot begin like a field of kubectl describe (Status:); put
                              such a name in quotes. Control characters are not allowed either.
                            rule: '!self.matches(''[^\\n\\t\\P{Cc}]'')'
                          - message: A line cannot begin like a field of kubectl describe (Status:); put
                              such a name in quotes. Control characters are not allowed either.
                            rule: '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')'
                      remove:
                        type: array
                        description: Names of the environment variables to remove.
                        maxItems: 32
                        items:
                          type: string
                          pattern: ^[-._a-zA-Z][-._a-zA-Z0-9]*$
                          maxLength: 253
                      container:
                        type: string
                        description: Name of the container to change. Defaults to all containers.
                        pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                        maxLength: 63
                  setImage:
                    type: object
                    description: Parameters of SetImage.
                    properties:
                      images:
                        type: array
                        description: The new images, one per container.
                        minItems: 1
                        maxItems: 32
                        items:
                          type: object
                          description: The new image of one container.
                          properties:
                            container:
                              type: string
                              description: Name of the container or init container, or * for all.
                              pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                              minLength: 1
                              maxLength: 63
                            image:
                              type: string
                              description: The new image reference.
                              pattern: ^[!-~]+$
                              minLength: 1
                              maxLength: 512
                          required:
                          - container
                          - image
                    required:
                    - images
                  setResources:
                    type: object
                    description: Parameters of SetResources.
                    properties:
                      limits:
                        type: object
                        description: 'Resource limits to set, for example {cpu: 500m, memory: 1Gi}. An
                          empty string removes a limit.'
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          pattern: ^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$
                          maxLength: 32
                      requests:
                        type: object
                        description: 'Resource requests to set, for example {cpu: 250m, memory: 512Mi}.
                          An empty string removes a request.'
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          pattern: ^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$
                          maxLength: 32
                      container:
                        type: string
                        description: Name of the container to change. Defaults to all containers.
                        pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                        maxLength: 63
                  syncApplication:
                    type: object
                    description: Parameters of SyncApplication.
                    properties:
                      revision:
                        type: string
                        description: Full ID of the commit to sync. Defaults to the tracked revision,
                          as Argo CD last saw it when the plan was made.
                        pattern: ^[0-9a-f]{40}$
                        maxLength: 40
                      prune:
                        type: boolean
                        description: Delete the objects of the Application that the revision does not
                          contain.
                        default: false
                  taintNode:
                    type: object
                    description: Parameters of TaintNode.
                    properties:
                      add:
                        type: array
                        description: Taints to add to the node.
                        maxItems: 32
                        items:
                          type: object
                          description: A taint to add to a node.
                          properties:
                            key:
                              type: string
                              description: The taint key.
                              pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                              minLength: 1
                              maxLength: 317
                            value:
                              type: string
                              description: The taint value.
                              pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                              maxLength: 63
                            effect:
                              type: string
                              description: The taint effect.
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                          required:
                          - key
                          - effect
                      remove:
                        type: array
                        description: Taints to remove from the node.
                        maxItems: 32
                        items:
                          type: object
                          description: Selects taints to remove from a node.
                          properties:
                            key:
                              type: string
                              description: The key of the taints to remove.
                              pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                              minLength: 1
                              maxLength: 317
                            effect:
                              type: string
                              description: Remove only the taint with this effect. Defaults to all effects.
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                            value:
                              type: string
                              description: The value that the taint is expected to have. If it has another
                                value, planning fails.
                              pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                              maxLength: 63
                          required:
                          - key
                      overwrite:
                        type: boolean
                        description: Allow overwriting a taint that already has a different value.
                        default: false
                required:
                - type
              steps:
                type: array
                description: Up to 10 changes that one approval covers. They run in this order, and each
                  is verified before the next one starts. A failure stops the rest.
                minItems: 1
                maxItems: 10
                x-kubernetes-list-type: atomic
                x-kubernetes-validations:
                - message: spec.steps cannot be changed after creation; create a new request.
                  rule: self == oldSelf
                items:
                  type: object
                  description: One step. Set exactly one of action and operation.
                  x-kubernetes-validations:
                  - message: Set exactly one of action and operation in each step.
                    rule: has(self.action) != has(self.operation)
                  properties:
                    action:
                      type: string
                      description: 'The step as one command or sentence, like spec.action. It can also
                        be a check: kubectl get, kubectl wait, kubectl rollout status or sleep. Checks
                        can share an entry with one change, separated by && or a semicolon.'
                      maxLength: 4096
                      x-kubernetes-validations:
                      - message: 'A line cannot begin like the status in kubectl describe (Status:, Phase:
                          or Events:); put such a name in quotes. Control characters are not allowed either.'
                        rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                      - message: 'A line cannot begin like the status in kubectl describe (Status:, Phase:
                          or Events:); put such a name in quotes. Control characters are not allowed either.'
                        rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
                    operation:
                      type: object
                      description: The step in structured form, like spec.operation.
                      x-kubernetes-validations:
                      - message: Specify exactly one of target and targets (neither for Apply, whose manifest
                          names its objects).
                        rule: 'self.type in [''Apply''] ? !has(self.target) && !has(self.targets) : has(self.target)
                          != has(self.targets)'
                      - message: 'apply is only valid with type Apply: {type: Apply, …, apply: {manifest:
                          ''{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {color: blue}}''}}.'
                        rule: (self.type == 'Apply') == has(self.apply)
                      - message: syncApplication is only valid with type SyncApplication.
                        rule: '!has(self.syncApplication) || self.type == ''SyncApplication'''
                      - message: rollbackApplication is only valid with type RollbackApplication.
                        rule: '!has(self.rollbackApplication) || self.type == ''RollbackApplication'''
                      - message: promoteArgoRollout is only valid with type PromoteArgoRollout.
                        rule: '!has(self.promoteArgoRollout) || self.type == ''PromoteArgoRollout'''
                      - message: deletePod is only valid with type DeletePod.
                        rule: '!has(self.deletePod) || self.type == ''DeletePod'''
                      - message: deleteResource is only valid with type DeleteResource.
                        rule: '!has(self.deleteResource) || self.type == ''DeleteResource'''
                      - message: drainNode is only valid with type DrainNode.
                        rule: '!has(self.drainNode) || self.type == ''DrainNode'''
                      - message: evictPod is only valid with type EvictPod.
                        rule: '!has(self.evictPod) || self.type == ''EvictPod'''
                      - message: 'exec is only valid with type Exec: {type: Exec, …, exec: {command: [date]}}.'
                        rule: (self.type == 'Exec') == has(self.exec)
                      - message: reconcileFlux is only valid with type ReconcileFlux.
                        rule: '!has(self.reconcileFlux) || self.type == ''ReconcileFlux'''
                      - message: 'label is only valid with type Label: {type: Label, …, label: {set: {tier:
                          web}}}.'
                        rule: (self.type == 'Label') == has(self.label)
                      - message: 'annotate is only valid with type Annotate: {type: Annotate, …, annotate:
                          {set: {note: text}}}.'
                        rule: (self.type == 'Annotate') == has(self.annotate)
                      - message: 'patch is only valid with type Patch: {type: Patch, …, patch: {patch:
                          ''{"data": {"color": "blue"}}''}}.'
                        rule: (self.type == 'Patch') == has(self.patch)
                      - message: rollbackRollout is only valid with type RollbackRollout.
                        rule: '!has(self.rollbackRollout) || self.type == ''RollbackRollout'''
                      - message: runJob is only valid with type RunJob.
                        rule: '!has(self.runJob) || self.type == ''RunJob'''
                      - message: 'scale is only valid with type Scale: {type: Scale, …, scale: {replicas:
                          3}}.'
                        rule: (self.type == 'Scale') == has(self.scale)
                      - message: 'setBounds is only valid with type SetBounds: {type: SetBounds, …, setBounds:
                          {minReplicas: 2, maxReplicas: 10}}.'
                        rule: (self.type == 'SetBounds') == has(self.setBounds)
                      - message: 'setEnv is only valid with type SetEnv: {type: SetEnv, …, setEnv: {set:
                          {NAME: value}}}.'
                        rule: (self.type == 'SetEnv') == has(self.setEnv)
                      - message: 'setImage is only valid with type SetImage: {type: SetImage, …, setImage:
                          {images: [{container: web, image: ''web:2''}]}}.'
                        rule: (self.type == 'SetImage') == has(self.setImage)
                      - message: 'setResources is only valid with type SetResources: {type: SetResources,
                          …, setResources: {limits: {memory: 1Gi}}}.'
                        rule: (self.type == 'SetResources') == has(self.setResources)
                      - message: 'taintNode is only valid with type TaintNode: {type: TaintNode, …, taintNode:
                          {add: [{key: dedicated, effect: NoSchedule}]}}.'
                        rule: (self.type == 'TaintNode') == has(self.taintNode)
                      - message: AbortArgoRollout and PromoteArgoRollout and RestartArgoRollout and RetryArgoRollout
                          work on Rollout.argoproj.io only.
                        rule: '!(self.type in [''AbortArgoRollout'', ''PromoteArgoRollout'', ''RestartArgoRollout'',
                          ''RetryArgoRollout'']) || ((!has(self.target) || (has(self.target.apiVersion)
                          && self.target.kind + ''.'' + self.target.apiVersion.split(''/'')[0] in [''Rollout.argoproj.io'']))
                          && (!has(self.targets) || self.targets.all(each, (has(each.apiVersion) && each.kind
                          + ''.'' + each.apiVersion.split(''/'')[0] in [''Rollout.argoproj.io'']))))'
                      - message: CordonNode and DrainNode and TaintNode and UncordonNode work on Node
                          only.
                        rule: '!(self.type in [''CordonNode'', ''DrainNode'', ''TaintNode'', ''UncordonNode''])
                          || ((!has(self.target) || (self.target.kind in [''Node''] && (!has(self.target.apiVersion)
                          || self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'',
                          ''v1'']))) && (!has(self.targets) || self.targets.all(each, (each.kind in [''Node'']
                          && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                          ''batch/v1'', ''v1''])))))'
                      - message: DeletePod and EvictPod and Exec work on Pod only.
                        rule: '!(self.type in [''DeletePod'', ''EvictPod'', ''Exec'']) || ((!has(self.target)
                          || (self.target.kind in [''Pod''] && (!has(self.target.apiVersion) || self.target.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets)
                          || self.targets.all(each, (each.kind in [''Pod''] && (!has(each.apiVersion)
                          || each.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))'
                      - message: PauseRollout and ResumeRollout work on Deployment only.
                        rule: '!(self.type in [''PauseRollout'', ''ResumeRollout'']) || ((!has(self.target)
                          || (self.target.kind in [''Deployment''] && (!has(self.target.apiVersion) ||
                          self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))
                          && (!has(self.targets) || self.targets.all(each, (each.kind in [''Deployment'']
                          && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                          ''batch/v1'', ''v1''])))))'
                      - message: ReconcileFlux and ResumeFlux and SuspendFlux work on Kustomization.kustomize.toolkit.fluxcd.io,
                          HelmRelease.helm.toolkit.fluxcd.io, GitRepository.source.toolkit.fluxcd.io,
                          OCIRepository.source.toolkit.fluxcd.io, HelmRepository.source.toolkit.fluxcd.io,
                          HelmChart.source.toolkit.fluxcd.io, Bucket.source.toolkit.fluxcd.io, ImageRepository.image.toolkit.fluxcd.io,
                          ImageUpdateAutomation.image.toolkit.fluxcd.io only.
                        rule: '!(self.type in [''ReconcileFlux'', ''ResumeFlux'', ''SuspendFlux'']) ||
                          ((!has(self.target) || (has(self.target.apiVersion) && self.target.kind + ''.''
                          + self.target.apiVersion.split(''/'')[0] in [''Kustomization.kustomize.toolkit.fluxcd.io'',
                          ''HelmRelease.helm.toolkit.fluxcd.io'', ''GitRepository.source.toolkit.fluxcd.io'',
                          ''OCIRepository.source.toolkit.fluxcd.io'', ''HelmRepository.source.toolkit.fluxcd.io'',
                          ''HelmChart.source.toolkit.fluxcd.io'', ''Bucket.source.toolkit.fluxcd.io'',
                          ''ImageRepository.image.toolkit.fluxcd.io'', ''ImageUpdateAutomation.image.toolkit.fluxcd.io'']))
                          && (!has(self.targets) || self.targets.all(each, (has(each.apiVersion) && each.kind
                          + ''.'' + each.apiVersion.split(''/'')[0] in [''Kustomization.kustomize.toolkit.fluxcd.io'',
                          ''HelmRelease.helm.toolkit.fluxcd.io'', ''GitRepository.source.toolkit.fluxcd.io'',
                          ''OCIRepository.source.toolkit.fluxcd.io'', ''HelmRepository.source.toolkit.fluxcd.io'',
                          ''HelmChart.source.toolkit.fluxcd.io'', ''Bucket.source.toolkit.fluxcd.io'',
                          ''ImageRepository.image.toolkit.fluxcd.io'', ''ImageUpdateAutomation.image.toolkit.fluxcd.io'']))))'
                      - message: RestartRollout and RollbackRollout work on Deployment, StatefulSet, DaemonSet
                          only.
                        rule: '!(self.type in [''RestartRollout'', ''RollbackRollout'']) || ((!has(self.target)
                          || (self.target.kind in [''Deployment'', ''StatefulSet'', ''DaemonSet''] &&
                          (!has(self.target.apiVersion) || self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                          ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each, (each.kind
                          in [''Deployment'', ''StatefulSet'', ''DaemonSet''] && (!has(each.apiVersion)
                          || each.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))'
                      - message: RollbackApplication and SyncApplication work on Application.argoproj.io
                          only.
                        rule: '!(self.type in [''RollbackApplication'', ''SyncApplication'']) || ((!has(self.target)
                          || (has(self.target.apiVersion) && self.target.kind + ''.'' + self.target.apiVersion.split(''/'')[0]
                          in [''Application.argoproj.io''])) && (!has(self.targets) || self.targets.all(each,
                          (has(each.apiVersion) && each.kind + ''.'' + each.apiVersion.split(''/'')[0]
                          in [''Application.argoproj.io'']))))'
                      - message: RunJob works on CronJob only.
                        rule: '!(self.type in [''RunJob'']) || ((!has(self.target) || (self.target.kind
                          in [''CronJob''] && (!has(self.target.apiVersion) || self.target.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets)
                          || self.targets.all(each, (each.kind in [''CronJob''] && (!has(each.apiVersion)
                          || each.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))'
                      - message: Scale works on Deployment, StatefulSet, ReplicaSet and custom kinds (with
                          their apiVersion) only.
                        rule: '!(self.type in [''Scale'']) || ((!has(self.target) || (self.target.kind
                          in [''Deployment'', ''StatefulSet'', ''ReplicaSet''] || !(!has(self.target.apiVersion)
                          || self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'',
                          ''v1'']))) && (!has(self.targets) || self.targets.all(each, (each.kind in [''Deployment'',
                          ''StatefulSet'', ''ReplicaSet''] || !(!has(each.apiVersion) || each.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))'
                      - message: SetBounds works on HorizontalPodAutoscaler only.
                        rule: '!(self.type in [''SetBounds'']) || ((!has(self.target) || (self.target.kind
                          in [''HorizontalPodAutoscaler''] && (!has(self.target.apiVersion) || self.target.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets)
                          || self.targets.all(each, (each.kind in [''HorizontalPodAutoscaler''] && (!has(each.apiVersion)
                          || each.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))'
                      - message: SetEnv and SetResources work on Deployment, StatefulSet, DaemonSet, ReplicaSet,
                          CronJob only.
                        rule: '!(self.type in [''SetEnv'', ''SetResources'']) || ((!has(self.target) ||
                          (self.target.kind in [''Deployment'', ''StatefulSet'', ''DaemonSet'', ''ReplicaSet'',
                          ''CronJob''] && (!has(self.target.apiVersion) || self.target.apiVersion in [''apps/v1'',
                          ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each,
                          (each.kind in [''Deployment'', ''StatefulSet'', ''DaemonSet'', ''ReplicaSet'',
                          ''CronJob''] && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                          ''batch/v1'', ''v1''])))))'
                      - message: SetImage works on Deployment, StatefulSet, DaemonSet, ReplicaSet, Pod,
                          CronJob only.
                        rule: '!(self.type in [''SetImage'']) || ((!has(self.target) || (self.target.kind
                          in [''Deployment'', ''StatefulSet'', ''DaemonSet'', ''ReplicaSet'', ''Pod'',
                          ''CronJob''] && (!has(self.target.apiVersion) || self.target.apiVersion in [''apps/v1'',
                          ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each,
                          (each.kind in [''Deployment'', ''StatefulSet'', ''DaemonSet'', ''ReplicaSet'',
                          ''Pod'', ''CronJob''] && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'',
                          ''autoscaling/v2'', ''batch/v1'', ''v1''])))))'
                      - message: Specify the name of the object. Placeholders are allowed only in playbooks.
                        rule: '!(has(self.target) && has(self.target.name) && self.target.name.startsWith(''$''))
                          && !(has(self.targets) && self.targets.exists(each, has(each.name) && each.name.startsWith(''$'')))'
                      properties:
                        type:
                          type: string
                          description: The type of operation.
                          enum:
                          - AbortArgoRollout
                          - Annotate
                          - Apply
                          - CordonNode
                          - DeletePod
                          - DeleteResource
                          - DrainNode
                          - EvictPod
                          - Exec
                          - Label
                          - Patch
                          - PauseRollout
                          - PromoteArgoRollout
                          - ReconcileFlux
                          - RestartArgoRollout
                          - RestartRollout
                          - ResumeFlux
                          - ResumeRollout
                          - RetryArgoRollout
                          - RollbackApplication
                          - RollbackRollout
                          - RunJob
                          - Scale
                          - SetBounds
                          - SetEnv
                          - SetImage
                          - SetResources
                          - SuspendFlux
                          - SyncApplication
                          - TaintNode
                          - UncordonNode
                        target:
                          type: object
                          description: The object to operate on.
                          x-kubernetes-validations:
                          - message: Specify exactly one of name and selector.
                            rule: has(self.name) != has(self.selector)
                          - message: A name must consist of lowercase letters, digits, hyphens and dots.
                            rule: '!has(self.name) || self.kind in [''Role'', ''RoleBinding'', ''ClusterRole'',
                              ''ClusterRoleBinding''] || self.name.startsWith(''$'') || self.name.matches(''^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'')'
                          properties:
                            apiVersion:
                              type: string
                              description: API version of the object, for example apps/v1. Required for
                                kinds that are not built into Kubernetes.
                              pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                              maxLength: 128
                            kind:
                              type: string
                              description: Kind of the object, for example Deployment.
                              pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                              minLength: 1
                              maxLength: 63
                            name:
                              type: string
                              description: Name of the object. In a playbook, $(LABEL) is replaced by
                                the value of that alert label.
                              pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                              minLength: 1
                              maxLength: 253
                            selector:
                              type: string
                              description: Label selector, for example app=web,tier!=db. Selects the objects
                                that match when the plan is made. Mutually exclusive with name.
                              minLength: 1
                              maxLength: 1024
                            namespace:
                              type: string
                              description: Namespace of the object. Defaults to the namespace of the request.
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                              minLength: 1
                              maxLength: 63
                          required:
                          - kind
                        targets:
                          type: array
                          description: Multiple objects to operate on, in order. Mutually exclusive with
                            target.
                          maxItems: 16
                          items:
                            type: object
                            description: The object to operate on, identified by name, or the objects
                              that match a label selector.
                            x-kubernetes-validations:
                            - message: Specify exactly one of name and selector.
                              rule: has(self.name) != has(self.selector)
                            - message: A name must consist of lowercase letters, digits, hyphens and dots.
                              rule: '!has(self.name) || self.kind in [''Role'', ''RoleBinding'', ''ClusterRole'',
                                ''ClusterRoleBinding''] || self.name.startsWith(''$'') || self.name.matches(''^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'')'
                            properties:
                              apiVersion:
                                type: string
                                description: API version of the object, for example apps/v1. Required
                                  for kinds that are not built into Kubernetes.
                                pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                                maxLength: 128
                              kind:
                                type: string
                                description: Kind of the object, for example Deployment.
                                pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                                minLength: 1
                                maxLength: 63
                              name:
                                type: string
                                description: Name of the object. In a playbook, $(LABEL) is replaced by
                                  the value of that alert label.
                                pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                                minLength: 1
                                maxLength: 253
                              selector:
                                type: string
                                description: Label selector, for example app=web,tier!=db. Selects the
                                  objects that match when the plan is made. Mutually exclusive with name.
                                minLength: 1
                                maxLength: 1024
                              namespace:
                                type: string
                                description: Namespace of the object. Defaults to the namespace of the
                                  request.
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                minLength: 1
                                maxLength: 63
                            required:
                            - kind
                        annotate:
                          type: object
                          description: Parameters of Annotate.
                          properties:
                            set:
                              type: object
                              description: Annotations to set, with their new values.
                              maxProperties: 32
                              additionalProperties:
                                type: string
                                maxLength: 4096
                                x-kubernetes-validations:
                                - message: A line cannot begin like a field of kubectl describe (Status:);
                                    put such a name in quotes. Control characters are not allowed either.
                                  rule: '!self.matches(''[^\\n\\t\\P{Cc}]'')'
                                - message: A line cannot begin like a field of kubectl describe (Status:);
                                    put such a name in quotes. Control characters are not allowed either.
                                  rule: '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')'
                            remove:
                              type: array
                              description: Keys of the annotations to remove.
                              maxItems: 32
                              items:
                                type: string
                                pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                maxLength: 317
                            overwrite:
                              type: boolean
                              description: Allow overwriting an annotation that already has a different
                                value.
                              default: false
                        apply:
                          type: object
                          description: Parameters of Apply.
                          properties:
                            manifest:
                              type: string
                              description: The objects to apply, as YAML or JSON. Separate multiple documents
                                with ---.
                              minLength: 2
                              maxLength: 65536
                              x-kubernetes-validations:
                              - message: 'A line cannot begin like the status in kubectl describe (Status:,
                                  Phase: or Events:); put such a name in quotes. Control characters are
                                  not allowed either.'
                                rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                              - message: 'A line cannot begin like the status in kubectl describe (Status:,
                                  Phase: or Events:); put such a name in quotes. Control characters are
                                  not allowed either.'
                                rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
                            forceConflicts:
                              type: boolean
                              description: Take ownership of fields that are owned by other field managers.
                                Those of kubectl, Helm, Argo CD and Flux are taken without it.
                              default: false
                            clientSide:
                              type: boolean
                              description: 'Apply like kubectl apply: remove the fields that the previously
                                applied manifest had and this one lacks. Has no effect on Secrets.'
                            replacesHelm:
                              type: boolean
                              description: With clientSide, also remove what only Helm owns in spec and
                                data.
                            release:
                              type: string
                              description: With clientSide, label the objects as those of this release.
                                An object that has no such label yet loses what only Helm owns.
                              pattern: ^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$
                              maxLength: 63
                            createOnly:
                              type: boolean
                              description: 'Like kubectl create: reject the request if an object exists.'
                          required:
                          - manifest
                        deletePod:
                          type: object
                          description: Parameters of DeletePod.
                          properties:
                            gracePeriodSeconds:
                              type: integer
                              description: Time in seconds that each pod is given to terminate gracefully.
                                Defaults to the pod's own grace period.
                              minimum: 0
                              maximum: 86400
                            force:
                              type: boolean
                              description: Remove the pod from the API immediately, without waiting for
                                the kubelet to confirm that it has terminated.
                              default: false
                        deleteResource:
                          type: object
                          description: Parameters of DeleteResource.
                          properties:
                            cascade:
                              type: string
                              description: 'How to handle the object''s dependents: delete them in the
                                background or foreground, or orphan them.'
                              enum:
                              - background
                              - foreground
                              - orphan
                              default: background
                            gracePeriodSeconds:
                              type: integer
                              description: Time in seconds that each pod is given to terminate gracefully.
                                Defaults to the pod's own grace period.
                              minimum: 0
                              maximum: 86400
                            force:
                              type: boolean
                              description: Delete the object immediately, bypassing graceful deletion.
                              default: false
                            release:
                              type: string
                              description: Delete the object only while it belongs to this release.
                              pattern: ^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$
                              maxLength: 63
                        drainNode:
                          type: object
                          description: Parameters of DrainNode.
                          properties:
                            ignoreDaemonSets:
                              type: boolean
                              description: Skip pods that are managed by a DaemonSet. If false, such a
                                pod prevents the drain.
                              default: false
                            deleteEmptyDirData:
                              type: boolean
                              description: Evict pods that use emptyDir volumes, whose data is lost. If
                                false, such a pod prevents the drain.
                              default: false
                            force:
                              type: boolean
                              description: Evict pods that have no controller to recreate them. If false,
                                such a pod prevents the drain.
                              default: false
                            gracePeriodSeconds:
                              type: integer
                              description: Time in seconds that each pod is given to terminate gracefully.
                                Defaults to the pod's own grace period.
                              minimum: 0
                              maximum: 86400
                            podSelector:
                              type: string
                              description: Label selector that limits which pods are evicted.
                              maxLength: 1024
                        evictPod:
                          type: object
                          description: Parameters of EvictPod.
                          properties:
                            gracePeriodSeconds:
                              type: integer
                              description: Time in seconds that each pod is given to terminate gracefully.
                                Defaults to the pod's own grace period.
                              minimum: 0
                              maximum: 86400
                        exec:
                          type: object
                          description: Parameters of Exec.
                          properties:
                            command:
                              type: array
                              description: The command and its arguments. It is not run in a shell.
                              minItems: 1
                              maxItems: 64
                              items:
                                type: string
                                maxLength: 4096
                                x-kubernetes-validations:
                                - message: A line cannot begin like a field of kubectl describe (Status:);
                                    put such a name in quotes. Control characters are not allowed either.
                                  rule: '!self.matches(''[^\\n\\t\\P{Cc}]'')'
                                - message: A line cannot begin like a field of kubectl describe (Status:);
                                    put such a name in quotes. Control characters are not allowed either.
                                  rule: '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')'
                            container:
                              type: string
                              description: Name of the container. Defaults to the pod's default container.
                              pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                              maxLength: 63
                          required:
                          - command
                        label:
                          type: object
                          description: Parameters of Label.
                          properties:
                            set:
                              type: object
                              description: Labels to set, with their new values.
                              maxProperties: 32
                              additionalProperties:
                                type: string
                                pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                maxLength: 63
                            remove:
                              type: array
                              description: Keys of the labels to remove.
                              maxItems: 32
                              items:
                                type: string
                                pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                maxLength: 317
                            overwrite:
                              type: boolean
                              description: Allow overwriting a label that already has a different value.
                              default: false
                        patch:
                          type: object
                          description: Parameters of Patch.
                          properties:
                            type:
                              type: string
                              description: 'The patch type: strategic (built-in kinds only), merge (RFC
                                7386) or json (RFC 6902).'
                              enum:
                              - strategic
                              - merge
                              - json
                              default: strategic
                            patch:
                              type: string
                              description: The patch as JSON or YAML text.
                              minLength: 2
                              maxLength: 65536
                              x-kubernetes-validations:
                              - message: 'A line cannot begin like the status in kubectl describe (Status:,
                                  Phase: or Events:); put such a name in quotes. Control characters are
                                  not allowed either.'
                                rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                              - message: 'A line cannot begin like the status in kubectl describe (Status:,
                                  Phase: or Events:); put such a name in quotes. Control characters are
                                  not allowed either.'
                                rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
                            valuesFrom:
                              type: object
                              description: 'Only for an undo: where the old values are that the patch
                                restores.'
                              properties:
                                name:
                                  type: string
                                  description: Name of the ConfigMap.
                                  pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                                  maxLength: 253
                                uid:
                                  type: string
                                  description: Its UID. Absent until the step has run.
                                  maxLength: 64
                                revision:
                                  type: boolean
                                  description: If true, name is a workload, and uid identifies its revision.
                              required:
                              - name
                          required:
                          - patch
                        promoteArgoRollout:
                          type: object
                          description: Parameters of PromoteArgoRollout.
                          properties:
                            full:
                              type: boolean
                              description: Skip all remaining steps, pauses and analyses.
                              default: false
                        reconcileFlux:
                          type: object
                          description: Parameters of ReconcileFlux.
                          properties:
                            withSource:
                              type: boolean
                              description: First reconcile the source of the Kustomization, HelmRelease
                                or HelmChart.
                              default: false
                            force:
                              type: boolean
                              description: Install or upgrade the HelmRelease even if nothing has changed.
                              default: false
                            reset:
                              type: boolean
                              description: Reset the failure counts of the HelmRelease.
                              default: false
                        rollbackApplication:
                          type: object
                          description: Parameters of RollbackApplication.
                          properties:
                            historyId:
                              type: integer
                              description: ID of the sync to return to, as argocd app history lists it.
                                Defaults to the one before the last.
                              minimum: 0
                              maximum: 999999999
                            prune:
                              type: boolean
                              description: Delete the objects of the Application that the revision does
                                not contain.
                              default: false
                        rollbackRollout:
                          type: object
                          description: Parameters of RollbackRollout.
                          properties:
                            revision:
                              type: integer
                              description: The revision to roll back to, as listed by kubectl rollout
                                history. Defaults to the previous revision.
                              minimum: 1
                        runJob:
                          type: object
                          description: Parameters of RunJob.
                          properties:
                            name:
                              type: string
                              description: Name of the Job. Defaults to a name derived from the CronJob's
                                name and the request's UID.
                              pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                              minLength: 1
                              maxLength: 63
                        scale:
                          type: object
                          description: Parameters of Scale.
                          properties:
                            replicas:
                              type: integer
                              description: The desired number of replicas.
                              minimum: 0
                              maximum: 10000
                            currentReplicas:
                              type: integer
                              description: Precondition for the current number of replicas, as in kubectl
                                scale --current-replicas. If it does not match, planning fails.
                              minimum: 0
                              maximum: 10000
                          required:
                          - replicas
                        setBounds:
                          type: object
                          description: Parameters of SetBounds.
                          properties:
                            minReplicas:
                              type: integer
                              description: The minimum number of replicas. Zero requires Kubernetes 1.37
                                and an Object or External metric.
                              minimum: 0
                              maximum: 10000
                            maxReplicas:
                              type: integer
                              description: The maximum number of replicas. Must be at least minReplicas.
                              minimum: 1
                              maximum: 10000
                          required:
                          - minReplicas
                          - maxReplicas
                        setEnv:
                          type: object
                          description: Parameters of SetEnv.
                          properties:
                            set:
                              type: object
                              description: Environment variables to set, with their new values.
                              maxProperties: 32
                              additionalProperties:
                                type: string
                                maxLength: 4096
                                x-kubernetes-validations:
                                - message: A line cannot begin like a field of kubectl describe (Status:);
                                    put such a name in quotes. Control characters are not allowed either.
                                  rule: '!self.matches(''[^\\n\\t\\P{Cc}]'')'
                                - message: A line cannot begin like a field of kubectl describe (Status:);
                                    put such a name in quotes. Control characters are not allowed either.
                                  rule: '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')'
                            remove:
                              type: array
                              description: Names of the environment variables to remove.
                              maxItems: 32
                              items:
                                type: string
                                pattern: ^[-._a-zA-Z][-._a-zA-Z0-9]*$
                                maxLength: 253
                            container:
                              type: string
                              description: Name of the container to change. Defaults to all containers.
                              pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                              maxLength: 63
                        setImage:
                          type: object
                          description: Parameters of SetImage.
                          properties:
                            images:
                              type: array
                              description: The new images, one per container.
                              minItems: 1
                              maxItems: 32
                              items:
                                type: object
                                description: The new image of one container.
                                properties:
                                  container:
                                    type: string
                                    description: Name of the container or init container, or * for all.
                                    pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                                    minLength: 1
                                    maxLength: 63
                                  image:
                                    type: string
                                    description: The new image reference.
                                    pattern: ^[!-~]+$
                                    minLength: 1
                                    maxLength: 512
                                required:
                                - container
                                - image
                          required:
                          - images
                        setResources:
                          type: object
                          description: Parameters of SetResources.
                          properties:
                            limits:
                              type: object
                              description: 'Resource limits to set, for example {cpu: 500m, memory: 1Gi}.
                                An empty string removes a limit.'
                              maxProperties: 32
                              additionalProperties:
                                type: string
                                pattern: ^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$
                                maxLength: 32
                            requests:
                              type: object
                              description: 'Resource requests to set, for example {cpu: 250m, memory:
                                512Mi}. An empty string removes a request.'
                              maxProperties: 32
                              additionalProperties:
                                type: string
                                pattern: ^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$
                                maxLength: 32
                            container:
                              type: string
                              description: Name of the container to change. Defaults to all containers.
                              pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                              maxLength: 63
                        syncApplication:
                          type: object
                          description: Parameters of SyncApplication.
                          properties:
                            revision:
                              type: string
                              description: Full ID of the commit to sync. Defaults to the tracked revision,
                                as Argo CD last saw it when the plan was made.
                              pattern: ^[0-9a-f]{40}$
                              maxLength: 40
                            prune:
                              type: boolean
                              description: Delete the objects of the Application that the revision does
                                not contain.
                              default: false
                        taintNode:
                          type: object
                          description: Parameters of TaintNode.
                          properties:
                            add:
                              type: array
                              description: Taints to add to the node.
                              maxItems: 32
                              items:
                                type: object
                                description: A taint to add to a node.
                                properties:
                                  key:
                                    type: string
                                    description: The taint key.
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                    minLength: 1
                                    maxLength: 317
                                  value:
                                    type: string
                                    description: The taint value.
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                    maxLength: 63
                                  effect:
                                    type: string
                                    description: The taint effect.
                                    enum:
                                    - NoSchedule
                                    - PreferNoSchedule
                                    - NoExecute
                                required:
                                - key
                                - effect
                            remove:
                              type: array
                              description: Taints to remove from the node.
                              maxItems: 32
                              items:
                                type: object
                                description: Selects taints to remove from a node.
                                properties:
                                  key:
                                    type: string
                                    description: The key of the taints to remove.
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                    minLength: 1
                                    maxLength: 317
                                  effect:
                                    type: string
                                    description: Remove only the taint with this effect. Defaults to all
                                      effects.
                                    enum:
                                    - NoSchedule
                                    - PreferNoSchedule
                                    - NoExecute
                                  value:
                                    type: string
                                    description: The value that the taint is expected to have. If it has
                                      another value, planning fails.
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                    maxLength: 63
                                required:
                                - key
                            overwrite:
                              type: boolean
                              description: Allow overwriting a taint that already has a different value.
                              default: false
                      required:
                      - type
              leftOut:
                type: array
                description: The lines of a pasted text that became neither a step nor a check, as the
                  requester's client reports them. Approvers see them, and the operator ignores them.
                maxItems: 24
                x-kubernetes-validations:
                - message: spec.leftOut cannot be changed after creation; create a new request.
                  rule: self == oldSelf
                items:
                  type: object
                  description: Lines of a pasted text that the request does not run.
                  properties:
                    lines:
                      type: string
                      description: Their numbers, for example 1-3, 7.
                      pattern: ^[-0-9, .]+$
                      maxLength: 120
                    reason:
                      type: string
                      description: Why they are left out, for example Comment, Output or Read.
                      pattern: ^[A-Za-z]+$
                      maxLength: 32
                    command:
                      type: string
                      description: Their text, if they are a command. Other text is not stored.
                      maxLength: 120
                      x-kubernetes-validations:
                      - message: The text must be one line, without control characters or invisible characters.
                        rule: '!self.matches(''[\\p{Cc}\\p{Zl}\\p{Zp}\\x{200b}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]'')'
                  required:
                  - lines
                  - reason
              rollbackOnFailure:
                type: boolean
                description: If true, the plan includes the undo of each step that has one. A failed step
                  or check, or a workload that is worse than before or keeps restarting, runs them in
                  reverse order without another approval. If absent, the plan has a rollback only if that
                  is complete and known to be safe, and otherwise says why not. If false, it has none,
                  unless a policy requires one.
                x-kubernetes-validations:
                - message: spec.rollbackOnFailure cannot be changed after creation; create a new request.
                  rule: self == oldSelf
              observeFor:
                type: string
                description: How long to observe the affected workloads and the checked URLs after the
                  last step. The request stays Executing until then. The default is 2m, and the maximum
                  is 1h.
                pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                maxLength: 32
                x-kubernetes-validations:
                - message: observeFor must be at most 1h.
                  rule: oldSelf.hasValue() || (duration(self) <= duration('1h'))
                  optionalOldSelf: true
                - message: spec.observeFor cannot be changed after creation; create a new request.
                  rule: self == oldSelf
              hold:
                type: string
                description: Keep the changed fields for up to this time after the approval, for example
                  4h, although Argo CD or Flux applies their previous values. Any other value from Git
                  ends the hold. The maximum is 24h unless a policy sets maxHold. Requires Kubernetes
                  1.36 or later.
                pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                maxLength: 32
                x-kubernetes-validations:
                - message: hold must be between 1s and 168h.
                  rule: oldSelf.hasValue() || (duration(self) >= duration('1s') && duration(self) <= duration('168h'))
                  optionalOldSelf: true
                - message: spec.hold cannot be changed after creation; create a new request.
                  rule: self == oldSelf
              holdEnded:
                type: boolean
                description: Set to true to end the hold before its deadline. The requester and users
                  who can approve the request can set it. It cannot be unset.
                x-kubernetes-validations:
                - message: holdEnded can only be true.
                  rule: oldSelf.hasValue() || (self)
                  optionalOldSelf: true
              holdEndedBy:
                type: string
                description: The user who ended the hold. The API server fills it in.
                maxLength: 512
              description:
                type: string
                description: Why the change is needed. Approvers see this text.
                maxLength: 4096
                x-kubernetes-validations:
                - message: 'A line cannot begin like the status in kubectl describe (Status:, Phase: or
                    Events:); put such a name in quotes. Control characters are not allowed either.'
                  rule: oldSelf.hasValue() || (!self.matches('[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'))
                  optionalOldSelf: true
                - message: 'A line cannot begin like the status in kubectl describe (Status:, Phase: or
                    Events:); put such a name in quotes. Control characters are not allowed either.'
                  rule: oldSelf.hasValue() || (!self.matches('\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'))
                  optionalOldSelf: true
                - message: Remove the invisible characters.
                  rule: oldSelf.hasValue() || (!self.matches('[\\p{Zl}\\p{Zp}\\x{200b}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]'))
                  optionalOldSelf: true
                - message: spec.description cannot be changed after creation; create a new request.
                  rule: self == oldSelf
              links:
                type: array
                description: Links that help approvers review the request, for example to a dashboard
                  or a runbook.
                maxItems: 8
                x-kubernetes-validations:
                - message: spec.links cannot be changed after creation; create a new request.
                  rule: self == oldSelf
                items:
                  type: object
                  description: A link that helps approvers review the request.
                  properties:
                    name:
                      type: string
                      description: 'Label of the link: one word, for example dashboard or runbook.'
                      pattern: ^[A-Za-z0-9-]+$
                      maxLength: 63
                    url:
                      type: string
                      description: An http or https URL without a user name or password.
                      pattern: ^https?://[-.:\[\]A-Za-z0-9]+([/?#][!#-;=?-\[\]^_a-~]*)?$
                      maxLength: 1024
                  required:
                  - name
                  - url
              notPasswords:
                type: array
                description: The names of fields, variables or flags in the steps whose values look like
                  passwords but are not, as the error names them. Approvers see this statement. The request
                  is then never approved automatically or in chat.
                maxItems: 32
                x-kubernetes-validations:
                - message: spec.notPasswords cannot be changed after creation; create a new request.
                  rule: self == oldSelf
                items:
                  type: string
                  pattern: ^[-./_A-Za-z0-9]+$
                  maxLength: 100
              incident:
                type: string
                description: The Incident that this request repairs, as NAME or NAMESPACE/NAME. An incident
                  in another namespace requires the get and update verbs on it. Defaults to the first
                  INC-… in the request's text, in lowercase.
                maxLength: 253
                x-kubernetes-validations:
                - message: The text must be one line, without control characters or invisible characters.
                  rule: oldSelf.hasValue() || (!self.matches('[\\p{Cc}\\p{Zl}\\p{Zp}\\x{200b}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]'))
                  optionalOldSelf: true
                - message: spec.incident cannot be changed after creation; create a new request.
                  rule: self == oldSelf
              playbook:
                type: string
                description: Name of the Playbook in the same namespace that this request follows. The
                  playbook's trust applies only if the request has exactly its steps.
                pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                maxLength: 253
                x-kubernetes-validations:
                - message: spec.playbook cannot be changed after creation; create a new request.
                  rule: self == oldSelf
              undoes:
                type: string
                description: Name of the request in the same namespace that this request undoes. The operation
                  must be the undo that is recorded in that request's status.
                pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                maxLength: 253
                x-kubernetes-validations:
                - message: spec.undoes cannot be changed after creation; create a new request.
                  rule: self == oldSelf
              requestedBy:
                type: string
                description: User name of the requester, who cannot approve the request unless a policy
                  has breakGlass.ownRequests. It must be your own name unless you have the request-as
                  verb. Kubernetes 1.36 and later fill it in; on earlier versions, set it in your manifest.
                maxLength: 512
                x-kubernetes-validations:
                - message: spec.requestedBy cannot be changed after creation; create a new request.
                  rule: self == oldSelf
              author:
                type: string
                description: User name of the person behind a pipeline or an agent, such as the author
                  of a commit. That user cannot approve the request, but keeps any permission to deny
                  it. It is the requester's declaration, and is not verified.
                pattern: ^\S(.*\S)?$
                maxLength: 512
                x-kubernetes-validations:
                - message: spec.author cannot be changed after creation; create a new request.
                  rule: self == oldSelf
              requesterGroups:
                type: array
                description: 'With undoes: the requester''s groups at creation, which determine whether
                  a policy''s undoAlone applies. You can list only your own groups. Kubernetes 1.36 and
                  later fill it in. Neither checked nor used if submittedBy is set.'
                maxItems: 64
                x-kubernetes-validations:
                - message: spec.requesterGroups cannot be changed after creation; create a new request.
                  rule: self == oldSelf
                items:
                  type: string
                  maxLength: 256
              submittedBy:
                type: string
                description: The account that created the request on behalf of requestedBy, such as a
                  GitOps controller, or that restored it from a backup. Kubernetes 1.36 and later fill
                  it in. This account cannot approve the request, and no policy approves the request automatically.
                maxLength: 512
                x-kubernetes-validations:
                - message: spec.submittedBy cannot be changed after creation; create a new request.
                  rule: self == oldSelf
              riskLevel:
                type: string
                description: The requester's assessment of the risk. The operator also assesses the risk
                  and uses the higher level, so this field can only raise it.
                enum:
                - low
                - medium
                - high
                - critical
                x-kubernetes-validations:
                - message: spec.riskLevel cannot be changed after creation; create a new request.
                  rule: self == oldSelf
              confidence:
                type: number
                description: The requester's confidence in the change, from 0 to 1. It affects approval
                  only if a policy sets autoApprove.confidenceAtLeast.
                minimum: 0
                maximum: 1
                x-kubernetes-validations:
                - message: spec.confidence cannot be changed after creation; create a new request.
                  rule: self == oldSelf
              requiredSignatures:
                type: integer
                description: Minimum number of approvals. It can raise the number that policies require,
                  but not lower it. If it is set, the request is never approved automatically.
                minimum: 1
                maximum: 32
                x-kubernetes-validations:
                - message: spec.requiredSignatures cannot be changed after creation; create a new request.
                  rule: self == oldSelf
              blastRadius:
                type: object
                description: The requester's estimate of the impact, which is shown to approvers. The
                  operator's own measurement is in status.plan.blastRadius.
                x-kubernetes-validations:
                - message: spec.blastRadius cannot be changed after creation; create a new request.
                  rule: self == oldSelf
                properties:
                  affectedPods:
                    type: integer
                    description: Estimated number of affected pods.
                    default: 0
                    minimum: 0
                    maximum: 1000000
                  estimatedDowntime:
                    type: string
                    description: Estimated downtime as free text, for example 30s or none.
                    default: N/A
                    maxLength: 64
                    x-kubernetes-validations:
                    - message: The text must be one line, without control characters or invisible characters.
                      rule: oldSelf.hasValue() || (!self.matches('[\\p{Cc}\\p{Zl}\\p{Zp}\\x{200b}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]'))
                      optionalOldSelf: true
                  relatedServices:
                    type: array
                    description: Names of the Services that may be affected.
                    maxItems: 64
                    items:
                      type: string
                      maxLength: 253
                      x-kubernetes-validations:
                      - message: The text must be one line, without control characters or invisible characters.
                        rule: '!self.matches(''[\\p{Cc}\\p{Zl}\\p{Zp}\\x{200b}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]'')'
                  dataImpact:
                    type: string
                    description: Estimated impact on data as free text, for example none, read-only or
                      loss.
                    default: none
                    maxLength: 64
                    x-kubernetes-validations:
                    - message: The text must be one line, without control characters or invisible characters.
                      rule: oldSelf.hasValue() || (!self.matches('[\\p{Cc}\\p{Zl}\\p{Zp}\\x{200b}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]'))
                      optionalOldSelf: true
              expiresAfter:
                type: string
                description: Expire the request if it is not approved within this time after its creation,
                  for example 24h. If a policy also sets a time, the shortest applies. If none is set,
                  the request expires after seven days in which it could have started.
                pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                maxLength: 32
                x-kubernetes-validations:
                - message: spec.expiresAfter cannot be changed after creation; create a new request.
                  rule: self == oldSelf
              notBefore:
                type: string
                description: Earliest time at which the request can run, for example 2027-01-31T22:00:00Z.
                  Use it to schedule a change. Approvers can approve earlier, but the request stays Pending
                  until this time, and can expire while it waits.
                format: date-time
                x-kubernetes-validations:
                - message: spec.notBefore cannot be changed after creation; create a new request.
                  rule: self == oldSelf
              retry:
                type: object
                description: How the operator retries the change after a transient error, such as a lost
                  connection or a busy API server.
                default:
                  limit: 2
                  delay: 30s
                x-kubernetes-validations:
                - message: spec.retry cannot be changed after creation; create a new request.
                  rule: self == oldSelf
                properties:
                  limit:
                    type: integer
                    description: Maximum number of retries after the first attempt.
                    default: 2
                    minimum: 0
                    maximum: 10
                  delay:
                    type: string
                    description: Time between attempts. A longer Retry-After from the API server takes
                      precedence.
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    default: 30s
                    maxLength: 32
              verify:
                type: object
                description: How the operator verifies that the change took effect, for example that a
                  rollout completed.
                default:
                  enabled: true
                  timeout: 5m
                x-kubernetes-validations:
                - message: spec.verify cannot be changed after creation; create a new request.
                  rule: self == oldSelf
                properties:
                  enabled:
                    type: boolean
                    description: Whether to wait for the change to take effect. If false, the request
                      succeeds as soon as the change is made. A policy that requires a rollback or a check
                      turns verification on again.
                    default: true
                  timeout:
                    type: string
                    description: How long to wait for each target before the request fails. It starts
                      again whenever a rollout advances. A Job's deadline or a slow probe extends it,
                      unless it is below 5m. Also limits how long a command or test can run.
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    default: 5m
                    maxLength: 32
              serviceAccountName:
                type: string
                description: 'The executor service account: the ServiceAccount in the request''s namespace
                  whose permissions the change runs with. Any account other than the default requires
                  the use verb on it.'
                pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                default: countersign-executor
                minLength: 1
                maxLength: 253
                x-kubernetes-validations:
                - message: spec.serviceAccountName cannot be changed after creation; create a new request.
                  rule: self == oldSelf
              dryRun:
                type: boolean
                description: If true, the operator only plans the change, without an approval. It deletes
                  the request after a day, unless a tool manages it.
                default: false
                x-kubernetes-validations:
                - message: spec.dryRun cannot be changed after creation; create a new request.
                  rule: self == oldSelf
              cancelled:
                type: boolean
                description: Set to true to cancel a pending request, or to start no further step of a
                  running one. If the plan has a rollback, the changes so far are still observed, and
                  rolled back on harm. They are rolled back immediately if you proposed the request and
                  a policy requires that. It cannot be set back to false.
                default: false
                x-kubernetes-validations:
                - message: spec.cancelled cannot be set back to false; create a new request.
                  rule: self || !oldSelf
              cancelledBy:
                type: string
                description: The user who canceled the request, which Kubernetes 1.36 and later fill in.
                  If you set rollBack or keep afterward, replace it with your own name.
                maxLength: 512
              cancelComment:
                type: string
                description: Why the request was canceled, in one line. Set it in the same update as cancelled.
                maxLength: 1024
                x-kubernetes-validations:
                - message: The text must be one line, without control characters or invisible characters.
                  rule: oldSelf.hasValue() || (!self.matches('[\\p{Cc}\\p{Zl}\\p{Zp}\\x{200b}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]'))
                  optionalOldSelf: true
              rollBack:
                type: boolean
                description: Set to true, with cancelled or after it, to run the approved rollback now.
                  The plan must have one.
              keep:
                type: boolean
                description: Set to true, with cancelled or after it, to end the request now and leave
                  its changes in place. That also stops a running rollback. With cancelled, a complete
                  and healthy change succeeds unverified. Only an approver of the request's risk can set
                  it.
              signatures:
                type: array
                description: 'Approvals and denials, with one entry per approver. You can add, change
                  or remove only your own entry, and only while the request is Pending. Entries are not
                  cryptographic signatures: admission policies verify who writes them.'
                maxItems: 32
                x-kubernetes-list-map-keys:
                - signer
                x-kubernetes-list-type: map
                items:
                  type: object
                  description: A decision on the request. The API server lets signers change only their
                    own.
                  properties:
                    signer:
                      type: string
                      description: User name of the approver. It must be your own name unless recordedBy
                        is set.
                      minLength: 1
                      maxLength: 512
                    groups:
                      type: array
                      description: The approver's groups, which policies use for thresholds. You can list
                        only your own groups. Kubernetes 1.36 and later fill it in.
                      maxItems: 64
                      items:
                        type: string
                        maxLength: 256
                    decision:
                      type: string
                      description: Whether you approve or deny the request. One Deny from an authorized
                        approver ends the request.
                      enum:
                      - Approve
                      - Deny
                      default: Approve
                    comment:
                      type: string
                      description: The reason for the decision, in one line.
                      maxLength: 1024
                      x-kubernetes-validations:
                      - message: The text must be one line, without control characters or invisible characters.
                        rule: '!self.matches(''[\\p{Cc}\\p{Zl}\\p{Zp}\\x{200b}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]'')'
                    plan:
                      type: string
                      description: Digest of the plan that you reviewed (status.plan.digest). An approval
                        of a different plan does not count. Kubernetes 1.36 and later fill it in.
                      pattern: ^sha256:[0-9a-f]{64}$
                      maxLength: 80
                    breakGlass:
                      type: boolean
                      description: Set to true in an emergency to approve alone. Requires a comment, the
                        break-glass verb, and a policy that allows it for one of your groups. On your
                        own request, the verb is break-glass-own, and the policy needs ownRequests.
                    recordedBy:
                      type: string
                      description: The account that recorded this entry on behalf of the approver, such
                        as a GitOps controller. Requires the sign-as verb, or relay with chatLink. Omit
                        it in your own entry.
                      maxLength: 512
                    date:
                      type: string
                      description: 'For an approval with recordedBy that names no plan: when it was given,
                        such as 2027-01-31 or 2027-01-31T09:30:00Z. It counts for seven days from then,
                        and only for one request of this name.'
                      pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}(T[-+:.0-9]+Z?)?$
                      maxLength: 40
                    chatLink:
                      type: string
                      description: Marks an entry that the chat relay recorded, and names the approver's
                        ChatLink. Requires the relay verb for the risk. Omit it in your own entry.
                      pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                      maxLength: 253
                  required:
                  - signer
              review:
                type: object
                description: The review of a break-glass approval. Another user who may approve the request's
                  risk can write it once, while status.review.state is Open.
                x-kubernetes-validations:
                - message: An objection requires a comment.
                  rule: oldSelf.hasValue() || (self.verdict != 'Object' || (has(self.comment) && self.comment.trim()
                    != ''))
                  optionalOldSelf: true
                - message: A review cannot be changed.
                  rule: self == oldSelf
                properties:
                  reviewer:
                    type: string
                    description: Your own user name. Kubernetes 1.36 and later fill it in.
                    minLength: 1
                    maxLength: 512
                  verdict:
                    type: string
                    description: Whether you accept the change or object to it. Neither changes the result
                      or the cluster.
                    enum:
                    - Accept
                    - Object
                  comment:
                    type: string
                    description: The reason for the verdict, in one line. An objection requires it.
                    maxLength: 1024
                    x-kubernetes-validations:
                    - message: The text must be one line, without control characters or invisible characters.
                      rule: oldSelf.hasValue() || (!self.matches('[\\p{Cc}\\p{Zl}\\p{Zp}\\x{200b}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]'))
                      optionalOldSelf: true
                required:
                - reviewer
                - verdict
          status:
            type: object
            description: The state of a request, written by the operator.
            x-kubernetes-validations:
            - message: completedOn cannot be set while a follow-up task is pending.
              rule: '!has(self.completedOn) || !has(self.effects) || self.effects.all(name, self.effects[name].state
                != ''Pending'')'
            properties:
              uid:
                type: string
                description: UID of the request. The API server rejects a status with another UID, for
                  example that of a deleted request with the same name.
                maxLength: 64
              observedGeneration:
                type: integer
                description: -1 until the operator has processed the request, so that Helm and Flux wait
                  for it. Absent afterward.
              phase:
                type: string
                description: Current phase of the request, derived from its conditions.
                enum:
                - Pending
                - Approved
                - Executing
                - Succeeded
                - Failed
                - Denied
                - Expired
                - Cancelled
                x-kubernetes-validations:
                - message: 'A decision is final: this phase cannot follow the old one.'
                  rule: self == oldSelf || (oldSelf == 'Pending' && self in ['Approved', 'Denied', 'Expired',
                    'Cancelled', 'Failed', 'Succeeded']) || (oldSelf == 'Approved' && self in ['Executing',
                    'Succeeded', 'Failed', 'Pending']) || (oldSelf == 'Executing' && self in ['Succeeded',
                    'Failed'])
              message:
                type: string
                description: Human-readable summary of the current state.
                maxLength: 1024
              outcome:
                type: object
                description: Whether production works, and whether the change is in place. Absent in requests
                  that a release before 0.8.0 has last written.
                properties:
                  health:
                    type: string
                    description: 'Whether the request''s workloads and checks work: Progressing, Healthy,
                      Failing or Unknown. Absent if nothing has run, or if there is nothing to measure.
                      Accept other values too.'
                    maxLength: 63
                  change:
                    type: string
                    description: 'Whether the change is in place: None, Applied, Partial, RolledBack,
                      Undone, Overwritten or Unknown. Accept other values too.'
                    maxLength: 63
                  by:
                    type: string
                    description: 'If changes were overwritten: the later request or the field manager
                      that did it, if that is known.'
                    maxLength: 253
                  notARepair:
                    type: boolean
                    description: 'True if the health is Failing, but the request was not meant to change
                      that: it only stops workloads, or it runs a Job or a command and changes no running
                      workload. Argo CD and Flux then continue after its success.'
                  observedAt:
                    type: string
                    description: The time at which the health was true. Absent if nothing has run.
                    format: date-time
                required:
                - change
              conditions:
                type: array
                description: The state of each stage of the request. Finished is True once the phase is
                  final, whatever the outcome. Reconciling is True until then. Afterward, Ready is True
                  if the request has ended well, and otherwise Stalled is.
                maxItems: 16
                items:
                  type: object
                  description: One condition of a request.
                  properties:
                    status:
                      type: string
                      description: Status of the condition.
                      enum:
                      - 'True'
                      - 'False'
                      - Unknown
                    reason:
                      type: string
                      description: Machine-readable reason for the status, in CamelCase.
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      maxLength: 64
                    message:
                      type: string
                      description: Human-readable explanation.
                      maxLength: 1024
                    lastTransitionTime:
                      type: string
                      description: When the status last changed.
                      format: date-time
                    observedGeneration:
                      type: integer
                      description: The metadata.generation that the condition is based on.
                      minimum: 0
                    type:
                      type: string
                      description: Type of the condition.
                      enum:
                      - Planned
                      - Approved
                      - Executed
                      - Verified
                      - Reverted
                      - Finished
                      - Recorded
                      - Ready
                      - Reconciling
                      - Stalled
                  required:
                  - status
                  - reason
                  - lastTransitionTime
                  - type
              operation:
                type: string
                description: Type of the operation, for example Scale.
                maxLength: 63
              target:
                type: string
                description: The target of the operation, as Kind/name. If several objects change, it
                  is one of them and the number of the others.
                maxLength: 512
              riskLevel:
                type: string
                description: 'Effective risk: the higher of spec.riskLevel and the operator''s assessment.'
                enum:
                - low
                - medium
                - high
                - critical
              requiredSignatures:
                type: integer
                description: Number of approvals required.
                minimum: 0
                maximum: 32
              signed:
                type: string
                description: Valid approvals out of those required, for example 1/2. It is automatic if
                  a policy has approved the request, and alone if its requester has.
                maxLength: 16
              missingSignatures:
                type: array
                description: The approvals that the request is still waiting for.
                maxItems: 16
                items:
                  type: object
                  description: Signatures that are missing, and whose would count.
                  properties:
                    count:
                      type: integer
                      description: Number of missing approvals.
                      minimum: 1
                      maximum: 32
                    what:
                      type: string
                      description: Name of the threshold, or "any approver".
                      maxLength: 63
                    policy:
                      type: string
                      description: The policy that defines the threshold.
                      maxLength: 253
                    users:
                      type: array
                      description: Users whose approvals count.
                      maxItems: 32
                      items:
                        type: string
                        maxLength: 512
                    groups:
                      type: array
                      description: Groups whose members' approvals count. If users and groups are both
                        empty, any approver counts.
                      maxItems: 16
                      items:
                        type: string
                        maxLength: 256
                    comment:
                      type: boolean
                      description: Whether a policy requires a comment with each approval.
                  required:
                  - count
                  - what
              ignoredSignatures:
                type: array
                description: 'While the request is Pending: the approvals that do not count.'
                maxItems: 32
                items:
                  type: object
                  description: An approval that does not count.
                  properties:
                    signer:
                      type: string
                      description: The user whose approval it is.
                      maxLength: 512
                    why:
                      type: string
                      description: Why it does not count.
                      maxLength: 1024
                  required:
                  - signer
                  - why
              signatureChecks:
                type: array
                description: The operator's checks of approvals that had to wait, or that have a date.
                maxItems: 32
                items:
                  type: object
                  description: What the operator has found out about an approval.
                  properties:
                    signer:
                      type: string
                      description: The user whose approval it is.
                      maxLength: 512
                    entry:
                      type: string
                      description: Checksum of the entry that was checked.
                      maxLength: 16
                    result:
                      type: string
                      description: 'For a user''s own approval: Permitted if an access review allows it,
                        Revoked if that review no longer does, and Unconfirmed if it never has. For one
                        with a date: Remembered, Used if it may have counted before, or MemoryFull. Revoked,
                        Used and MemoryFull approvals do not count.'
                      enum:
                      - Permitted
                      - Revoked
                      - Unconfirmed
                      - Remembered
                      - Used
                      - MemoryFull
                  required:
                  - signer
                  - entry
                  - result
              approvers:
                type: object
                description: Who can give the missing approvals, as far as the operator can determine.
                properties:
                  groups:
                    type: array
                    description: Groups whose members can approve the request, except for the requester.
                    maxItems: 8
                    items:
                      type: string
                      maxLength: 256
                  users:
                    type: array
                    description: Users who can approve the request and are not in one of these groups.
                    maxItems: 8
                    items:
                      type: string
                      maxLength: 512
                  withoutRight:
                    type: array
                    description: Users and groups whose approval a policy requires, but who lack the RBAC
                      permission for this risk level, for example group sre. The request cannot be approved
                      until you fix this.
                    maxItems: 8
                    items:
                      type: string
                      maxLength: 520
                  names:
                    type: string
                    description: These groups and users in one line, for kubectl get.
                    maxLength: 256
              ownApproval:
                type: object
                description: 'While the request is Pending, and a policy has breakGlass.ownRequests: whether
                  its requester can approve it. For information only.'
                properties:
                  groups:
                    type: array
                    description: The groups that policies let approve their own requests.
                    maxItems: 16
                    items:
                      type: string
                      maxLength: 256
                  whyNot:
                    type: string
                    description: Why they cannot approve this one. Absent if they can.
                    maxLength: 1024
              policyGroups:
                type: array
                description: The groups that the matching policies name. If you have more than 64 groups,
                  your approval lists only these.
                maxItems: 256
                items:
                  type: string
                  maxLength: 256
              blocks:
                type: array
                description: 'The emergency stops and freeze windows that keep a pending request from
                  starting, active ones first. For information only: decisions are based on the policies.'
                maxItems: 16
                items:
                  type: object
                  description: An emergency stop or a freeze window that keeps a request from starting.
                  properties:
                    reason:
                      type: string
                      description: Machine-readable reason, such as Suspended or FreezeWindow.
                      maxLength: 63
                    policy:
                      type: string
                      description: Name of the policy.
                      maxLength: 253
                    message:
                      type: string
                      description: The suspendMessage of the policy.
                      maxLength: 512
                    window:
                      type: string
                      description: Name of the freeze window.
                      maxLength: 63
                    timeZone:
                      type: string
                      description: IANA time zone of the freeze window.
                      maxLength: 64
                    until:
                      type: string
                      description: When it ends. Absent if it lasts until the policy is changed.
                      format: date-time
                    upcoming:
                      type: boolean
                      description: True if the freeze window has not begun, but will while the request
                        waits.
                      default: false
                    overridden:
                      type: boolean
                      description: True if an approval has lifted it for this request.
                      default: false
                    overrideGroups:
                      type: array
                      description: Groups whose members override it with any valid approval. No other
                        approval does, not even a break-glass approval.
                      maxItems: 16
                      items:
                        type: string
                        maxLength: 256
                  required:
                  - reason
                  - policy
              denials:
                type: array
                description: Why policies denied the request. For information only.
                maxItems: 16
                items:
                  type: object
                  description: One reason why a policy denied a request.
                  properties:
                    policy:
                      type: string
                      description: Name of the policy.
                      maxLength: 253
                    message:
                      type: string
                      description: Human-readable reason.
                      maxLength: 1024
                    missingDescription:
                      type: boolean
                      description: True if the request lacks the required spec.description.
                    missingLink:
                      type: string
                      description: Name of the required link that spec.links lacks.
                      maxLength: 63
                  required:
                  - policy
                  - message
              policies:
                type: array
                description: The policies that applied when the request was decided.
                maxItems: 64
                items:
                  type: object
                  description: A policy, and its version when the request was decided.
                  properties:
                    name:
                      type: string
                      description: Name of the policy.
                      maxLength: 253
                    digest:
                      type: string
                      description: SHA-256 digest of the policy's spec.
                      maxLength: 80
                  required:
                  - name
                  - digest
              plan:
                type: object
                description: The planned changes, which approvers review.
                properties:
                  digest:
                    type: string
                    description: SHA-256 over each step's operation, target UID and effect, and the revision,
                      as sha256:<hex>.
                    pattern: ^sha256:[0-9a-f]{64}$
                    maxLength: 80
                  revision:
                    type: integer
                    description: Revision of the plan. Starts at 1 and increases each time a stale plan
                      is replaced.
                    minimum: 1
                  summary:
                    type: string
                    description: A one-sentence summary of the action.
                    maxLength: 1024
                  steps:
                    type: array
                    description: The steps of the plan, one per object, in execution order.
                    minItems: 1
                    maxItems: 32
                    items:
                      type: object
                      description: The planned change to one object.
                      properties:
                        operation:
                          type: object
                          description: The parsed operation for this object. For its fields, see spec.operation.
                          properties:
                            type:
                              type: string
                              enum:
                              - AbortArgoRollout
                              - Annotate
                              - Apply
                              - CordonNode
                              - DeletePod
                              - DeleteResource
                              - DrainNode
                              - EvictPod
                              - Exec
                              - Label
                              - Patch
                              - PauseRollout
                              - PromoteArgoRollout
                              - ReconcileFlux
                              - RestartArgoRollout
                              - RestartRollout
                              - ResumeFlux
                              - ResumeRollout
                              - RetryArgoRollout
                              - RollbackApplication
                              - RollbackRollout
                              - RunJob
                              - Scale
                              - SetBounds
                              - SetEnv
                              - SetImage
                              - SetResources
                              - SuspendFlux
                              - SyncApplication
                              - TaintNode
                              - UncordonNode
                            target:
                              type: object
                              properties:
                                apiVersion:
                                  type: string
                                  pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                                  maxLength: 128
                                kind:
                                  type: string
                                  pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                                  minLength: 1
                                  maxLength: 63
                                name:
                                  type: string
                                  pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                                  minLength: 1
                                  maxLength: 253
                                selector:
                                  type: string
                                  minLength: 1
                                  maxLength: 1024
                                namespace:
                                  type: string
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                  minLength: 1
                                  maxLength: 63
                              required:
                              - kind
                            targets:
                              type: array
                              maxItems: 16
                              items:
                                type: object
                                properties:
                                  apiVersion:
                                    type: string
                                    pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                                    maxLength: 128
                                  kind:
                                    type: string
                                    pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                                    minLength: 1
                                    maxLength: 63
                                  name:
                                    type: string
                                    pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                                    minLength: 1
                                    maxLength: 253
                                  selector:
                                    type: string
                                    minLength: 1
                                    maxLength: 1024
                                  namespace:
                                    type: string
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                    minLength: 1
                                    maxLength: 63
                                required:
                                - kind
                            annotate:
                              type: object
                              properties:
                                set:
                                  type: object
                                  maxProperties: 32
                                  additionalProperties:
                                    type: string
                                    maxLength: 4096
                                remove:
                                  type: array
                                  maxItems: 32
                                  items:
                                    type: string
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                    maxLength: 317
                                overwrite:
                                  type: boolean
                                  default: false
                            apply:
                              type: object
                              properties:
                                manifest:
                                  type: string
                                  minLength: 2
                                  maxLength: 65536
                                forceConflicts:
                                  type: boolean
                                  default: false
                                clientSide:
                                  type: boolean
                                replacesHelm:
                                  type: boolean
                                release:
                                  type: string
                                  pattern: ^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$
                                  maxLength: 63
                                createOnly:
                                  type: boolean
                              required:
                              - manifest
                            deletePod:
                              type: object
                              properties:
                                gracePeriodSeconds:
                                  type: integer
                                  minimum: 0
                                  maximum: 86400
                                force:
                                  type: boolean
                                  default: false
                            deleteResource:
                              type: object
                              properties:
                                cascade:
                                  type: string
                                  enum:
                                  - background
                                  - foreground
                                  - orphan
                                  default: background
                                gracePeriodSeconds:
                                  type: integer
                                  minimum: 0
                                  maximum: 86400
                                force:
                                  type: boolean
                                  default: false
                                release:
                                  type: string
                                  pattern: ^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$
                                  maxLength: 63
                            drainNode:
                              type: object
                              properties:
                                ignoreDaemonSets:
                                  type: boolean
                                  default: false
                                deleteEmptyDirData:
                                  type: boolean
                                  default: false
                                force:
                                  type: boolean
                                  default: false
                                gracePeriodSeconds:
                                  type: integer
                                  minimum: 0
                                  maximum: 86400
                                podSelector:
                                  type: string
                                  maxLength: 1024
                            evictPod:
                              type: object
                              properties:
                                gracePeriodSeconds:
                                  type: integer
                                  minimum: 0
                                  maximum: 86400
                            exec:
                              type: object
                              properties:
                                command:
                                  type: array
                                  minItems: 1
                                  maxItems: 64
                                  items:
                                    type: string
                                    maxLength: 4096
                                container:
                                  type: string
                                  pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                                  maxLength: 63
                              required:
                              - command
                            label:
                              type: object
                              properties:
                                set:
                                  type: object
                                  maxProperties: 32
                                  additionalProperties:
                                    type: string
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                    maxLength: 63
                                remove:
                                  type: array
                                  maxItems: 32
                                  items:
                                    type: string
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                    maxLength: 317
                                overwrite:
                                  type: boolean
                                  default: false
                            patch:
                              type: object
                              properties:
                                type:
                                  type: string
                                  enum:
                                  - strategic
                                  - merge
                                  - json
                                  default: strategic
                                patch:
                                  type: string
                                  minLength: 2
                                  maxLength: 65536
                                valuesFrom:
                                  type: object
                                  properties:
                                    name:
                                      type: string
                                      pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                                      maxLength: 253
                                    uid:
                                      type: string
                                      maxLength: 64
                                    revision:
                                      type: boolean
                                  required:
                                  - name
                              required:
                              - patch
                            promoteArgoRollout:
                              type: object
                              properties:
                                full:
                                  type: boolean
                                  default: false
                            reconcileFlux:
                              type: object
                              properties:
                                withSource:
                                  type: boolean
                                  default: false
                                force:
                                  type: boolean
                                  default: false
                                reset:
                                  type: boolean
                                  default: false
                            rollbackApplication:
                              type: object
                              properties:
                                historyId:
                                  type: integer
                                  minimum: 0
                                  maximum: 999999999
                                prune:
                                  type: boolean
                                  default: false
                            rollbackRollout:
                              type: object
                              properties:
                                revision:
                                  type: integer
                                  minimum: 1
                            runJob:
                              type: object
                              properties:
                                name:
                                  type: string
                                  pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                                  minLength: 1
                                  maxLength: 63
                            scale:
                              type: object
                              properties:
                                replicas:
                                  type: integer
                                  minimum: 0
                                  maximum: 10000
                                currentReplicas:
                                  type: integer
                                  minimum: 0
                                  maximum: 10000
                              required:
                              - replicas
                            setBounds:
                              type: object
                              properties:
                                minReplicas:
                                  type: integer
                                  minimum: 0
                                  maximum: 10000
                                maxReplicas:
                                  type: integer
                                  minimum: 1
                                  maximum: 10000
                              required:
                              - minReplicas
                              - maxReplicas
                            setEnv:
                              type: object
                              properties:
                                set:
                                  type: object
                                  maxProperties: 32
                                  additionalProperties:
                                    type: string
                                    maxLength: 4096
                                remove:
                                  type: array
                                  maxItems: 32
                                  items:
                                    type: string
                                    pattern: ^[-._a-zA-Z][-._a-zA-Z0-9]*$
                                    maxLength: 253
                                container:
                                  type: string
                                  pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                                  maxLength: 63
                            setImage:
                              type: object
                              properties:
                                images:
                                  type: array
                                  minItems: 1
                                  maxItems: 32
                                  items:
                                    type: object
                                    properties:
                                      container:
                                        type: string
                                        pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                                        minLength: 1
                                        maxLength: 63
                                      image:
                                        type: string
                                        pattern: ^[!-~]+$
                                        minLength: 1
                                        maxLength: 512
                                    required:
                                    - container
                                    - image
                              required:
                              - images
                            setResources:
                              type: object
                              properties:
                                limits:
                                  type: object
                                  maxProperties: 32
                                  additionalProperties:
                                    type: string
                                    pattern: ^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$
                                    maxLength: 32
                                requests:
                                  type: object
                                  maxProperties: 32
                                  additionalProperties:
                                    type: string
                                    pattern: ^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$
                                    maxLength: 32
                                container:
                                  type: string
                                  pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                                  maxLength: 63
                            syncApplication:
                              type: object
                              properties:
                                revision:
                                  type: string
                                  pattern: ^[0-9a-f]{40}$
                                  maxLength: 40
                                prune:
                                  type: boolean
                                  default: false
                            taintNode:
                              type: object
                              properties:
                                add:
                                  type: array
                                  maxItems: 32
                                  items:
                                    type: object
                                    properties:
                                      key:
                                        type: string
                                        pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                        minLength: 1
                                        maxLength: 317
                                      value:
                                        type: string
                                        pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                        maxLength: 63
                                      effect:
                                        type: string
                                        enum:
                                        - NoSchedule
                                        - PreferNoSchedule
                                        - NoExecute
                                    required:
                                    - key
                                    - effect
                                remove:
                                  type: array
                                  maxItems: 32
                                  items:
                                    type: object
                                    properties:
                                      key:
                                        type: string
                                        pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                        minLength: 1
                                        maxLength: 317
                                      effect:
                                        type: string
                                        enum:
                                        - NoSchedule
                                        - PreferNoSchedule
                                        - NoExecute
                                      value:
                                        type: string
                                        pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                        maxLength: 63
                                    required:
                                    - key
                                overwrite:
                                  type: boolean
                                  default: false
                          required:
                          - type
                        target:
                          type: object
                          description: The object that this step operates on.
                          properties:
                            apiVersion:
                              type: string
                              description: API version, for example apps/v1.
                              maxLength: 128
                            kind:
                              type: string
                              description: Kind of the object, for example Deployment.
                              maxLength: 63
                            namespace:
                              type: string
                              description: Namespace of the object. Absent if it is cluster-scoped.
                              maxLength: 63
                            name:
                              type: string
                              description: Name of the object.
                              maxLength: 253
                            uid:
                              type: string
                              description: UID of the object, which distinguishes it from a later object
                                with the same name. Absent if the object does not exist yet.
                              maxLength: 64
                            resourceVersion:
                              type: string
                              description: The resourceVersion of the object when the plan was made. Not
                                part of the digest.
                              maxLength: 64
                            executed:
                              type: string
                              description: UIDs of the requests that were previously executed on the object,
                                most recent first. Not part of the digest.
                              maxLength: 512
                          required:
                          - apiVersion
                          - kind
                          - name
                        summary:
                          type: string
                          description: A one-sentence summary of the action.
                          maxLength: 1024
                        format:
                          type: integer
                          description: Format version of the step. If set, approvals cover effect; if
                            absent, they cover changes.
                          minimum: 1
                        changes:
                          type: array
                          description: The changed fields. A digest replaces long values, and changes
                            after the 63rd.
                          maxItems: 64
                          items:
                            type: object
                            description: One field that the action changes.
                            properties:
                              field:
                                type: string
                                description: Path of the field, for example spec.replicas.
                                maxLength: 524288
                              before:
                                type: string
                                description: The value before the change. Absent if the field is not set.
                                maxLength: 524288
                              after:
                                type: string
                                description: The value after the change. Absent if the field is removed.
                                maxLength: 524288
                            required:
                            - field
                        allChanges:
                          type: array
                          description: All changes in full. Set only if changes had to be shortened.
                          maxItems: 16384
                          items:
                            type: object
                            description: One field that the action changes.
                            properties:
                              field:
                                type: string
                                description: Path of the field, for example spec.replicas.
                                maxLength: 524288
                              before:
                                type: string
                                description: The value before the change. Absent if the field is not set.
                                maxLength: 524288
                              after:
                                type: string
                                description: The value after the change. Absent if the field is removed.
                                maxLength: 524288
                            required:
                            - field
                        effect:
                          type: string
                          description: SHA-256 digest of all changes in full. It does not depend on how
                            they are worded.
                          maxLength: 80
                        undo:
                          type: object
                          description: The operation that undoes this step, if there is one. Not part
                            of the digest. For its fields, see spec.operation.
                          properties:
                            type:
                              type: string
                              enum:
                              - AbortArgoRollout
                              - Annotate
                              - Apply
                              - CordonNode
                              - DeletePod
                              - DeleteResource
                              - DrainNode
                              - EvictPod
                              - Exec
                              - Label
                              - Patch
                              - PauseRollout
                              - PromoteArgoRollout
                              - ReconcileFlux
                              - RestartArgoRollout
                              - RestartRollout
                              - ResumeFlux
                              - ResumeRollout
                              - RetryArgoRollout
                              - RollbackApplication
                              - RollbackRollout
                              - RunJob
                              - Scale
                              - SetBounds
                              - SetEnv
                              - SetImage
                              - SetResources
                              - SuspendFlux
                              - SyncApplication
                              - TaintNode
                              - UncordonNode
                            target:
                              type: object
                              properties:
                                apiVersion:
                                  type: string
                                  pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                                  maxLength: 128
                                kind:
                                  type: string
                                  pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                                  minLength: 1
                                  maxLength: 63
                                name:
                                  type: string
                                  pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                                  minLength: 1
                                  maxLength: 253
                                selector:
                                  type: string
                                  minLength: 1
                                  maxLength: 1024
                                namespace:
                                  type: string
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                  minLength: 1
                                  maxLength: 63
                              required:
                              - kind
                            targets:
                              type: array
                              maxItems: 16
                              items:
                                type: object
                                properties:
                                  apiVersion:
                                    type: string
                                    pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                                    maxLength: 128
                                  kind:
                                    type: string
                                    pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                                    minLength: 1
                                    maxLength: 63
                                  name:
                                    type: string
                                    pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                                    minLength: 1
                                    maxLength: 253
                                  selector:
                                    type: string
                                    minLength: 1
                                    maxLength: 1024
                                  namespace:
                                    type: string
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                    minLength: 1
                                    maxLength: 63
                                required:
                                - kind
                            annotate:
                              type: object
                              properties:
                                set:
                                  type: object
                                  maxProperties: 32
                                  additionalProperties:
                                    type: string
                                    maxLength: 4096
                                remove:
                                  type: array
                                  maxItems: 32
                                  items:
                                    type: string
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                    maxLength: 317
                                overwrite:
                                  type: boolean
                                  default: false
                            apply:
                              type: object
                              properties:
                                manifest:
                                  type: string
                                  minLength: 2
                                  maxLength: 65536
                                forceConflicts:
                                  type: boolean
                                  default: false
                                clientSide:
                                  type: boolean
                                replacesHelm:
                                  type: boolean
                                release:
                                  type: string
                                  pattern: ^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$
                                  maxLength: 63
                                createOnly:
                                  type: boolean
                              required:
                              - manifest
                            deletePod:
                              type: object
                              properties:
                                gracePeriodSeconds:
                                  type: integer
                                  minimum: 0
                                  maximum: 86400
                                force:
                                  type: boolean
                                  default: false
                            deleteResource:
                              type: object
                              properties:
                                cascade:
                                  type: string
                                  enum:
                                  - background
                                  - foreground
                                  - orphan
                                  default: background
                                gracePeriodSeconds:
                                  type: integer
                                  minimum: 0
                                  maximum: 86400
                                force:
                                  type: boolean
                                  default: false
                                release:
                                  type: string
                                  pattern: ^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$
                                  maxLength: 63
                            drainNode:
                              type: object
                              properties:
                                ignoreDaemonSets:
                                  type: boolean
                                  default: false
                                deleteEmptyDirData:
                                  type: boolean
                                  default: false
                                force:
                                  type: boolean
                                  default: false
                                gracePeriodSeconds:
                                  type: integer
                                  minimum: 0
                                  maximum: 86400
                                podSelector:
                                  type: string
                                  maxLength: 1024
                            evictPod:
                              type: object
                              properties:
                                gracePeriodSeconds:
                                  type: integer
                                  minimum: 0
                                  maximum: 86400
                            exec:
                              type: object
                              properties:
                                command:
                                  type: array
                                  minItems: 1
                                  maxItems: 64
                                  items:
                                    type: string
                                    maxLength: 4096
                                container:
                                  type: string
                                  pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                                  maxLength: 63
                              required:
                              - command
                            label:
                              type: object
                              properties:
                                set:
                                  type: object
                                  maxProperties: 32
                                  additionalProperties:
                                    type: string
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                    maxLength: 63
                                remove:
                                  type: array
                                  maxItems: 32
                                  items:
                                    type: string
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                    maxLength: 317
                                overwrite:
                                  type: boolean
                                  default: false
                            patch:
                              type: object
                              properties:
                                type:
                                  type: string
                                  enum:
                                  - strategic
                                  - merge
                                  - json
                                  default: strategic
                                patch:
                                  type: string
                                  minLength: 2
                                  maxLength: 65536
                                valuesFrom:
                                  type: object
                                  properties:
                                    name:
                                      type: string
                                      pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                                      maxLength: 253
                                    uid:
                                      type: string
                                      maxLength: 64
                                    revision:
                                      type: boolean
                                  required:
                                  - name
                              required:
                              - patch
                            promoteArgoRollout:
                              type: object
                              properties:
                                full:
                                  type: boolean
                                  default: false
                            reconcileFlux:
                              type: object
                              properties:
                                withSource:
                                  type: boolean
                                  default: false
                                force:
                                  type: boolean
                                  default: false
                                reset:
                                  type: boolean
                                  default: false
                            rollbackApplication:
                              type: object
                              properties:
                                historyId:
                                  type: integer
                                  minimum: 0
                                  maximum: 999999999
                                prune:
                                  type: boolean
                                  default: false
                            rollbackRollout:
                              type: object
                              properties:
                                revision:
                                  type: integer
                                  minimum: 1
                            runJob:
                              type: object
                              properties:
                                name:
                                  type: string
                                  pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                                  minLength: 1
                                  maxLength: 63
                            scale:
                              type: object
                              properties:
                                replicas:
                                  type: integer
                                  minimum: 0
                                  maximum: 10000
                                currentReplicas:
                                  type: integer
                                  minimum: 0
                                  maximum: 10000
                              required:
                              - replicas
                            setBounds:
                              type: object
                              properties:
                                minReplicas:
                                  type: integer
                                  minimum: 0
                                  maximum: 10000
                                maxReplicas:
                                  type: integer
                                  minimum: 1
                                  maximum: 10000
                              required:
                              - minReplicas
                              - maxReplicas
                            setEnv:
                              type: object
                              properties:
                                set:
                                  type: object
                                  maxProperties: 32
                                  additionalProperties:
                                    type: string
                                    maxLength: 4096
                                remove:
                                  type: array
                                  maxItems: 32
                                  items:
                                    type: string
                                    pattern: ^[-._a-zA-Z][-._a-zA-Z0-9]*$
                                    maxLength: 253
                                container:
                                  type: string
                                  pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                                  maxLength: 63
                            setImage:
                              type: object
                              properties:
                                images:
                                  type: array
                                  minItems: 1
                                  maxItems: 32
                                  items:
                                    type: object
                                    properties:
                                      container:
                                        type: string
                                        pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                                        minLength: 1
                                        maxLength: 63
                                      image:
                                        type: string
                                        pattern: ^[!-~]+$
                                        minLength: 1
                                        maxLength: 512
                                    required:
                                    - container
                                    - image
                              required:
                              - images
                            setResources:
                              type: object
                              properties:
                                limits:
                                  type: object
                                  maxProperties: 32
                                  additionalProperties:
                                    type: string
                                    pattern: ^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$
                                    maxLength: 32
                                requests:
                                  type: object
                                  maxProperties: 32
                                  additionalProperties:
                                    type: string
                                    pattern: ^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$
                                    maxLength: 32
                                container:
                                  type: string
                                  pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                                  maxLength: 63
                            syncApplication:
                              type: object
                              properties:
                                revision:
                                  type: string
                                  pattern: ^[0-9a-f]{40}$
                                  maxLength: 40
                                prune:
                                  type: boolean
                                  default: false
                            taintNode:
                              type: object
                              properties:
                                add:
                                  type: array
                                  maxItems: 32
                                  items:
                                    type: object
                                    properties:
                                      key:
                                        type: string
                                        pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                        minLength: 1
                                        maxLength: 317
                                      value:
                                        type: string
                                        pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                        maxLength: 63
                                      effect:
                                        type: string
                                        enum:
                                        - NoSchedule
                                        - PreferNoSchedule
                                        - NoExecute
                                    required:
                                    - key
                                    - effect
                                remove:
                                  type: array
                                  maxItems: 32
                                  items:
                                    type: object
                                    properties:
                                      key:
                                        type: string
                                        pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                        minLength: 1
                                        maxLength: 317
                                      effect:
                                        type: string
                                        enum:
                                        - NoSchedule
                                        - PreferNoSchedule
                                        - NoExecute
                                      value:
                                        type: string
                                        pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                        maxLength: 63
                                    required:
                                    - key
                                overwrite:
                                  type: boolean
                                  default: false
                          required:
                          - type
                        serverWarnings:
                          type: array
                          description: Warnings that the API server returned for the dry run. Not part
                            of the digest.
                          maxItems: 128
                          items:
                            type: string
                            maxLength: 4096
                        state:
                          type: string
                          description: The state of the target when the plan was made. Not part of the
                            digest.
                          maxLength: 1024
                        deletes:
                          type: array
                          description: Objects whose data this step deletes. Not part of the digest.
                          maxItems: 32
                          items:
                            type: string
                            maxLength: 400
                        revision:
                          type: integer
                          description: 'For a rollout undo: the revision that it restores. Absent in older
                            plans.'
                          minimum: 1
                        templateVersion:
                          type: object
                          description: Set if the step hides the old value of a variable or command. With
                            another template, the plan is stale.
                          properties:
                            generation:
                              type: integer
                              description: The object's metadata.generation.
                              default: 0
                              minimum: 0
                            revision:
                              type: string
                              description: The revision of the template, if its controller has reported
                                one.
                              maxLength: 253
                        shown:
                          type: object
                          description: What summaries show instead of misleading changes. Not part of
                            the digest.
                          properties:
                            changes:
                              type: array
                              description: 'With lists: their changes. Otherwise: what differs from the
                                other object, without the new values that the step has.'
                              maxItems: 64
                              items:
                                type: object
                                description: One field that the action changes.
                                properties:
                                  field:
                                    type: string
                                    description: Path of the field, for example spec.replicas.
                                    maxLength: 524288
                                  before:
                                    type: string
                                    description: The value before the change. Absent if the field is not
                                      set.
                                    maxLength: 524288
                                  after:
                                    type: string
                                    description: The value after the change. Absent if the field is removed.
                                    maxLength: 524288
                                required:
                                - field
                            lists:
                              type: array
                              description: The lists without names whose entries are matched by their
                                content.
                              maxItems: 64
                              items:
                                type: string
                                maxLength: 524288
                            replaces:
                              type: string
                              description: 'For a generated ConfigMap: the name of the one that workloads
                                used before.'
                              maxLength: 253
                            again:
                              type: string
                              description: 'Created: it is compared with its deleted namesake. Run: it
                                is a hook Job, compared with its last run.'
                              enum:
                              - Created
                              - Run
                            replacesUid:
                              type: string
                              description: The UID of the replaced object.
                              maxLength: 64
                            like:
                              type: string
                              description: 'For a new Job: the plan''s workload that it is compared with.'
                              maxLength: 253
                            differsIn:
                              type: array
                              description: 'What else that Job has in another way, without a danger: labels,
                                variables, mounts, resources or security.'
                              maxItems: 8
                              items:
                                type: string
                                maxLength: 63
                            sharesSecrets:
                              type: boolean
                              description: True if that Job reads Secrets of that workload.
                            sharesPrivileges:
                              type: boolean
                              description: True if that Job has other dangers of that workload.
                        dangers:
                          type: array
                          description: The dangerous changes of this step. Not part of the digest.
                          maxItems: 16384
                          items:
                            type: object
                            description: A change that raises the risk or needs the attention of approvers.
                            properties:
                              reason:
                                type: string
                                description: The kind of danger, for example Privileged or LimitCut.
                                maxLength: 63
                              variant:
                                type: string
                                description: 'A more exact kind, if there is one: NodeControl or Secret.'
                                maxLength: 63
                              field:
                                type: string
                                description: Path of the changed field.
                                maxLength: 1024
                            required:
                            - reason
                            - field
                        reachesNode:
                          type: boolean
                          description: 'For a workload or a ConfigMap: whether its pods have access to
                            their node. Absent if that is unknown. Not part of the digest.'
                        risk:
                          type: string
                          description: 'In a sequence: the risk of this step. Not part of the digest.'
                          enum:
                          - low
                          - medium
                          - high
                          - critical
                        pods:
                          type: integer
                          description: 'In a sequence: how many pods of its target the step replaces or
                            removes. Not part of the digest.'
                          minimum: 0
                        rollingUpdate:
                          type: boolean
                          description: 'In a sequence: true for a rolling update. Not part of the digest.'
                        rollback:
                          type: boolean
                          description: True if a failure of the request runs the undo of this step.
                        undoneOperation:
                          type: string
                          description: The type of the operation that this step undoes, if spec.undoes
                            is set.
                          maxLength: 63
                        verifiedAfter:
                          type: integer
                          description: The index of a later step without which this one cannot complete.
                            This step is verified after that one. Not part of the digest.
                          minimum: 1
                        workload:
                          type: string
                          description: 'For the deletion of a pod: the workload that replaces it, for
                            example StatefulSet shop/db. Not part of the digest.'
                          maxLength: 400
                        restartAfter:
                          type: array
                          description: The indexes of earlier steps that change a ConfigMap, with whose
                            values this step starts pods. If one is rolled back or undone, the workload
                            is restarted.
                          maxItems: 32
                          items:
                            type: integer
                        deletesStuckPods:
                          type: boolean
                          description: True if the rollback deletes the pods of this StatefulSet that
                            the request has created and that are not ready. Kubernetes does not replace
                            those.
                        replacesStuckPods:
                          type: array
                          description: The pods of this StatefulSet that the step deletes if they are
                            not ready and do not have the new template. Kubernetes does not replace those.
                          maxItems: 32
                          items:
                            type: string
                            maxLength: 253
                        affects:
                          type: array
                          description: The workloads and Services in which the step takes effect. Absent
                            in older plans. Not part of the digest.
                          maxItems: 64
                          items:
                            type: object
                            description: A workload or Service in which a step takes effect.
                            properties:
                              name:
                                type: string
                                description: For example, Deployment shop/web.
                                maxLength: 400
                              how:
                                type: string
                                description: 'Spec: the step changes the workload. Configuration: it changes
                                  an object that the pods use. Unblocking: it changes an object that the
                                  workload may be waiting for. Deletion: it deletes or evicts one pod.
                                  Eviction: it removes the pods from a node. Traffic: it changes where
                                  a Service sends traffic.'
                                enum:
                                - Spec
                                - Configuration
                                - Unblocking
                                - Deletion
                                - Eviction
                                - Traffic
                              unobserved:
                                type: string
                                description: Why it is not observed. The step is then not verified.
                                enum:
                                - Unreadable
                                - TooMany
                              podLabels:
                                type: string
                                description: A label selector for its pods. It is used if the workload
                                  itself cannot be read.
                                maxLength: 1024
                              unreadyPods:
                                type: array
                                description: 'For a Deletion: the pod, if it was not ready when the plan
                                  was made. For a Spec: the pods that were not ready, and block the rollout
                                  of this StatefulSet.'
                                maxItems: 32
                                items:
                                  type: string
                                  maxLength: 253
                              endpoints:
                                type: object
                                description: 'For a Service: its ready pods.'
                                properties:
                                  before:
                                    type: integer
                                    description: Their number before the step. Absent if the Service is
                                      new, or had no selector.
                                    minimum: 0
                                  after:
                                    type: integer
                                    description: Their number after the step. Absent if that depends on
                                      an earlier step, or if the Service has no selector.
                                    minimum: 0
                                  dependsOn:
                                    type: integer
                                    description: The index of an earlier step that changes those pods,
                                      or of a later step without which the Service has none.
                                    minimum: 0
                                  requiredPorts:
                                    type: array
                                    description: While the Service has one of these target ports, a pod
                                      counts only if it declares or probes that port.
                                    maxItems: 32
                                    items:
                                      type: string
                                      maxLength: 253
                                  undeclaredPorts:
                                    type: array
                                    description: The new target ports that no selected pod declares or
                                      probes.
                                    maxItems: 32
                                    items:
                                      type: string
                                      maxLength: 253
                                  removedPorts:
                                    type: array
                                    description: The ports that the Service no longer offers to its clients.
                                    maxItems: 32
                                    items:
                                      type: string
                                      maxLength: 253
                            required:
                            - name
                            - how
                        ownerStep:
                          type: integer
                          description: The index of a later step that changes the owner of the target.
                            Once that has run, it is not a failure if this step is overwritten. Not part
                            of the digest.
                          minimum: 1
                        held:
                          type: boolean
                          description: True if the request holds fields of this step's target. Absent
                            in older plans. Not part of the digest.
                        notHeld:
                          type: array
                          description: The fields that the hold leaves out because their values cannot
                            last, such as replicas that an autoscaler controls, or because an earlier
                            step has set them.
                          maxItems: 32
                          items:
                            type: string
                            maxLength: 253
                        waits:
                          type: array
                          description: What the request waits for after this step, in order.
                          maxItems: 32
                          items:
                            type: object
                            description: A pause, or a check of objects. If it times out, the request
                              fails.
                            properties:
                              until:
                                type: string
                                description: 'What ends the wait: time (sleep), condition or deleted (kubectl
                                  wait), rolledOut (kubectl rollout status), or exists (kubectl get, or
                                  kubectl wait --for=create).'
                                enum:
                                - time
                                - condition
                                - deleted
                                - rolledOut
                                - exists
                              seconds:
                                type: integer
                                description: The length of the pause, or the timeout.
                                minimum: 0
                              objects:
                                type: array
                                description: The objects. Selectors are evaluated during the wait.
                                maxItems: 16
                                items:
                                  type: object
                                  description: The object to operate on, identified by name, or the objects
                                    that match a label selector.
                                  properties:
                                    apiVersion:
                                      type: string
                                      description: API version of the object, for example apps/v1. Required
                                        for kinds that are not built into Kubernetes.
                                      pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                                      maxLength: 128
                                    kind:
                                      type: string
                                      description: Kind of the object, for example Deployment.
                                      pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                                      minLength: 1
                                      maxLength: 63
                                    name:
                                      type: string
                                      description: Name of the object. In a playbook, $(LABEL) is replaced
                                        by the value of that alert label.
                                      pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                                      minLength: 1
                                      maxLength: 253
                                    selector:
                                      type: string
                                      description: Label selector, for example app=web,tier!=db. Selects
                                        the objects that match when the plan is made. Mutually exclusive
                                        with name.
                                      minLength: 1
                                      maxLength: 1024
                                    namespace:
                                      type: string
                                      description: Namespace of the object. Defaults to the namespace
                                        of the request.
                                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                      minLength: 1
                                      maxLength: 63
                                  required:
                                  - kind
                              condition:
                                type: string
                                description: The condition and its status, as Ready=True. With jsonPath,
                                  it only describes that.
                                maxLength: 400
                              exists:
                                type: boolean
                                description: 'Only in plans of 0.11.0 and earlier, in place of until:
                                  exists.'
                              jsonPath:
                                type: string
                                description: A field in the status of the objects, for example .status.phase.
                                  The condition is that it has the value.
                                maxLength: 256
                              value:
                                type: string
                                description: With jsonPath. Absent if any value passes.
                                maxLength: 128
                            required:
                            - until
                            - seconds
                        waitsBefore:
                          type: array
                          description: 'For the first step: what the request checks or waits for before
                            it.'
                          maxItems: 32
                          items:
                            type: object
                            description: A pause, or a check of objects. If it times out, the request
                              fails.
                            properties:
                              until:
                                type: string
                                description: 'What ends the wait: time (sleep), condition or deleted (kubectl
                                  wait), rolledOut (kubectl rollout status), or exists (kubectl get, or
                                  kubectl wait --for=create).'
                                enum:
                                - time
                                - condition
                                - deleted
                                - rolledOut
                                - exists
                              seconds:
                                type: integer
                                description: The length of the pause, or the timeout.
                                minimum: 0
                              objects:
                                type: array
                                description: The objects. Selectors are evaluated during the wait.
                                maxItems: 16
                                items:
                                  type: object
                                  description: The object to operate on, identified by name, or the objects
                                    that match a label selector.
                                  properties:
                                    apiVersion:
                                      type: string
                                      description: API version of the object, for example apps/v1. Required
                                        for kinds that are not built into Kubernetes.
                                      pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                                      maxLength: 128
                                    kind:
                                      type: string
                                      description: Kind of the object, for example Deployment.
                                      pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                                      minLength: 1
                                      maxLength: 63
                                    name:
                                      type: string
                                      description: Name of the object. In a playbook, $(LABEL) is replaced
                                        by the value of that alert label.
                                      pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                                      minLength: 1
                                      maxLength: 253
                                    selector:
                                      type: string
                                      description: Label selector, for example app=web,tier!=db. Selects
                                        the objects that match when the plan is made. Mutually exclusive
                                        with name.
                                      minLength: 1
                                      maxLength: 1024
                                    namespace:
                                      type: string
                                      description: Namespace of the object. Defaults to the namespace
                                        of the request.
                                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                      minLength: 1
                                      maxLength: 63
                                  required:
                                  - kind
                              condition:
                                type: string
                                description: The condition and its status, as Ready=True. With jsonPath,
                                  it only describes that.
                                maxLength: 400
                              exists:
                                type: boolean
                                description: 'Only in plans of 0.11.0 and earlier, in place of until:
                                  exists.'
                              jsonPath:
                                type: string
                                description: A field in the status of the objects, for example .status.phase.
                                  The condition is that it has the value.
                                maxLength: 256
                              value:
                                type: string
                                description: With jsonPath. Absent if any value passes.
                                maxLength: 128
                            required:
                            - until
                            - seconds
                        timeoutSeconds:
                          type: integer
                          description: The --timeout of its drain or deletion, or of a wait for it that
                            is longer than spec.verify.timeout. The step fails if it is not complete by
                            then.
                          minimum: 1
                        allowedSeconds:
                          type: integer
                          description: The time that its Job's deadline allows, or that both the old and
                            the new probes of its pods do, if that is more than five minutes. Not part
                            of the digest.
                          minimum: 1
                        hook:
                          type: string
                          description: 'For a hook and its deletions: its place in its manifest.'
                          enum:
                          - Before
                          - Together
                          - After
                        removesPassword:
                          type: boolean
                          description: True if it removes a password that a copy would keep. The copy
                            is then made only for a rollback, and deleted when the request ends. Not part
                            of the digest.
                        needsEarlierStep:
                          type: boolean
                          description: True if the API server rejected the dry run for a reason that an
                            earlier step may remove. Such a plan is never approved automatically. Not
                            part of the digest.
                      required:
                      - operation
                      - target
                      - summary
                  blastRadius:
                    type: object
                    description: The measured impact of the plan. Not part of the digest.
                    properties:
                      pods:
                        type: integer
                        description: Pods that are replaced, removed or stopped, or that use the object.
                        default: 0
                        minimum: 0
                      workloads:
                        type: array
                        description: The affected workloads with their pod counts, most affected first.
                        maxItems: 32
                        items:
                          type: string
                          maxLength: 400
                      affected:
                        type: array
                        description: The affected workloads in structured form. Absent in older plans.
                        maxItems: 32
                        items:
                          type: object
                          description: A workload whose pods are affected.
                          properties:
                            name:
                              type: string
                              description: Kind, namespace and name of the workload, for example Deployment
                                shop/web.
                              maxLength: 400
                            pods:
                              type: integer
                              description: The number of its affected pods; 0 if not counted.
                              default: 0
                              minimum: 0
                            allReplicas:
                              type: boolean
                              description: Whether it loses all its ready replicas at the same time.
                              default: false
                            needsRestart:
                              type: boolean
                              description: Whether its pods see the change only after a restart.
                              default: false
                          required:
                          - name
                      allReplicas:
                        type: boolean
                        description: Whether any workload loses all its ready replicas at the same time.
                        default: false
                      services:
                        type: array
                        description: Services that select the affected pods, as namespace/name.
                        maxItems: 32
                        items:
                          type: string
                          maxLength: 320
                      disruptionBudgets:
                        type: array
                        description: PodDisruptionBudgets that would be violated, as namespace/name.
                        maxItems: 32
                        items:
                          type: string
                          maxLength: 320
                      unknown:
                        type: string
                        description: What could not be measured, and why.
                        maxLength: 1024
                  unhealthy:
                    type: array
                    description: The affected workloads that were unhealthy when the plan was made. Not
                      part of the digest.
                    maxItems: 32
                    items:
                      type: object
                      description: The health of a workload at one time.
                      properties:
                        name:
                          type: string
                          description: For example, Deployment shop/web.
                          maxLength: 400
                        ready:
                          type: integer
                          description: The number of its ready pods, without those that are between two
                            crashes.
                          minimum: 0
                        desired:
                          type: integer
                          description: The number of pods that it should have.
                          minimum: 0
                        fault:
                          type: string
                          description: The most common reason why its pods are failing, for example ImagePullBackOff.
                            Absent if no pod is failing.
                          maxLength: 128
                      required:
                      - name
                      - ready
                      - desired
                  presentHealth:
                    type: object
                    description: 'For a dry run: whether its existing objects and its URLs work, without
                      its changes.'
                    properties:
                      health:
                        type: string
                        description: Healthy, Progressing, Failing or Unknown. Accept other values too.
                        maxLength: 63
                      message:
                        type: string
                        description: What was seen.
                        maxLength: 1024
                    required:
                    - health
                    - message
                  configMapUsers:
                    type: array
                    description: 'For a dry run: the workloads whose pods use its ConfigMaps.'
                    maxItems: 32
                    items:
                      type: object
                      description: A workload whose pods use a ConfigMap of a dry run.
                      properties:
                        name:
                          type: string
                          description: For example, Deployment shop/web.
                          maxLength: 400
                        oldestPodAt:
                          type: string
                          description: When the oldest of those pods was created.
                          format: date-time
                        mounts:
                          type: array
                          description: Those ConfigMaps that it mounts as folders.
                          maxItems: 32
                          items:
                            type: string
                            maxLength: 253
                        restartable:
                          type: boolean
                          description: True if it is a rolling Deployment of the plan that the executor
                            may restart.
                        restart:
                          type: string
                          description: 'Why it needs a restart: keys that it reads are Changed, or an
                            earlier change is Overdue. Unasked: it only mounts them, and is not restartable.'
                          enum:
                          - Changed
                          - Overdue
                          - Unasked
                      required:
                      - name
                      - oldestPodAt
                  leftovers:
                    type: array
                    description: 'For a dry run of a release: its objects that the files lack.'
                    maxItems: 32
                    items:
                      type: object
                      description: An object that has the label of a release, and that the release's files
                        lack.
                      properties:
                        target:
                          type: object
                          description: The object.
                          properties:
                            apiVersion:
                              type: string
                              description: API version, for example apps/v1.
                              maxLength: 128
                            kind:
                              type: string
                              description: Kind of the object, for example Deployment.
                              maxLength: 63
                            namespace:
                              type: string
                              description: Namespace of the object. Absent if it is cluster-scoped.
                              maxLength: 63
                            name:
                              type: string
                              description: Name of the object.
                              maxLength: 253
                            uid:
                              type: string
                              description: UID of the object, which distinguishes it from a later object
                                with the same name. Absent if the object does not exist yet.
                              maxLength: 64
                            resourceVersion:
                              type: string
                              description: The resourceVersion of the object when the plan was made. Not
                                part of the digest.
                              maxLength: 64
                            executed:
                              type: string
                              description: UIDs of the requests that were previously executed on the object,
                                most recent first. Not part of the digest.
                              maxLength: 512
                          required:
                          - apiVersion
                          - kind
                          - name
                        fate:
                          type: string
                          description: 'Delete: after the release. DeleteFirst: it is an autoscaler, and
                            the files set the replicas. Name: it may hold data, so a run only names it.'
                          enum:
                          - Delete
                          - DeleteFirst
                          - Name
                      required:
                      - target
                      - fate
                  flapping:
                    type: string
                    description: The text of setback, or else a warning of frequent changes. Not part
                      of the digest.
                    maxLength: 1024
                  setback:
                    type: object
                    description: Set if the plan brings back what was reversed, or is outdated. autoApprove
                      then does not apply. Not part of the digest.
                    properties:
                      reason:
                        type: string
                        description: RolledBack, Undone or Returned (by a rollout undo) if the plan brings
                          values back, or Outdated. Accept other values too.
                        maxLength: 63
                      request:
                        type: string
                        description: The request, in the same namespace, that was rolled back or undone,
                          that ran the rollout undo, or that was proposed later.
                        maxLength: 253
                      at:
                        type: string
                        description: When the values were reversed, or the later request set them.
                        format: date-time
                      target:
                        type: string
                        description: For example, Deployment shop/web.
                        maxLength: 400
                      change:
                        type: object
                        description: One of the plan's changes that bring values back, or one of the later
                          request's changes. Long values are cut.
                        properties:
                          field:
                            type: string
                            description: Path of the field, for example spec.replicas.
                            maxLength: 524288
                          before:
                            type: string
                            description: The value before the change. Absent if the field is not set.
                            maxLength: 524288
                          after:
                            type: string
                            description: The value after the change. Absent if the field is removed.
                            maxLength: 524288
                        required:
                        - field
                      cause:
                        type: string
                        description: The cause of the rollback, such as UrlWorse.
                        maxLength: 63
                      subject:
                        type: string
                        description: The URL check, metric check, workload or Job that failed.
                        maxLength: 400
                      undoneBy:
                        type: string
                        description: The undo's request.
                        maxLength: 253
                      comment:
                        type: string
                        description: The reason that a user gave for taking the values back.
                        maxLength: 256
                      otherRevision:
                        type: object
                        description: 'For a rollout undo: where it could go instead.'
                        properties:
                          number:
                            type: integer
                            description: Its number, for --to-revision.
                            minimum: 1
                          image:
                            type: object
                            description: How it would change an image.
                            properties:
                              field:
                                type: string
                                description: Path of the field, for example spec.replicas.
                                maxLength: 524288
                              before:
                                type: string
                                description: The value before the change. Absent if the field is not set.
                                maxLength: 524288
                              after:
                                type: string
                                description: The value after the change. Absent if the field is removed.
                                maxLength: 524288
                            required:
                            - field
                        required:
                        - number
                    required:
                    - reason
                    - request
                    - at
                    - target
                    - change
                  triesAgain:
                    type: boolean
                    description: True if the plan sets any value that was reversed. Its success ends the
                      warnings about those values. Not part of the digest.
                  warnings:
                    type: array
                    description: The texts of the first notices. Not part of the digest.
                    maxItems: 8
                    items:
                      type: string
                      maxLength: 1024
                  notices:
                    type: array
                    description: The warnings in structured form, the most important first. Absent if
                      there are none, and in older plans. Not part of the digest.
                    maxItems: 16
                    items:
                      type: object
                      description: A warning or a piece of advice.
                      properties:
                        reason:
                          type: string
                          description: Its kind, for example Autoscaled.
                          maxLength: 63
                        target:
                          type: string
                          description: The object that it is about, for example Deployment shop/web.
                          maxLength: 400
                        text:
                          type: string
                          description: One or more sentences. If there is a command, the last one introduces
                            it.
                          maxLength: 1024
                        command:
                          type: string
                          description: A command that you can run.
                          maxLength: 1024
                      required:
                      - reason
                      - text
                  moreNotices:
                    type: integer
                    description: The number of warnings that did not fit into notices.
                    minimum: 1
                  keepsOldValuesSeconds:
                    type: integer
                    description: How long after the end of the request the copies of old values are deleted.
                      If it is absent, they stay until the request is deleted.
                    minimum: 1
                  managedBy:
                    type: array
                    description: Controllers that manage a target and may overwrite the change, such as
                      Flux. Contains unknown if autoscalers could not be listed. Absent if there are none.
                      Not part of the digest.
                    maxItems: 8
                    items:
                      type: string
                      maxLength: 1024
                  notes:
                    type: array
                    description: Which actions of the request are left out, and why. Not part of the digest.
                    maxItems: 32
                    items:
                      type: string
                      maxLength: 1024
                  riskReasons:
                    type: array
                    description: The reasons for the risk level. Not part of the digest.
                    maxItems: 8
                    items:
                      type: string
                      maxLength: 1024
                  criticalForReadingFiles:
                    type: boolean
                    description: True if the risk is critical only because the pod of a command has read-only
                      mounts of its node. A policy's approvedCommands then still apply. Not part of the
                      digest.
                  noRollback:
                    type: object
                    description: Why the plan lacks the default rollback, unless the request has turned
                      that off. Not part of the digest.
                    properties:
                      reason:
                        type: string
                        description: For example NothingWatched, Program, Deletion, StoredData or NoReverse.
                          Accept other values too.
                        maxLength: 63
                      step:
                        type: integer
                        description: The index of the step that rules it out, if one does.
                        minimum: 0
                      detail:
                        type: string
                        description: The warning or the error that planning the rollback has met.
                        maxLength: 256
                    required:
                    - reason
                  oneAction:
                    type: boolean
                    description: True if its steps are the objects of one action. Not part of the digest.
                  approvedAs:
                    type: array
                    description: The digests of earlier plans whose approvals count for this one.
                    maxItems: 4
                    items:
                      type: string
                      maxLength: 80
                  plannedAt:
                    type: string
                    description: When the plan was made. Not part of the digest.
                    format: date-time
                  safeguards:
                    type: object
                    description: What is approved in addition to the steps.
                    properties:
                      holdSeconds:
                        type: integer
                        description: How long after the approval the changed fields are held against Git.
                        minimum: 1
                      rollback:
                        type: boolean
                        description: True if a failure triggers the rollback of the steps that have one.
                      rollbackRequired:
                        type: boolean
                        description: True if a policy requires the rollback. It then also runs if the
                          requester cancels the request.
                      rollbackByDefault:
                        type: boolean
                        description: True if neither the request nor a policy has asked for the rollback.
                          It then runs in fewer cases.
                      verify:
                        type: boolean
                        description: True if the steps are verified although spec.verify.enabled is false,
                          because a policy requires a safeguard.
                      observeSeconds:
                        type: integer
                        description: How long the workloads are observed after the last step. Losing ready
                          pods or a crash loop during this time is a failure.
                        minimum: 0
                      checks:
                        type: array
                        description: The metric checks that policies require.
                        maxItems: 64
                        items:
                          type: object
                          description: A PromQL query whose values must stay within a threshold after
                            the last step.
                          properties:
                            name:
                              type: string
                              description: The metric check's name in its policy.
                              maxLength: 63
                            target:
                              type: string
                              description: The object whose name or namespace is in the query, for example
                                Deployment shop/web. Absent if the query has no placeholders.
                              maxLength: 400
                            query:
                              type: string
                              description: The query, with its placeholders replaced.
                              maxLength: 8192
                            atLeast:
                              type: number
                              description: The lowest value that passes.
                            atMost:
                              type: number
                              description: The highest value that passes.
                            initialDelaySeconds:
                              type: integer
                              description: The time from the end of the last step to the first measurement.
                              minimum: 0
                            durationSeconds:
                              type: integer
                              description: The time from the first measurement to the last one.
                              minimum: 1
                            intervalSeconds:
                              type: integer
                              description: The time between two measurements.
                              minimum: 1
                          required:
                          - name
                          - query
                          - initialDelaySeconds
                          - durationSeconds
                          - intervalSeconds
                      urlChecks:
                        type: array
                        description: The URL checks that policies require.
                        maxItems: 8
                        items:
                          type: object
                          description: A URL that must answer no worse after the last step than before
                            the first.
                          properties:
                            name:
                              type: string
                              description: The check's name in its policy.
                              maxLength: 63
                            url:
                              type: string
                              description: The URL.
                              maxLength: 512
                            timeoutSeconds:
                              type: integer
                              description: How long each request may take.
                              minimum: 1
                              maximum: 10
                            initialDelaySeconds:
                              type: integer
                              description: The time from the end of the last change, or of a rollback,
                                to the next request.
                              minimum: 0
                            httpHeaders:
                              type: array
                              description: The headers that the requests have.
                              maxItems: 2
                              items:
                                type: object
                                description: A header of the requests to a URL.
                                properties:
                                  name:
                                    type: string
                                    description: The name of the header.
                                    enum:
                                    - Host
                                    - X-Forwarded-Proto
                                  value:
                                    type: string
                                    description: Its value, for example shop.example.com or https.
                                    pattern: ^[A-Za-z0-9._:\[\]-]+$
                                    maxLength: 261
                                required:
                                - name
                                - value
                            expectStatus:
                              type: integer
                              description: The only status that counts as a success, instead of 2xx.
                          required:
                          - name
                          - url
                          - timeoutSeconds
                          - initialDelaySeconds
                required:
                - digest
                - revision
                - summary
                - steps
                - plannedAt
              approval:
                type: object
                description: How the request was approved, and by whom.
                properties:
                  mode:
                    type: string
                    description: 'How the request was approved: by approvers (Signatures), by a policy
                      (Automatic), or by one approver in an emergency (BreakGlass).'
                    enum:
                    - Signatures
                    - Automatic
                    - BreakGlass
                  signers:
                    type: array
                    description: The users whose approvals counted.
                    maxItems: 32
                    items:
                      type: string
                      maxLength: 512
                  reason:
                    type: string
                    description: The reason for a break-glass approval, or the policy that approved automatically.
                    maxLength: 1024
                  listedCommand:
                    type: boolean
                    description: True if the approvedCommands of policies have approved it.
                  ownRequest:
                    type: boolean
                    description: True if the requester has approved it alone, with break-glass.
                  reviewWithin:
                    type: string
                    description: 'For a break-glass approval that has to be reviewed: how soon after the
                      request has finished.'
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    maxLength: 32
                required:
                - mode
              approvedAt:
                type: string
                description: When the request was approved.
                format: date-time
              expiresAt:
                type: string
                description: When the request expires unless it has started. Absent while its lifetime
                  does not pass.
                format: date-time
              lifetime:
                type: object
                description: Set if neither the request nor a policy has expiresAfter.
                properties:
                  seconds:
                    type: integer
                    description: The time that was left at since, or is left now.
                    minimum: 0
                  since:
                    type: string
                    description: From when that time passes. Absent while a freeze or a policy keeps the
                      request from starting.
                    format: date-time
                required:
                - seconds
              expiresBeforeStart:
                type: boolean
                description: True if the pending request would expire before it can start, even with all
                  approvals.
              quorumReachedAt:
                type: string
                description: 'For a request that waits for spec.notBefore: when the operator counted its
                  last required approval.'
                format: date-time
              attempts:
                type: array
                description: Attempts to execute the plan.
                maxItems: 16
                items:
                  type: object
                  description: An attempt to execute the action.
                  properties:
                    startedAt:
                      type: string
                      description: When the attempt started.
                      format: date-time
                    finishedAt:
                      type: string
                      description: When the attempt ended.
                      format: date-time
                    error:
                      type: string
                      description: The error, if the attempt failed.
                      maxLength: 1024
                    transient:
                      type: boolean
                      description: Whether the error is transient, so that a retry might succeed.
                  required:
                  - startedAt
              nextAttemptAt:
                type: string
                description: When the operator retries after a transient error.
                format: date-time
              progress:
                type: object
                description: The state of each step, of the observation and of the rollback.
                properties:
                  writer:
                    type: string
                    description: Identifies the attempt that wrote the record.
                    maxLength: 64
                  steps:
                    type: array
                    description: The steps that have started, in order.
                    maxItems: 32
                    items:
                      type: object
                      description: The state of a step, or of its rollback.
                      properties:
                        step:
                          type: integer
                          description: The index in plan.steps, from 0.
                          minimum: 0
                          maximum: 31
                        state:
                          type: string
                          description: Started, Applied (while it is verified), Succeeded or Failed.
                          enum:
                          - Started
                          - Applied
                          - Succeeded
                          - Failed
                        startedAt:
                          type: string
                          description: When the step started.
                          format: date-time
                        changed:
                          type: boolean
                          description: Whether the step changed anything. Absent if that is unknown.
                        verified:
                          type: boolean
                          description: True if the operator saw the change take effect, and false if the
                            verification failed.
                        overwritten:
                          type: boolean
                          description: True if another writer has since replaced the target or a planned
                            value.
                        leftToLaterRequest:
                          type: boolean
                          description: True if a later approved request has replaced all of the step's
                            values. A rollback leaves them as they are.
                        message:
                          type: string
                          description: The result.
                          maxLength: 1024
                        retries:
                          type: integer
                          description: How often the step was retried after a transient error.
                          minimum: 0
                        uid:
                          type: string
                          description: The UID of the object that the step created.
                          maxLength: 64
                        copyUid:
                          type: string
                          description: Identifies the ConfigMap or revision with the values that the step
                            replaced.
                          maxLength: 64
                        verifyingSince:
                          type: string
                          description: When its verification started, or its rollout last advanced. The
                            timeout counts from then.
                          format: date-time
                        updatedPods:
                          type: integer
                          description: The most updated and available pods of its rollout so far.
                          minimum: 0
                        reached:
                          type: object
                          description: How far its rollout had got when a worse URL ended it.
                          properties:
                            updated:
                              type: integer
                              description: The pods with the change, including starting ones.
                              minimum: 0
                            desired:
                              type: integer
                              description: The number of pods that the workload should have.
                              minimum: 0
                          required:
                          - updated
                          - desired
                        waited:
                          type: integer
                          description: How many of the waits after the step have ended.
                          minimum: 0
                        waitingSince:
                          type: string
                          description: When its current wait started.
                          format: date-time
                        deletedPods:
                          type: array
                          description: The stuck pods that the step has deleted.
                          maxItems: 32
                          items:
                            type: string
                            maxLength: 253
                        removed:
                          type: boolean
                          description: True if the pod of a test or a temporary hook has been deleted.
                        jobEnded:
                          type: boolean
                          description: True if the step has created a Job, which has ended. A rollback
                            keeps it.
                        reversal:
                          type: object
                          description: 'For a rollback: what it changes.'
                          properties:
                            target:
                              type: object
                              description: The object that is restored.
                              properties:
                                apiVersion:
                                  type: string
                                  description: API version, for example apps/v1.
                                  maxLength: 128
                                kind:
                                  type: string
                                  description: Kind of the object, for example Deployment.
                                  maxLength: 63
                                namespace:
                                  type: string
                                  description: Namespace of the object. Absent if it is cluster-scoped.
                                  maxLength: 63
                                name:
                                  type: string
                                  description: Name of the object.
                                  maxLength: 253
                                uid:
                                  type: string
                                  description: UID of the object, which distinguishes it from a later
                                    object with the same name. Absent if the object does not exist yet.
                                  maxLength: 64
                                resourceVersion:
                                  type: string
                                  description: The resourceVersion of the object when the plan was made.
                                    Not part of the digest.
                                  maxLength: 64
                                executed:
                                  type: string
                                  description: UIDs of the requests that were previously executed on the
                                    object, most recent first. Not part of the digest.
                                  maxLength: 512
                              required:
                              - apiVersion
                              - kind
                              - name
                            changes:
                              type: array
                              description: The fields that are restored.
                              maxItems: 64
                              items:
                                type: object
                                description: One field that the action changes.
                                properties:
                                  field:
                                    type: string
                                    description: Path of the field, for example spec.replicas.
                                    maxLength: 524288
                                  before:
                                    type: string
                                    description: The value before the change. Absent if the field is not
                                      set.
                                    maxLength: 524288
                                  after:
                                    type: string
                                    description: The value after the change. Absent if the field is removed.
                                    maxLength: 524288
                                required:
                                - field
                            effect:
                              type: string
                              description: SHA-256 digest of all changes in full.
                              maxLength: 80
                          required:
                          - target
                      required:
                      - step
                      - state
                      - startedAt
                  podSpecs:
                    type: object
                    description: A digest of the pod spec that the request has left, by workload. A workload
                      with another digest was changed by someone else.
                    maxProperties: 64
                    additionalProperties:
                      type: string
                      maxLength: 64
                  observedSince:
                    type: string
                    description: When the last step succeeded and the observation started.
                    format: date-time
                  observedUntil:
                    type: string
                    description: When the observation and the checks are due to end. Absent once they
                      go on for longer.
                    format: date-time
                  observation:
                    type: string
                    description: The result of the observation period, once it has ended without a failure.
                    maxLength: 1024
                  keptBy:
                    type: string
                    description: The approver who ended the observation as a success, with spec.keep.
                    maxLength: 512
                  outages:
                    type: array
                    description: The other workloads of the namespace that have lost all their ready pods.
                    maxItems: 32
                    items:
                      type: string
                      maxLength: 400
                  checks:
                    type: array
                    description: The measurements of each metric check, as in plan.safeguards.checks.
                    maxItems: 64
                    items:
                      type: object
                      description: The measurements of a check. Values are strings, because they can be
                        infinite.
                      properties:
                        state:
                          type: string
                          description: Passed if every measurement was within the threshold, Failed if
                            one was outside it, and Unknown if data was missing. It stays Running if the
                            request ends first.
                          enum:
                          - Running
                          - Passed
                          - Failed
                          - Unknown
                        passed:
                          type: integer
                          description: How many measurements were within the threshold.
                          minimum: 0
                        missing:
                          type: integer
                          description: How many measurements had no usable data.
                          minimum: 0
                        improved:
                          type: integer
                          description: 'Written by releases up to 0.10.0: how many measurements were outside
                            the threshold, but at least halfway to it from the baseline.'
                          minimum: 0
                        failedBefore:
                          type: integer
                          description: How many measurements were outside the threshold, like their baseline.
                            They fail the check at its end, and trigger no rollback unless the last three
                            are worse.
                          minimum: 0
                        worse:
                          type: integer
                          description: How many of the latest values of one series in a row were clearly
                            worse than before.
                          minimum: 0
                        worseSeries:
                          type: object
                          description: That count for each of the worst series, by a digest of its labels.
                          maxProperties: 16
                          additionalProperties:
                            type: integer
                        baseline:
                          type: string
                          description: 'For the latest value outside the threshold: the value of its series
                            when the first step started.'
                          maxLength: 32
                        noBaseline:
                          type: boolean
                          description: True if it has failed only in series that had no such value.
                        value:
                          type: string
                          description: The latest value. Of several series, it is the one closest to the
                            threshold or farthest outside it.
                          maxLength: 32
                        measuredAt:
                          type: string
                          description: The time of that value.
                          format: date-time
                        lowest:
                          type: string
                          description: The lowest value.
                          maxLength: 32
                        highest:
                          type: string
                          description: The highest value.
                          maxLength: 32
                        problem:
                          type: string
                          description: Why a measurement had no usable data, or why it is being retried.
                          maxLength: 256
                      required:
                      - state
                  urlChecks:
                    type: array
                    description: The measurements of each URL check, as in plan.safeguards.urlChecks.
                    maxItems: 8
                    items:
                      type: object
                      description: The measurements of a URL check.
                      properties:
                        rounds:
                          type: array
                          description: The baseline, and the later rounds in which the counts changed.
                          minItems: 1
                          maxItems: 32
                          items:
                            type: object
                            description: A round of requests to a URL.
                            properties:
                              at:
                                type: string
                                description: When it ended.
                                format: date-time
                              failures:
                                type: integer
                                description: How many requests failed.
                                minimum: 0
                              requests:
                                type: integer
                                description: How many requests succeeded or failed. If it is absent, there
                                  were 20.
                                minimum: 0
                              onlyServerErrors:
                                type: boolean
                                description: True if every request got a 5xx status or no answer.
                              until:
                                type: string
                                description: The start of a time after it in which no round counted, if
                                  there was one.
                                format: date-time
                            required:
                            - at
                            - failures
                        requestedAt:
                          type: string
                          description: When the latest round that counts had ended at the last write of
                            the status.
                          format: date-time
                        status:
                          type: integer
                          description: The commonest unexpected status of the latest round.
                        error:
                          type: string
                          description: The commonest status or error of the latest round.
                          maxLength: 128
                        baselineError:
                          type: string
                          description: The commonest status or error of the baseline.
                          maxLength: 128
                        mayBeWrong:
                          type: boolean
                          description: 'True if the latest error is one that a wrong URL causes: a status
                            below 500, an unknown host or an untrusted certificate.'
                        loginStatus:
                          type: integer
                          description: The status of all requests of the baseline, if it is 3xx, 401 or
                            403. Server errors are then worse than the baseline.
                        noBaseline:
                          type: boolean
                          description: True if the first round is no baseline, because it met a rate limit
                            or the operator was delayed. The URL can then become neither worse nor better.
                        rateLimitIsFailure:
                          type: boolean
                          description: True if the status 429 began in the first two rounds after the
                            change, so that it counts as a failure. False if it did not.
                        rateLimited:
                          type: boolean
                          description: True if so many rounds met a rate limit that the URL cannot be
                            judged.
                        oftenLimited:
                          type: boolean
                          description: True if a rate limit has cost three rounds in total.
                        unsteady:
                          type: boolean
                          description: True if at least ten requests, and a tenth of all, have failed
                            in three or more rounds after the change.
                        operatorDelayed:
                          type: boolean
                          description: True if the URL cannot be judged, because the operator lacked the
                            CPU time for its baseline or for enough rounds.
                        workedBeforeRollout:
                          type: boolean
                          description: 'If other changes precede the request''s last rollout: whether
                            a round just before that rollout was no worse than the baseline.'
                        notBlamedOnNewPods:
                          type: boolean
                          description: True if the URL got worse during the rollout, but the new pods
                            did not explain that. The rounds after the rollout then decide.
                        result:
                          type: string
                          description: Absent until it is decided.
                          enum:
                          - Worse
                          - StillFailing
                          - Better
                          - Same
                        otherRequest:
                          type: string
                          description: A request with the same URL that has made a change since the baseline.
                          maxLength: 320
                        startedDuring:
                          type: string
                          description: A request that may have caused the failures of the baseline, and
                            that was still running after this one had waited two minutes for it.
                          maxLength: 320
                      required:
                      - rounds
                  laterRequests:
                    type: object
                    description: Set once the request has had to wait for a later one.
                    properties:
                      since:
                        type: string
                        description: When the first wait started. All end an hour later.
                        format: date-time
                      running:
                        type: array
                        description: The requests that this one waits for.
                        maxItems: 32
                        items:
                          type: string
                          maxLength: 253
                      steps:
                        type: array
                        description: The indexes of the steps whose values they have replaced.
                        maxItems: 32
                        items:
                          type: integer
                      ended:
                        type: array
                        description: The requests that it no longer waits for.
                        maxItems: 32
                        items:
                          type: string
                          maxLength: 253
                    required:
                    - since
                  restoredRequest:
                    type: string
                    description: An earlier request whose unproven change the rollback has brought back.
                    maxLength: 253
                  failure:
                    type: object
                    description: The first failure.
                    properties:
                      reason:
                        type: string
                        description: The reason of the condition that reports it.
                        maxLength: 64
                      cause:
                        type: string
                        description: The exact cause of the failure, such as Unhealthy, UrlWorse, TestFailed,
                          Reverted, TargetDeleted or LaterRequest. Absent in requests of releases before
                          0.8.0.
                        maxLength: 63
                      message:
                        type: string
                        description: The cause, in words.
                        maxLength: 1024
                      diagnosis:
                        type: object
                        description: The message in parts, if it has more than the cause.
                        properties:
                          cause:
                            type: string
                            description: What was seen, and why.
                            maxLength: 1024
                          advice:
                            type: array
                            description: What to do, unless a rollback follows.
                            maxItems: 4
                            items:
                              type: object
                              description: A warning or a piece of advice.
                              properties:
                                reason:
                                  type: string
                                  description: Its kind, for example Autoscaled.
                                  maxLength: 63
                                target:
                                  type: string
                                  description: The object that it is about, for example Deployment shop/web.
                                  maxLength: 400
                                text:
                                  type: string
                                  description: One or more sentences. If there is a command, the last
                                    one introduces it.
                                  maxLength: 1024
                                command:
                                  type: string
                                  description: A command that you can run.
                                  maxLength: 1024
                              required:
                              - reason
                              - text
                        required:
                        - cause
                      step:
                        type: integer
                        description: The index of the step that failed. Absent if all steps had succeeded.
                        minimum: 0
                      rollBack:
                        type: boolean
                        description: Whether the failure triggers the rollback.
                      observe:
                        type: boolean
                        description: True while the rollback depends on the observation.
                      harm:
                        type: string
                        description: The harm that was observed.
                        maxLength: 1024
                      symptom:
                        type: object
                        description: The workload or URL that failed.
                        properties:
                          workload:
                            type: string
                            description: For example, Deployment shop/web.
                            maxLength: 400
                          urlCheck:
                            type: string
                            description: 'Otherwise: the name of the URL check.'
                            maxLength: 63
                          fault:
                            type: string
                            description: Why its pods or its requests were failing, if that is known.
                            maxLength: 128
                          inNewPods:
                            type: boolean
                            description: True if the request had started the pods with that fault.
                          exitCode:
                            type: integer
                            description: 'If the workload is a Job: the exit code of its last pod.'
                          podsDeleted:
                            type: boolean
                            description: True if it is a Job whose pods, and so its logs, are gone.
                      wait:
                        type: integer
                        description: 'If a wait after that step has failed: its index.'
                        minimum: 0
                    required:
                    - reason
                    - message
                    - rollBack
                  improved:
                    type: array
                    description: 'After a failure with a rollback: the workloads that the change has helped.
                      Absent until the operator has determined them.'
                    maxItems: 32
                    items:
                      type: object
                      description: A workload that a failed request has improved, or may still improve.
                      properties:
                        workload:
                          type: string
                          description: For example, Deployment shop/web.
                          maxLength: 400
                        readyBefore:
                          type: integer
                          description: Its ready pods before the request.
                          minimum: 0
                        ready:
                          type: integer
                          description: Its ready pods with the change.
                          minimum: 0
                        mostReady:
                          type: integer
                          description: Its ready pods with the change, if it has lost them since.
                          minimum: 0
                        desired:
                          type: integer
                          description: The number of pods that it should have.
                          minimum: 0
                        keptSteps:
                          type: array
                          description: The indexes of the steps that are not rolled back, because it depends
                            on them. Empty if they are rolled back anyway.
                          maxItems: 32
                          items:
                            type: integer
                        urlCheck:
                          type: string
                          description: The URL check for which the steps are kept.
                          maxLength: 63
                      required:
                      - workload
                      - readyBefore
                      - ready
                      - desired
                  rollback:
                    type: array
                    description: The steps whose rollback has started, last step first.
                    maxItems: 32
                    items:
                      type: object
                      description: The state of a step, or of its rollback.
                      properties:
                        step:
                          type: integer
                          description: The index in plan.steps, from 0.
                          minimum: 0
                          maximum: 31
                        state:
                          type: string
                          description: Started, Applied (while it is verified), Succeeded or Failed.
                          enum:
                          - Started
                          - Applied
                          - Succeeded
                          - Failed
                        startedAt:
                          type: string
                          description: When the step started.
                          format: date-time
                        changed:
                          type: boolean
                          description: Whether the step changed anything. Absent if that is unknown.
                        verified:
                          type: boolean
                          description: True if the operator saw the change take effect, and false if the
                            verification failed.
                        overwritten:
                          type: boolean
                          description: True if another writer has since replaced the target or a planned
                            value.
                        leftToLaterRequest:
                          type: boolean
                          description: True if a later approved request has replaced all of the step's
                            values. A rollback leaves them as they are.
                        message:
                          type: string
                          description: The result.
                          maxLength: 1024
                        retries:
                          type: integer
                          description: How often the step was retried after a transient error.
                          minimum: 0
                        uid:
                          type: string
                          description: The UID of the object that the step created.
                          maxLength: 64
                        copyUid:
                          type: string
                          description: Identifies the ConfigMap or revision with the values that the step
                            replaced.
                          maxLength: 64
                        verifyingSince:
                          type: string
                          description: When its verification started, or its rollout last advanced. The
                            timeout counts from then.
                          format: date-time
                        updatedPods:
                          type: integer
                          description: The most updated and available pods of its rollout so far.
                          minimum: 0
                        reached:
                          type: object
                          description: How far its rollout had got when a worse URL ended it.
                          properties:
                            updated:
                              type: integer
                              description: The pods with the change, including starting ones.
                              minimum: 0
                            desired:
                              type: integer
                              description: The number of pods that the workload should have.
                              minimum: 0
                          required:
                          - updated
                          - desired
                        waited:
                          type: integer
                          description: How many of the waits after the step have ended.
                          minimum: 0
                        waitingSince:
                          type: string
                          description: When its current wait started.
                          format: date-time
                        deletedPods:
                          type: array
                          description: The stuck pods that the step has deleted.
                          maxItems: 32
                          items:
                            type: string
                            maxLength: 253
                        removed:
                          type: boolean
                          description: True if the pod of a test or a temporary hook has been deleted.
                        jobEnded:
                          type: boolean
                          description: True if the step has created a Job, which has ended. A rollback
                            keeps it.
                        reversal:
                          type: object
                          description: 'For a rollback: what it changes.'
                          properties:
                            target:
                              type: object
                              description: The object that is restored.
                              properties:
                                apiVersion:
                                  type: string
                                  description: API version, for example apps/v1.
                                  maxLength: 128
                                kind:
                                  type: string
                                  description: Kind of the object, for example Deployment.
                                  maxLength: 63
                                namespace:
                                  type: string
                                  description: Namespace of the object. Absent if it is cluster-scoped.
                                  maxLength: 63
                                name:
                                  type: string
                                  description: Name of the object.
                                  maxLength: 253
                                uid:
                                  type: string
                                  description: UID of the object, which distinguishes it from a later
                                    object with the same name. Absent if the object does not exist yet.
                                  maxLength: 64
                                resourceVersion:
                                  type: string
                                  description: The resourceVersion of the object when the plan was made.
                                    Not part of the digest.
                                  maxLength: 64
                                executed:
                                  type: string
                                  description: UIDs of the requests that were previously executed on the
                                    object, most recent first. Not part of the digest.
                                  maxLength: 512
                              required:
                              - apiVersion
                              - kind
                              - name
                            changes:
                              type: array
                              description: The fields that are restored.
                              maxItems: 64
                              items:
                                type: object
                                description: One field that the action changes.
                                properties:
                                  field:
                                    type: string
                                    description: Path of the field, for example spec.replicas.
                                    maxLength: 524288
                                  before:
                                    type: string
                                    description: The value before the change. Absent if the field is not
                                      set.
                                    maxLength: 524288
                                  after:
                                    type: string
                                    description: The value after the change. Absent if the field is removed.
                                    maxLength: 524288
                                required:
                                - field
                            effect:
                              type: string
                              description: SHA-256 digest of all changes in full.
                              maxLength: 80
                          required:
                          - target
                      required:
                      - step
                      - state
                      - startedAt
                  restarts:
                    type: array
                    description: The restarts after the rollback of a ConfigMap, by the step that had
                      started the pods.
                    maxItems: 32
                    items:
                      type: object
                      description: The state of a step, or of its rollback.
                      properties:
                        step:
                          type: integer
                          description: The index in plan.steps, from 0.
                          minimum: 0
                          maximum: 31
                        state:
                          type: string
                          description: Started, Applied (while it is verified), Succeeded or Failed.
                          enum:
                          - Started
                          - Applied
                          - Succeeded
                          - Failed
                        startedAt:
                          type: string
                          description: When the step started.
                          format: date-time
                        changed:
                          type: boolean
                          description: Whether the step changed anything. Absent if that is unknown.
                        verified:
                          type: boolean
                          description: True if the operator saw the change take effect, and false if the
                            verification failed.
                        overwritten:
                          type: boolean
                          description: True if another writer has since replaced the target or a planned
                            value.
                        leftToLaterRequest:
                          type: boolean
                          description: True if a later approved request has replaced all of the step's
                            values. A rollback leaves them as they are.
                        message:
                          type: string
                          description: The result.
                          maxLength: 1024
                        retries:
                          type: integer
                          description: How often the step was retried after a transient error.
                          minimum: 0
                        uid:
                          type: string
                          description: The UID of the object that the step created.
                          maxLength: 64
                        copyUid:
                          type: string
                          description: Identifies the ConfigMap or revision with the values that the step
                            replaced.
                          maxLength: 64
                        verifyingSince:
                          type: string
                          description: When its verification started, or its rollout last advanced. The
                            timeout counts from then.
                          format: date-time
                        updatedPods:
                          type: integer
                          description: The most updated and available pods of its rollout so far.
                          minimum: 0
                        reached:
                          type: object
                          description: How far its rollout had got when a worse URL ended it.
                          properties:
                            updated:
                              type: integer
                              description: The pods with the change, including starting ones.
                              minimum: 0
                            desired:
                              type: integer
                              description: The number of pods that the workload should have.
                              minimum: 0
                          required:
                          - updated
                          - desired
                        waited:
                          type: integer
                          description: How many of the waits after the step have ended.
                          minimum: 0
                        waitingSince:
                          type: string
                          description: When its current wait started.
                          format: date-time
                        deletedPods:
                          type: array
                          description: The stuck pods that the step has deleted.
                          maxItems: 32
                          items:
                            type: string
                            maxLength: 253
                        removed:
                          type: boolean
                          description: True if the pod of a test or a temporary hook has been deleted.
                        jobEnded:
                          type: boolean
                          description: True if the step has created a Job, which has ended. A rollback
                            keeps it.
                        reversal:
                          type: object
                          description: 'For a rollback: what it changes.'
                          properties:
                            target:
                              type: object
                              description: The object that is restored.
                              properties:
                                apiVersion:
                                  type: string
                                  description: API version, for example apps/v1.
                                  maxLength: 128
                                kind:
                                  type: string
                                  description: Kind of the object, for example Deployment.
                                  maxLength: 63
                                namespace:
                                  type: string
                                  description: Namespace of the object. Absent if it is cluster-scoped.
                                  maxLength: 63
                                name:
                                  type: string
                                  description: Name of the object.
                                  maxLength: 253
                                uid:
                                  type: string
                                  description: UID of the object, which distinguishes it from a later
                                    object with the same name. Absent if the object does not exist yet.
                                  maxLength: 64
                                resourceVersion:
                                  type: string
                                  description: The resourceVersion of the object when the plan was made.
                                    Not part of the digest.
                                  maxLength: 64
                                executed:
                                  type: string
                                  description: UIDs of the requests that were previously executed on the
                                    object, most recent first. Not part of the digest.
                                  maxLength: 512
                              required:
                              - apiVersion
                              - kind
                              - name
                            changes:
                              type: array
                              description: The fields that are restored.
                              maxItems: 64
                              items:
                                type: object
                                description: One field that the action changes.
                                properties:
                                  field:
                                    type: string
                                    description: Path of the field, for example spec.replicas.
                                    maxLength: 524288
                                  before:
                                    type: string
                                    description: The value before the change. Absent if the field is not
                                      set.
                                    maxLength: 524288
                                  after:
                                    type: string
                                    description: The value after the change. Absent if the field is removed.
                                    maxLength: 524288
                                required:
                                - field
                            effect:
                              type: string
                              description: SHA-256 digest of all changes in full.
                              maxLength: 80
                          required:
                          - target
                      required:
                      - step
                      - state
                      - startedAt
                  recoveringSince:
                    type: string
                    description: When the wait for the workloads after the rollback started. The timeout
                      counts from then.
                    format: date-time
                  recovery:
                    type: array
                    description: The workloads after the rollback, once the operator has waited for them.
                    maxItems: 64
                    items:
                      type: object
                      description: The state of a workload after the rollback.
                      properties:
                        workload:
                          type: string
                          description: For example, Deployment shop/web.
                          maxLength: 400
                        recovered:
                          type: boolean
                          description: Whether its rollout is complete and its pods are ready. Absent
                            if that is unknown.
                        asBefore:
                          type: boolean
                          description: True if it has not recovered, but is no worse than before the request.
                        message:
                          type: string
                          description: Why it is not known to have recovered.
                          maxLength: 1024
                        changedPods:
                          type: integer
                          description: How many of its pods still have the reversed template.
                          minimum: 1
                        command:
                          type: string
                          description: The command that deletes the pods that keep it from recovering.
                          maxLength: 1024
                        deletedPods:
                          type: array
                          description: The stuck pods that the rollback has deleted.
                          maxItems: 32
                          items:
                            type: string
                            maxLength: 253
                      required:
                      - workload
                  output:
                    type: string
                    description: The end of what commands and tests have printed so far. It moves to status.result.
                    maxLength: 8192
                  command:
                    type: object
                    description: The last command in a container so far. It moves to status.result.
                    properties:
                      exitCode:
                        type: integer
                        description: Absent if it is unknown.
                      stdout:
                        type: string
                        description: The end of its standard output.
                        maxLength: 8192
                      stderr:
                        type: string
                        description: The end of its standard error.
                        maxLength: 8192
                      truncated:
                        type: boolean
                        description: True if the start of either is missing.
                        default: false
                      altered:
                        type: boolean
                        description: True if passwords, control characters or binary data were replaced,
                          or lines that look like a request's status were marked.
                        default: false
                required:
                - writer
              appliedSteps:
                type: array
                description: Only in requests that 0.11.0 or earlier has run. See status.progress.
                maxItems: 32
                items:
                  type: integer
              waitingSince:
                type: string
                description: Only in requests that 0.11.0 or earlier has run. See status.progress.
                format: date-time
              observedUntil:
                type: string
                description: Only in requests that 0.11.0 or earlier has run. See status.progress.
                format: date-time
              waitingForRequest:
                type: string
                description: 'Before the first step: another request, as namespace/name, whose rollback
                  this one waits for because a URL that both check is failing.'
                maxLength: 320
              workloads:
                type: array
                description: The health of the workloads that the request changes, from just before its
                  first step until the operator last looked.
                maxItems: 32
                items:
                  type: object
                  description: The latest health of a workload, and what the operator has seen since the
                    request started.
                  properties:
                    name:
                      type: string
                      description: For example, Deployment shop/web.
                      maxLength: 400
                    ready:
                      type: integer
                      description: The number of its ready pods, without those that are between two crashes.
                      minimum: 0
                    desired:
                      type: integer
                      description: The number of pods that it should have.
                      minimum: 0
                    fault:
                      type: string
                      description: The most common reason why its pods are failing, for example ImagePullBackOff.
                        Absent if no pod is failing.
                      maxLength: 128
                    crashedRecently:
                      type: integer
                      description: The number of its ready pods that are between two crashes.
                      minimum: 0
                    updated:
                      type: integer
                      description: 'If its strategy keeps some pods at an earlier template, as a partition
                        does: the number of pods that have the present one.'
                      minimum: 0
                    trouble:
                      type: string
                      description: What is wrong with the pods that run the change, even if it may still
                        pass.
                      maxLength: 1024
                    faultOfNewPods:
                      type: string
                      description: Why a pod that the request has started is failing.
                      maxLength: 128
                    starting:
                      type: integer
                      description: 'While the request runs: how many of the pods that it lacks still have
                        time to start. Absent if the counts are from before the end of its last step.'
                      minimum: 0
                    untried:
                      type: boolean
                      description: 'While the request runs: true if its pods show nothing about the change,
                        for example because none has been restarted to read a changed ConfigMap.'
                    baseline:
                      type: object
                      description: Its health before the first step. Absent if that is unknown, or if
                        the request has created the workload.
                      properties:
                        at:
                          type: string
                          description: When it was recorded.
                          format: date-time
                        ready:
                          type: integer
                          description: The number of ready pods that were not failing.
                          minimum: 0
                        desired:
                          type: integer
                          description: The number of pods that the workload should have had.
                          minimum: 0
                        starting:
                          type: integer
                          description: The number of pods that were starting without a fault. For a required
                            rollback, it includes those that were ready between two crashes.
                          default: 0
                          minimum: 0
                        crashedRecently:
                          type: integer
                          description: The number of ready pods that were between two crashes.
                          minimum: 0
                        fault:
                          type: string
                          description: The most common reason why pods were failing.
                          maxLength: 128
                        failingPods:
                          type: array
                          description: The names of the first pods that were failing.
                          maxItems: 10
                          items:
                            type: string
                            maxLength: 253
                        stayUpSeconds:
                          type: integer
                          description: 'If pods were crashing or losing their readiness: for how long
                            a pod has to be ready before it counts as healthy.'
                          default: 0
                          minimum: 0
                        startupSeconds:
                          type: integer
                          description: The shortest startup time of its ready pods.
                          default: 0
                          minimum: 0
                        probes:
                          type: string
                          description: A digest of the probes, ports and labels that decide which pods
                            are ready and selected.
                          maxLength: 64
                        idleNeighbors:
                          type: string
                          description: A digest of each workload in its namespace that had no ready pod.
                            Only one workload of a namespace has this field, and none if they could not
                            be listed.
                          maxLength: 8192
                        hasCanaries:
                          type: boolean
                          description: True if Flagger or an Argo Rollout releases its template.
                      required:
                      - at
                      - ready
                      - desired
                    shortSince:
                      type: string
                      description: Since when it has had fewer ready pods than its baseline allows, without
                        enough pods that are starting.
                      format: date-time
                    shortSeconds:
                      type: integer
                      description: How much its earlier shortages count, in seconds.
                      minimum: 0
                    missingPods:
                      type: object
                      description: Its shortages of ready pods.
                      properties:
                        seconds:
                          type: integer
                          description: The total of ended shortages.
                          default: 0
                          minimum: 0
                        since:
                          type: string
                          description: The start of the present one.
                          format: date-time
                        fewestReady:
                          type: integer
                          description: The fewest ready pods.
                          minimum: 0
                      required:
                      - fewestReady
                    gain:
                      type: object
                      description: Its latest gain over the baseline, even if it has ended.
                      properties:
                        ready:
                          type: integer
                          description: Their number.
                          minimum: 0
                        earned:
                          type: boolean
                          description: False if changed probes, added replicas or pods that were already
                            starting can explain it.
                        steps:
                          type: array
                          description: The indexes of the steps that led to it.
                          maxItems: 32
                          items:
                            type: integer
                      required:
                      - ready
                      - earned
                    interruptions:
                      type: array
                      description: Pods that lost readiness. Only 0.5.0 recorded them.
                      maxItems: 10
                      items:
                        type: object
                        description: A pod that runs the change, and has stopped being ready without a
                          restart.
                        properties:
                          pod:
                            type: string
                            description: The name of the pod.
                            maxLength: 253
                          since:
                            type: string
                            description: When its readiness last changed.
                            format: date-time
                          ready:
                            type: boolean
                            description: Whether it is ready again.
                          repeated:
                            type: boolean
                            description: True if it did so repeatedly.
                        required:
                        - pod
                        - since
                        - ready
                    readyChanges:
                      type: array
                      description: 'The changes of its number of ready pods. A request keeps 20: the first
                        and the latest.'
                      maxItems: 20
                      items:
                        type: object
                        description: A change of the number of ready pods.
                        properties:
                          at:
                            type: string
                            description: When the operator saw it.
                            format: date-time
                          ready:
                            type: integer
                            description: The new number.
                            minimum: 0
                        required:
                        - at
                        - ready
                  required:
                  - name
                  - ready
                  - desired
              controllerReports:
                type: array
                description: 'For steps on autoscalers, Argo Rollouts, Argo CD Applications and Flux objects:
                  their state when the operator last looked.'
                maxItems: 32
                items:
                  type: object
                  description: The latest state of an autoscaler or a custom resource, or the fault of
                    another object.
                  properties:
                    step:
                      type: integer
                      description: The last step on the object, as an index in plan.steps.
                      minimum: 0
                      maximum: 31
                    health:
                      type: string
                      description: Progressing, Healthy, Failing or Unknown. Accept other values too.
                      maxLength: 63
                    message:
                      type: string
                      description: The state in words.
                      maxLength: 400
                    missingPermission:
                      type: string
                      description: The permission that the executor service account lacks to read the
                        state, for example get deployments.apps.
                      maxLength: 400
                    afterRollback:
                      type: boolean
                      description: True if it was read after the rollback of the step.
                    since:
                      type: string
                      description: When the object was first read after the step or its rollback.
                      format: date-time
                    changedAt:
                      type: string
                      description: When the operator first saw the present health.
                      format: date-time
                  required:
                  - step
                  - health
                  - message
                  - since
                  - changedAt
              result:
                type: object
                description: Result of the execution.
                properties:
                  durationMilliseconds:
                    type: integer
                    description: From the start of the last attempt to its end, in milliseconds.
                    minimum: 0
                  message:
                    type: string
                    description: Human-readable result.
                    maxLength: 1024
                  note:
                    type: object
                    description: The message in parts. Absent after an internal error, and in older results.
                    properties:
                      state:
                        type: string
                        description: The state of production, and whatever the request has left unfinished.
                        maxLength: 1024
                      needsAttention:
                        type: boolean
                        description: 'True if users have to act: the health is Failing, a URL is failing,
                          another workload has lost all its ready pods, a failed request has left something
                          behind, or it is unknown what it has left.'
                        default: false
                      happened:
                        type: string
                        description: 'After a failure: its cause, and what has become of the change.'
                        maxLength: 1024
                      cause:
                        type: string
                        description: 'After a failure: the evidence from that time, such as the names
                          of pods.'
                        maxLength: 1024
                      advice:
                        type: array
                        description: What to do, the most urgent first.
                        maxItems: 4
                        items:
                          type: object
                          description: A warning or a piece of advice.
                          properties:
                            reason:
                              type: string
                              description: Its kind, for example Autoscaled.
                              maxLength: 63
                            target:
                              type: string
                              description: The object that it is about, for example Deployment shop/web.
                              maxLength: 400
                            text:
                              type: string
                              description: One or more sentences. If there is a command, the last one
                                introduces it.
                              maxLength: 1024
                            command:
                              type: string
                              description: A command that you can run.
                              maxLength: 1024
                          required:
                          - reason
                          - text
                    required:
                    - state
                  cause:
                    type: string
                    description: The exact cause of the failure, such as Unhealthy, UrlWorse, TestFailed,
                      Reverted, TargetDeleted or LaterRequest. Absent in requests of releases before 0.8.0.
                    maxLength: 63
                  health:
                    type: string
                    description: The value of outcome.health when the request ended. Incidents, playbooks
                      and trust depend on it.
                    maxLength: 63
                  change:
                    type: string
                    description: 'The value of outcome.change when the request ended. Absent in results
                      that were stored only as text: after an internal error, and before 0.8.0.'
                    maxLength: 63
                  workloads:
                    type: array
                    description: The workloads whose pods were counted at the end. Unlike status.workloads,
                      these counts never change.
                    maxItems: 32
                    items:
                      type: object
                      description: The pods of a workload when its request ended.
                      properties:
                        name:
                          type: string
                          description: For example, Deployment shop/web.
                          maxLength: 400
                        ready:
                          type: integer
                          description: The number of its ready pods, without those that are between two
                            crashes.
                          minimum: 0
                        desired:
                          type: integer
                          description: The number of pods that it should have.
                          minimum: 0
                        fault:
                          type: string
                          description: The most common reason why its pods are failing, for example ImagePullBackOff.
                            Absent if no pod is failing.
                          maxLength: 128
                        crashedRecently:
                          type: integer
                          description: The number of its ready pods that are between two crashes.
                          minimum: 0
                        updated:
                          type: integer
                          description: 'If its strategy keeps some pods at an earlier template, as a partition
                            does: the number of pods that have the present one.'
                          minimum: 0
                        missingPods:
                          type: object
                          description: Its shortages of ready pods during the request.
                          properties:
                            seconds:
                              type: integer
                              description: The total of ended shortages.
                              default: 0
                              minimum: 0
                            since:
                              type: string
                              description: The start of the present one.
                              format: date-time
                            fewestReady:
                              type: integer
                              description: The fewest ready pods.
                              minimum: 0
                          required:
                          - fewestReady
                        untried:
                          type: boolean
                          description: True if its pods showed nothing about the change.
                      required:
                      - name
                      - ready
                      - desired
                  symptom:
                    type: object
                    description: Only in requests that 0.11.0 or earlier has run. See status.progress.
                    properties:
                      workload:
                        type: string
                        description: For example, Deployment shop/web.
                        maxLength: 400
                      urlCheck:
                        type: string
                        description: 'Otherwise: the name of the URL check.'
                        maxLength: 63
                      fault:
                        type: string
                        description: Why its pods or its requests were failing, if that is known.
                        maxLength: 128
                      inNewPods:
                        type: boolean
                        description: True if the request had started the pods with that fault.
                      exitCode:
                        type: integer
                        description: 'If the workload is a Job: the exit code of its last pod.'
                      podsDeleted:
                        type: boolean
                        description: True if it is a Job whose pods, and so its logs, are gone.
                  observation:
                    type: string
                    description: Only in requests that 0.11.0 or earlier has run. See status.progress.
                    maxLength: 1024
                  outages:
                    type: array
                    description: Only in requests that 0.11.0 or earlier has run. See status.progress.
                    maxItems: 32
                    items:
                      type: string
                      maxLength: 400
                  changed:
                    type: boolean
                    description: Whether the cluster was changed.
                  overwritten:
                    type: boolean
                    description: True if other writers had overwritten all changes when the request ended.
                  output:
                    type: string
                    description: The last part of the output of a command or test. A Job's log is not
                      stored.
                    maxLength: 8192
                  command:
                    type: object
                    description: The streams and exit code of the last command in a container.
                    properties:
                      exitCode:
                        type: integer
                        description: Absent if it is unknown.
                      stdout:
                        type: string
                        description: The end of its standard output.
                        maxLength: 8192
                      stderr:
                        type: string
                        description: The end of its standard error.
                        maxLength: 8192
                      truncated:
                        type: boolean
                        description: True if the start of either is missing.
                        default: false
                      altered:
                        type: boolean
                        description: True if passwords, control characters or binary data were replaced,
                          or lines that look like a request's status were marked.
                        default: false
                  steps:
                    type: array
                    description: Only in requests that 0.11.0 or earlier has run. See status.progress.
                    maxItems: 32
                    items:
                      type: object
                      description: The result of a step.
                      properties:
                        target:
                          type: string
                          description: The object, as Kind/name.
                          maxLength: 512
                        outcome:
                          type: string
                          description: Outcome of the step.
                          enum:
                          - Succeeded
                          - Failed
                          - NotRun
                        message:
                          type: string
                          description: Human-readable result of the step.
                          maxLength: 1024
                        changed:
                          type: boolean
                          description: Whether the object was changed.
                          default: false
                        unknown:
                          type: boolean
                          description: True if it is unknown whether the object was changed.
                        overwritten:
                          type: boolean
                          description: True if another writer has since replaced the object or a planned
                            value.
                      required:
                      - target
                      - outcome
                  podSpecs:
                    type: object
                    description: A digest of the pod spec that the request has left, by workload. A workload
                      with another digest was changed by someone else.
                    maxProperties: 64
                    additionalProperties:
                      type: string
                      maxLength: 64
                required:
                - durationMilliseconds
                - message
                - changed
              helped:
                type: object
                description: Whether the change helped. Set several minutes after a success, and when
                  a repair is undone or gets a low score.
                properties:
                  answer:
                    type: string
                    description: Whether the change helped. For trust, No counts as a failure and Unknown
                      is ignored.
                    enum:
                    - 'Yes'
                    - 'No'
                    - Unknown
                  reason:
                    type: string
                    description: Machine-readable reason, such as Healthy, Reverted, Unhealthy, StillFiring,
                      Undone, LowScore or ChangedLater.
                    maxLength: 63
                  proof:
                    type: string
                    description: 'What shows an improvement: more ready pods, ended alerts or passed metric
                      checks. Without it or urlProof, Yes only means that no harm was seen.'
                    enum:
                    - Pods
                    - Alerts
                    - Metrics
                  urlProof:
                    type: string
                    description: A URL check that shows an improvement.
                    maxLength: 63
                  message:
                    type: string
                    description: The evidence, in one sentence.
                    maxLength: 1024
                  at:
                    type: string
                    description: When this was determined.
                    format: date-time
                required:
                - answer
                - reason
                - message
                - at
              hold:
                type: object
                description: 'For a request with spec.hold: its state after the execution.'
                properties:
                  state:
                    type: string
                    description: Held while any object is held. Then Persisted (Git has the approved values),
                      Superseded (a held field got yet another value, or Git changed a related one), Expired,
                      or Ended (by a user, an undo, a failure of the request or the deletion of the object).
                    enum:
                    - Held
                    - Persisted
                    - Superseded
                    - Expired
                    - Ended
                  message:
                    type: string
                    description: The state in a sentence.
                    maxLength: 1024
                  until:
                    type: string
                    description: 'The deadline: the time of the approval plus spec.hold.'
                    format: date-time
                  expiresSoon:
                    type: boolean
                    description: True while the hold lasts and its deadline is near.
                  objects:
                    type: array
                    description: The objects that are or were held.
                    maxItems: 32
                    items:
                      type: object
                      description: The hold on one object.
                      properties:
                        step:
                          type: integer
                          description: Index of the first step that changes the object.
                          minimum: 0
                        state:
                          type: string
                          description: The state of the hold on this object.
                          enum:
                          - Held
                          - Persisted
                          - Superseded
                          - Expired
                          - Ended
                        reason:
                          type: string
                          description: Why the hold is Superseded or Ended, for example FieldSynced or
                            ObjectDeleted. While it is Held, why it has last ended for some fields.
                          maxLength: 63
                        field:
                          type: string
                          description: The field that the reason is about.
                          maxLength: 1024
                        fields:
                          type: array
                          description: The fields that are still held, because no sync has brought their
                            values yet.
                          maxItems: 30
                          items:
                            type: string
                            maxLength: 200
                        losses:
                          type: integer
                          description: How often the hold was lost for some or all fields.
                          minimum: 1
                      required:
                      - step
                      - state
                required:
                - state
                - message
                - until
              review:
                type: object
                description: 'For a break-glass approval under a policy with reviewWithin: the state of
                  its review. Absent until the request has finished.'
                properties:
                  state:
                    type: string
                    description: Open until spec.review is written. NotReviewed after 30 days without
                      one, or if no admission policy has checked who wrote it.
                    enum:
                    - Open
                    - Accepted
                    - Objected
                    - NotReviewed
                  dueAt:
                    type: string
                    description: When the review is due.
                    format: date-time
                  overdue:
                    type: boolean
                    description: True if it was still open at dueAt.
                    default: false
                  closedAt:
                    type: string
                    description: When the operator saw the review, or stopped waiting for one.
                    format: date-time
                required:
                - state
                - dueAt
              timeline:
                type: array
                description: The most recent events of the request, oldest first.
                maxItems: 20
                items:
                  type: object
                  description: An event in the life of a request.
                  properties:
                    type:
                      type: string
                      description: The stage that the event belongs to.
                      enum:
                      - propose
                      - plan
                      - sign
                      - decide
                      - exec
                      - verify
                      - record
                    status:
                      type: string
                      description: Severity of the event.
                      enum:
                      - success
                      - warning
                      - error
                    title:
                      type: string
                      description: Summary of the event.
                      maxLength: 256
                    description:
                      type: string
                      description: Details of the event.
                      maxLength: 1024
                    actor:
                      type: string
                      description: The user or component that caused the event.
                      maxLength: 256
                    actorRole:
                      type: string
                      description: Role of the actor.
                      enum:
                      - executor
                      - planner
                      - signer
                      - requester
                      - policy
                    signers:
                      type: array
                      description: The users whose approvals counted at this time, or the user who denied
                        the request. Not set in other events, or in older requests.
                      maxItems: 32
                      items:
                        type: string
                        maxLength: 512
                    time:
                      type: string
                      description: When the event occurred.
                      format: date-time
                  required:
                  - type
                  - status
                  - title
                  - actor
                  - actorRole
                  - time
              knowledge:
                type: object
                description: The request's entry in the knowledge base.
                properties:
                  store:
                    type: string
                    description: Type of the store, for example configmap.
                    maxLength: 63
                  entry:
                    type: string
                    description: Identifier of the entry.
                    maxLength: 253
                  location:
                    type: string
                    description: Human-readable location of the entry in the store.
                    maxLength: 512
                required:
                - store
                - entry
                - location
              effects:
                type: object
                description: Follow-up tasks, such as notifications, and their state.
                maxProperties: 32
                additionalProperties:
                  type: object
                  description: A follow-up task, for example a knowledge entry or a message.
                  properties:
                    state:
                      type: string
                      description: State of the task. Pending tasks are retried, Skipped tasks had nothing
                        to do, and Dead tasks were abandoned.
                      enum:
                      - Pending
                      - Done
                      - Skipped
                      - Dead
                    message:
                      type: string
                      description: The task's result, or why it is not done.
                      maxLength: 1024
                    since:
                      type: string
                      description: When the state last changed.
                      format: date-time
                  required:
                  - state
                  - since
              completedOn:
                type: string
                description: Day (UTC) on which the request and its follow-up tasks were complete. `kubectl
                  get approvals --field-selector status.completedOn=` lists all others.
                format: date
              undo:
                type: object
                description: The operation that reverts a plan with one step, if there is one. Absent
                  if it needs saved values. For its fields, see spec.operation.
                properties:
                  type:
                    type: string
                    enum:
                    - AbortArgoRollout
                    - Annotate
                    - Apply
                    - CordonNode
                    - DeletePod
                    - DeleteResource
                    - DrainNode
                    - EvictPod
                    - Exec
                    - Label
                    - Patch
                    - PauseRollout
                    - PromoteArgoRollout
                    - ReconcileFlux
                    - RestartArgoRollout
                    - RestartRollout
                    - ResumeFlux
                    - ResumeRollout
                    - RetryArgoRollout
                    - RollbackApplication
                    - RollbackRollout
                    - RunJob
                    - Scale
                    - SetBounds
                    - SetEnv
                    - SetImage
                    - SetResources
                    - SuspendFlux
                    - SyncApplication
                    - TaintNode
                    - UncordonNode
                  target:
                    type: object
                    properties:
                      apiVersion:
                        type: string
                        pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                        maxLength: 128
                      kind:
                        type: string
                        pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                        minLength: 1
                        maxLength: 63
                      name:
                        type: string
                        pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                        minLength: 1
                        maxLength: 253
                      selector:
                        type: string
                        minLength: 1
                        maxLength: 1024
                      namespace:
                        type: string
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                        minLength: 1
                        maxLength: 63
                    required:
                    - kind
                  targets:
                    type: array
                    maxItems: 16
                    items:
                      type: object
                      properties:
                        apiVersion:
                          type: string
                          pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                          maxLength: 128
                        kind:
                          type: string
                          pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                          minLength: 1
                          maxLength: 63
                        name:
                          type: string
                          pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                          minLength: 1
                          maxLength: 253
                        selector:
                          type: string
                          minLength: 1
                          maxLength: 1024
                        namespace:
                          type: string
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          minLength: 1
                          maxLength: 63
                      required:
                      - kind
                  annotate:
                    type: object
                    properties:
                      set:
                        type: object
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          maxLength: 4096
                      remove:
                        type: array
                        maxItems: 32
                        items:
                          type: string
                          pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                          maxLength: 317
                      overwrite:
                        type: boolean
                        default: false
                  apply:
                    type: object
                    properties:
                      manifest:
                        type: string
                        minLength: 2
                        maxLength: 65536
                      forceConflicts:
                        type: boolean
                        default: false
                      clientSide:
                        type: boolean
                      replacesHelm:
                        type: boolean
                      release:
                        type: string
                        pattern: ^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$
                        maxLength: 63
                      createOnly:
                        type: boolean
                    required:
                    - manifest
                  deletePod:
                    type: object
                    properties:
                      gracePeriodSeconds:
                        type: integer
                        minimum: 0
                        maximum: 86400
                      force:
                        type: boolean
                        default: false
                  deleteResource:
                    type: object
                    properties:
                      cascade:
                        type: string
                        enum:
                        - background
                        - foreground
                        - orphan
                        default: background
                      gracePeriodSeconds:
                        type: integer
                        minimum: 0
                        maximum: 86400
                      force:
                        type: boolean
                        default: false
                      release:
                        type: string
                        pattern: ^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$
                        maxLength: 63
                  drainNode:
                    type: object
                    properties:
                      ignoreDaemonSets:
                        type: boolean
                        default: false
                      deleteEmptyDirData:
                        type: boolean
                        default: false
                      force:
                        type: boolean
                        default: false
                      gracePeriodSeconds:
                        type: integer
                        minimum: 0
                        maximum: 86400
                      podSelector:
                        type: string
                        maxLength: 1024
                  evictPod:
                    type: object
                    properties:
                      gracePeriodSeconds:
                        type: integer
                        minimum: 0
                        maximum: 86400
                  exec:
                    type: object
                    properties:
                      command:
                        type: array
                        minItems: 1
                        maxItems: 64
                        items:
                          type: string
                          maxLength: 4096
                      container:
                        type: string
                        pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                        maxLength: 63
                    required:
                    - command
                  label:
                    type: object
                    properties:
                      set:
                        type: object
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                          maxLength: 63
                      remove:
                        type: array
                        maxItems: 32
                        items:
                          type: string
                          pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                          maxLength: 317
                      overwrite:
                        type: boolean
                        default: false
                  patch:
                    type: object
                    properties:
                      type:
                        type: string
                        enum:
                        - strategic
                        - merge
                        - json
                        default: strategic
                      patch:
                        type: string
                        minLength: 2
                        maxLength: 65536
                      valuesFrom:
                        type: object
                        properties:
                          name:
                            type: string
                            pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                            maxLength: 253
                          uid:
                            type: string
                            maxLength: 64
                          revision:
                            type: boolean
                        required:
                        - name
                    required:
                    - patch
                  promoteArgoRollout:
                    type: object
                    properties:
                      full:
                        type: boolean
                        default: false
                  reconcileFlux:
                    type: object
                    properties:
                      withSource:
                        type: boolean
                        default: false
                      force:
                        type: boolean
                        default: false
                      reset:
                        type: boolean
                        default: false
                  rollbackApplication:
                    type: object
                    properties:
                      historyId:
                        type: integer
                        minimum: 0
                        maximum: 999999999
                      prune:
                        type: boolean
                        default: false
                  rollbackRollout:
                    type: object
                    properties:
                      revision:
                        type: integer
                        minimum: 1
                  runJob:
                    type: object
                    properties:
                      name:
                        type: string
                        pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                        minLength: 1
                        maxLength: 63
                  scale:
                    type: object
                    properties:
                      replicas:
                        type: integer
                        minimum: 0
                        maximum: 10000
                      currentReplicas:
                        type: integer
                        minimum: 0
                        maximum: 10000
                    required:
                    - replicas
                  setBounds:
                    type: object
                    properties:
                      minReplicas:
                        type: integer
                        minimum: 0
                        maximum: 10000
                      maxReplicas:
                        type: integer
                        minimum: 1
                        maximum: 10000
                    required:
                    - minReplicas
                    - maxReplicas
                  setEnv:
                    type: object
                    properties:
                      set:
                        type: object
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          maxLength: 4096
                      remove:
                        type: array
                        maxItems: 32
                        items:
                          type: string
                          pattern: ^[-._a-zA-Z][-._a-zA-Z0-9]*$
                          maxLength: 253
                      container:
                        type: string
                        pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                        maxLength: 63
                  setImage:
                    type: object
                    properties:
                      images:
                        type: array
                        minItems: 1
                        maxItems: 32
                        items:
                          type: object
                          properties:
                            container:
                              type: string
                              pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                              minLength: 1
                              maxLength: 63
                            image:
                              type: string
                              pattern: ^[!-~]+$
                              minLength: 1
                              maxLength: 512
                          required:
                          - container
                          - image
                    required:
                    - images
                  setResources:
                    type: object
                    properties:
                      limits:
                        type: object
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          pattern: ^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$
                          maxLength: 32
                      requests:
                        type: object
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          pattern: ^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$
                          maxLength: 32
                      container:
                        type: string
                        pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                        maxLength: 63
                  syncApplication:
                    type: object
                    properties:
                      revision:
                        type: string
                        pattern: ^[0-9a-f]{40}$
                        maxLength: 40
                      prune:
                        type: boolean
                        default: false
                  taintNode:
                    type: object
                    properties:
                      add:
                        type: array
                        maxItems: 32
                        items:
                          type: object
                          properties:
                            key:
                              type: string
                              pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                              minLength: 1
                              maxLength: 317
                            value:
                              type: string
                              pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                              maxLength: 63
                            effect:
                              type: string
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                          required:
                          - key
                          - effect
                      remove:
                        type: array
                        maxItems: 32
                        items:
                          type: object
                          properties:
                            key:
                              type: string
                              pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                              minLength: 1
                              maxLength: 317
                            effect:
                              type: string
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                            value:
                              type: string
                              pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                              maxLength: 63
                          required:
                          - key
                      overwrite:
                        type: boolean
                        default: false
                required:
                - type
              undoneOperation:
                type: string
                description: Type of the operation that this request undoes, set after spec.undoes is
                  verified. An executor service account that allows that operation also allows this undo.
                maxLength: 63
              oldValues:
                type: object
                description: When the copies of old values expire. Absent until the request has ended,
                  and if they do not expire.
                properties:
                  state:
                    type: string
                    description: Deleted once they have expired.
                    enum:
                    - Kept
                    - Deleted
                  until:
                    type: string
                    description: When they expire.
                    format: date-time
                  error:
                    type: string
                    description: Why they could not be deleted. The operator keeps trying.
                    maxLength: 1024
                required:
                - state
                - until
              memory:
                type: object
                description: Set if values of the request were reversed, if it reversed others, or if
                  it has succeeded with such values. New plans of its namespace are compared with it.
                properties:
                  state:
                    type: string
                    description: Expired once that time has passed.
                    enum:
                    - Active
                    - Expired
                  until:
                    type: string
                    description: When it expires.
                    format: date-time
                required:
                - state
                - until
              temporary:
                type: string
                description: 'Why the operator deletes the request, unless Argo CD, Flux or Helm manages
                  it: DryRun a day after its end, and Password after ten minutes.'
                enum:
                - DryRun
                - Password
              undoneBy:
                type: string
                description: Name of the request that undid this one, or of the last one if there were
                  several. Not set until all changed steps are undone.
                maxLength: 253
              undoneSteps:
                type: array
                description: The steps that have been undone, and by which requests.
                maxItems: 32
                items:
                  type: object
                  description: A step of the plan that another request has undone.
                  properties:
                    step:
                      type: integer
                      description: Zero-based index of the step in plan.steps.
                      minimum: 0
                      maximum: 31
                    by:
                      type: string
                      description: Name of the request that undid the step.
                      maxLength: 253
                    at:
                      type: string
                      description: When that request ended.
                      format: date-time
                  required:
                  - step
                  - by
              overwrittenSteps:
                type: array
                description: The steps whose values other writers have replaced, as far as the operator
                  has seen until its later check.
                maxItems: 32
                items:
                  type: object
                  description: A step whose values another writer has replaced.
                  properties:
                    step:
                      type: integer
                      description: The index in plan.steps, from 0.
                      minimum: 0
                      maximum: 31
                    at:
                      type: string
                      description: When the operator noticed it.
                      format: date-time
                    request:
                      type: string
                      description: The later approved request that has set the present values.
                      maxLength: 253
                    isUndo:
                      type: boolean
                      description: True if that request is an undo of this one.
                    manager:
                      type: string
                      description: 'Otherwise: the field manager that has set them, if it is known.'
                      maxLength: 253
                    partly:
                      type: boolean
                      description: True if other values of the step are still in place.
                  required:
                  - step
                  - at
            default:
              observedGeneration: -1
            x-kubernetes-map-type: atomic
        required:
        - spec
    subresources:
      status: {}
    selectableFields:
    - jsonPath: .status.phase
    - jsonPath: .status.completedOn
    - jsonPath: .status.oldValues.state
    - jsonPath: .status.approval.listedCommand
    - jsonPath: .status.memory.state
    - jsonPath: .status.observedGeneration
    - jsonPath: .status.temporary
    additionalPrinterColumns:
    - name: Phase
      type: string
      jsonPath: .status.phase
      description: Current phase of the request.
    - name: Operation
      type: string
      jsonPath: .status.operation
      description: Type of the operation.
    - name: Target
      type: string
      jsonPath: .status.target
      description: Target of the operation.
    - name: Risk
      type: string
      jsonPath: .status.riskLevel
      description: Effective risk.
    - name: Signed
      type: string
      jsonPath: .status.signed
      description: Valid approvals out of those required.
    - name: Requested-By
      type: string
      jsonPath: .spec.requestedBy
      description: User name of the requester.
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
      description: Time since creation.
    - name: Approvers
      type: string
      jsonPath: .status.approvers.names
      description: Who can approve it.
      priority: 1
    - name: Expires
      type: string
      jsonPath: .status.expiresAt
      description: When it expires unless it is approved.
      priority: 1
    - name: Helped
      type: string
      jsonPath: .status.helped.answer
      description: Whether the change helped.
      priority: 1
    - name: Hold
      type: string
      jsonPath: .status.hold.state
      description: State of the hold.
      priority: 1
    - name: Message
      type: string
      jsonPath: .status.message
      description: Summary of the current state.
      priority: 1
    - name: Health
      type: string
      jsonPath: .status.outcome.health
      description: Whether its workloads and checks work.
    - name: Change
      type: string
      jsonPath: .status.outcome.change
      description: Whether the change is in place.
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: approvalpolicies.countersign.dev
  labels:
    app.kubernetes.io/version: 0.13.0
spec:
  group: countersign.dev
  scope: Cluster
  names:
    kind: ApprovalPolicy
    listKind: ApprovalPolicyList
    plural: approvalpolicies
    singular: approvalpolicy
    shortNames:
    - apol
    categories:
    - countersign
  versions:
  - name: v1alpha1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        description: Rules for who must approve matching requests, and when those requests can run.
        x-kubernetes-validations:
        - message: The name default is reserved for the built-in policy. Use another name.
          rule: self.metadata.name != 'default'
        properties:
          apiVersion:
            type: string
            description: countersign.dev/v1alpha1.
          kind:
            type: string
            description: ApprovalPolicy.
          metadata:
            type: object
          spec:
            type: object
            description: The requests that a policy matches, and what it requires of them.
            properties:
              match:
                type: object
                description: Selects the requests that the policy applies to. A request must match every
                  field that you set. If match is empty or omitted, the policy applies to all requests.
                properties:
                  operations:
                    type: array
                    description: Matches requests for one of these operations. If omitted, all operations
                      match.
                    maxItems: 32
                    x-kubernetes-list-type: set
                    items:
                      type: string
                      enum:
                      - AbortArgoRollout
                      - Annotate
                      - Apply
                      - CordonNode
                      - DeletePod
                      - DeleteResource
                      - DrainNode
                      - EvictPod
                      - Exec
                      - Label
                      - Patch
                      - PauseRollout
                      - PromoteArgoRollout
                      - ReconcileFlux
                      - RestartArgoRollout
                      - RestartRollout
                      - ResumeFlux
                      - ResumeRollout
                      - RetryArgoRollout
                      - RollbackApplication
                      - RollbackRollout
                      - RunJob
                      - Scale
                      - SetBounds
                      - SetEnv
                      - SetImage
                      - SetResources
                      - SuspendFlux
                      - SyncApplication
                      - TaintNode
                      - UncordonNode
                  requesters:
                    type: object
                    description: Matches requests by the user name of the requester. Groups cannot be
                      matched. If omitted, all requesters match.
                    properties:
                      users:
                        type: array
                        description: User names, in which * matches any characters, for example system:serviceaccount:agents:*.
                        minItems: 1
                        maxItems: 32
                        items:
                          type: string
                          minLength: 1
                          maxLength: 256
                    required:
                    - users
                  namespaceSelector:
                    type: object
                    description: Matches requests by the labels of their namespace, or of a target's namespace.
                      To select a namespace by name, use the label kubernetes.io/metadata.name.
                    properties:
                      matchLabels:
                        type: object
                        description: Labels that the namespace must have.
                        maxProperties: 32
                        additionalProperties:
                          type: string
                          pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                          maxLength: 63
                      matchExpressions:
                        type: array
                        description: Label selector requirements that the namespace must meet.
                        maxItems: 32
                        items:
                          type: object
                          description: One requirement of a label selector.
                          x-kubernetes-validations:
                          - message: In and NotIn require values. Exists and DoesNotExist do not allow
                              values.
                            rule: 'self.operator in [''In'', ''NotIn''] ? has(self.values) && self.values.size()
                              > 0 : !has(self.values) || self.values.size() == 0'
                          properties:
                            key:
                              type: string
                              description: Key of the label.
                              pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                              maxLength: 317
                            operator:
                              type: string
                              description: How the label is compared with the values.
                              enum:
                              - In
                              - NotIn
                              - Exists
                              - DoesNotExist
                            values:
                              type: array
                              description: The label values. Required for In and NotIn; must be empty
                                for the other operators.
                              maxItems: 32
                              items:
                                type: string
                                pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                maxLength: 63
                          required:
                          - key
                          - operator
                  targetKinds:
                    type: array
                    description: Matches requests with a target of one of these kinds, for example Deployment.
                    maxItems: 32
                    items:
                      type: string
                      pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                      maxLength: 63
                  targetNames:
                    type: array
                    description: Matches requests with a target that has one of these names, in which
                      * matches any characters, for example pay-*. If you also set targetKinds, both must
                      match the same target.
                    maxItems: 32
                    items:
                      type: string
                      pattern: ^[A-Za-z0-9*]([-A-Za-z0-9.:*]*[A-Za-z0-9*])?$
                      maxLength: 253
                  riskLevels:
                    type: array
                    description: Matches requests whose effective risk (status.riskLevel) is one of these
                      levels.
                    maxItems: 4
                    x-kubernetes-list-type: set
                    items:
                      type: string
                      description: A risk level, from low to critical.
                      enum:
                      - low
                      - medium
                      - high
                      - critical
              require:
                type: object
                description: The requirements for matching requests. Set at least one field. If several
                  policies match a request, the strictest requirement applies.
                x-kubernetes-validations:
                - message: Set at least one field in require. An empty require has no effect.
                  rule: has(self.signatures) || has(self.from) || has(self.comment) || has(self.digest)
                    || has(self.links) || has(self.description) || has(self.expiresAfter) || has(self.freezeWindows)
                    || has(self.cooldown) || has(self.rateLimit) || has(self.observeFor) || has(self.rollbackOnFailure)
                    || has(self.checks) || has(self.urlChecks) || has(self.maxHold) || has(self.autoApprove)
                    || has(self.approvedCommands) || has(self.undoAlone) || has(self.deny) || has(self.suspendMessage)
                    || has(self.suspend) || has(self.breakGlass) || has(self.chatOperations)
                - message: deny and autoApprove cannot both be set.
                  rule: '!(has(self.deny) && has(self.autoApprove))'
                - message: observeFor requires rollbackOnFailure.
                  rule: '!has(self.observeFor) || (has(self.rollbackOnFailure) && self.rollbackOnFailure)'
                - message: breakGlass.ownRequests requires rollbackOnFailure in the same policy.
                  rule: '!has(self.breakGlass) || !has(self.breakGlass.ownRequests) || (has(self.rollbackOnFailure)
                    && self.rollbackOnFailure)'
                properties:
                  signatures:
                    type: integer
                    description: Number of required approvals. Defaults to 1 for low and medium risk,
                      and 2 for high and critical risk.
                    minimum: 1
                    maximum: 32
                  from:
                    type: array
                    description: Users or groups that must be among the approvers. All thresholds must
                      be met, and each approval counts toward only one threshold of a policy.
                    maxItems: 8
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                    items:
                      type: object
                      description: A number of approvals from specific users or groups.
                      x-kubernetes-validations:
                      - message: Specify the users or groups whose approval is required.
                        rule: (has(self.users) && self.users.size() > 0) || (has(self.groups) && self.groups.size()
                          > 0)
                      properties:
                        name:
                          type: string
                          description: Name shown in messages, for example SRE.
                          minLength: 1
                          maxLength: 63
                        count:
                          type: integer
                          description: Number of approvals required from these users and groups.
                          default: 1
                          minimum: 1
                          maximum: 32
                        users:
                          type: array
                          description: Users whose approvals count.
                          maxItems: 32
                          items:
                            type: string
                            minLength: 1
                            maxLength: 512
                        groups:
                          type: array
                          description: Groups whose members' approvals count.
                          maxItems: 16
                          items:
                            type: string
                            minLength: 1
                            maxLength: 256
                      required:
                      - name
                  comment:
                    type: boolean
                    description: If true, an approval counts only if it has a comment.
                  digest:
                    type: boolean
                    description: If true, an approval counts only if it names the plan digest. Defaults
                      to true for high and critical risk.
                  links:
                    type: array
                    description: Links that a request must have in spec.links, such as a ticket. A request
                      that lacks one is denied. Countersign does not open the links.
                    maxItems: 4
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                    items:
                      type: object
                      description: A link that requests must have.
                      properties:
                        name:
                          type: string
                          description: Name of the link in the request's spec.links, for example ticket.
                          pattern: ^[A-Za-z0-9-]+$
                          maxLength: 63
                        urlPrefix:
                          type: string
                          description: The URL that the link must start with, without a query or a fragment,
                            for example https://tickets.example.com/browse/. The scheme, host and port
                            must be the same. The path is compared by whole segments, unless it ends with
                            a hyphen, as in /browse/OPS-.
                          pattern: ^https?://[-.A-Za-z0-9]+(:[0-9]{1,5})?(/[-/._~%+:@A-Za-z0-9]*)?$
                          maxLength: 256
                      required:
                      - name
                      - urlPrefix
                  description:
                    type: boolean
                    description: If true, a request whose spec.description is missing or blank is denied.
                  expiresAfter:
                    type: string
                    description: Expire requests that are not approved within this time after their creation,
                      for example 24h. If a request is approved in time, and its spec.notBefore is within
                      24 hours of its creation, the time counts from notBefore.
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    maxLength: 32
                    x-kubernetes-validations:
                    - message: expiresAfter must be greater than 0 and at most 8784h.
                      rule: duration(self) > duration('0s') && duration(self) <= duration('8784h')
                  freezeWindows:
                    type: array
                    description: Time windows in which no request starts.
                    maxItems: 16
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                    items:
                      type: object
                      description: A time in which requests that the policy matches do not begin.
                      x-kubernetes-validations:
                      - message: Set exactly one of weekly (days, from, to) and absolute (from, to).
                        rule: has(self.weekly) != has(self.absolute)
                      properties:
                        name:
                          type: string
                          description: Name of the window in messages, for example weekend.
                          minLength: 1
                          maxLength: 63
                        timeZone:
                          type: string
                          description: IANA time zone of a weekly window, for example Europe/Berlin.
                          pattern: ^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$
                          default: UTC
                          maxLength: 64
                        weekly:
                          type: object
                          description: A window that repeats every week in local time, including daylight
                            saving time. Set exactly one of weekly and absolute.
                          x-kubernetes-validations:
                          - message: from and to must differ. For a whole day, use from 00:00 to 24:00.
                            rule: self.from != self.to
                          - message: from cannot be 24:00. Use 00:00 instead.
                            rule: self.from != '24:00'
                          properties:
                            days:
                              type: array
                              description: Days on which the window starts.
                              minItems: 1
                              maxItems: 7
                              x-kubernetes-list-type: set
                              items:
                                type: string
                                description: Days of the week.
                                enum:
                                - Monday
                                - Tuesday
                                - Wednesday
                                - Thursday
                                - Friday
                                - Saturday
                                - Sunday
                            from:
                              type: string
                              description: Local time at which the window starts, as HH:MM.
                              pattern: ^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$
                              maxLength: 5
                            to:
                              type: string
                              description: Local time at which the window ends, as HH:MM. 24:00 is the
                                end of the day, and a time before `from` is on the next day.
                              pattern: ^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$
                              maxLength: 5
                          required:
                          - days
                          - from
                          - to
                        absolute:
                          type: object
                          description: A window that occurs once.
                          x-kubernetes-validations:
                          - message: from must be earlier than to.
                            rule: self.from < self.to
                          properties:
                            from:
                              type: string
                              description: When the window starts (RFC 3339).
                              format: date-time
                            to:
                              type: string
                              description: When the window ends (RFC 3339).
                              format: date-time
                          required:
                          - from
                          - to
                        overrideGroups:
                          type: array
                          description: Groups whose members can override the freeze window with a valid
                            approval.
                          maxItems: 16
                          items:
                            type: string
                            minLength: 1
                            maxLength: 256
                      required:
                      - name
                  cooldown:
                    type: string
                    description: Minimum time between executions on the same target. At most 168h.
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    maxLength: 32
                    x-kubernetes-validations:
                    - message: cooldown must be greater than 0 and at most 168h.
                      rule: duration(self) > duration('0s') && duration(self) <= duration('168h')
                  rateLimit:
                    type: object
                    description: Limits how many of the requests that the policy matches are approved
                      in a period.
                    x-kubernetes-validations:
                    - message: per must be greater than 0 and at most 168h.
                      rule: duration(self.per) > duration('0s') && duration(self.per) <= duration('168h')
                    properties:
                      count:
                        type: integer
                        description: Maximum number of approvals in the period. A request counts once
                          for each object that it changes.
                        minimum: 1
                        maximum: 1000
                      per:
                        type: string
                        description: Length of the period, for example 1h. At most 168h.
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                        maxLength: 32
                    required:
                    - count
                    - per
                  observeFor:
                    type: string
                    description: 'With rollbackOnFailure: the shortest observation period, for example
                      5m. The default is 2m, and the maximum is 1h.'
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    maxLength: 32
                    x-kubernetes-validations:
                    - message: observeFor must be at most 1h.
                      rule: duration(self) <= duration('1h')
                  rollbackOnFailure:
                    type: boolean
                    description: If true, the plan includes its rollback, as if the request had set spec.rollbackOnFailure.
                      Steps that cannot be rolled back are still allowed, but are never approved automatically.
                      The plan names them.
                  checks:
                    type: array
                    description: Prometheus queries that must stay within their thresholds after the last
                      step. A value outside a threshold fails the request, and triggers the rollback if
                      the plan has one. Missing data fails it without a rollback.
                    minItems: 1
                    maxItems: 8
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                    items:
                      type: object
                      description: A PromQL query and its threshold. Set atLeast, atMost or both.
                      x-kubernetes-validations:
                      - message: Set atLeast, atMost or both.
                        rule: has(self.atLeast) || has(self.atMost)
                      - message: atLeast must not be greater than atMost.
                        rule: '!has(self.atLeast) || !has(self.atMost) || self.atLeast <= self.atMost'
                      properties:
                        name:
                          type: string
                          description: 'The name that plans and results show: lowercase letters, digits
                            and hyphens.'
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          maxLength: 63
                        query:
                          type: string
                          description: A PromQL query that returns a scalar or an instant vector. In the
                            quoted value of a label matcher, $(namespace) and $(name) stand for each target
                            that the policy matches.
                          minLength: 1
                          maxLength: 2048
                        atLeast:
                          type: number
                          description: The lowest value that passes.
                        atMost:
                          type: number
                          description: The highest value that passes.
                        initialDelay:
                          type: string
                          description: The time from the end of the last step to the first measurement.
                            The default is 1m, and the maximum is 1h.
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                          maxLength: 32
                          x-kubernetes-validations:
                          - message: The time must be from 0s to 1h.
                            rule: duration(self) >= duration('0s') && duration(self) <= duration('1h')
                        duration:
                          type: string
                          description: How long the values must stay within the threshold, from 1s to
                            1h. The default is 5m.
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                          maxLength: 32
                          x-kubernetes-validations:
                          - message: The time must be from 1s to 1h.
                            rule: duration(self) >= duration('1s') && duration(self) <= duration('1h')
                        interval:
                          type: string
                          description: The time between two measurements, from 1s to 1h. The default is
                            15s.
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                          maxLength: 32
                          x-kubernetes-validations:
                          - message: The time must be from 1s to 1h.
                            rule: duration(self) >= duration('1s') && duration(self) <= duration('1h')
                      required:
                      - name
                      - query
                  urlChecks:
                    type: array
                    description: Pages that the operator requests before and after each change. One that
                      gets worse fails the request, and triggers the rollback if the plan has one.
                    minItems: 1
                    maxItems: 8
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                    items:
                      type: object
                      description: A page that must answer with a 2xx status, or with the one that it
                        states.
                      properties:
                        name:
                          type: string
                          description: 'The name that plans and results show: lowercase letters, digits
                            and hyphens.'
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          maxLength: 63
                        url:
                          type: string
                          description: The URL, as the operator's pod reaches it, for example http://web.shop.svc:8080/cart.
                            Redirects are not followed. Anyone who can read a request can see it.
                          maxLength: 512
                          x-kubernetes-validations:
                          - message: The URL must not contain credentials, because plans show it.
                            rule: '!self.matches(r''(?i)^[^/]*//[^/?#]*@|[?&]((access_)?token|api[_-]?key|password|secret)='')'
                          - message: The URL must not contain placeholders. Use a policy for each namespace.
                            rule: '!self.matches(r''\$\('')'
                          - message: Use a valid http or https URL without spaces, such as http://web.shop.svc/cart.
                            rule: self.matches(r'(?i)^https?://([\w-]+(\.[\w-]+)*\.?|\[[0-9a-f:.]+\])(:([1-9]\d{0,3}|[1-5]\d{4}|6[0-4]\d{3}|65[0-4]\d\d|655[0-2]\d|6553[0-5]))?([/?#][^\x00-\x20\x7f]*)?$')
                        httpHeaders:
                          type: array
                          description: Headers for an application that answers only to its public host
                            name, or only behind TLS. You can set Host and X-Forwarded-Proto.
                          maxItems: 2
                          x-kubernetes-list-map-keys:
                          - name
                          x-kubernetes-list-type: map
                          items:
                            type: object
                            description: A header of the requests to a URL.
                            properties:
                              name:
                                type: string
                                description: The name of the header.
                                enum:
                                - Host
                                - X-Forwarded-Proto
                              value:
                                type: string
                                description: Its value, for example shop.example.com or https.
                                pattern: ^[A-Za-z0-9._:\[\]-]+$
                                maxLength: 261
                            required:
                            - name
                            - value
                        expectStatus:
                          type: integer
                          description: The status with which the page answers when it works, such as 302
                            or 401 behind a login. Any other one is then a failure. By default, any 2xx
                            status succeeds.
                          minimum: 200
                          maximum: 499
                          x-kubernetes-validations:
                          - message: The status 429 is that of a rate limit, and does not show that a
                              page works.
                            rule: self != 429
                        timeout:
                          type: string
                          description: How long each request may take, from 1s to 10s. The default is
                            2s.
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                          maxLength: 32
                          x-kubernetes-validations:
                          - message: The time must be from 1s to 10s.
                            rule: duration(self) >= duration('1s') && duration(self) <= duration('10s')
                        initialDelay:
                          type: string
                          description: The time from the end of the last change, or of a rollback, to
                            the next request, for an application that is ready before it answers. It also
                            turns off the requests during a rollout. The default is 0s, and the maximum
                            is 1h.
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                          maxLength: 32
                          x-kubernetes-validations:
                          - message: The time must be from 0s to 1h.
                            rule: duration(self) >= duration('0s') && duration(self) <= duration('1h')
                      required:
                      - name
                      - url
                  maxHold:
                    type: string
                    description: The longest spec.hold, for example 4h. A request with a longer one is
                      denied, and 0s denies all holds. If no policy that matches all objects of a request
                      sets it, the maximum is 24h.
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    maxLength: 32
                  autoApprove:
                    type: object
                    description: Conditions for automatic approval. Disabled if unset.
                    properties:
                      operations:
                        type: array
                        description: Matches requests for one of these operations. If omitted, all operations
                          match.
                        maxItems: 32
                        x-kubernetes-list-type: set
                        items:
                          type: string
                          enum:
                          - AbortArgoRollout
                          - Annotate
                          - Apply
                          - CordonNode
                          - DeletePod
                          - DeleteResource
                          - DrainNode
                          - EvictPod
                          - Exec
                          - Label
                          - Patch
                          - PauseRollout
                          - PromoteArgoRollout
                          - ReconcileFlux
                          - RestartArgoRollout
                          - RestartRollout
                          - ResumeFlux
                          - ResumeRollout
                          - RetryArgoRollout
                          - RollbackApplication
                          - RollbackRollout
                          - RunJob
                          - Scale
                          - SetBounds
                          - SetEnv
                          - SetImage
                          - SetResources
                          - SuspendFlux
                          - SyncApplication
                          - TaintNode
                          - UncordonNode
                      requesters:
                        type: object
                        description: Matches requests by the user name of the requester. Groups cannot
                          be matched. If omitted, all requesters match.
                        properties:
                          users:
                            type: array
                            description: User names, in which * matches any characters, for example system:serviceaccount:agents:*.
                            minItems: 1
                            maxItems: 32
                            items:
                              type: string
                              minLength: 1
                              maxLength: 256
                        required:
                        - users
                      riskAtMost:
                        type: string
                        description: 'Highest effective risk that is approved automatically: low, medium
                          or high. Critical risk always requires manual approval.'
                        enum:
                        - low
                        - medium
                        - high
                      confidenceAtLeast:
                        type: number
                        description: Minimum spec.confidence. If set, requests without a confidence are
                          not approved automatically. If unset, confidence is ignored.
                        minimum: 0
                        maximum: 1
                      trustAtLeast:
                        type: number
                        description: Minimum trust, from 0 to 1, in the approved Playbook that the request
                          follows or, if it names none, in the operation on its targets. Trust is a lower
                          bound of the success rate, in which older executions count less (docs/concepts/trust.md).
                          If trust is unknown, manual approval is required.
                        minimum: 0
                        maximum: 1
                      holdAtMost:
                        type: string
                        description: The longest spec.hold that is approved automatically, for example
                          1h. If unset, a request with a hold requires manual approval.
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                        maxLength: 32
                      limitPerHour:
                        type: integer
                        description: Maximum number of automatic approvals per hour among the requests
                          that the policy matches. A request counts once for each object that it changes.
                          Further requests require manual approval.
                        minimum: 1
                        maximum: 1000
                      during:
                        type: array
                        description: Time windows in which requests are approved automatically. At other
                          times, manual approval is required. If unset, there is no restriction.
                        minItems: 1
                        maxItems: 16
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                        items:
                          type: object
                          description: A time that begins and ends, once or every week.
                          x-kubernetes-validations:
                          - message: Set exactly one of weekly (days, from, to) and absolute (from, to).
                            rule: has(self.weekly) != has(self.absolute)
                          properties:
                            name:
                              type: string
                              description: Name of the window in messages, for example weekend.
                              minLength: 1
                              maxLength: 63
                            timeZone:
                              type: string
                              description: IANA time zone of a weekly window, for example Europe/Berlin.
                              pattern: ^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$
                              default: UTC
                              maxLength: 64
                            weekly:
                              type: object
                              description: A window that repeats every week in local time, including daylight
                                saving time. Set exactly one of weekly and absolute.
                              x-kubernetes-validations:
                              - message: from and to must differ. For a whole day, use from 00:00 to 24:00.
                                rule: self.from != self.to
                              - message: from cannot be 24:00. Use 00:00 instead.
                                rule: self.from != '24:00'
                              properties:
                                days:
                                  type: array
                                  description: Days on which the window starts.
                                  minItems: 1
                                  maxItems: 7
                                  x-kubernetes-list-type: set
                                  items:
                                    type: string
                                    description: Days of the week.
                                    enum:
                                    - Monday
                                    - Tuesday
                                    - Wednesday
                                    - Thursday
                                    - Friday
                                    - Saturday
                                    - Sunday
                                from:
                                  type: string
                                  description: Local time at which the window starts, as HH:MM.
                                  pattern: ^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$
                                  maxLength: 5
                                to:
                                  type: string
                                  description: Local time at which the window ends, as HH:MM. 24:00 is
                                    the end of the day, and a time before `from` is on the next day.
                                  pattern: ^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$
                                  maxLength: 5
                              required:
                              - days
                              - from
                              - to
                            absolute:
                              type: object
                              description: A window that occurs once.
                              x-kubernetes-validations:
                              - message: from must be earlier than to.
                                rule: self.from < self.to
                              properties:
                                from:
                                  type: string
                                  description: When the window starts (RFC 3339).
                                  format: date-time
                                to:
                                  type: string
                                  description: When the window ends (RFC 3339).
                                  format: date-time
                              required:
                              - from
                              - to
                          required:
                          - name
                    required:
                    - riskAtMost
                  approvedCommands:
                    type: array
                    description: Commands of kubectl exec that run without an approver, each as the list
                      of all its words, for example [df, -h]. There are no patterns. Anyone who can read
                      requests can read the output, so do not list env.
                    minItems: 1
                    maxItems: 64
                    items:
                      type: array
                      minItems: 1
                      maxItems: 64
                      items:
                        type: string
                        maxLength: 1024
                  undoAlone:
                    type: object
                    description: Allows the sole approver of a request to undo it without another approval,
                      for a limited time. Disabled if unset.
                    properties:
                      within:
                        type: string
                        description: How long after the original request finished the undo is allowed,
                          for example 1h. At most 168h.
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                        maxLength: 32
                        x-kubernetes-validations:
                        - message: within must be greater than 0 and at most 168h.
                          rule: duration(self) > duration('0s') && duration(self) <= duration('168h')
                    required:
                    - within
                  deny:
                    type: object
                    description: Deny all requests that the policy matches.
                    properties:
                      message:
                        type: string
                        description: Message that explains the denial and what to do instead.
                        minLength: 1
                        maxLength: 512
                    required:
                    - message
                  suspendMessage:
                    type: string
                    description: Reason for the suspension, shown in the status of requests.
                    maxLength: 512
                  suspend:
                    type: boolean
                    description: Kill switch. While true, no request that the policy matches starts, and
                      those that have begun wait before their next step.
                  breakGlass:
                    type: object
                    description: Allows one approval with a reason, from a member of these groups, to
                      replace the quorum in an emergency. The approver also needs the break-glass verb.
                    x-kubernetes-validations:
                    - message: ownRequests requires reviewWithin.
                      rule: '!has(self.ownRequests) || has(self.reviewWithin)'
                    properties:
                      groups:
                        type: array
                        description: Groups whose members can give a break-glass approval.
                        minItems: 1
                        maxItems: 16
                        items:
                          type: string
                          minLength: 1
                          maxLength: 256
                      ownRequests:
                        type: object
                        description: Also lets them approve their own requests, if a rollback can undo
                          the whole plan. Requires reviewWithin, rollbackOnFailure and the break-glass-own
                          verb. Any program with their credentials can then do so too. Disabled if unset.
                        properties:
                          riskAtMost:
                            type: string
                            description: 'Highest effective risk that requesters can approve themselves:
                              low, medium or high. Critical risk always requires other users.'
                            enum:
                            - low
                            - medium
                            - high
                          also:
                            type: array
                            description: Further fields that they can change alone. Every matching policy
                              with ownRequests must name a field. No entry covers privileges, Secrets,
                              image repositories or control of a node.
                            maxItems: 16
                            items:
                              type: object
                              description: Fields of one kind that requesters can change with their own
                                approval.
                              properties:
                                kind:
                                  type: string
                                  description: A built-in kind, such as Ingress, or a custom kind with
                                    its API group, such as VirtualService.networking.istio.io.
                                  maxLength: 317
                                  x-kubernetes-validations:
                                  - message: Write the kind as in a manifest, such as Ingress or ScaledObject.keda.sh.
                                    rule: self.matches(r'^[A-Z][A-Za-z0-9]*(\.[a-z0-9.-]+)?$')
                                fields:
                                  type: array
                                  description: Whole paths of single fields, from spec or metadata on.
                                    [*] stands for any entry of a list, as in spec.http[*].route[*].weight,
                                    and cannot be the last key.
                                  minItems: 1
                                  maxItems: 16
                                  items:
                                    type: string
                                    maxLength: 256
                                    x-kubernetes-validations:
                                    - message: Write the whole path of one field, such as spec.rules[*].weight.
                                        It cannot end in [*].
                                      rule: self.matches(r'^[A-Za-z0-9_-]+(\.[A-Za-z0-9_-]+|\[[^\]]+\])*(\.[A-Za-z0-9_-]+|\[[^\]*]+\])$')
                              required:
                              - kind
                              - fields
                        required:
                        - riskAtMost
                      reviewWithin:
                        type: string
                        description: Requires another approver to review each break-glass approval within
                          this time after the request has finished, for example 72h. Less than 720h.
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                        maxLength: 32
                        x-kubernetes-validations:
                        - message: reviewWithin must be greater than 0 and less than 720h.
                          rule: duration(self) > duration('0s') && duration(self) < duration('720h')
                    required:
                    - groups
                  chatOperations:
                    type: array
                    description: Operations that can be approved in chat although they can run code or
                      change what pods may do, for example SetImage. Every matching policy that sets this
                      field must name the operation.
                    maxItems: 64
                    items:
                      type: string
                      minLength: 1
                      maxLength: 63
            required:
            - require
          status:
            type: object
            description: What the policy does and whether it is valid, written by the operator.
            properties:
              conditions:
                type: array
                description: The Accepted condition is False if the policy is invalid. Requests that an
                  invalid policy would match are not approved.
                maxItems: 4
                items:
                  type: object
                  description: One condition of a policy.
                  properties:
                    status:
                      type: string
                      description: Status of the condition.
                      enum:
                      - 'True'
                      - 'False'
                      - Unknown
                    reason:
                      type: string
                      description: Machine-readable reason for the status, in CamelCase.
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      maxLength: 64
                    message:
                      type: string
                      description: Human-readable explanation.
                      maxLength: 1024
                    lastTransitionTime:
                      type: string
                      description: When the status last changed.
                      format: date-time
                    observedGeneration:
                      type: integer
                      description: The metadata.generation that the condition is based on.
                      minimum: 0
                    type:
                      type: string
                      description: Type of the condition.
                      enum:
                      - Accepted
                  required:
                  - status
                  - reason
                  - lastTransitionTime
                  - type
              namespaces:
                type: string
                description: 'How many namespaces the policy matches: all, none, or a number.'
                maxLength: 16
              automatic:
                type: string
                description: What the policy approves automatically, for example everything up to high
                  risk.
                maxLength: 256
              safeguards:
                type: string
                description: What the policy adds to plans, for example rollback; checks error-rate. Absent
                  if it adds nothing.
                maxLength: 1024
            x-kubernetes-map-type: atomic
        required:
        - spec
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Accepted
      type: string
      jsonPath: .status.conditions[?(@.type=='Accepted')].status
      description: Whether the policy is valid.
    - name: Signatures
      type: integer
      jsonPath: .spec.require.signatures
      description: Number of approvals required.
    - name: Suspend
      type: boolean
      jsonPath: .spec.require.suspend
      description: Whether requests are suspended.
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
      description: Time since creation.
    - name: Automatic
      type: string
      jsonPath: .status.automatic
      description: What it approves automatically.
    - name: Namespaces
      type: string
      jsonPath: .status.namespaces
      description: How many namespaces it matches.
    - name: Problem
      type: string
      jsonPath: .status.conditions[?(@.type=='Accepted')].message
      description: What is wrong with it, if anything.
    - name: Message
      type: string
      jsonPath: .status.conditions[?(@.type=='Accepted')].message
      description: Message of the Accepted condition.
      priority: 1
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: incidents.countersign.dev
  labels:
    app.kubernetes.io/version: 0.13.0
spec:
  group: countersign.dev
  scope: Namespaced
  names:
    kind: Incident
    listKind: IncidentList
    plural: incidents
    singular: incident
    shortNames:
    - inc
    categories:
    - countersign
  versions:
  - name: v1alpha1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        description: A problem that alerts have reported, and its repair.
        x-kubernetes-validations:
        - message: A closed incident stays closed, and a resolved one reopens only if its repair failed.
            Create a new Incident.
          rule: '!(has(oldSelf.status) && has(oldSelf.status.phase) && oldSelf.status.phase != ''Open'')
            || (has(self.status) && has(self.status.phase) && self.status.phase == oldSelf.status.phase)
            || (oldSelf.status.phase == ''Resolved'' && has(self.status) && has(self.status.phase) &&
            self.status.phase in [''Open'', ''Closed''] && has(self.status.outcome) && !self.status.outcome.executionSuccess)'
        properties:
          apiVersion:
            type: string
            description: countersign.dev/v1alpha1.
          kind:
            type: string
            description: Incident.
          metadata:
            type: object
          spec:
            type: object
            description: The problem, and your assessment of its repair.
            properties:
              summary:
                type: string
                description: One-sentence summary of the problem.
                maxLength: 1024
                x-kubernetes-validations:
                - message: 'A line cannot begin like the status in kubectl describe (Status:, Phase: or
                    Events:); put such a name in quotes. Control characters are not allowed either.'
                  rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                - message: 'A line cannot begin like the status in kubectl describe (Status:, Phase: or
                    Events:); put such a name in quotes. Control characters are not allowed either.'
                  rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
              signals:
                type: array
                description: The alerts that reported the problem, oldest first.
                maxItems: 32
                items:
                  type: object
                  description: One alert, as a monitoring system sent it.
                  properties:
                    labels:
                      type: object
                      description: Labels of the alert. The alertname label is its name.
                      maxProperties: 64
                      additionalProperties:
                        type: string
                        maxLength: 1024
                        x-kubernetes-validations:
                        - message: A line cannot begin like a field of kubectl describe (Status:); put
                            such a name in quotes. Control characters are not allowed either.
                          rule: '!self.matches(''[^\\n\\t\\P{Cc}]'')'
                        - message: A line cannot begin like a field of kubectl describe (Status:); put
                            such a name in quotes. Control characters are not allowed either.
                          rule: '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')'
                    summary:
                      type: string
                      description: Summary of the alert.
                      maxLength: 1024
                      x-kubernetes-validations:
                      - message: 'A line cannot begin like the status in kubectl describe (Status:, Phase:
                          or Events:); put such a name in quotes. Control characters are not allowed either.'
                        rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                      - message: 'A line cannot begin like the status in kubectl describe (Status:, Phase:
                          or Events:); put such a name in quotes. Control characters are not allowed either.'
                        rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
                    startsAt:
                      type: string
                      description: When the alert started firing.
                      format: date-time
                    endsAt:
                      type: string
                      description: When the alert stopped firing.
                      format: date-time
              alertCategory:
                type: string
                description: Category of the problem as free text, for example network, storage or memory.
                maxLength: 128
                x-kubernetes-validations:
                - message: 'A line cannot begin like the status in kubectl describe (Status:, Phase: or
                    Events:); put such a name in quotes. Control characters are not allowed either.'
                  rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                - message: 'A line cannot begin like the status in kubectl describe (Status:, Phase: or
                    Events:); put such a name in quotes. Control characters are not allowed either.'
                  rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
              affectedServices:
                type: array
                description: Names of the affected services.
                maxItems: 64
                items:
                  type: string
                  maxLength: 253
                  x-kubernetes-validations:
                  - message: A line cannot begin like a field of kubectl describe (Status:); put such
                      a name in quotes. Control characters are not allowed either.
                    rule: '!self.matches(''[^\\n\\t\\P{Cc}]'')'
                  - message: A line cannot begin like a field of kubectl describe (Status:); put such
                      a name in quotes. Control characters are not allowed either.
                    rule: '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')'
              effectivenessScore:
                type: integer
                description: Your rating of the repair, from 1 to 5. A score of 5 approves the playbook
                  that is created from the repair. A score of 1 or 2 after the repair reopens the incident
                  and counts the repair as a failure. Requires the judge verb on incidents.
                minimum: 1
                maximum: 5
              learningNotes:
                type: string
                description: Your notes on what fixed the problem. Text that starts with ssh becomes an
                  SSH step of the playbook. Requires the judge verb on incidents.
                maxLength: 4096
                x-kubernetes-validations:
                - message: 'A line cannot begin like the status in kubectl describe (Status:, Phase: or
                    Events:); put such a name in quotes. Control characters are not allowed either.'
                  rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                - message: 'A line cannot begin like the status in kubectl describe (Status:, Phase: or
                    Events:); put such a name in quotes. Control characters are not allowed either.'
                  rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
              closed:
                type: boolean
                description: Set to true to close the incident without a repair. Requires the judge verb
                  on incidents.
                default: false
          status:
            type: object
            description: The state of an incident, written by the operator.
            properties:
              uid:
                type: string
                description: UID of the incident that this status belongs to.
                maxLength: 64
              phase:
                type: string
                description: Current phase of the incident.
                enum:
                - Open
                - Resolved
                - Closed
              resolvedAt:
                type: string
                description: When the incident was resolved.
                format: date-time
              scoreAtRepair:
                type: integer
                description: spec.effectivenessScore when a repair resolved the incident; 0 if it had
                  none. Only a later low score reopens the incident.
                minimum: 0
                maximum: 5
              response:
                type: object
                description: What the operator proposed, if the namespace has the service account countersign-responder.
                properties:
                  request:
                    type: string
                    description: Name of the ApprovalRequest that proposes a playbook.
                    maxLength: 253
                  message:
                    type: string
                    description: Why no playbook was proposed.
                    maxLength: 1024
              outcome:
                type: object
                description: Outcome of the repair.
                properties:
                  executionSuccess:
                    type: boolean
                    description: Whether a repair ran and remained effective.
                  effectivenessScore:
                    type: integer
                    description: How well the repair worked, from 1 to 5.
                    minimum: 1
                    maximum: 5
                  learningNotes:
                    type: string
                    description: What fixed the problem.
                    maxLength: 4096
                required:
                - executionSuccess
                - effectivenessScore
                - learningNotes
              dispositions:
                type: array
                description: The repairs that succeeded, oldest first.
                maxItems: 64
                x-kubernetes-list-map-keys:
                - uid
                x-kubernetes-list-type: map
                items:
                  type: object
                  description: A repair that was executed, with or without human approval.
                  properties:
                    request:
                      type: string
                      description: Name of the ApprovalRequest.
                      maxLength: 253
                    namespace:
                      type: string
                      description: Namespace of the request, if it differs from the incident's.
                      maxLength: 63
                    uid:
                      type: string
                      description: UID of the request.
                      maxLength: 64
                    disposition:
                      type: string
                      description: Whether the request was approved by users or automatically.
                      enum:
                      - human_approved
                      - auto_executed
                    at:
                      type: string
                      description: When the repair finished.
                      format: date-time
                  required:
                  - request
                  - uid
                  - disposition
                  - at
              anomaly:
                type: object
                description: How often this problem occurs.
                properties:
                  key:
                    type: string
                    description: The alert name and a hash of the identifying labels. Recurrences of a
                      problem have the same key.
                    maxLength: 128
                  lastHour:
                    type: integer
                    description: Incidents with this key in the last hour.
                    minimum: 0
                  lastDay:
                    type: integer
                    description: Incidents with this key in the last 24 hours.
                    minimum: 0
                  lastWeek:
                    type: integer
                    description: Incidents with this key in the last seven days.
                    minimum: 0
                  humanApproved:
                    type: integer
                    description: Number of repairs that users approved.
                    default: 0
                    minimum: 0
                  autoExecuted:
                    type: integer
                    description: Number of repairs that were approved automatically.
                    default: 0
                    minimum: 0
                  countedAt:
                    type: string
                    description: When these numbers were calculated.
                    format: date-time
                required:
                - key
                - lastHour
                - lastDay
                - lastWeek
                - countedAt
              knowledge:
                type: object
                description: The incident's entry in the knowledge base.
                properties:
                  store:
                    type: string
                    description: Type of the store, for example configmap.
                    maxLength: 63
                  entry:
                    type: string
                    description: Identifier of the entry.
                    maxLength: 253
                  location:
                    type: string
                    description: Human-readable location of the entry in the store.
                    maxLength: 512
                required:
                - store
                - entry
                - location
            x-kubernetes-map-type: atomic
        required:
        - spec
    subresources:
      status: {}
    selectableFields:
    - jsonPath: .status.phase
    additionalPrinterColumns:
    - name: Phase
      type: string
      jsonPath: .status.phase
      description: Open, Resolved or Closed.
    - name: Category
      type: string
      jsonPath: .spec.alertCategory
      description: Alert category.
    - name: Last-Day
      type: integer
      jsonPath: .status.anomaly.lastDay
      description: Incidents with the same key in the last 24 hours.
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
      description: Time since creation.
    - name: Summary
      type: string
      jsonPath: .spec.summary
      description: Summary of the problem.
      priority: 1
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: playbooks.countersign.dev
  labels:
    app.kubernetes.io/version: 0.13.0
spec:
  group: countersign.dev
  scope: Namespaced
  names:
    kind: Playbook
    listKind: PlaybookList
    plural: playbooks
    singular: playbook
    categories:
    - countersign
  versions:
  - name: v1alpha1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        description: A reusable repair that can be proposed for incidents with the same symptoms.
        x-kubernetes-validations:
        - message: The steps of a playbook cannot be changed; create a new one.
          rule: self.spec.steps == oldSelf.spec.steps
        properties:
          apiVersion:
            type: string
            description: countersign.dev/v1alpha1.
          kind:
            type: string
            description: Playbook.
          metadata:
            type: object
          spec:
            type: object
            description: The repair, and the alerts that it is for.
            properties:
              title:
                type: string
                description: One-line summary of the repair.
                maxLength: 256
                x-kubernetes-validations:
                - message: 'A line cannot begin like the status in kubectl describe (Status:, Phase: or
                    Events:); put such a name in quotes. Control characters are not allowed either.'
                  rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                - message: 'A line cannot begin like the status in kubectl describe (Status:, Phase: or
                    Events:); put such a name in quotes. Control characters are not allowed either.'
                  rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
              description:
                type: string
                description: Notes for users, such as when to use the playbook and why it works.
                maxLength: 4096
                x-kubernetes-validations:
                - message: 'A line cannot begin like the status in kubectl describe (Status:, Phase: or
                    Events:); put such a name in quotes. Control characters are not allowed either.'
                  rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                - message: 'A line cannot begin like the status in kubectl describe (Status:, Phase: or
                    Events:); put such a name in quotes. Control characters are not allowed either.'
                  rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
              state:
                type: string
                description: Review state of the playbook. Policies trust only Approved playbooks. Approving
                  a playbook, or changing one that is Approved or Retired, requires the approve verb on
                  playbooks.
                enum:
                - Draft
                - Approved
                - Retired
                default: Draft
              category:
                type: string
                description: The alert category that the playbook applies to, for example network.
                maxLength: 128
                x-kubernetes-validations:
                - message: 'A line cannot begin like the status in kubectl describe (Status:, Phase: or
                    Events:); put such a name in quotes. Control characters are not allowed either.'
                  rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                - message: 'A line cannot begin like the status in kubectl describe (Status:, Phase: or
                    Events:); put such a name in quotes. Control characters are not allowed either.'
                  rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
              symptoms:
                type: object
                description: The labels that identify the alert that the playbook applies to, such as
                  alertname and namespace.
                maxProperties: 64
                additionalProperties:
                  type: string
                  maxLength: 1024
                  x-kubernetes-validations:
                  - message: A line cannot begin like a field of kubectl describe (Status:); put such
                      a name in quotes. Control characters are not allowed either.
                    rule: '!self.matches(''[^\\n\\t\\P{Cc}]'')'
                  - message: A line cannot begin like a field of kubectl describe (Status:); put such
                      a name in quotes. Control characters are not allowed either.
                    rule: '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')'
              steps:
                type: array
                description: The steps of the repair, in order. They are immutable, because the playbook's
                  trust is based on them.
                minItems: 1
                maxItems: 8
                x-kubernetes-list-type: atomic
                items:
                  type: object
                  description: 'A step: either an operation, or a repair over ssh.'
                  x-kubernetes-validations:
                  - message: Set exactly one of operation and ssh.
                    rule: has(self.operation) != has(self.ssh)
                  properties:
                    operation:
                      type: object
                      description: The operation to propose. A target's name can be a placeholder for
                        a label of the alert, such as $(deployment). Set exactly one of operation and
                        ssh.
                      x-kubernetes-validations:
                      - message: Specify exactly one of target and targets (neither for Apply, whose manifest
                          names its objects).
                        rule: 'self.type in [''Apply''] ? !has(self.target) && !has(self.targets) : has(self.target)
                          != has(self.targets)'
                      - message: 'apply is only valid with type Apply: {type: Apply, …, apply: {manifest:
                          ''{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: {color: blue}}''}}.'
                        rule: (self.type == 'Apply') == has(self.apply)
                      - message: syncApplication is only valid with type SyncApplication.
                        rule: '!has(self.syncApplication) || self.type == ''SyncApplication'''
                      - message: rollbackApplication is only valid with type RollbackApplication.
                        rule: '!has(self.rollbackApplication) || self.type == ''RollbackApplication'''
                      - message: promoteArgoRollout is only valid with type PromoteArgoRollout.
                        rule: '!has(self.promoteArgoRollout) || self.type == ''PromoteArgoRollout'''
                      - message: deletePod is only valid with type DeletePod.
                        rule: '!has(self.deletePod) || self.type == ''DeletePod'''
                      - message: deleteResource is only valid with type DeleteResource.
                        rule: '!has(self.deleteResource) || self.type == ''DeleteResource'''
                      - message: drainNode is only valid with type DrainNode.
                        rule: '!has(self.drainNode) || self.type == ''DrainNode'''
                      - message: evictPod is only valid with type EvictPod.
                        rule: '!has(self.evictPod) || self.type == ''EvictPod'''
                      - message: 'exec is only valid with type Exec: {type: Exec, …, exec: {command: [date]}}.'
                        rule: (self.type == 'Exec') == has(self.exec)
                      - message: reconcileFlux is only valid with type ReconcileFlux.
                        rule: '!has(self.reconcileFlux) || self.type == ''ReconcileFlux'''
                      - message: 'label is only valid with type Label: {type: Label, …, label: {set: {tier:
                          web}}}.'
                        rule: (self.type == 'Label') == has(self.label)
                      - message: 'annotate is only valid with type Annotate: {type: Annotate, …, annotate:
                          {set: {note: text}}}.'
                        rule: (self.type == 'Annotate') == has(self.annotate)
                      - message: 'patch is only valid with type Patch: {type: Patch, …, patch: {patch:
                          ''{"data": {"color": "blue"}}''}}.'
                        rule: (self.type == 'Patch') == has(self.patch)
                      - message: rollbackRollout is only valid with type RollbackRollout.
                        rule: '!has(self.rollbackRollout) || self.type == ''RollbackRollout'''
                      - message: runJob is only valid with type RunJob.
                        rule: '!has(self.runJob) || self.type == ''RunJob'''
                      - message: 'scale is only valid with type Scale: {type: Scale, …, scale: {replicas:
                          3}}.'
                        rule: (self.type == 'Scale') == has(self.scale)
                      - message: 'setBounds is only valid with type SetBounds: {type: SetBounds, …, setBounds:
                          {minReplicas: 2, maxReplicas: 10}}.'
                        rule: (self.type == 'SetBounds') == has(self.setBounds)
                      - message: 'setEnv is only valid with type SetEnv: {type: SetEnv, …, setEnv: {set:
                          {NAME: value}}}.'
                        rule: (self.type == 'SetEnv') == has(self.setEnv)
                      - message: 'setImage is only valid with type SetImage: {type: SetImage, …, setImage:
                          {images: [{container: web, image: ''web:2''}]}}.'
                        rule: (self.type == 'SetImage') == has(self.setImage)
                      - message: 'setResources is only valid with type SetResources: {type: SetResources,
                          …, setResources: {limits: {memory: 1Gi}}}.'
                        rule: (self.type == 'SetResources') == has(self.setResources)
                      - message: 'taintNode is only valid with type TaintNode: {type: TaintNode, …, taintNode:
                          {add: [{key: dedicated, effect: NoSchedule}]}}.'
                        rule: (self.type == 'TaintNode') == has(self.taintNode)
                      - message: AbortArgoRollout and PromoteArgoRollout and RestartArgoRollout and RetryArgoRollout
                          work on Rollout.argoproj.io only.
                        rule: '!(self.type in [''AbortArgoRollout'', ''PromoteArgoRollout'', ''RestartArgoRollout'',
                          ''RetryArgoRollout'']) || ((!has(self.target) || (has(self.target.apiVersion)
                          && self.target.kind + ''.'' + self.target.apiVersion.split(''/'')[0] in [''Rollout.argoproj.io'']))
                          && (!has(self.targets) || self.targets.all(each, (has(each.apiVersion) && each.kind
                          + ''.'' + each.apiVersion.split(''/'')[0] in [''Rollout.argoproj.io'']))))'
                      - message: CordonNode and DrainNode and TaintNode and UncordonNode work on Node
                          only.
                        rule: '!(self.type in [''CordonNode'', ''DrainNode'', ''TaintNode'', ''UncordonNode''])
                          || ((!has(self.target) || (self.target.kind in [''Node''] && (!has(self.target.apiVersion)
                          || self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'',
                          ''v1'']))) && (!has(self.targets) || self.targets.all(each, (each.kind in [''Node'']
                          && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                          ''batch/v1'', ''v1''])))))'
                      - message: DeletePod and EvictPod and Exec work on Pod only.
                        rule: '!(self.type in [''DeletePod'', ''EvictPod'', ''Exec'']) || ((!has(self.target)
                          || (self.target.kind in [''Pod''] && (!has(self.target.apiVersion) || self.target.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets)
                          || self.targets.all(each, (each.kind in [''Pod''] && (!has(each.apiVersion)
                          || each.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))'
                      - message: PauseRollout and ResumeRollout work on Deployment only.
                        rule: '!(self.type in [''PauseRollout'', ''ResumeRollout'']) || ((!has(self.target)
                          || (self.target.kind in [''Deployment''] && (!has(self.target.apiVersion) ||
                          self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))
                          && (!has(self.targets) || self.targets.all(each, (each.kind in [''Deployment'']
                          && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                          ''batch/v1'', ''v1''])))))'
                      - message: ReconcileFlux and ResumeFlux and SuspendFlux work on Kustomization.kustomize.toolkit.fluxcd.io,
                          HelmRelease.helm.toolkit.fluxcd.io, GitRepository.source.toolkit.fluxcd.io,
                          OCIRepository.source.toolkit.fluxcd.io, HelmRepository.source.toolkit.fluxcd.io,
                          HelmChart.source.toolkit.fluxcd.io, Bucket.source.toolkit.fluxcd.io, ImageRepository.image.toolkit.fluxcd.io,
                          ImageUpdateAutomation.image.toolkit.fluxcd.io only.
                        rule: '!(self.type in [''ReconcileFlux'', ''ResumeFlux'', ''SuspendFlux'']) ||
                          ((!has(self.target) || (has(self.target.apiVersion) && self.target.kind + ''.''
                          + self.target.apiVersion.split(''/'')[0] in [''Kustomization.kustomize.toolkit.fluxcd.io'',
                          ''HelmRelease.helm.toolkit.fluxcd.io'', ''GitRepository.source.toolkit.fluxcd.io'',
                          ''OCIRepository.source.toolkit.fluxcd.io'', ''HelmRepository.source.toolkit.fluxcd.io'',
                          ''HelmChart.source.toolkit.fluxcd.io'', ''Bucket.source.toolkit.fluxcd.io'',
                          ''ImageRepository.image.toolkit.fluxcd.io'', ''ImageUpdateAutomation.image.toolkit.fluxcd.io'']))
                          && (!has(self.targets) || self.targets.all(each, (has(each.apiVersion) && each.kind
                          + ''.'' + each.apiVersion.split(''/'')[0] in [''Kustomization.kustomize.toolkit.fluxcd.io'',
                          ''HelmRelease.helm.toolkit.fluxcd.io'', ''GitRepository.source.toolkit.fluxcd.io'',
                          ''OCIRepository.source.toolkit.fluxcd.io'', ''HelmRepository.source.toolkit.fluxcd.io'',
                          ''HelmChart.source.toolkit.fluxcd.io'', ''Bucket.source.toolkit.fluxcd.io'',
                          ''ImageRepository.image.toolkit.fluxcd.io'', ''ImageUpdateAutomation.image.toolkit.fluxcd.io'']))))'
                      - message: RestartRollout and RollbackRollout work on Deployment, StatefulSet, DaemonSet
                          only.
                        rule: '!(self.type in [''RestartRollout'', ''RollbackRollout'']) || ((!has(self.target)
                          || (self.target.kind in [''Deployment'', ''StatefulSet'', ''DaemonSet''] &&
                          (!has(self.target.apiVersion) || self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                          ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each, (each.kind
                          in [''Deployment'', ''StatefulSet'', ''DaemonSet''] && (!has(each.apiVersion)
                          || each.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))'
                      - message: RollbackApplication and SyncApplication work on Application.argoproj.io
                          only.
                        rule: '!(self.type in [''RollbackApplication'', ''SyncApplication'']) || ((!has(self.target)
                          || (has(self.target.apiVersion) && self.target.kind + ''.'' + self.target.apiVersion.split(''/'')[0]
                          in [''Application.argoproj.io''])) && (!has(self.targets) || self.targets.all(each,
                          (has(each.apiVersion) && each.kind + ''.'' + each.apiVersion.split(''/'')[0]
                          in [''Application.argoproj.io'']))))'
                      - message: RunJob works on CronJob only.
                        rule: '!(self.type in [''RunJob'']) || ((!has(self.target) || (self.target.kind
                          in [''CronJob''] && (!has(self.target.apiVersion) || self.target.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets)
                          || self.targets.all(each, (each.kind in [''CronJob''] && (!has(each.apiVersion)
                          || each.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))'
                      - message: Scale works on Deployment, StatefulSet, ReplicaSet and custom kinds (with
                          their apiVersion) only.
                        rule: '!(self.type in [''Scale'']) || ((!has(self.target) || (self.target.kind
                          in [''Deployment'', ''StatefulSet'', ''ReplicaSet''] || !(!has(self.target.apiVersion)
                          || self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'',
                          ''v1'']))) && (!has(self.targets) || self.targets.all(each, (each.kind in [''Deployment'',
                          ''StatefulSet'', ''ReplicaSet''] || !(!has(each.apiVersion) || each.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))'
                      - message: SetBounds works on HorizontalPodAutoscaler only.
                        rule: '!(self.type in [''SetBounds'']) || ((!has(self.target) || (self.target.kind
                          in [''HorizontalPodAutoscaler''] && (!has(self.target.apiVersion) || self.target.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets)
                          || self.targets.all(each, (each.kind in [''HorizontalPodAutoscaler''] && (!has(each.apiVersion)
                          || each.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))'
                      - message: SetEnv and SetResources work on Deployment, StatefulSet, DaemonSet, ReplicaSet,
                          CronJob only.
                        rule: '!(self.type in [''SetEnv'', ''SetResources'']) || ((!has(self.target) ||
                          (self.target.kind in [''Deployment'', ''StatefulSet'', ''DaemonSet'', ''ReplicaSet'',
                          ''CronJob''] && (!has(self.target.apiVersion) || self.target.apiVersion in [''apps/v1'',
                          ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each,
                          (each.kind in [''Deployment'', ''StatefulSet'', ''DaemonSet'', ''ReplicaSet'',
                          ''CronJob''] && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                          ''batch/v1'', ''v1''])))))'
                      - message: SetImage works on Deployment, StatefulSet, DaemonSet, ReplicaSet, Pod,
                          CronJob only.
                        rule: '!(self.type in [''SetImage'']) || ((!has(self.target) || (self.target.kind
                          in [''Deployment'', ''StatefulSet'', ''DaemonSet'', ''ReplicaSet'', ''Pod'',
                          ''CronJob''] && (!has(self.target.apiVersion) || self.target.apiVersion in [''apps/v1'',
                          ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each,
                          (each.kind in [''Deployment'', ''StatefulSet'', ''DaemonSet'', ''ReplicaSet'',
                          ''Pod'', ''CronJob''] && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'',
                          ''autoscaling/v2'', ''batch/v1'', ''v1''])))))'
                      properties:
                        type:
                          type: string
                          description: The type of operation.
                          enum:
                          - AbortArgoRollout
                          - Annotate
                          - Apply
                          - CordonNode
                          - DeletePod
                          - DeleteResource
                          - DrainNode
                          - EvictPod
                          - Exec
                          - Label
                          - Patch
                          - PauseRollout
                          - PromoteArgoRollout
                          - ReconcileFlux
                          - RestartArgoRollout
                          - RestartRollout
                          - ResumeFlux
                          - ResumeRollout
                          - RetryArgoRollout
                          - RollbackApplication
                          - RollbackRollout
                          - RunJob
                          - Scale
                          - SetBounds
                          - SetEnv
                          - SetImage
                          - SetResources
                          - SuspendFlux
                          - SyncApplication
                          - TaintNode
                          - UncordonNode
                        target:
                          type: object
                          description: The object to operate on.
                          x-kubernetes-validations:
                          - message: Specify exactly one of name and selector.
                            rule: has(self.name) != has(self.selector)
                          - message: A name must consist of lowercase letters, digits, hyphens and dots.
                            rule: '!has(self.name) || self.kind in [''Role'', ''RoleBinding'', ''ClusterRole'',
                              ''ClusterRoleBinding''] || self.name.startsWith(''$'') || self.name.matches(''^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'')'
                          properties:
                            apiVersion:
                              type: string
                              description: API version of the object, for example apps/v1. Required for
                                kinds that are not built into Kubernetes.
                              pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                              maxLength: 128
                            kind:
                              type: string
                              description: Kind of the object, for example Deployment.
                              pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                              minLength: 1
                              maxLength: 63
                            name:
                              type: string
                              description: Name of the object. In a playbook, $(LABEL) is replaced by
                                the value of that alert label.
                              pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                              minLength: 1
                              maxLength: 253
                            selector:
                              type: string
                              description: Label selector, for example app=web,tier!=db. Selects the objects
                                that match when the plan is made. Mutually exclusive with name.
                              minLength: 1
                              maxLength: 1024
                            namespace:
                              type: string
                              description: Namespace of the object. Defaults to the namespace of the request.
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                              minLength: 1
                              maxLength: 63
                          required:
                          - kind
                        targets:
                          type: array
                          description: Multiple objects to operate on, in order. Mutually exclusive with
                            target.
                          maxItems: 16
                          items:
                            type: object
                            description: The object to operate on, identified by name, or the objects
                              that match a label selector.
                            x-kubernetes-validations:
                            - message: Specify exactly one of name and selector.
                              rule: has(self.name) != has(self.selector)
                            - message: A name must consist of lowercase letters, digits, hyphens and dots.
                              rule: '!has(self.name) || self.kind in [''Role'', ''RoleBinding'', ''ClusterRole'',
                                ''ClusterRoleBinding''] || self.name.startsWith(''$'') || self.name.matches(''^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'')'
                            properties:
                              apiVersion:
                                type: string
                                description: API version of the object, for example apps/v1. Required
                                  for kinds that are not built into Kubernetes.
                                pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                                maxLength: 128
                              kind:
                                type: string
                                description: Kind of the object, for example Deployment.
                                pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                                minLength: 1
                                maxLength: 63
                              name:
                                type: string
                                description: Name of the object. In a playbook, $(LABEL) is replaced by
                                  the value of that alert label.
                                pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                                minLength: 1
                                maxLength: 253
                              selector:
                                type: string
                                description: Label selector, for example app=web,tier!=db. Selects the
                                  objects that match when the plan is made. Mutually exclusive with name.
                                minLength: 1
                                maxLength: 1024
                              namespace:
                                type: string
                                description: Namespace of the object. Defaults to the namespace of the
                                  request.
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                minLength: 1
                                maxLength: 63
                            required:
                            - kind
                        annotate:
                          type: object
                          description: Parameters of Annotate.
                          properties:
                            set:
                              type: object
                              description: Annotations to set, with their new values.
                              maxProperties: 32
                              additionalProperties:
                                type: string
                                maxLength: 4096
                                x-kubernetes-validations:
                                - message: A line cannot begin like a field of kubectl describe (Status:);
                                    put such a name in quotes. Control characters are not allowed either.
                                  rule: '!self.matches(''[^\\n\\t\\P{Cc}]'')'
                                - message: A line cannot begin like a field of kubectl describe (Status:);
                                    put such a name in quotes. Control characters are not allowed either.
                                  rule: '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')'
                            remove:
                              type: array
                              description: Keys of the annotations to remove.
                              maxItems: 32
                              items:
                                type: string
                                pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                maxLength: 317
                            overwrite:
                              type: boolean
                              description: Allow overwriting an annotation that already has a different
                                value.
                              default: false
                        apply:
                          type: object
                          description: Parameters of Apply.
                          properties:
                            manifest:
                              type: string
                              description: The objects to apply, as YAML or JSON. Separate multiple documents
                                with ---.
                              minLength: 2
                              maxLength: 65536
                              x-kubernetes-validations:
                              - message: 'A line cannot begin like the status in kubectl describe (Status:,
                                  Phase: or Events:); put such a name in quotes. Control characters are
                                  not allowed either.'
                                rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                              - message: 'A line cannot begin like the status in kubectl describe (Status:,
                                  Phase: or Events:); put such a name in quotes. Control characters are
                                  not allowed either.'
                                rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
                            forceConflicts:
                              type: boolean
                              description: Take ownership of fields that are owned by other field managers.
                                Those of kubectl, Helm, Argo CD and Flux are taken without it.
                              default: false
                            clientSide:
                              type: boolean
                              description: 'Apply like kubectl apply: remove the fields that the previously
                                applied manifest had and this one lacks. Has no effect on Secrets.'
                            replacesHelm:
                              type: boolean
                              description: With clientSide, also remove what only Helm owns in spec and
                                data.
                            release:
                              type: string
                              description: With clientSide, label the objects as those of this release.
                                An object that has no such label yet loses what only Helm owns.
                              pattern: ^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$
                              maxLength: 63
                            createOnly:
                              type: boolean
                              description: 'Like kubectl create: reject the request if an object exists.'
                          required:
                          - manifest
                        deletePod:
                          type: object
                          description: Parameters of DeletePod.
                          properties:
                            gracePeriodSeconds:
                              type: integer
                              description: Time in seconds that each pod is given to terminate gracefully.
                                Defaults to the pod's own grace period.
                              minimum: 0
                              maximum: 86400
                            force:
                              type: boolean
                              description: Remove the pod from the API immediately, without waiting for
                                the kubelet to confirm that it has terminated.
                              default: false
                        deleteResource:
                          type: object
                          description: Parameters of DeleteResource.
                          properties:
                            cascade:
                              type: string
                              description: 'How to handle the object''s dependents: delete them in the
                                background or foreground, or orphan them.'
                              enum:
                              - background
                              - foreground
                              - orphan
                              default: background
                            gracePeriodSeconds:
                              type: integer
                              description: Time in seconds that each pod is given to terminate gracefully.
                                Defaults to the pod's own grace period.
                              minimum: 0
                              maximum: 86400
                            force:
                              type: boolean
                              description: Delete the object immediately, bypassing graceful deletion.
                              default: false
                            release:
                              type: string
                              description: Delete the object only while it belongs to this release.
                              pattern: ^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$
                              maxLength: 63
                        drainNode:
                          type: object
                          description: Parameters of DrainNode.
                          properties:
                            ignoreDaemonSets:
                              type: boolean
                              description: Skip pods that are managed by a DaemonSet. If false, such a
                                pod prevents the drain.
                              default: false
                            deleteEmptyDirData:
                              type: boolean
                              description: Evict pods that use emptyDir volumes, whose data is lost. If
                                false, such a pod prevents the drain.
                              default: false
                            force:
                              type: boolean
                              description: Evict pods that have no controller to recreate them. If false,
                                such a pod prevents the drain.
                              default: false
                            gracePeriodSeconds:
                              type: integer
                              description: Time in seconds that each pod is given to terminate gracefully.
                                Defaults to the pod's own grace period.
                              minimum: 0
                              maximum: 86400
                            podSelector:
                              type: string
                              description: Label selector that limits which pods are evicted.
                              maxLength: 1024
                        evictPod:
                          type: object
                          description: Parameters of EvictPod.
                          properties:
                            gracePeriodSeconds:
                              type: integer
                              description: Time in seconds that each pod is given to terminate gracefully.
                                Defaults to the pod's own grace period.
                              minimum: 0
                              maximum: 86400
                        exec:
                          type: object
                          description: Parameters of Exec.
                          properties:
                            command:
                              type: array
                              description: The command and its arguments. It is not run in a shell.
                              minItems: 1
                              maxItems: 64
                              items:
                                type: string
                                maxLength: 4096
                                x-kubernetes-validations:
                                - message: A line cannot begin like a field of kubectl describe (Status:);
                                    put such a name in quotes. Control characters are not allowed either.
                                  rule: '!self.matches(''[^\\n\\t\\P{Cc}]'')'
                                - message: A line cannot begin like a field of kubectl describe (Status:);
                                    put such a name in quotes. Control characters are not allowed either.
                                  rule: '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')'
                            container:
                              type: string
                              description: Name of the container. Defaults to the pod's default container.
                              pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                              maxLength: 63
                          required:
                          - command
                        label:
                          type: object
                          description: Parameters of Label.
                          properties:
                            set:
                              type: object
                              description: Labels to set, with their new values.
                              maxProperties: 32
                              additionalProperties:
                                type: string
                                pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                maxLength: 63
                            remove:
                              type: array
                              description: Keys of the labels to remove.
                              maxItems: 32
                              items:
                                type: string
                                pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                maxLength: 317
                            overwrite:
                              type: boolean
                              description: Allow overwriting a label that already has a different value.
                              default: false
                        patch:
                          type: object
                          description: Parameters of Patch.
                          properties:
                            type:
                              type: string
                              description: 'The patch type: strategic (built-in kinds only), merge (RFC
                                7386) or json (RFC 6902).'
                              enum:
                              - strategic
                              - merge
                              - json
                              default: strategic
                            patch:
                              type: string
                              description: The patch as JSON or YAML text.
                              minLength: 2
                              maxLength: 65536
                              x-kubernetes-validations:
                              - message: 'A line cannot begin like the status in kubectl describe (Status:,
                                  Phase: or Events:); put such a name in quotes. Control characters are
                                  not allowed either.'
                                rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                              - message: 'A line cannot begin like the status in kubectl describe (Status:,
                                  Phase: or Events:); put such a name in quotes. Control characters are
                                  not allowed either.'
                                rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
                            valuesFrom:
                              type: object
                              description: 'Only for an undo: where the old values are that the patch
                                restores.'
                              properties:
                                name:
                                  type: string
                                  description: Name of the ConfigMap.
                                  pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                                  maxLength: 253
                                uid:
                                  type: string
                                  description: Its UID. Absent until the step has run.
                                  maxLength: 64
                                revision:
                                  type: boolean
                                  description: If true, name is a workload, and uid identifies its revision.
                              required:
                              - name
                          required:
                          - patch
                        promoteArgoRollout:
                          type: object
                          description: Parameters of PromoteArgoRollout.
                          properties:
                            full:
                              type: boolean
                              description: Skip all remaining steps, pauses and analyses.
                              default: false
                        reconcileFlux:
                          type: object
                          description: Parameters of ReconcileFlux.
                          properties:
                            withSource:
                              type: boolean
                              description: First reconcile the source of the Kustomization, HelmRelease
                                or HelmChart.
                              default: false
                            force:
                              type: boolean
                              description: Install or upgrade the HelmRelease even if nothing has changed.
                              default: false
                            reset:
                              type: boolean
                              description: Reset the failure counts of the HelmRelease.
                              default: false
                        rollbackApplication:
                          type: object
                          description: Parameters of RollbackApplication.
                          properties:
                            historyId:
                              type: integer
                              description: ID of the sync to return to, as argocd app history lists it.
                                Defaults to the one before the last.
                              minimum: 0
                              maximum: 999999999
                            prune:
                              type: boolean
                              description: Delete the objects of the Application that the revision does
                                not contain.
                              default: false
                        rollbackRollout:
                          type: object
                          description: Parameters of RollbackRollout.
                          properties:
                            revision:
                              type: integer
                              description: The revision to roll back to, as listed by kubectl rollout
                                history. Defaults to the previous revision.
                              minimum: 1
                        runJob:
                          type: object
                          description: Parameters of RunJob.
                          properties:
                            name:
                              type: string
                              description: Name of the Job. Defaults to a name derived from the CronJob's
                                name and the request's UID.
                              pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                              minLength: 1
                              maxLength: 63
                        scale:
                          type: object
                          description: Parameters of Scale.
                          properties:
                            replicas:
                              type: integer
                              description: The desired number of replicas.
                              minimum: 0
                              maximum: 10000
                            currentReplicas:
                              type: integer
                              description: Precondition for the current number of replicas, as in kubectl
                                scale --current-replicas. If it does not match, planning fails.
                              minimum: 0
                              maximum: 10000
                          required:
                          - replicas
                        setBounds:
                          type: object
                          description: Parameters of SetBounds.
                          properties:
                            minReplicas:
                              type: integer
                              description: The minimum number of replicas. Zero requires Kubernetes 1.37
                                and an Object or External metric.
                              minimum: 0
                              maximum: 10000
                            maxReplicas:
                              type: integer
                              description: The maximum number of replicas. Must be at least minReplicas.
                              minimum: 1
                              maximum: 10000
                          required:
                          - minReplicas
                          - maxReplicas
                        setEnv:
                          type: object
                          description: Parameters of SetEnv.
                          properties:
                            set:
                              type: object
                              description: Environment variables to set, with their new values.
                              maxProperties: 32
                              additionalProperties:
                                type: string
                                maxLength: 4096
                                x-kubernetes-validations:
                                - message: A line cannot begin like a field of kubectl describe (Status:);
                                    put such a name in quotes. Control characters are not allowed either.
                                  rule: '!self.matches(''[^\\n\\t\\P{Cc}]'')'
                                - message: A line cannot begin like a field of kubectl describe (Status:);
                                    put such a name in quotes. Control characters are not allowed either.
                                  rule: '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')'
                            remove:
                              type: array
                              description: Names of the environment variables to remove.
                              maxItems: 32
                              items:
                                type: string
                                pattern: ^[-._a-zA-Z][-._a-zA-Z0-9]*$
                                maxLength: 253
                            container:
                              type: string
                              description: Name of the container to change. Defaults to all containers.
                              pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                              maxLength: 63
                        setImage:
                          type: object
                          description: Parameters of SetImage.
                          properties:
                            images:
                              type: array
                              description: The new images, one per container.
                              minItems: 1
                              maxItems: 32
                              items:
                                type: object
                                description: The new image of one container.
                                properties:
                                  container:
                                    type: string
                                    description: Name of the container or init container, or * for all.
                                    pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                                    minLength: 1
                                    maxLength: 63
                                  image:
                                    type: string
                                    description: The new image reference.
                                    pattern: ^[!-~]+$
                                    minLength: 1
                                    maxLength: 512
                                required:
                                - container
                                - image
                          required:
                          - images
                        setResources:
                          type: object
                          description: Parameters of SetResources.
                          properties:
                            limits:
                              type: object
                              description: 'Resource limits to set, for example {cpu: 500m, memory: 1Gi}.
                                An empty string removes a limit.'
                              maxProperties: 32
                              additionalProperties:
                                type: string
                                pattern: ^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$
                                maxLength: 32
                            requests:
                              type: object
                              description: 'Resource requests to set, for example {cpu: 250m, memory:
                                512Mi}. An empty string removes a request.'
                              maxProperties: 32
                              additionalProperties:
                                type: string
                                pattern: ^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$
                                maxLength: 32
                            container:
                              type: string
                              description: Name of the container to change. Defaults to all containers.
                              pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                              maxLength: 63
                        syncApplication:
                          type: object
                          description: Parameters of SyncApplication.
                          properties:
                            revision:
                              type: string
                              description: Full ID of the commit to sync. Defaults to the tracked revision,
                                as Argo CD last saw it when the plan was made.
                              pattern: ^[0-9a-f]{40}$
                              maxLength: 40
                            prune:
                              type: boolean
                              description: Delete the objects of the Application that the revision does
                                not contain.
                              default: false
                        taintNode:
                          type: object
                          description: Parameters of TaintNode.
                          properties:
                            add:
                              type: array
                              description: Taints to add to the node.
                              maxItems: 32
                              items:
                                type: object
                                description: A taint to add to a node.
                                properties:
                                  key:
                                    type: string
                                    description: The taint key.
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                    minLength: 1
                                    maxLength: 317
                                  value:
                                    type: string
                                    description: The taint value.
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                    maxLength: 63
                                  effect:
                                    type: string
                                    description: The taint effect.
                                    enum:
                                    - NoSchedule
                                    - PreferNoSchedule
                                    - NoExecute
                                required:
                                - key
                                - effect
                            remove:
                              type: array
                              description: Taints to remove from the node.
                              maxItems: 32
                              items:
                                type: object
                                description: Selects taints to remove from a node.
                                properties:
                                  key:
                                    type: string
                                    description: The key of the taints to remove.
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                    minLength: 1
                                    maxLength: 317
                                  effect:
                                    type: string
                                    description: Remove only the taint with this effect. Defaults to all
                                      effects.
                                    enum:
                                    - NoSchedule
                                    - PreferNoSchedule
                                    - NoExecute
                                  value:
                                    type: string
                                    description: The value that the taint is expected to have. If it has
                                      another value, planning fails.
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                    maxLength: 63
                                required:
                                - key
                            overwrite:
                              type: boolean
                              description: Allow overwriting a taint that already has a different value.
                              default: false
                      required:
                      - type
                    ssh:
                      type: string
                      description: An ssh command, which you can propose through a bastion, or instructions
                        to follow manually. The operator never runs or proposes it.
                      maxLength: 4096
                      x-kubernetes-validations:
                      - message: 'A line cannot begin like the status in kubectl describe (Status:, Phase:
                          or Events:); put such a name in quotes. Control characters are not allowed either.'
                        rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                      - message: 'A line cannot begin like the status in kubectl describe (Status:, Phase:
                          or Events:); put such a name in quotes. Control characters are not allowed either.'
                        rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
              sourceIncidents:
                type: array
                description: 'The Incidents that the playbook was learned from, oldest first: NAME, or
                  NAMESPACE/NAME for another namespace.'
                maxItems: 64
                x-kubernetes-list-type: atomic
                items:
                  type: string
                  maxLength: 253
            required:
            - steps
          status:
            type: object
            description: How well the playbook has worked, written by the operator.
            properties:
              uid:
                type: string
                description: UID of the playbook that this status belongs to.
                maxLength: 64
              executions:
                type: integer
                description: Number of executions.
                default: 0
                minimum: 0
              successes:
                type: integer
                description: Number of successful executions.
                default: 0
                minimum: 0
              lastUsed:
                type: string
                description: When the playbook last ran.
                format: date-time
              trust:
                type: number
                description: 'Trust as of lastUsed: a lower bound of the success rate, in which older
                  executions have less weight.'
                default: 0.0
                minimum: 0
                maximum: 1
              outcomes:
                type: array
                description: The most recent executions, oldest first. Trust is calculated from them.
                maxItems: 50
                items:
                  type: object
                  description: An execution of the playbook.
                  properties:
                    uid:
                      type: string
                      description: UID of the ApprovalRequest.
                      maxLength: 64
                    at:
                      type: string
                      description: When the execution ended.
                      format: date-time
                    success:
                      type: boolean
                      description: Whether the execution succeeded.
                    allSteps:
                      type: boolean
                      description: 'For a playbook with several steps: true if the execution covered all
                        of them. Other executions do not count toward trust.'
                  required:
                  - uid
                  - at
                  - success
            x-kubernetes-map-type: atomic
        required:
        - spec
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: State
      type: string
      jsonPath: .spec.state
      description: Draft, Approved or Retired.
    - name: Trust
      type: number
      jsonPath: .status.trust
      description: 0 to 1, as of when it was last used.
    - name: Executions
      type: integer
      jsonPath: .status.executions
      description: Number of executions.
    - name: Successes
      type: integer
      jsonPath: .status.successes
      description: Number of successful executions.
    - name: Last-Used
      type: date
      jsonPath: .status.lastUsed
      description: When it last ran.
    - name: Title
      type: string
      jsonPath: .spec.title
      description: Summary of the repair.
      priority: 1
