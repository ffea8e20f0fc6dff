# Who may start and end a hold (docs/contributing/decisions/0021-holds.md).
#
# Without the first policy, anyone who can edit an object could turn off self-heal for it.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: countersign-hold-marks
  labels:
    app.kubernetes.io/component: admission
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchExpressions:
      - {key: countersign.dev/held, operator: Exists}
    # The label counts only if it has the object's UID, which no one knows before the object is created. The status
    # subresource of a built-in kind also accepts metadata.
    resourceRules:
    - apiGroups: ['*']
      apiVersions: ['*']
      operations: [UPDATE]
      resources: ['*/*']
      scope: Namespaced
  matchConditions:
  - name: no-approved-request
    expression: >-
      !(request.userInfo.username.startsWith('system:serviceaccount:') &&
      has(request.userInfo.extra) && 'countersign.dev/request' in request.userInfo.extra)
  variables:
  - name: lines
    expression: >-
      [object, oldObject].map(o,
      o.metadata.?labels[?'countersign.dev/held'].orValue('') == oldObject.metadata.uid
      ? o.metadata.?annotations[?'countersign.dev/hold'].orValue('').split('\n') : [])
  validations:
  - expression: dyn(variables).lines[0].all(l, l == '' || l in dyn(variables).lines[1])
    reason: Forbidden
    message: >-
      Only an approved request can start or change a hold. Leave the annotation countersign.dev/hold unchanged, or end
      the hold first with kubectl countersign release.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: countersign-hold-marks
  labels:
    app.kubernetes.io/component: admission
spec:
  policyName: countersign-hold-marks
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: countersign-hold-end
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
      operations: [CREATE, UPDATE]
      resources: [approvalrequests]
      scope: Namespaced
  matchConditions:
  - name: changes-the-end-of-a-hold
    expression: >-
      ['holdEnded', 'holdEndedBy'].exists(f, oldObject == null ? f in dyn(object.spec)
      : dyn(object.spec)[?f] != dyn(oldObject.spec)[?f])
  variables:
  - name: caller
    expression: request.userInfo.username
  # status.hold is written after the execution, but each step holds its change at once.
  - name: isHeld
    expression: >-
      oldObject != null && !has(oldObject.spec.holdEnded) && has(oldObject.status) &&
      (has(oldObject.status.hold) ? oldObject.status.hold.state == 'Held'
      : has(oldObject.spec.hold) && has(oldObject.status.progress))
  validations:
  - expression: bool(dyn(variables).isHeld)
    message: This request has no hold that can be ended, so spec.holdEnded and spec.holdEndedBy cannot be changed.
  - expression: >-
      has(object.spec.holdEnded) && has(object.spec.holdEndedBy) && object.spec.holdEndedBy == dyn(variables).caller
    reason: Forbidden
    messageExpression: >-
      'To end a hold, set spec.holdEnded to true and spec.holdEndedBy to your own user name, ' + dyn(variables).caller
      + '.'
  - expression: >-
      !dyn(variables).isHeld ||
      has(object.spec.requestedBy) && object.spec.requestedBy == dyn(variables).caller ||
      has(object.spec.submittedBy) && object.spec.submittedBy == dyn(variables).caller ||
      authorizer.group('countersign.dev').resource('approvalrequests').subresource(oldObject.status.riskLevel)
      .namespace(object.metadata.namespace).name(object.metadata.name).check('approve').allowed()
    reason: Forbidden
    message: Only the requester and users who can approve this request can end its hold.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: countersign-hold-end
  labels:
    app.kubernetes.io/component: admission
spec:
  policyName: countersign-hold-end
  validationActions: [Deny]
