# A request can name an incident in another namespace (spec.incident: NAMESPACE/NAME). If the request succeeds, the
# operator resolves that incident and copies its summary and labels. So creating such a request requires permission to
# read and update the incident. spec.incident is immutable, so updates need no check.
#
# The operator follows the link only if this policy and its binding are older than the request (incidents/links.py).
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: countersign-incident-links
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
      operations: [CREATE]
      resources: [approvalrequests]
      scope: Namespaced
  variables:
  # The same pattern as QUALIFIED_NAME in incidents/links.py.
  - name: elsewhere
    expression: >-
      has(object.spec.incident) && object.spec.incident.matches('^[a-z0-9-]+/[A-Za-z0-9.-]+$') &&
      !object.spec.incident.startsWith(object.metadata.namespace + '/')
  - name: parts
    expression: object.spec.incident.lowerAscii().split('/')
  - name: mayGet
    expression: >-
      authorizer.group('countersign.dev').resource('incidents')
      .namespace(dyn(variables).parts[0]).name(dyn(variables).parts[1]).check('get').allowed()
  - name: mayUpdate
    expression: >-
      authorizer.group('countersign.dev').resource('incidents')
      .namespace(dyn(variables).parts[0]).name(dyn(variables).parts[1]).check('update').allowed()
  validations:
  - expression: "!dyn(variables).elsewhere || dyn(variables).mayUpdate && dyn(variables).mayGet"
    reason: Forbidden
    messageExpression: >-
      'Linking a request to incident ' + object.spec.incident + ' requires the get and update verbs on it, and ' +
      request.userInfo.username + ' does not have both. Ask for the role countersign-proposer in namespace ' +
      dyn(variables).parts[0] + ', or propose without the incident.'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: countersign-incident-links
  labels:
    app.kubernetes.io/component: admission
spec:
  policyName: countersign-incident-links
  validationActions: [Deny]
