# Protected namespaces (docs/guides/protection.md): changes there need an approved request. The policy matches only
# namespaces with the label countersign.dev/protection.
#
# docs/reference/protection.md lists every exemption, who can use it, and for what.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: countersign-protection
  labels:
    app.kubernetes.io/component: admission
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector:
      matchExpressions:
      - {key: countersign.dev/protection, operator: Exists}
      # Protecting these could prevent repairs of the cluster or of Countersign.
      - {key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, countersign-system]}
    objectSelector: {}
    # Without a scope, cluster-scoped objects match every namespaceSelector.
    resourceRules:
    - apiGroups: ['*']
      apiVersions: ['*']
      operations: [CREATE, UPDATE, DELETE]
      resources: ['*/*']
      scope: Namespaced
    - apiGroups: ['']
      apiVersions: ['*']
      operations: [CONNECT]
      resources: [pods/exec, pods/attach]
      scope: Namespaced
    excludeResourceRules:
    - apiGroups: ['', events.k8s.io]
      apiVersions: ['*']
      operations: ['*']
      resources: [events]
      scope: Namespaced
    # An access review changes nothing.
    - apiGroups: [authorization.k8s.io]
      apiVersions: ['*']
      operations: ['*']
      resources: [localsubjectaccessreviews]
      scope: Namespaced
  # The API server evaluates all match conditions for every write, so they are kept cheap. Variables are
  # evaluated on demand. An expression may cost 1,000,000, of which each authorizer check takes 350,000.
  matchConditions:
  - name: no-approved-request
    expression: >-
      !(request.userInfo.username.startsWith('system:serviceaccount:') &&
      has(request.userInfo.extra) && 'countersign.dev/request' in request.userInfo.extra)
  # The control plane and kubelets have names that begin with system:, and built-in controllers have accounts in
  # kube-system. system:admin is a person on some distributions.
  - name: not-kubernetes-itself
    expression: >-
      !request.userInfo.username.startsWith('system:serviceaccount:kube-system:') &&
      (!request.userInfo.username.startsWith('system:') ||
      request.userInfo.username.startsWith('system:serviceaccount:') ||
      request.userInfo.username in ['system:admin', 'system:anonymous'])
  # Parts of the control planes of AKS, k3s, RKE2 and EKS have other names.
  - name: not-the-provider
    expression: >-
      !(request.userInfo.username in ['aksService', 'hcpService', 'acsService', 'k3s-cloud-controller-manager',
      'rke2-cloud-controller-manager']) && !request.userInfo.username.startsWith('eks:')
  # Countersign's kinds have rules of their own, which leave it to RBAC who records signatures for others and who writes
  # the status of a request. The edit role can borrow the accounts of its namespace, so these must be pods or writers.
  - name: not-countersigns-own
    expression: >-
      request.resource.group != 'countersign.dev' ||
      request.resource.resource == 'approvalrequests' && request.operation != 'DELETE' &&
      request.userInfo.username.startsWith('system:serviceaccount:' + request.namespace + ':') &&
      !(has(request.userInfo.extra) && 'authentication.kubernetes.io/pod-name' in request.userInfo.extra) &&
      (has(request.subResource) && request.subResource == 'status' ||
      object.spec.?signatures.orValue([]).filter(s, has(s.recordedBy)) !=
      (oldObject == null ? [] : oldObject.spec.?signatures.orValue([]).filter(s, has(s.recordedBy))))
  variables:
  # --- The user ---
  # Empty unless the user is a service account.
  - name: accountNamespace
    expression: >-
      request.userInfo.username.matches('^system:serviceaccount:[^:]+:[^:]+$')
      ? request.userInfo.username.split(':')[2] : ''
  # The edit role can impersonate every account of its namespace, but cannot claim to be a pod.
  - name: isPod
    expression: >-
      dyn(variables).accountNamespace != '' && has(request.userInfo.extra) &&
      'authentication.kubernetes.io/pod-name' in request.userInfo.extra
  - name: isOutsideAccount
    expression: "!(dyn(variables).accountNamespace in ['', request.namespace])"
  # Entries are NAMESPACE/ACCOUNT, user:NAME or namespace:NAME.
  - name: writers
    expression: >-
      namespaceObject.metadata.?annotations[?'countersign.dev/writers'].orValue('').split(',').map(w, w.trim())
  - name: isWriter
    expression: >-
      dyn(variables).writers.exists(w,
      w.startsWith('user:') ? w == 'user:' + request.userInfo.username
      : w.startsWith('namespace:') ? dyn(variables).accountNamespace != '' && w == 'namespace:'
      + dyn(variables).accountNamespace
      : dyn(variables).isPod && 'system:serviceaccount:' + w.replace('/', ':') == request.userInfo.username)
  # An impersonated account has no UID. The policy countersign-protection-label has the same rule.
  - name: mayProtect
    expression: >-
      (dyn(variables).accountNamespace == '' || dyn(variables).isPod || dyn(variables).isOutsideAccount &&
      has(request.userInfo.uid))
      && authorizer.group('').resource('namespaces').namespace(request.namespace).name(request.namespace)
      .check('protect').allowed()
  - name: mayChangeNodes
    expression: >-
      authorizer.group('').resource('nodes').check('patch').allowed() ||
      authorizer.group('').resource('nodes').check('update').allowed()
  # An account that actions run as. Its permissions are for approved requests only.
  - name: isExecutor
    expression: >-
      dyn(variables).accountNamespace != '' && (request.userInfo.username.endsWith(':countersign-executor') ||
      authorizer.serviceAccount('countersign-system', 'countersign-operator').group('').resource('serviceaccounts')
      .namespace(dyn(variables).accountNamespace).name(request.userInfo.username.split(':')[3])
      .check('impersonate').allowed())

  # --- The change ---
  - name: subresource
    expression: "has(request.subResource) ? request.subResource : ''"
  # As in RBAC: pods/status, leases.coordination.k8s.io. A custom resource can have the name of a built-in one.
  - name: resource
    expression: >-
      request.resource.resource + (request.resource.group == '' ? '' : '.' + request.resource.group) +
      (dyn(variables).subresource == '' ? '' : '/' + dyn(variables).subresource)
  - name: updates
    expression: request.operation == 'UPDATE' && dyn(variables).subresource == ''
  # The next three are for updates only. The API server itself changes generation and managedFields.
  - name: changedFields
    expression: >-
      object.filter(k, k != 'metadata' && object[?k] != oldObject[?k]) + oldObject.filter(k, !(k in object))
  - name: changedMetadata
    expression: >-
      (object.metadata.filter(k, object.metadata[?k] != oldObject.metadata[?k]) +
      oldObject.metadata.filter(k, !(k in object.metadata))).filter(k, !(k in ['generation', 'managedFields']))
  - name: changedAnnotations
    expression: >-
      object.metadata.?annotations.orValue({}).filter(k,
      object.metadata.annotations[?k] != oldObject.metadata.?annotations[?k]) +
      oldObject.metadata.?annotations.orValue({}).filter(k, !object.metadata.?annotations[?k].hasValue())

  # --- Exemptions ---
  # Nothing is stored. A dry run of serviceaccounts/token, however, returns a real token.
  - name: isDryRun
    expression: has(request.dryRun) && request.dryRun && dyn(variables).subresource in ['', 'scale']
  # For example, to encrypt Secrets with a new key. managedFields count: they decide what a later apply removes.
  - name: changesNothing
    expression: >-
      request.operation == 'UPDATE' && dyn(variables).subresource in ['', 'scale', 'status'] && object == oldObject
  # Argo Rollouts takes commands from the status, such as promoteFull.
  - name: isStatus
    expression: >-
      request.operation == 'UPDATE' && dyn(variables).subresource == 'status' &&
      !(request.resource.group == 'argoproj.io' &&
      request.resource.resource in ['rollouts', 'analysisruns', 'experiments'])
  # The status of a built-in kind also accepts metadata, and a missing owner gets the object deleted. MetalLB and the
  # CSI resizer report in annotations.
  - name: reportsStatus
    expression: >-
      dyn(variables).isStatus && dyn(variables).isPod && dyn(variables).changedMetadata.all(k, k == 'annotations') &&
      dyn(variables).changedAnnotations.all(k, dyn(variables).resource == 'pods/status' ||
      dyn(variables).resource == 'services/status' && (k.startsWith('metallb.io/') ||
      k.startsWith('metallb.universe.tf/'))
      || dyn(variables).resource == 'persistentvolumeclaims/status' && k.startsWith('volume.kubernetes.io/'))
  # Network plugins run on the node. The token of Calico's is not bound to a pod.
  - name: annotatesPod
    expression: >-
      dyn(variables).isStatus && dyn(variables).resource == 'pods/status' && dyn(variables).isOutsideAccount &&
      size(dyn(variables).changedFields) == 0 && dyn(variables).changedMetadata.all(k, k == 'annotations')
  - name: electsLeader
    expression: dyn(variables).resource == 'leases.coordination.k8s.io' && dyn(variables).isPod
  - name: finishesDeletion
    expression: >-
      dyn(variables).updates && (has(namespaceObject.metadata.deletionTimestamp) ||
      dyn(variables).isPod && has(oldObject.metadata.deletionTimestamp)) &&
      size(dyn(variables).changedFields) == 0 && dyn(variables).changedMetadata == ['finalizers'] &&
      object.metadata.?finalizers.orValue([]).all(f, f in oldObject.metadata.?finalizers.orValue([]))
  # Otherwise node upgrades would never finish.
  - name: drains
    expression: >-
      dyn(variables).resource == 'pods/eviction' && (dyn(variables).accountNamespace != request.namespace ||
      dyn(variables).isPod) &&
      dyn(variables).mayChangeNodes && !dyn(variables).isExecutor
  # A token that is bound to a pod would make its holder that pod.
  - name: requestsToken
    expression: >-
      dyn(variables).resource == 'serviceaccounts/token' && object.spec.?boundObjectRef.?kind.orValue('') != 'Pod'
  # A shell, a console or kubectl cp. Service accounts never have one, because the edit role can act as them.
  - name: isShell
    expression: >-
      dyn(variables).resource == 'pods/exec' && !request.userInfo.username.startsWith('system:serviceaccount:')
  # The verb must be named: a role with all verbs also has the verb `*`. The prefix is for Jobs that run Helm as a writer.
  - name: opensShell
    expression: >-
      dyn(variables).isShell && !request.name.startsWith('countersign-helm-') &&
      authorizer.group('').resource('pods').subresource('exec').namespace(request.namespace).name(request.name)
      .check('open').allowed() &&
      !authorizer.group('').resource('pods').subresource('exec').namespace(request.namespace).name(request.name)
      .check('*').allowed()
  # What `kubectl countersign setup` creates. Deleting an executor service account stops its actions.
  - name: changesOwnAccount
    expression: >-
      dyn(variables).resource == 'serviceaccounts' &&
      [object, oldObject].all(o, o == null || o.metadata.name in ['countersign-executor', 'countersign-responder'] ||
      o.metadata.?annotations[?'countersign.dev/operations'].hasValue() ||
      o.metadata.?labels[?'app.kubernetes.io/name'].orValue('') == 'countersign')
  # The ClusterRole of a RoleBinding, which cannot change.
  - name: role
    expression: >-
      dyn(variables).resource != 'rolebindings.rbac.authorization.k8s.io' ? '' :
      [object, oldObject].filter(o, o != null).map(o, o.roleRef.kind == 'ClusterRole' ? o.roleRef.name : '')[0]
  # The other roles are for accounts of this namespace: with an executor's role, approvals elsewhere would count here.
  - name: changesOwnBinding
    expression: >-
      dyn(variables).role.matches('^(view|countersign-(approver-(low|medium|high|critical)|break-glass(-own)?|proposer|'
      + 'viewer|gitops-signer|incident-judge|incident-reporter|playbook-approver|shell|port-forward))$') ||
      dyn(variables).role.startsWith('countersign-') && (object == null || object.?subjects.orValue([]).all(s,
      s.kind == 'ServiceAccount' && s.?namespace.orValue(request.namespace) == request.namespace))
  # Approval in chat and remote agents need these bindings. Each role is only for the account that it was written for.
  - name: bindsOwnComponent
    expression: >-
      object != null && [
      ['^countersign-relay-(low|medium)$', 'countersign-relay'],
      ['^countersign-server-callers(:.+)?$', 'countersign-server']].exists(pair,
      dyn(variables).role.matches(pair[0]) && object.?subjects.orValue([]).all(s,
      s.kind == 'ServiceAccount' && s.?namespace.orValue('') == 'countersign-system' && s.name == pair[1]))
  - name: setsUp
    expression: >-
      dyn(variables).requestsToken || dyn(variables).changesOwnAccount || dyn(variables).changesOwnBinding ||
      dyn(variables).bindsOwnComponent

  # --- The command that proposes the same change ---
  - name: name
    expression: "has(request.name) ? request.name : ''"
  - name: target
    expression: >-
      [request.resource.resource + (request.resource.group in ['', 'apps', 'autoscaling', 'batch', 'networking.k8s.io',
      'policy'] ? '' : '.' + request.resource.group) + '/' + dyn(variables).name, '-n', string(request.namespace)]
  # The fields that an update changes: metadata.labels, spec.replicas, data. The API server itself changes an
  # annotation of DaemonSets.
  - name: changed
    expression: >-
      !dyn(variables).updates ? [] :
      dyn(variables).changedMetadata.filter(k, k != 'annotations' ||
      dyn(variables).changedAnnotations != ['deprecated.daemonset.template.generation']).map(k, 'metadata.' + k) +
      (request.resource.group == 'apps' && dyn(variables).changedFields == ['spec'] ?
      (object.spec.filter(k, object.spec[?k] != oldObject.spec[?k]) + oldObject.spec.filter(k, !(k in object.spec)))
      .map(k, 'spec.' + k) : dyn(variables).changedFields)
  - name: labels
    expression: object.metadata.?labels.orValue({})
  - name: labelsBefore
    expression: oldObject.metadata.?labels.orValue({})
  - name: changesTemplate
    expression: dyn(variables).changed == ['spec.template'] && request.resource.resource != 'replicasets'
  - name: pod
    expression: object.spec.template
  - name: podBefore
    expression: oldObject.spec.template
  - name: restartTimes
    expression: >-
      [dyn(variables).podBefore, dyn(variables).pod].map(p,
      p.metadata.?annotations[?'kubectl.kubernetes.io/restartedAt'].orValue('1970-01-01T00:00:00Z'))
  # An earlier time is a rollback.
  - name: restarts
    expression: >-
      dyn(variables).changesTemplate && dyn(variables).pod.spec == dyn(variables).podBefore.spec &&
      [dyn(variables).pod, dyn(variables).podBefore].all(p,
      p.metadata.all(k, k == 'annotations' ||
      dyn(variables).pod.metadata[?k] == dyn(variables).podBefore.metadata[?k]) &&
      p.metadata.?annotations.orValue({}).all(k, k == 'kubectl.kubernetes.io/restartedAt' ||
      dyn(variables).pod.metadata.?annotations[?k] == dyn(variables).podBefore.metadata.?annotations[?k])) &&
      dyn(variables).restartTimes.all(t, t.matches('^[0-9-]{10}T[0-9:.]{8,}(Z|[+-][0-9:]{5})$')) &&
      timestamp(dyn(variables).restartTimes[0]) < timestamp(dyn(variables).restartTimes[1])
  # Containers whose image changes, if nothing else does.
  - name: images
    expression: >-
      !dyn(variables).changesTemplate || dyn(variables).pod.metadata != dyn(variables).podBefore.metadata ||
      [dyn(variables).pod, dyn(variables).podBefore].exists(p,
      p.spec.exists(k, k != 'containers' && dyn(variables).pod.spec[?k] != dyn(variables).podBefore.spec[?k])) ||
      dyn(variables).pod.spec.containers.map(c, c.name) != dyn(variables).podBefore.spec.containers.map(c, c.name) ||
      !dyn(variables).pod.spec.containers.all(c, dyn(variables).podBefore.spec.containers.exists(o, o.name == c.name &&
      c.all(k, k == 'image' || o[?k] == c[?k]) && o.all(k, k in c))) ? [] :
      dyn(variables).pod.spec.containers.filter(c, !dyn(variables).podBefore.spec.containers.exists(o,
      o.name == c.name && o.image == c.image)).map(c, c.name + '=' + c.image)
  # What kubectl sends. Without a propagationPolicy, the pods of a Job would stay. The API server sets the grace period
  # of pods to their own.
  - name: isOrdinaryDeletion
    expression: >-
      request.operation == 'DELETE' && dyn(variables).name != '' &&
      request.options.?propagationPolicy.orValue('') == 'Background' &&
      request.options.all(k, k in ['apiVersion', 'kind', 'propagationPolicy', 'preconditions'] ||
      k == 'gracePeriodSeconds' && dyn(variables).resource == 'pods' &&
      request.options[?k] == oldObject.spec.?terminationGracePeriodSeconds)
  - name: scale
    expression: "['scale'] + dyn(variables).target + ['--replicas=' + string(object.spec.?replicas.orValue(0))]"
  # What `kubectl argo rollouts` writes into the status.
  - name: rolloutVerb
    expression: >-
      dyn(variables).resource != 'rollouts.argoproj.io/status' ? [] :
      object.?status.?abort.orValue(false) != oldObject.?status.?abort.orValue(false)
      ? (object.?status.?abort.orValue(false) ? ['abort'] : ['retry', 'rollout'])
      : object.?status.?promoteFull.orValue(false) && !oldObject.?status.?promoteFull.orValue(false)
      ? ['promote', '--full']
      : oldObject.?status.?pauseConditions.hasValue() && !object.?status.?pauseConditions.hasValue() ? ['promote'] : []
  # Empty if it cannot be derived exactly. A Job is not compared with its CronJob, which admission cannot read. tar is
  # what kubectl cp runs.
  - name: words
    expression: >-
      dyn(variables).subresource == 'scale' && request.operation == 'UPDATE' ? dyn(variables).scale
      : dyn(variables).resource == 'pods/exec' && !object.?stdin.orValue(false) && has(object.command)
      && object.command[0] != 'tar'
      ? ['countersign', 'exec', string(dyn(variables).name), '-n', string(request.namespace)]
      + (has(object.container) ? ['-c', string(object.container)] : []) + ['--'] + object.command
      : size(dyn(variables).rolloutVerb) > 0
      ? ['argo', 'rollouts'] + dyn(variables).rolloutVerb + [string(dyn(variables).name), '-n',
      string(request.namespace)]
      : dyn(variables).subresource != '' ? []
      : dyn(variables).isOrdinaryDeletion ? ['delete'] + dyn(variables).target
      : dyn(variables).changed == ['spec.replicas'] ? dyn(variables).scale
      : dyn(variables).changed == ['spec.paused']
      ? ['rollout', object.spec.?paused.orValue(false) ? 'pause' : 'resume'] + dyn(variables).target
      : dyn(variables).restarts ? ['rollout', 'restart'] + dyn(variables).target
      : size(dyn(variables).images) > 0 ? ['set', 'image'] + dyn(variables).target + dyn(variables).images
      : dyn(variables).changed == ['metadata.labels'] ? ['label'] + dyn(variables).target + ['--overwrite']
      + dyn(variables).labels.filter(k, dyn(variables).labels[?k] != dyn(variables).labelsBefore[?k])
      .map(k, k + '=' + dyn(variables).labels[k])
      + dyn(variables).labelsBefore.filter(k, !(k in dyn(variables).labels)).map(k, k + '-')
      : []
  # Users paste it into a shell, and a space in a name or an image would begin another argument.
  - name: command
    expression: >-
      size(dyn(variables).words) > 0 && dyn(variables).words.all(w, w.matches('^[A-Za-z0-9._/:@=,+-]+$'))
      ? 'kubectl ' + dyn(variables).words.join(' ') : ''
  # The chart sets this to ' --cluster-name NAME', because users paste the hint into a shell with any current context.
  - name: inCluster
    expression: "''"
  validations:
  - expression: >-
      dyn(variables).isWriter || dyn(variables).isDryRun || dyn(variables).reportsStatus ||
      dyn(variables).electsLeader ||
      dyn(variables).annotatesPod || dyn(variables).opensShell ||
      dyn(variables).changesNothing || dyn(variables).finishesDeletion ||
      dyn(variables).drains || dyn(variables).requestsToken && dyn(variables).isPod ||
      dyn(variables).changesOwnAccount && request.operation == 'DELETE' || dyn(variables).setsUp &&
      dyn(variables).mayProtect
    reason: Forbidden
    # Shown if the expression below fails.
    message: "Changes in this namespace need an approval. Propose them: kubectl countersign propose 'YOUR COMMAND'"
    # The API server evaluates this for accepted writes too, and without the authorizer.
    messageExpression: >-
      dyn(variables).isWriter ? '' : request.resource.group == 'countersign.dev'
      ? 'Service accounts of the protected namespace ' + request.namespace + ' can record signatures or write the '
      + 'status of a request only with a token that is bound to a pod. Use an account of another namespace.'
      : 'Changes in namespace ' + request.namespace + ' need an approval. ' +
      (dyn(variables).setsUp ? "Countersign's service accounts, its role bindings and tokens are exempt for users with "
      + 'the protect verb on the namespace.'
      : dyn(variables).subresource == 'ephemeralcontainers'
      ? 'A debug container cannot be proposed. Propose a pod with your tool instead (docs/guides/everyday.md).'
      : dyn(variables).subresource == 'status' && size(dyn(variables).rolloutVerb) == 0
      ? 'A status cannot be proposed. If a controller writes it, name the controller as a writer (docs/guides/protection.md).'
      : dyn(variables).resource == 'pods/exec' && dyn(variables).command != ''
      ? 'Use: ' + dyn(variables).command.replace(' -- ', dyn(variables).inCluster + ' -- ', 1)
      : dyn(variables).resource in ['pods/attach', 'pods/exec']
      ? 'To run one command, use: kubectl countersign exec POD' + dyn(variables).inCluster
      + ' -- COMMAND. A shell or kubectl cp requires the role '
      + 'countersign-shell, and does not work for administrators or in the pods of Helm (docs/guides/everyday.md).'
      : dyn(variables).command != '' ? "Propose it: kubectl countersign propose '" + dyn(variables).command + "'"
      + dyn(variables).inCluster
      : request.resource.resource == 'secrets' && request.operation != 'DELETE'
      ? 'A Secret cannot be proposed, because its values would be in the request. Propose a SealedSecret or ExternalSecret (docs/guides/secrets.md). For Helm, see docs/guides/everyday.md.'
      : "Propose your command: kubectl countersign propose 'YOUR COMMAND'" + dyn(variables).inCluster
      + '. For a complete manifest, run: kubectl countersign propose -f FILE' + dyn(variables).inCluster)
  # This is evaluated without the authorizer, so it also marks a rejected attempt, which has a validation_failure too.
  auditAnnotations:
  - key: shell
    valueExpression: "dyn(variables).isShell ? string(request.name) : ''"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: countersign-protection-refuse
  labels:
    app.kubernetes.io/component: admission
