# What the users of the test cluster may do. The ClusterRoles are the project's own
# (manifests/); the bindings wait for them where they are not installed.
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: devcluster-view
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: view
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: sre
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: sre-leads
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: owners
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: agents
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: viewers
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: gitops
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: devcluster-viewer
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: countersign-viewer
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: owners
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: viewers
---
# The operator's own, here already for the bindings in it.
apiVersion: v1
kind: Namespace
metadata:
  name: countersign-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: devcluster-namespace-reader
  namespace: countersign-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: countersign-namespace-reader
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: sre
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: sre-leads
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: owners
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: agents
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: viewers
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: gitops
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: devcluster-knowledge-reader
  namespace: countersign-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: countersign-knowledge-reader
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: sre
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: sre-leads
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: owners
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: devcluster-proposer
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: countersign-proposer
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: sre
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: sre-leads
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: agents
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: gitops
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: devcluster-approver-low
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: countersign-approver-low
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: sre
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: sre-leads
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: owners
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: devcluster-approver-medium
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: countersign-approver-medium
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: sre
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: sre-leads
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: owners
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: devcluster-approver-high
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: countersign-approver-high
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: sre-leads
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: devcluster-approver-critical
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: countersign-approver-critical
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: sre-leads
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: devcluster-gitops-signer
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: countersign-gitops-signer
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: gitops
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: devcluster-incident-judge
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: countersign-incident-judge
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: sre
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: sre-leads
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: devcluster-playbook-approver
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: countersign-playbook-approver
subjects:
- apiGroup: rbac.authorization.k8s.io
  kind: Group
  name: sre-leads
