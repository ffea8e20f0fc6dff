# spec.keep turns off a request's rollback, and can end it as Succeeded before its checks are complete. So it takes
# what an approval takes.
# countersign-signatures checks the rest of the cancellation, including the name in spec.cancelledBy.
#
# The operator trusts the field only if this policy and its binding are older than the request.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: countersign-keeping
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
  # A request that is created as canceled never runs, so a copy from a backup can have the field.
  matchConditions:
  - name: changes-keep
    expression: >-
      oldObject == null
      ? object.spec.?keep.orValue(false) && !object.spec.?cancelled.orValue(false)
      : object.spec.?keep.orValue(false) != oldObject.spec.?keep.orValue(false)
  variables:
  - name: caller
    expression: request.userInfo.username
  - name: risk
    expression: "oldObject == null ? 'critical' : oldObject.?status.?riskLevel.orValue('critical')"
  validations:
  - expression: >-
      oldObject != null && object.spec.?keep.orValue(false) && object.spec.?cancelled.orValue(false) &&
      (!oldObject.spec.?cancelled.orValue(false) || oldObject.?status.?phase.orValue('') in ['Approved', 'Executing'])
    reason: Forbidden
    message: spec.keep can be set only with spec.cancelled, or after it while the request runs. It cannot be changed.
  # It can stop a rollback that an earlier update has asked for.
  - expression: >-
      !object.spec.?rollBack.orValue(false) || oldObject != null && oldObject.spec.?rollBack.orValue(false)
    reason: Forbidden
    message: spec.keep and spec.rollBack cannot be combined.
  - expression: >-
      !(dyn(variables).caller in [object.spec.?requestedBy.orValue(''), object.spec.?submittedBy.orValue('')])
    reason: Forbidden
    messageExpression: >-
      dyn(variables).caller + ' proposed this request and cannot turn off its checks. Ask an approver to keep it.'
  - expression: dyn(variables).caller != object.spec.?author.orValue('')
    reason: Forbidden
    messageExpression: >-
      dyn(variables).caller + ' is the author of this request and cannot turn off its checks. Ask another approver.'
  # Only an impersonated service account has no UID.
  - expression: has(request.userInfo.uid) || !dyn(variables).caller.startsWith('system:serviceaccount:')
    reason: Forbidden
    message: Agents cannot turn off the checks of a request. Ask an approver to keep it.
  - expression: >-
      authorizer.group('countersign.dev').resource('approvalrequests').subresource(dyn(variables).risk)
      .namespace(object.metadata.namespace).name(object.metadata.name).check('approve').allowed()
    reason: Forbidden
    messageExpression: >-
      'Keeping this change requires the role countersign-approver-' + dyn(variables).risk + ' in namespace ' +
      object.metadata.namespace + ', which ' + dyn(variables).caller + ' does not have.'
  - expression: object.spec.?cancelledBy.orValue('') == dyn(variables).caller
    reason: Forbidden
    messageExpression: >-
      'spec.keep requires your name. Add "cancelledBy: ' + dyn(variables).caller + '".'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: countersign-keeping
  labels:
    app.kubernetes.io/component: admission
spec:
  policyName: countersign-keeping
  validationActions: [Deny]
