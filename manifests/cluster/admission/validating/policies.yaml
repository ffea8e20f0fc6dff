# Warnings about policies that are valid but probably do not have the intended effect. Nothing is rejected.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: countersign-policies
  labels:
    app.kubernetes.io/component: admission
spec:
  # CEL has no way to ask whether a time zone exists: an unknown one is an error. With the action Warn, Fail
  # shows it; Ignore would hide it. kube-apiserver contains the time zones. Some small distributions leave them
  # out; they warn about every zone except UTC.
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups: [countersign.dev]
      apiVersions: [v1alpha1]
      operations: [CREATE, UPDATE]
      resources: [approvalpolicies]
      scope: Cluster
  variables:
  - name: operations
    expression: object.spec.?match.?operations.orValue([]).size() > 0
  - name: requesters
    expression: object.spec.?match.?requesters.hasValue()
  - name: matchesEverything
    expression: >-
      !dyn(variables).operations && !dyn(variables).requesters
      && object.spec.?match.?targetKinds.orValue([]).size() == 0
      && object.spec.?match.?targetNames.orValue([]).size() == 0
      && object.spec.?match.?riskLevels.orValue([]).size() == 0
      && object.spec.?match.?namespaceSelector.?matchLabels.orValue({}).size() == 0
      && object.spec.?match.?namespaceSelector.?matchExpressions.orValue([]).size() == 0
  # Thresholds that only named users can meet.
  - name: named
    expression: >-
      object.spec.require.?from.orValue([]).filter(t, t.?groups.orValue([]).size() == 0)
  - name: everyTimeZoneExists
    expression: >-
      (object.spec.require.?freezeWindows.orValue([]).map(w, w.?timeZone.orValue('UTC'))
      + object.spec.require.?autoApprove.?during.orValue([]).map(w, w.?timeZone.orValue('UTC')))
      .all(zone, timestamp('2026-01-01T00:00:00Z').getHours(zone) >= 0)
  validations:
  - expression: >-
      !has(object.spec.require.autoApprove) || dyn(variables).operations || dyn(variables).requesters
      || object.spec.require.autoApprove.?operations.orValue([]).size() > 0
      || has(object.spec.require.autoApprove.requesters)
    messageExpression: >-
      'Everything that this policy matches is approved automatically, up to '
      + object.spec.require.autoApprove.riskAtMost + ' risk and for any requester. To limit that, add '
      + 'operations or requesters to autoApprove.'
  - expression: "!dyn(variables).matchesEverything || !has(object.spec.require.deny)"
    message: This policy denies every request in the cluster. To limit that, add conditions to match.
  - expression: "!dyn(variables).matchesEverything || !object.spec.require.?suspend.orValue(false)"
    message: >-
      This policy stops every request in the cluster until suspend is false. To limit that, add conditions to
      match.
  # One signature counts for one threshold, so those that the same users must meet are added up.
  - expression: >-
      dyn(variables).named.all(t,
      dyn(variables).named.filter(o, o.users.all(u, u in t.users)).map(o, o.count).sum() <= t.users.size())
    message: >-
      This policy cannot be satisfied: `from` requires more approvals than it lists users. Each approval
      counts toward only one threshold.
  - expression: bool(dyn(variables).everyTimeZoneExists)
    message: A time zone does not exist.  # The API server shows its own error instead.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: countersign-policies
  labels:
    app.kubernetes.io/component: admission
spec:
  policyName: countersign-policies
  validationActions: [Warn]