spec:
  policyName: countersign-protection
  validationActions: [Deny, Audit]
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector:
      matchLabels: {countersign.dev/protection: refuse}
    objectSelector: {}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: countersign-protection-warn
  labels:
    app.kubernetes.io/component: admission
spec:
  policyName: countersign-protection
  validationActions: [Warn, Audit]
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector:
      matchLabels: {countersign.dev/protection: warn}
    objectSelector: {}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: countersign-protection-audit
  labels:
    app.kubernetes.io/component: admission
spec:
  policyName: countersign-protection
  validationActions: [Audit]
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector:
      matchLabels: {countersign.dev/protection: audit}
    objectSelector: {}
---
# Who may start, change and end the protection of a namespace. Permission to label namespaces is not enough.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: countersign-protection-label
  labels:
    app.kubernetes.io/component: admission
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups: ['']
      apiVersions: [v1]
      operations: [CREATE, UPDATE, DELETE]
      resources: [namespaces, namespaces/status, namespaces/finalize]
      scope: '*'
  matchConditions:
  - name: is-or-was-protected
    expression: >-
      [object, oldObject].exists(o, o != null && (o.metadata.?labels[?'countersign.dev/protection'].hasValue() ||
      o.metadata.?annotations[?'countersign.dev/writers'].hasValue()))
  variables:
  - name: changesProtection
    expression: >-
      object != null && (oldObject == null ||
      object.metadata.?labels[?'countersign.dev/protection'] !=
      oldObject.metadata.?labels[?'countersign.dev/protection'] ||
      object.metadata.?annotations[?'countersign.dev/writers'] !=
      oldObject.metadata.?annotations[?'countersign.dev/writers'])
  - name: mode
    expression: >-
      dyn(variables).changesProtection ? object.metadata.?labels[?'countersign.dev/protection'].orValue('') : ''
  - name: wasProtected
    expression: oldObject != null && oldObject.metadata.?labels[?'countersign.dev/protection'].hasValue()
  # The garbage collector deletes a namespace whose owner is missing.
  - name: mayDelete
    expression: object == null || object.metadata.?ownerReferences != oldObject.metadata.?ownerReferences
  # The edit role can impersonate the accounts of its namespace, and read their token Secrets. An impersonated account
  # has no UID.
  - name: mayBeBorrowed
    expression: >-
      request.userInfo.username.startsWith('system:serviceaccount:') &&
      !(has(request.userInfo.extra) && 'authentication.kubernetes.io/pod-name' in request.userInfo.extra) &&
      (request.userInfo.username.startsWith('system:serviceaccount:' + oldObject.metadata.name + ':') ||
      !has(request.userInfo.uid) && !oldObject.metadata.?annotations[?'countersign.dev/writers'].orValue('')
      .split(',').exists(w, w.trim() == 'user:' + request.userInfo.username))
  validations:
  - expression: dyn(variables).mode in ['', 'refuse', 'warn', 'audit']
    messageExpression: >-
      'countersign.dev/protection is ' + dyn(variables).mode + ', but must be refuse, warn or audit.'
  - expression: dyn(variables).mode == '' || !(object.metadata.name in ['kube-system', 'countersign-system'])
    messageExpression: >-
      'Namespace ' + object.metadata.name + ' cannot be protected, because that could block repairs of the cluster '
      + 'or Countersign.'
  - expression: >-
      oldObject == null || !dyn(variables).changesProtection ||
      authorizer.group('').resource('namespaces').namespace(object.metadata.name)
      .name(object.metadata.name).check('protect').allowed()
    reason: Forbidden
    messageExpression: >-
      'Changing the protection of namespace ' + object.metadata.name + ' requires the protect verb. User "'
      + request.userInfo.username + '" cannot protect resource "namespaces" in API group "".'
  - expression: >-
      !(dyn(variables).wasProtected && (dyn(variables).changesProtection || dyn(variables).mayDelete) &&
      dyn(variables).mayBeBorrowed)
    reason: Forbidden
    messageExpression: >-
      request.userInfo.username + ' cannot delete namespace ' + oldObject.metadata.name + ' or change its protection '
      + 'with these credentials. Use a token that is bound to a pod, or a token of an account in another namespace.'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: countersign-protection-label
  labels:
    app.kubernetes.io/component: admission
spec:
  policyName: countersign-protection-label
  validationActions: [Deny]
