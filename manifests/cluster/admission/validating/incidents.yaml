# Anyone who may propose can report incidents. Rating a repair and closing an incident requires the
# `judge` verb on incidents, because a score of 5 approves a playbook.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: countersign-incidents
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
      resources: [incidents]
      scope: Namespaced
  variables:
  - name: judges
    expression: >-
      (has(object.spec.effectivenessScore) ? object.spec.effectivenessScore : 0) !=
      (oldObject != null && has(oldObject.spec.effectivenessScore)
      ? oldObject.spec.effectivenessScore : 0)
      || (has(object.spec.learningNotes) ? object.spec.learningNotes : '') !=
      (oldObject != null && has(oldObject.spec.learningNotes) ? oldObject.spec.learningNotes : '')
      || (has(object.spec.closed) && object.spec.closed) !=
      (oldObject != null && has(oldObject.spec.closed) && oldObject.spec.closed)
  - name: owners
    expression: >-
      has(object.metadata.ownerReferences) ? object.metadata.ownerReferences : []
  - name: ownersBefore
    expression: >-
      oldObject != null && has(oldObject.metadata.ownerReferences)
      ? oldObject.metadata.ownerReferences : []
  - name: mayJudge
    expression: >-
      authorizer.group('countersign.dev').resource('incidents')
      .namespace(object.metadata.namespace).name(object.metadata.name).check('judge').allowed()
  - name: mayDelete
    expression: >-
      authorizer.group('countersign.dev').resource('incidents')
      .namespace(object.metadata.namespace).name(object.metadata.name).check('delete').allowed()
  validations:
  - expression: "!dyn(variables).judges || dyn(variables).mayJudge"
    reason: Forbidden
    messageExpression: >-
      'Setting spec.effectivenessScore, spec.learningNotes or spec.closed requires the judge verb on '
      + 'incidents, which ' + request.userInfo.username + ' does not have in namespace ' +
      object.metadata.namespace + '. Leave these fields unchanged.'
  # The garbage collector deletes objects without their owner, so setting an owner is like deleting.
  - expression: dyn(variables).owners == dyn(variables).ownersBefore || dyn(variables).mayDelete
    reason: Forbidden
    messageExpression: >-
      'An incident is deleted together with its owners, so changing metadata.ownerReferences '
      + 'requires the delete verb on incidents, which ' + request.userInfo.username + ' does not have.'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: countersign-incidents
  labels:
    app.kubernetes.io/component: admission
spec:
  policyName: countersign-incidents
  validationActions: [Deny]
