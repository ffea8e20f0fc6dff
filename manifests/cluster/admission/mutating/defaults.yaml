# Sets who proposes, submits, cancels and reviews a request or ends its hold and, in the caller's own signature, the
# current plan and the caller's groups. So a plain `kubectl patch` is bound to the current plan. An undo gets its
# requester's groups.
#
# This is for convenience: `countersign-signatures` checks the result like any other input, and without this
# policy users set the fields themselves. It still fails closed, because an error now is clearer than
# a signature that does not count later.
#
# It only adds missing fields to the caller's own entry, and only if the entry differs from the stored one. So
# it is safe to run again (IfNeeded), and entries that are merely sent back, as Argo CD and `kubectl apply`
# do, stay the same. Signatures recorded for others (recordedBy) are not changed.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: countersign-defaults
  labels:
    app.kubernetes.io/component: admission
spec:
  failurePolicy: Fail
  reinvocationPolicy: IfNeeded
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
  # Mutation runs before validation by the CRD, which reports malformed input.
  - name: has-a-spec
    expression: has(object.spec)
  variables:
  - name: caller
    expression: request.userInfo.username
  - name: cancels
    expression: >-
      has(object.spec.cancelled) && object.spec.cancelled == true &&
      !(oldObject != null && has(oldObject.spec.cancelled) && oldObject.spec.cancelled)
  - name: after
    expression: >-
      has(object.spec.signatures) && type(object.spec.signatures) == list
      ? object.spec.signatures : []
  - name: before
    expression: >-
      oldObject != null && has(oldObject.spec.signatures) ? oldObject.spec.signatures : []
  # Index of the caller's own entry, or -1. `signer` is the key of the list, so there is at most one.
  - name: index
    expression: >-
      variables.after.map(s, has(s.signer) ? s.signer : '').indexOf(variables.caller)
  - name: signed
    expression: >-
      variables.index >= 0 && !has(variables.after[variables.index].recordedBy) &&
      !variables.before.exists(b, b.signer == variables.caller && b == variables.after[variables.index])
  # A new request that has a status is a copy of another one, for example from a backup. submittedBy keeps
  # policies from approving it automatically. No other rule sees that status, because it is not stored.
  - name: isCopyOrForAnother
    expression: >-
      has(object.status) && has(object.status.phase) ||
      has(object.spec.requestedBy) && object.spec.requestedBy != variables.caller
  - name: path
    expression: "'/spec/signatures/' + string(variables.index)"
  - name: hasPlan
    expression: >-
      oldObject != null && has(oldObject.status) && has(oldObject.status.plan)
  # system:authenticated applies to all users, so policies cannot use it.
  - name: allGroups
    expression: >-
      has(request.userInfo.groups)
      ? request.userInfo.groups.filter(g, g != 'system:authenticated' && size(g) <= 256) : []
  # The CRD allows 64 groups. Callers with more keep those that the request's policies name.
  - name: groups
    expression: >-
      variables.allGroups.size() <= 64 || oldObject == null ? variables.allGroups
      : variables.allGroups.filter(g, g in oldObject.?status.?policyGroups.orValue([]))
  # `kubectl replace` would drop the annotation that identifies the copies of a request. The operator does not watch
  # complete requests, so it could not write it again.
  - name: dropsMark
    expression: >-
      oldObject != null && !object.metadata.?annotations[?'countersign.dev/original'].hasValue() &&
      oldObject.metadata.?annotations[?'countersign.dev/original'].orValue('') == oldObject.metadata.uid
  mutations:
  # One mutation instead of several, because each encodes and decodes the whole object.
  - patchType: JSONPatch
    jsonPatch:
      expression: >-
        (oldObject == null && !has(object.spec.requestedBy)
        ? [JSONPatch{op: "add", path: "/spec/requestedBy", value: variables.caller}] : []) +
        (oldObject == null && !has(object.spec.submittedBy) && variables.isCopyOrForAnother
        ? [JSONPatch{op: "add", path: "/spec/submittedBy", value: variables.caller}] : []) +
        (oldObject == null && has(object.spec.undoes) && !has(object.spec.requesterGroups) &&
        !variables.isCopyOrForAnother && variables.groups.size() > 0 && variables.groups.size() <= 64
        ? [JSONPatch{op: "add", path: "/spec/requesterGroups", value: variables.groups}] : []) +
        (variables.dropsMark && !has(object.metadata.annotations)
        ? [JSONPatch{op: "add", path: "/metadata/annotations", value: {}}] : []) +
        (variables.dropsMark
        ? [JSONPatch{op: "add", path: "/metadata/annotations/countersign.dev~1original", value: oldObject.metadata.uid}]
        : []) +
        (variables.cancels && !has(object.spec.cancelledBy)
        ? [JSONPatch{op: "add", path: "/spec/cancelledBy", value: variables.caller}] : []) +
        (has(object.spec.holdEnded) && !has(object.spec.holdEndedBy)
        ? [JSONPatch{op: "add", path: "/spec/holdEndedBy", value: variables.caller}] : []) +
        (has(object.spec.review) && type(object.spec.review) == map && !has(object.spec.review.reviewer)
        ? [JSONPatch{op: "add", path: "/spec/review/reviewer", value: variables.caller}] : []) +
        (variables.signed && variables.hasPlan && !has(variables.after[variables.index].plan)
        ? [JSONPatch{op: "add", path: variables.path + "/plan", value: oldObject.status.plan.digest}]
        : []) +
        (variables.signed && !has(variables.after[variables.index].groups) &&
        variables.groups.size() > 0 && variables.groups.size() <= 64
        ? [JSONPatch{op: "add", path: variables.path + "/groups", value: variables.groups}] : [])
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: countersign-defaults
  labels:
    app.kubernetes.io/component: admission
spec:
  policyName: countersign-defaults
