# Propose actions. Part of `edit` and `admin`, because proposing decides nothing.
#
# `patch` and `update` are for labels and for canceling your own request; admission policies reject
# everything else. There is no `delete`, because requests are records.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: countersign-proposer
  labels:
    app.kubernetes.io/component: rbac
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
rules:
- apiGroups: [countersign.dev]
  resources: [approvalrequests]
  verbs: [create, get, list, watch, patch, update]
# Report incidents and draft playbooks. Rating and approving them needs countersign-incident-judge and
# countersign-playbook-approver.
- apiGroups: [countersign.dev]
  resources: [incidents, playbooks]
  verbs: [create, get, list, watch, patch, update]
# The name of the cluster, and the archive's report. This has an effect only in a ClusterRoleBinding; teams get
# countersign-namespace-reader.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [countersign-namespaces, countersign-archive]
  verbs: [get]
