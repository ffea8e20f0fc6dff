# Anyone who may propose can draft a playbook. Policies trust approved playbooks, so approving one, and
# changing one that is approved or retired, requires the `approve` verb on playbooks. The operator has it.
#
# Source incidents can be added by anyone who may write the playbook, because nothing depends on them.
# Steps are immutable by a rule of the CRD.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: countersign-playbooks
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
      resources: [playbooks]
      scope: Namespaced
  variables:
  - name: state
    expression: "has(object.spec.state) ? object.spec.state : 'Draft'"
  - name: stateBefore
    expression: "oldObject != null && has(oldObject.spec.state) ? oldObject.spec.state : 'Draft'"
  - name: approves
    expression: dyn(variables).state == 'Approved' && dyn(variables).stateBefore != 'Approved'
  - name: changesWhatWasDecided
    expression: >-
      dyn(variables).stateBefore != 'Draft' && (dyn(variables).state != dyn(variables).stateBefore
      || (has(object.spec.title) ? object.spec.title : '') !=
      (has(oldObject.spec.title) ? oldObject.spec.title : '')
      || (has(object.spec.description) ? object.spec.description : '') !=
      (has(oldObject.spec.description) ? oldObject.spec.description : '')
      || (has(object.spec.category) ? object.spec.category : '') !=
      (has(oldObject.spec.category) ? oldObject.spec.category : '')
      || has(object.spec.symptoms) != has(oldObject.spec.symptoms)
      || has(object.spec.symptoms) && object.spec.symptoms != oldObject.spec.symptoms)
  - name: owners
    expression: >-
      has(object.metadata.ownerReferences) ? object.metadata.ownerReferences : []
  - name: ownersBefore
    expression: >-
      oldObject != null && has(oldObject.metadata.ownerReferences)
      ? oldObject.metadata.ownerReferences : []
  - name: mayApprove
    expression: >-
      authorizer.group('countersign.dev').resource('playbooks')
      .namespace(object.metadata.namespace).name(object.metadata.name).check('approve').allowed()
  - name: mayDelete
    expression: >-
      authorizer.group('countersign.dev').resource('playbooks')
      .namespace(object.metadata.namespace).name(object.metadata.name).check('delete').allowed()
  validations:
  - expression: "!dyn(variables).approves || dyn(variables).mayApprove"
    reason: Forbidden
    messageExpression: >-
      'Approving a playbook requires the approve verb on playbooks, which ' + request.userInfo.username +
      ' does not have in namespace ' + object.metadata.namespace + '. Leave spec.state at Draft.'
  - expression: "!dyn(variables).changesWhatWasDecided || dyn(variables).mayApprove"
    reason: Forbidden
    messageExpression: >-
      'This playbook is ' + dyn(variables).stateBefore + '. Changing it requires the approve verb on playbooks, '
      + 'which ' + request.userInfo.username + ' does not have in namespace ' +
      object.metadata.namespace + '. Create a new draft instead.'
  # The garbage collector deletes objects without their owner, so setting an owner is like deleting.
  - expression: dyn(variables).owners == dyn(variables).ownersBefore || dyn(variables).mayDelete
    reason: Forbidden
    messageExpression: >-
      'A playbook is deleted together with its owners, so changing metadata.ownerReferences '
      + 'requires the delete verb on playbooks, which ' + request.userInfo.username + ' does not have.'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: countersign-playbooks
  labels:
    app.kubernetes.io/component: admission
spec:
  policyName: countersign-playbooks
  validationActions: [Deny]
