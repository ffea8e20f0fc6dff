# Only the operator writes the status of requests, incidents and playbooks. RBAC alone does not ensure this
# where a role grants `approvalrequests/*` or `resources: ["*"]` with ordinary verbs.
#
# No one changes the plan, approval or result of a finished request, not even the operator or an administrator.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: countersign-status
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
      operations: [UPDATE]
      resources: [approvalrequests/status, incidents/status, playbooks/status]
      scope: Namespaced
  variables:
  - name: finished
    expression: >-
      request.resource.resource == 'approvalrequests' && has(oldObject.status) && has(oldObject.status.phase) &&
      oldObject.status.phase in ['Succeeded', 'Failed', 'Denied', 'Expired', 'Cancelled']
  # The CRD ensures that a status with a phase is never removed.
  - name: before
    expression: dyn(oldObject.status)
  - name: after
    expression: dyn(object.status)
  # The message follows the outcome, as after an undo. The first one stays in the result.
  - name: hasNewOutcome
    expression: >-
      has(dyn(variables).before.result) && has(dyn(variables).before.outcome) &&
      has(dyn(variables).after.outcome) && dyn(variables).before.outcome != dyn(variables).after.outcome
  # Fields that are not listed hold what is learned later. Each field is compared as a whole, without a loop
  # over its items, so that a large plan stays within the cost limit.
  - name: changed
    expression: >-
      (['plan', 'operation', 'target', 'riskLevel', 'undo', 'undoneOperation', 'policies', 'requiredSignatures',
      'signed', 'approval', 'approvedAt', 'expiresAt', 'attempts', 'progress', 'appliedSteps', 'result',
      'quorumReachedAt', 'signatureChecks', 'denials', 'temporary'] +
      (dyn(variables).hasNewOutcome ? [] : ['message'])).filter(f,
      f in dyn(variables).before
      ? !(f in dyn(variables).after) || dyn(variables).after[f] != dyn(variables).before[f] : f in dyn(variables).after)
  - name: finalConditions
    expression: >-
      [dyn(variables).before, dyn(variables).after].map(s,
      has(s.conditions) ? s.conditions.filter(c, !(c.type in ['Reverted', 'Recorded', 'Ready', 'Stalled'])) : [])
  # Whether a status has a true condition Ready, and a true condition Stalled.
  - name: readiness
    expression: >-
      [dyn(variables).before, dyn(variables).after].map(s, ['Ready', 'Stalled'].map(t,
      has(s.conditions) && s.conditions.exists(c, c.type == t && c.status == 'True')))
  validations:
  - expression: >-
      authorizer.group('countersign.dev').resource(request.resource.resource).subresource('status')
      .namespace(object.metadata.namespace).name(object.metadata.name).check('operate').allowed()
    reason: Forbidden
    messageExpression: >-
      'Only the operator writes the status of ' + (request.resource.resource == 'incidents'
      ? 'an incident' : request.resource.resource == 'playbooks' ? 'a playbook' : 'a request') +
      '; ' + request.userInfo.username + ' lacks the operate verb on ' + request.resource.resource +
      '/status. To approve a request, add your entry to its spec.signatures.'
  # The status of a deleted object must not be written to a new one with the same name.
  - expression: >-
      !has(object.status) || !has(object.status.uid) || object.status.uid == oldObject.metadata.uid
    messageExpression: >-
      'This status belongs to a deleted object (UID ' + object.status.uid +
      '), not to the current object with the same name.'
  - expression: "!dyn(variables).finished || dyn(variables).changed.size() == 0"
    messageExpression: >-
      'This request has finished, so status.' + dyn(variables).changed[0] + ' cannot be changed.'
  # A request without a plan has never run, so countersign-deletion lets the operator delete it.
  - expression: >-
      request.resource.resource != 'approvalrequests' || !has(oldObject.status) ||
      !('plan' in dyn(variables).before) || 'plan' in dyn(variables).after
    message: This request has a plan, so status.plan cannot be removed.
  - expression: "!dyn(variables).finished || dyn(variables).finalConditions[0] == dyn(variables).finalConditions[1]"
    message: This request has finished, so only the conditions Reverted, Recorded, Ready and Stalled can be changed.
  # Ready and Stalled follow the health of a success. Helm and Flux must never go on after any other end.
  - expression: >-
      !dyn(variables).finished || dyn(variables).before.phase == 'Succeeded' ||
      !dyn(variables).readiness[1][0] && (dyn(variables).readiness[1][1] || !dyn(variables).readiness[0][1])
    message: This request has not succeeded, so it cannot become Ready, and it stays Stalled.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: countersign-status
  labels:
    app.kubernetes.io/component: admission
spec:
  policyName: countersign-status
  validationActions: [Deny]
