# Running requests cannot be deleted. Otherwise the record of what they did would be lost, and the same action
# could be proposed again while it is running.
#
# Requests in a namespace that is being deleted are exempt. The garbage collector retries until a request has
# finished.
#
# The operator can delete only what has run nothing: a finished dry run, or a request that has failed without ever
# having a plan. It must have status.temporary, which countersign-status keeps it from adding after the end.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: countersign-deletion
  labels:
    app.kubernetes.io/component: admission
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups: [countersign.dev]
      apiVersions: [v1alpha1]
      operations: [DELETE]
      resources: [approvalrequests]
      scope: Namespaced
  variables:
  - name: phase
    expression: >-
      has(oldObject.status) && has(oldObject.status.phase) ? oldObject.status.phase : 'Pending'
  # The operator has `operate` and `delete`, which together must not allow what they allow an administrator.
  - name: isOperator
    expression: >-
      request.userInfo.username.startsWith('system:serviceaccount:') &&
      authorizer.group('countersign.dev').resource('approvalrequests').subresource('status')
      .namespace(oldObject.metadata.namespace).name(oldObject.metadata.name).check('operate').allowed() &&
      !authorizer.group('countersign.dev').resource('approvalrequests')
      .namespace(oldObject.metadata.namespace).name(oldObject.metadata.name).check('*').allowed()
  - name: isTemporary
    expression: >-
      oldObject.?status.?temporary.hasValue() &&
      oldObject.status.?conditions.orValue([]).exists(c, c.type == 'Ready') &&
      (oldObject.spec.?dryRun.orValue(false)
      ? dyn(variables).phase in ['Succeeded', 'Failed', 'Denied', 'Expired', 'Cancelled']
      : dyn(variables).phase == 'Failed' && !has(oldObject.status.plan))
  validations:
  - expression: dyn(variables).isTemporary || !dyn(variables).isOperator
    reason: Forbidden
    message: The operator can delete only finished dry runs, and requests that it has rejected for a password.
  - expression: >-
      !(dyn(variables).phase in ['Approved', 'Executing']) ||
      has(namespaceObject.metadata.deletionTimestamp) ||
      authorizer.group('countersign.dev').resource('approvalrequests').subresource('status')
      .namespace(oldObject.metadata.namespace).name(oldObject.metadata.name).check('operate').allowed()
    reason: Forbidden
    messageExpression: >-
      'This request is ' + dyn(variables).phase + ' and cannot be deleted until it has finished. '
      + 'If the operator was removed, a user with the operate verb on approvalrequests/status can delete it.'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: countersign-deletion
  labels:
    app.kubernetes.io/component: admission
spec:
  policyName: countersign-deletion
  validationActions: [Deny]
