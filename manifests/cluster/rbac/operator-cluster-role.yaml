# All cluster-wide permissions of the operator. It reads requests and writes their status. Actions are executed by
# impersonating service accounts that teams have created for this.
#
# Kopf needs no more than this with `scanning.disabled`: it finds our types through discovery and does not
# watch CRDs or namespaces.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: countersign-operator
  labels:
    app.kubernetes.io/component: operator
rules:
# No create. It patches one annotation, which identifies copies of a request, and the owner of kubectl's annotation in
# managedFields. Approving and canceling require other permissions, which it does not have. The admission policy
# `countersign-deletion` limits `delete` to finished dry runs, and to requests that were rejected for a password.
- apiGroups: [countersign.dev]
  resources: [approvalrequests]
  verbs: [get, list, watch, patch, delete]
# The admission policy `countersign-status` checks the verb `operate`, because roles with `resources: ["*"]`
# and ordinary verbs would otherwise allow writing the status.
- apiGroups: [countersign.dev]
  resources: [approvalrequests/status]
  verbs: [get, patch, update, operate]
# Policies: read them, and report in their status whether they are valid.
- apiGroups: [countersign.dev]
  resources: [approvalpolicies]
  verbs: [get, list, watch]
- apiGroups: [countersign.dev]
  resources: [approvalpolicies/status]
  verbs: [patch]
# Incidents: read them, write their status, and patch the annotation that identifies their copies. Rating and
# closing through the spec require the verb `judge`, which it does not have.
- apiGroups: [countersign.dev]
  resources: [incidents]
  verbs: [get, list, watch, patch]
- apiGroups: [countersign.dev]
  resources: [incidents/status, playbooks/status]
  verbs: [patch, operate]
# To verify that admission has checked a link to an incident in another namespace, and spec.keep.
- apiGroups: [admissionregistration.k8s.io]
  resources: [validatingadmissionpolicies, validatingadmissionpolicybindings]
  resourceNames: [countersign-incident-links, countersign-keeping, countersign-review]
  verbs: [get]
# Playbooks are created from repairs that worked, and approved if a user gave the highest score
# (docs/guides/incidents.md).
- apiGroups: [countersign.dev]
  resources: [playbooks]
  verbs: [get, list, create, patch, approve]
# The labels of namespaces, for policies with a namespaceSelector and to report that protection was lowered.
- apiGroups: [""]
  resources: [namespaces]
  verbs: [list, watch]
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [create]
# To find out who can approve a request. Access reviews change nothing.
- apiGroups: [authorization.k8s.io]
  resources: [subjectaccessreviews]
  verbs: [create]
# A team opts in by creating accounts with these names, and out by deleting them: the operator checks before
# each change that they exist. It executes actions as the first one, and proposes playbooks as the second one.
# Other executor service accounts need a Role in their namespace (samples/other-executor.yaml). Without
# resourceNames, the operator could impersonate every controller of the cluster.
- apiGroups: [""]
  resources: [serviceaccounts]
  resourceNames: [countersign-executor, countersign-responder]
  verbs: [get, impersonate]
# This extra field names the request for which the operator impersonates an account. Protected namespaces accept
# changes that have it, so do not grant this permission to anyone else.
- apiGroups: [authentication.k8s.io]
  resources: [userextras/countersign.dev/request]
  verbs: [impersonate]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: countersign-operator
  labels:
    app.kubernetes.io/component: operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: countersign-operator
subjects:
- kind: ServiceAccount
  name: countersign-operator
  namespace: countersign-system
