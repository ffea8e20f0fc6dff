# Running requests cannot be deleted. Otherwise the record of what they did would be lost, and the same action
# could be proposed again while it is running.
#
# Requests in a namespace that is being deleted are exempt. The garbage collector retries until a request has
# finished.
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
  validations:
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
