# What the operator stores in its own namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: countersign-operator
  namespace: countersign-system
  labels:
    app.kubernetes.io/component: operator
rules:
# The names of the namespaces with requests, the approvals from Git that have counted, and the knowledge base if it is
# stored in ConfigMaps. They are never deleted.
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get, list, watch, create, patch, update]
# The Lease for leader election. RBAC cannot restrict `create` to a name.
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [countersign-operator]
  verbs: [get, patch, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: countersign-operator
  namespace: countersign-system
  labels:
    app.kubernetes.io/component: operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: countersign-operator
subjects:
- kind: ServiceAccount
  name: countersign-operator
  namespace: countersign-system
