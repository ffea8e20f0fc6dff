# Warnings that kubectl shows for changes that are allowed but probably do not have the intended effect.
# Nothing is rejected, so this policy may fail open.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: countersign-hints
  labels:
    app.kubernetes.io/component: admission
spec:
  failurePolicy: Ignore
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups: [countersign.dev]
      apiVersions: [v1alpha1]
      operations: [UPDATE]
      resources: [approvalrequests]
      scope: Namespaced
  variables:
  - name: digest
    expression: >-
      has(oldObject.status) && has(oldObject.status.plan) ? oldObject.status.plan.digest : ''
  - name: own
    expression: >-
      has(object.spec.signatures)
      ? object.spec.signatures.filter(s,
      s.signer == request.userInfo.username && !has(s.recordedBy))
      : []
  # If the policies name groups, only those matter.
  - name: groups
    expression: >-
      request.userInfo.?groups.orValue([]).filter(g, g != 'system:authenticated' &&
      g in oldObject.?status.?policyGroups.orValue([g]))
  - name: missing
    expression: oldObject.?status.?missingSignatures.orValue([])
  validations:
  # The plan in a signature was added by admission, so server-side apply has no owner for it: applying
  # {signer: alice} again changes nothing.
  - expression: dyn(variables).own.all(s, !has(s.plan) || s.plan == dyn(variables).digest)
    messageExpression: >-
      'Your approval is for a different plan, so it does not count. To renew it, '
      + 'review status.plan and add this to your entry: plan: ' + dyn(variables).digest
  # The next two are for servers without countersign-defaults, which adds both.
  - expression: dyn(variables).own.all(s, has(s.plan)) || dyn(variables).digest == ''
    messageExpression: >-
      'Your approval has no plan digest, so it does not count if one is required, as for high risk. Add '
      + 'this to your entry: plan: ' + dyn(variables).digest
  - expression: dyn(variables).own.all(s, has(s.groups)) || dyn(variables).groups.size() == 0
    messageExpression: >-
      'Your approval lists no groups, so it does not count for any group. Add the groups that policies require to '
      + 'your entry, for example: groups: [' + dyn(variables).groups[0] + '].'
  # A first approval that meets none of the open thresholds, and overrides no freeze.
  - expression: >-
      dyn(variables).missing.size() == 0 ||
      oldObject.spec.?signatures.orValue([]).exists(s, s.signer == request.userInfo.username) ||
      dyn(variables).own.all(s, s.?decision.orValue('') == 'Deny' || s.?breakGlass.orValue(false) ||
      dyn(variables).missing.exists(m, !has(m.policy) || s.signer in m.?users.orValue([]) ||
      m.?groups.orValue([]).exists(g, g in dyn(variables).groups)) ||
      oldObject.status.?blocks.orValue([]).exists(b,
      b.?overrideGroups.orValue([]).exists(g, g in dyn(variables).groups)))
    message: Your approval is not one of those that the request needs. See status.missingSignatures.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: countersign-hints
  labels:
    app.kubernetes.io/component: admission
spec:
  policyName: countersign-hints
  validationActions: [Warn]
