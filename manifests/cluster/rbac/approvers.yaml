# Approve requests: one role per risk level, each for exactly that level. Bind as many as needed.
#
# Not aggregated to `edit` or `admin`, because pipelines and agents that propose often have these.
#
# To check: kubectl auth can-i approve approvalrequests --subresource=high -n NAMESPACE
# The last rule of each role grants nothing. It makes `kubectl auth can-i approve approvalrequests/high`,
# which asks about a request named high, give the same answer.
# Roles with the verb "*" on countersign.dev include `approve`: do not grant them to accounts that propose.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: countersign-approver-low
  labels:
    app.kubernetes.io/component: rbac
rules:
# Signatures are part of the request's spec, so they are written by an ordinary patch.
- apiGroups: [countersign.dev]
  resources: [approvalrequests]
  verbs: [get, list, watch, patch, update]
# The incident and the playbook that a request names.
- apiGroups: [countersign.dev]
  resources: [incidents, playbooks]
  verbs: [get, list, watch]
# The name of the cluster, and the archive's report. This has an effect only in a ClusterRoleBinding; teams get
# countersign-namespace-reader.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [countersign-namespaces, countersign-archive]
  verbs: [get]
- apiGroups: [countersign.dev]
  resources: [approvalrequests/low]
  verbs: [approve]
- apiGroups: [countersign.dev]
  resources: [approvalrequests]
  resourceNames: [low]
  verbs: [approve]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: countersign-approver-medium
  labels:
    app.kubernetes.io/component: rbac
rules:
# Signatures are part of the request's spec, so they are written by an ordinary patch.
- apiGroups: [countersign.dev]
  resources: [approvalrequests]
  verbs: [get, list, watch, patch, update]
# The incident and the playbook that a request names.
- apiGroups: [countersign.dev]
  resources: [incidents, playbooks]
  verbs: [get, list, watch]
# The name of the cluster, and the archive's report. This has an effect only in a ClusterRoleBinding; teams get
# countersign-namespace-reader.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [countersign-namespaces, countersign-archive]
  verbs: [get]
- apiGroups: [countersign.dev]
  resources: [approvalrequests/medium]
  verbs: [approve]
- apiGroups: [countersign.dev]
  resources: [approvalrequests]
  resourceNames: [medium]
  verbs: [approve]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: countersign-approver-high
  labels:
    app.kubernetes.io/component: rbac
rules:
# Signatures are part of the request's spec, so they are written by an ordinary patch.
- apiGroups: [countersign.dev]
  resources: [approvalrequests]
  verbs: [get, list, watch, patch, update]
# The incident and the playbook that a request names.
- apiGroups: [countersign.dev]
  resources: [incidents, playbooks]
  verbs: [get, list, watch]
# The name of the cluster, and the archive's report. This has an effect only in a ClusterRoleBinding; teams get
# countersign-namespace-reader.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [countersign-namespaces, countersign-archive]
  verbs: [get]
- apiGroups: [countersign.dev]
  resources: [approvalrequests/high]
  verbs: [approve]
- apiGroups: [countersign.dev]
  resources: [approvalrequests]
  resourceNames: [high]
  verbs: [approve]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: countersign-approver-critical
  labels:
    app.kubernetes.io/component: rbac
rules:
# Signatures are part of the request's spec, so they are written by an ordinary patch.
- apiGroups: [countersign.dev]
  resources: [approvalrequests]
  verbs: [get, list, watch, patch, update]
# The incident and the playbook that a request names.
- apiGroups: [countersign.dev]
  resources: [incidents, playbooks]
  verbs: [get, list, watch]
# The name of the cluster, and the archive's report. This has an effect only in a ClusterRoleBinding; teams get
# countersign-namespace-reader.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [countersign-namespaces, countersign-archive]
  verbs: [get]
- apiGroups: [countersign.dev]
  resources: [approvalrequests/critical]
  verbs: [approve]
- apiGroups: [countersign.dev]
  resources: [approvalrequests]
  resourceNames: [critical]
  verbs: [approve]
