# For agents (docs/guides/agents.md) and Alertmanager (docs/guides/incidents.md). The server reviews the
# caller's token and impersonates that service account, but only to propose, report incidents and read.
# The service account still needs its own role, such as countersign-proposer or countersign-incident-reporter.
# Before Kubernetes 1.36, only the permission to review tokens has an effect; the first guide lists what to add.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: countersign-server
rules:
- apiGroups: [authentication.k8s.io]
  resources: [tokenreviews]
  verbs: [create]
# `patch` lets callers cancel their own requests.
- apiGroups: [countersign.dev]
  resources: [approvalrequests]
  verbs:
  - "impersonate-on:serviceaccount:get"
  - "impersonate-on:serviceaccount:list"
  - "impersonate-on:serviceaccount:watch"
  - "impersonate-on:serviceaccount:create"
  - "impersonate-on:serviceaccount:patch"
- apiGroups: [countersign.dev]
  resources: [incidents]
  verbs:
  - "impersonate-on:serviceaccount:get"
  - "impersonate-on:serviceaccount:list"
  - "impersonate-on:serviceaccount:create"
  - "impersonate-on:serviceaccount:patch"
- apiGroups: [countersign.dev]
  resources: [approvalpolicies, playbooks]
  verbs: ["impersonate-on:serviceaccount:get", "impersonate-on:serviceaccount:list"]
- apiGroups: [""]
  resources: [namespaces]
  verbs: ["impersonate-on:serviceaccount:get"]
- apiGroups: [authorization.k8s.io]
  resources: [selfsubjectaccessreviews]
  verbs: ["impersonate-on:serviceaccount:create"]
- apiGroups: [authentication.k8s.io]
  resources: [selfsubjectreviews]
  verbs: ["impersonate-on:serviceaccount:create"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: countersign-server
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: countersign-server
subjects:
- kind: ServiceAccount
  name: countersign-server
  namespace: countersign-system
---
# Lets the server impersonate service accounts. Bind it in the namespaces of agents and Alertmanager. Do not bind it
# where a GitOps controller runs, because that controller can record approvals for other users (sign-as).
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: countersign-server-callers
rules:
- apiGroups: [authentication.k8s.io]
  resources: [serviceaccounts]
  verbs: ["impersonate:serviceaccount"]
---
# Search the knowledge base, if it is stored in ConfigMaps, for accounts with countersign-knowledge-reader.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: countersign-server
  namespace: countersign-system
rules:
- apiGroups: [""]
  resources: [configmaps]
  verbs: ["impersonate-on:serviceaccount:get", "impersonate-on:serviceaccount:list"]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: countersign-server
  namespace: countersign-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: countersign-server
subjects:
- kind: ServiceAccount
  name: countersign-server
  namespace: countersign-system
