# Read requests, policies, incidents and playbooks. Part of `view`, and through it of `edit` and `admin`.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: countersign-viewer
  labels:
    app.kubernetes.io/component: rbac
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
- apiGroups: [countersign.dev]
  resources: [approvalrequests]
  verbs: [get, list, watch]
- apiGroups: [countersign.dev]
  resources: [approvalpolicies]
  verbs: [get, list, watch]
- apiGroups: [countersign.dev]
  resources: [incidents, playbooks]
  verbs: [get, list, watch]
# The archive's report, from which an export knows whether it lacks requests. This has an effect only in a ClusterRoleBinding.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [countersign-archive]
  verbs: [get]
