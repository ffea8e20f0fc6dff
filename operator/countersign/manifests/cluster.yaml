# Generated from manifests/ by `make generate`; do not edit.
apiVersion: v1
kind: Namespace
metadata:
  labels:
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
    pod-security.kubernetes.io/audit: restricted
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
  name: countersign-system
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-operator
  namespace: countersign-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: rbac
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-knowledge-reader
  namespace: countersign-system
rules:
- apiGroups:
  - ""
  resources:
  - configmaps
  verbs:
  - get
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: rbac
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-namespace-reader
  namespace: countersign-system
rules:
- apiGroups:
  - ""
  resourceNames:
  - countersign-namespaces
  resources:
  - configmaps
  verbs:
  - get
- apiGroups:
  - ""
  resourceNames:
  - countersign-archive
  resources:
  - configmaps
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-operator
  namespace: countersign-system
rules:
- apiGroups:
  - ""
  resources:
  - configmaps
  verbs:
  - get
  - list
  - watch
  - create
  - patch
  - update
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - create
- apiGroups:
  - coordination.k8s.io
  resourceNames:
  - countersign-operator
  resources:
  - leases
  verbs:
  - get
  - patch
  - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: rbac
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-approver-critical
rules:
- apiGroups:
  - countersign.dev
  resources:
  - approvalrequests
  verbs:
  - get
  - list
  - watch
  - patch
  - update
- apiGroups:
  - countersign.dev
  resources:
  - incidents
  - playbooks
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ""
  resourceNames:
  - countersign-namespaces
  - countersign-archive
  resources:
  - configmaps
  verbs:
  - get
- apiGroups:
  - countersign.dev
  resources:
  - approvalrequests/critical
  verbs:
  - approve
- apiGroups:
  - countersign.dev
  resourceNames:
  - critical
  resources:
  - approvalrequests
  verbs:
  - approve
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: rbac
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-approver-high
rules:
- apiGroups:
  - countersign.dev
  resources:
  - approvalrequests
  verbs:
  - get
  - list
  - watch
  - patch
  - update
- apiGroups:
  - countersign.dev
  resources:
  - incidents
  - playbooks
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ""
  resourceNames:
  - countersign-namespaces
  - countersign-archive
  resources:
  - configmaps
  verbs:
  - get
- apiGroups:
  - countersign.dev
  resources:
  - approvalrequests/high
  verbs:
  - approve
- apiGroups:
  - countersign.dev
  resourceNames:
  - high
  resources:
  - approvalrequests
  verbs:
  - approve
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: rbac
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-approver-low
rules:
- apiGroups:
  - countersign.dev
  resources:
  - approvalrequests
  verbs:
  - get
  - list
  - watch
  - patch
  - update
- apiGroups:
  - countersign.dev
  resources:
  - incidents
  - playbooks
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ""
  resourceNames:
  - countersign-namespaces
  - countersign-archive
  resources:
  - configmaps
  verbs:
  - get
- apiGroups:
  - countersign.dev
  resources:
  - approvalrequests/low
  verbs:
  - approve
- apiGroups:
  - countersign.dev
  resourceNames:
  - low
  resources:
  - approvalrequests
  verbs:
  - approve
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: rbac
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-approver-medium
rules:
- apiGroups:
  - countersign.dev
  resources:
  - approvalrequests
  verbs:
  - get
  - list
  - watch
  - patch
  - update
- apiGroups:
  - countersign.dev
  resources:
  - incidents
  - playbooks
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ""
  resourceNames:
  - countersign-namespaces
  - countersign-archive
  resources:
  - configmaps
  verbs:
  - get
- apiGroups:
  - countersign.dev
  resources:
  - approvalrequests/medium
  verbs:
  - approve
- apiGroups:
  - countersign.dev
  resourceNames:
  - medium
  resources:
  - approvalrequests
  verbs:
  - approve
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: rbac
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-break-glass
rules:
- apiGroups:
  - countersign.dev
  resources:
  - approvalrequests/low
  - approvalrequests/medium
  - approvalrequests/high
  - approvalrequests/critical
  verbs:
  - break-glass
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: rbac
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-break-glass-own
rules:
- apiGroups:
  - countersign.dev
  resources:
  - approvalrequests/low
  - approvalrequests/medium
  - approvalrequests/high
  verbs:
  - break-glass-own
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: executor
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-can-argo-cd
rules:
- apiGroups:
  - argoproj.io
  resources:
  - applications
  verbs:
  - get
  - list
  - patch
  - watch
- apiGroups:
  - ""
  resources:
  - events
  - pods
  - services
  verbs:
  - list
- apiGroups:
  - autoscaling
  resources:
  - horizontalpodautoscalers
  verbs:
  - list
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: executor
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-can-argo-rollouts
rules:
- apiGroups:
  - ""
  resources:
  - events
  - pods
  - services
  verbs:
  - list
- apiGroups:
  - autoscaling
  resources:
  - horizontalpodautoscalers
  verbs:
  - list
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - list
- apiGroups:
  - argoproj.io
  resources:
  - rollouts
  verbs:
  - get
  - list
  - patch
  - watch
- apiGroups:
  - argoproj.io
  resources:
  - rollouts/status
  verbs:
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: executor
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-can-exec
rules:
- apiGroups:
  - apps
  resources:
  - daemonsets
  - deployments
  - replicasets
  - statefulsets
  verbs:
  - get
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - list
- apiGroups:
  - autoscaling
  resources:
  - horizontalpodautoscalers
  verbs:
  - list
- apiGroups:
  - batch
  resources:
  - jobs
  verbs:
  - get
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ""
  resources:
  - pods/exec
  verbs:
  - create
  - get
- apiGroups:
  - ""
  resources:
  - services
  verbs:
  - get
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: executor
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-can-flux
rules:
- apiGroups:
  - source.toolkit.fluxcd.io
  resources:
  - buckets
  - gitrepositories
  - helmcharts
  - helmrepositories
  - ocirepositories
  verbs:
  - get
  - list
  - patch
  - watch
- apiGroups:
  - ""
  resources:
  - events
  - pods
  - services
  verbs:
  - list
- apiGroups:
  - helm.toolkit.fluxcd.io
  resources:
  - helmreleases
  verbs:
  - get
  - list
  - patch
  - watch
- apiGroups:
  - autoscaling
  resources:
  - horizontalpodautoscalers
  verbs:
  - list
- apiGroups:
  - image.toolkit.fluxcd.io
  resources:
  - imagerepositories
  - imageupdateautomations
  verbs:
  - get
  - list
  - patch
  - watch
- apiGroups:
  - kustomize.toolkit.fluxcd.io
  resources:
  - kustomizations
  verbs:
  - get
  - list
  - patch
  - watch
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: executor
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-can-jobs
rules:
- apiGroups:
  - batch
  resources:
  - cronjobs
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - batch
  resources:
  - cronjobs/finalizers
  verbs:
  - update
- apiGroups:
  - ""
  resources:
  - events
  - pods
  - services
  verbs:
  - list
- apiGroups:
  - autoscaling
  resources:
  - horizontalpodautoscalers
  verbs:
  - list
- apiGroups:
  - batch
  resources:
  - jobs
  verbs:
  - create
  - get
  - patch
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - pods/log
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: executor
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-can-nodes
rules:
- apiGroups:
  - ""
  resources:
  - events
  - services
  verbs:
  - list
- apiGroups:
  - autoscaling
  resources:
  - horizontalpodautoscalers
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - nodes
  verbs:
  - get
  - list
  - patch
  - watch
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - get
  - list
- apiGroups:
  - ""
  resources:
  - pods/eviction
  verbs:
  - create
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: executor
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-can-objects
rules:
- apiGroups:
  - ""
  resources:
  - configmaps
  - pods
  - services
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - batch
  resources:
  - cronjobs
  - jobs
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - apps
  resources:
  - daemonsets
  - deployments
  - replicasets
  - statefulsets
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - list
- apiGroups:
  - autoscaling
  resources:
  - horizontalpodautoscalers
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - networking.k8s.io
  resources:
  - ingresses
  - networkpolicies
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: executor
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-can-pods
rules:
- apiGroups:
  - ""
  resources:
  - events
  - services
  verbs:
  - list
- apiGroups:
  - autoscaling
  resources:
  - horizontalpodautoscalers
  verbs:
  - list
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - delete
  - get
  - list
  - watch
- apiGroups:
  - ""
  resources:
  - pods/eviction
  verbs:
  - create
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: executor
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-can-quotas
rules:
- apiGroups:
  - ""
  resources:
  - events
  - pods
  - services
  verbs:
  - list
- apiGroups:
  - autoscaling
  resources:
  - horizontalpodautoscalers
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - limitranges
  - resourcequotas
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: executor
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-can-restart-and-scale
rules:
- apiGroups:
  - apps
  resources:
  - daemonsets
  - deployments
  - replicasets
  - statefulsets
  verbs:
  - get
  - list
  - patch
  - watch
- apiGroups:
  - ""
  resources:
  - events
  - pods
  - services
  verbs:
  - list
- apiGroups:
  - autoscaling
  resources:
  - horizontalpodautoscalers
  verbs:
  - list
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: executor
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-can-rollouts
rules:
- apiGroups:
  - apps
  resources:
  - controllerrevisions
  verbs:
  - list
- apiGroups:
  - batch
  resources:
  - cronjobs
  verbs:
  - get
  - list
  - patch
  - watch
- apiGroups:
  - apps
  resources:
  - daemonsets
  - deployments
  - replicasets
  - statefulsets
  verbs:
  - get
  - list
  - patch
  - watch
- apiGroups:
  - ""
  resources:
  - events
  - services
  verbs:
  - list
- apiGroups:
  - autoscaling
  resources:
  - horizontalpodautoscalers
  verbs:
  - list
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - get
  - list
  - patch
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: executor
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-can-storage
rules:
- apiGroups:
  - ""
  resources:
  - events
  - pods
  - services
  verbs:
  - list
- apiGroups:
  - autoscaling
  resources:
  - horizontalpodautoscalers
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - persistentvolumeclaims
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: rbac
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-gitops-signer
rules:
- apiGroups:
  - countersign.dev
  resources:
  - approvalrequests
  verbs:
  - create
  - get
  - list
  - watch
  - patch
  - update
  - request-as
  - sign-as
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: rbac
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-incident-judge
rules:
- apiGroups:
  - countersign.dev
  resources:
  - incidents
  verbs:
  - get
  - list
  - watch
  - patch
  - update
  - judge
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: rbac
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-incident-reporter
rules:
- apiGroups:
  - countersign.dev
  resources:
  - incidents
  verbs:
  - create
  - list
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-operator
rules:
- apiGroups:
  - countersign.dev
  resources:
  - approvalrequests
  verbs:
  - get
  - list
  - watch
  - patch
  - delete
- apiGroups:
  - countersign.dev
  resources:
  - approvalrequests/status
  verbs:
  - get
  - patch
  - update
  - operate
- apiGroups:
  - countersign.dev
  resources:
  - approvalpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - countersign.dev
  resources:
  - approvalpolicies/status
  verbs:
  - patch
- apiGroups:
  - countersign.dev
  resources:
  - incidents
  verbs:
  - get
  - list
  - watch
  - patch
- apiGroups:
  - countersign.dev
  resources:
  - incidents/status
  - playbooks/status
  verbs:
  - patch
  - operate
- apiGroups:
  - admissionregistration.k8s.io
  resourceNames:
  - countersign-incident-links
  - countersign-keeping
  - countersign-review
  resources:
  - validatingadmissionpolicies
  - validatingadmissionpolicybindings
  verbs:
  - get
- apiGroups:
  - countersign.dev
  resources:
  - playbooks
  verbs:
  - get
  - list
  - create
  - patch
  - approve
- apiGroups:
  - ""
  resources:
  - namespaces
  verbs:
  - list
  - watch
- apiGroups:
  - events.k8s.io
  resources:
  - events
  verbs:
  - create
- apiGroups:
  - authorization.k8s.io
  resources:
  - subjectaccessreviews
  verbs:
  - create
- apiGroups:
  - ""
  resourceNames:
  - countersign-executor
  - countersign-responder
  resources:
  - serviceaccounts
  verbs:
  - get
  - impersonate
- apiGroups:
  - authentication.k8s.io
  resources:
  - userextras/countersign.dev/request
  verbs:
  - impersonate
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: rbac
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-playbook-approver
rules:
- apiGroups:
  - countersign.dev
  resources:
  - playbooks
  verbs:
  - create
  - get
  - list
  - watch
  - patch
  - update
  - approve
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: rbac
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-policy-admin
rules:
- apiGroups:
  - countersign.dev
  resources:
  - approvalpolicies
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - update
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: rbac
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-policy-reader
rules:
- apiGroups:
  - countersign.dev
  resources:
  - approvalpolicies
  verbs:
  - get
  - list
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: rbac
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-port-forward
rules:
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - get
- apiGroups:
  - ""
  resources:
  - pods/portforward
  verbs:
  - create
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: rbac
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
  name: countersign-proposer
rules:
- apiGroups:
  - countersign.dev
  resources:
  - approvalrequests
  verbs:
  - create
  - get
  - list
  - watch
  - patch
  - update
- apiGroups:
  - countersign.dev
  resources:
  - incidents
  - playbooks
  verbs:
  - create
  - get
  - list
  - watch
  - patch
  - update
- apiGroups:
  - ""
  resourceNames:
  - countersign-namespaces
  - countersign-archive
  resources:
  - configmaps
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: rbac
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-shell
rules:
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - get
- apiGroups:
  - ""
  resources:
  - pods/exec
  verbs:
  - create
  - get
  - open
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: rbac
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
    rbac.authorization.k8s.io/aggregate-to-view: "true"
  name: countersign-viewer
rules:
- apiGroups:
  - countersign.dev
  resources:
  - approvalrequests
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - countersign.dev
  resources:
  - approvalpolicies
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - countersign.dev
  resources:
  - incidents
  - playbooks
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ""
  resourceNames:
  - countersign-archive
  resources:
  - configmaps
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: rbac
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-namespace-reader
  namespace: countersign-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: countersign-namespace-reader
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-operator
  namespace: countersign-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: countersign-operator
subjects:
- kind: ServiceAccount
  name: countersign-operator
  namespace: countersign-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/component: operator
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: countersign-operator
subjects:
- kind: ServiceAccount
  name: countersign-operator
  namespace: countersign-system
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-defaults
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: has(object.spec)
    name: has-a-spec
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - countersign.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      resources:
      - approvalrequests
      scope: Namespaced
  mutations:
  - jsonPatch:
      expression: '(oldObject == null && !has(object.spec.requestedBy) ? [JSONPatch{op:
        "add", path: "/spec/requestedBy", value: variables.caller}] : []) + (oldObject
        == null && !has(object.spec.submittedBy) && variables.isCopyOrForAnother ?
        [JSONPatch{op: "add", path: "/spec/submittedBy", value: variables.caller}]
        : []) + (oldObject == null && has(object.spec.undoes) && !has(object.spec.requesterGroups)
        && !variables.isCopyOrForAnother && variables.groups.size() > 0 && variables.groups.size()
        <= 64 ? [JSONPatch{op: "add", path: "/spec/requesterGroups", value: variables.groups}]
        : []) + (variables.dropsMark && !has(object.metadata.annotations) ? [JSONPatch{op:
        "add", path: "/metadata/annotations", value: {}}] : []) + (variables.dropsMark
        ? [JSONPatch{op: "add", path: "/metadata/annotations/countersign.dev~1original",
        value: oldObject.metadata.uid}] : []) + (variables.cancels && !has(object.spec.cancelledBy)
        ? [JSONPatch{op: "add", path: "/spec/cancelledBy", value: variables.caller}]
        : []) + (has(object.spec.holdEnded) && !has(object.spec.holdEndedBy) ? [JSONPatch{op:
        "add", path: "/spec/holdEndedBy", value: variables.caller}] : []) + (has(object.spec.review)
        && type(object.spec.review) == map && !has(object.spec.review.reviewer) ?
        [JSONPatch{op: "add", path: "/spec/review/reviewer", value: variables.caller}]
        : []) + (variables.signed && variables.hasPlan && !has(variables.after[variables.index].plan)
        ? [JSONPatch{op: "add", path: variables.path + "/plan", value: oldObject.status.plan.digest}]
        : []) + (variables.signed && !has(variables.after[variables.index].groups)
        && variables.groups.size() > 0 && variables.groups.size() <= 64 ? [JSONPatch{op:
        "add", path: variables.path + "/groups", value: variables.groups}] : [])'
    patchType: JSONPatch
  reinvocationPolicy: IfNeeded
  variables:
  - expression: request.userInfo.username
    name: caller
  - expression: has(object.spec.cancelled) && object.spec.cancelled == true && !(oldObject
      != null && has(oldObject.spec.cancelled) && oldObject.spec.cancelled)
    name: cancels
  - expression: 'has(object.spec.signatures) && type(object.spec.signatures) == list
      ? object.spec.signatures : []'
    name: after
  - expression: 'oldObject != null && has(oldObject.spec.signatures) ? oldObject.spec.signatures
      : []'
    name: before
  - expression: 'variables.after.map(s, has(s.signer) ? s.signer : '''').indexOf(variables.caller)'
    name: index
  - expression: variables.index >= 0 && !has(variables.after[variables.index].recordedBy)
      && !variables.before.exists(b, b.signer == variables.caller && b == variables.after[variables.index])
    name: signed
  - expression: has(object.status) && has(object.status.phase) || has(object.spec.requestedBy)
      && object.spec.requestedBy != variables.caller
    name: isCopyOrForAnother
  - expression: '''/spec/signatures/'' + string(variables.index)'
    name: path
  - expression: oldObject != null && has(oldObject.status) && has(oldObject.status.plan)
    name: hasPlan
  - expression: 'has(request.userInfo.groups) ? request.userInfo.groups.filter(g,
      g != ''system:authenticated'' && size(g) <= 256) : []'
    name: allGroups
  - expression: 'variables.allGroups.size() <= 64 || oldObject == null ? variables.allGroups
      : variables.allGroups.filter(g, g in oldObject.?status.?policyGroups.orValue([]))'
    name: groups
  - expression: oldObject != null && !object.metadata.?annotations[?'countersign.dev/original'].hasValue()
      && oldObject.metadata.?annotations[?'countersign.dev/original'].orValue('')
      == oldObject.metadata.uid
    name: dropsMark
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-hold
spec:
  failurePolicy: Ignore
  matchConditions:
  - expression: object.metadata.?labels[?'countersign.dev/held'].orValue('') == 'probe'
      && has(request.dryRun) && request.dryRun || oldObject.metadata.?labels[?'countersign.dev/held'].orValue('')
      == oldObject.metadata.uid && oldObject.metadata.?annotations[?'countersign.dev/hold'].hasValue()
      && has(request.options.fieldManager) && request.options.fieldManager in ['argocd-controller',
      'kustomize-controller', 'helm-controller']
    name: probe-or-sync-of-held-object
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchExpressions:
      - key: countersign.dev/held
        operator: Exists
    resourceRules:
    - apiGroups:
      - '*'
      apiVersions:
      - '*'
      operations:
      - UPDATE
      resources:
      - '*'
      scope: Namespaced
  mutations:
  - jsonPatch:
      expression: |-
        variables.isProbe ? [JSONPatch{op: 'add', path: '/metadata/labels/countersign.dev~1held', value: 'ready'}] : (has(object.metadata.labels) ? [] : [JSONPatch{op: 'add', path: '/metadata/labels', value: {}}]) + (has(object.metadata.annotations) ? [] : [JSONPatch{op: 'add', path: '/metadata/annotations', value: {}}]) + [JSONPatch{op: 'add', path: '/metadata/labels/countersign.dev~1held', value: oldObject.metadata.uid}, JSONPatch{op: 'add', path: '/metadata/annotations/countersign.dev~1hold', value: variables.showsEnd ? 'ends' : variables.annotation}] + (size(variables.kept) > 0 ? [] : [JSONPatch{op: 'remove', path: '/metadata/labels/countersign.dev~1held'}]) + (variables.keepsMarks ? [] : [JSONPatch{op: 'remove', path: '/metadata/annotations/countersign.dev~1hold'}]) +
        (size(variables.outcomes) == 0 ? [] : [variables.outcomes.join(',').split(',') + oldObject.metadata.annotations[?'countersign.dev/hold-ended'].orValue('').split(',').filter(o, o != '')] .map(all, JSONPatch{op: 'add', path: '/metadata/annotations/countersign.dev~1hold-ended', value: all.slice(0, size(all) < 16 ? size(all) : 16).join(',')})) +
        variables.restored.map(i, variables.values[1][i].at == null ? JSONPatch{op: 'remove', path: variables.values[0][i].pointer} : JSONPatch{op: 'add', path: variables.values[0][i].pointer, value: type(variables.values[1][i].at) == list ? dyn(variables.values[1][i].at.map(e, string(e))) : variables.values[1][i].at}) +
        (has(request.dryRun) && request.dryRun ? [] : variables.markers[0].map(k, JSONPatch{op: 'remove', path: '/metadata/annotations/' + jsonpatch.escapeKey(k)}) + [variables.unmarked[0].split(variables.annotationsStart, 2)].map(parts, [size(variables.kept) > 0 && size(parts) == 2 && (size(variables.markers[1]) > 0 || [object, oldObject].exists(o, o.metadata.?managedFields.orValue([]).exists(e, e.manager == 'argocd-controller' && e.operation == 'Update')))] .map(isMarked, (isMarked ? [JSONPatch{op: 'add', path: '/metadata/annotations/' + jsonpatch.escapeKey(variables.marker), value: ''}] : []) + (variables.lastApplied[0] == '' ? [] : [JSONPatch{op: 'add', path: '/metadata/annotations/kubectl.kubernetes.io~1last-applied-configuration', value: !isMarked || parts[1].startsWith('"' + variables.marker + '"') ? variables.unmarked[0] : parts[0] + variables.annotationsStart + '"' + variables.marker + '":""' + (parts[1].startsWith('}') ? '' : ',') + parts[1]}]))[0])[0]) +
        (variables.entry < 0 || !variables.keepsMarks ? [] : lists.range(size(object.metadata.managedFields)).map(i, [dyn(object.metadata.managedFields[i]).?fieldsV1[?'f:metadata']].map(own, ['/metadata/managedFields/' + string(i) + '/fieldsV1/f:metadata'].map(path, i != variables.entry ? (own[?'f:annotations'][?'f:countersign.dev/hold'].hasValue()

          ? [JSONPatch{op: 'remove', path: path + '/f:annotations/f:countersign.dev~1hold'}] : [])
        : (own.hasValue() ? [] : [JSONPatch{op: 'add', path: path, value: {}}]) +

          (own[?'f:annotations'].hasValue() ? [] : [JSONPatch{op: 'add', path: path + '/f:annotations', value: {}}]) +
          [JSONPatch{op: 'add', path: path + '/f:annotations/f:countersign.dev~1hold', value: {}}])[0])[0]).flatten())
    patchType: JSONPatch
  reinvocationPolicy: Never
  variables:
  - expression: has(request.dryRun) && request.dryRun
    name: isDryRun
  - expression: variables.isDryRun && object.metadata.?labels[?'countersign.dev/held'].orValue('')
      == 'probe'
    name: isProbe
  - expression: '[object, oldObject].map(o, o.metadata.?annotations.orValue({}).filter(k,
      k.startsWith(''countersign.dev/hold-marker.'')))'
    name: markers
  - expression: variables.markers[1][?0].orValue('countersign.dev/hold')
    name: storedMarker
  - expression: 'size(variables.markers[1]) == 0 || false ? ''countersign.dev/hold-marker.''
      + ''0'' + oldObject.metadata.resourceVersion.find(''[0-9]{1,40}'') : variables.storedMarker'
    name: marker
  - expression: '[object, oldObject].map(o, o.metadata.?annotations[?''kubectl.kubernetes.io/last-applied-configuration''].orValue(''''))'
    name: lastApplied
  - expression: '[''"'' + variables.storedMarker + ''":""''].map(member, variables.lastApplied.map(text,
      text.replace(member + '','', '''').replace('','' + member, '''').replace(member,
      '''')))[0]'
    name: unmarked
  - expression: '''"kind":"'' + request.kind.kind + ''","metadata":{"annotations":{'''
    name: annotationsStart
  - expression: oldObject.metadata.annotations['countersign.dev/hold'].split('\n').map(l,
      l.split('\t'))
    name: lines
  - expression: variables.lines.filter(f, size(f) == 5)
    name: fields
  - expression: variables.lines.filter(p, size(p) == 3)
    name: partners
  - expression: lists.range(size(variables.fields))
    name: indexes
  - expression: |-
      [dyn(object), dyn(oldObject)].map(root, (variables.fields + variables.partners) .map(f, {'keys': dyn(f[0].split('/')), 'at': root, 'pointer': dyn('')}) .map(s, size(s.keys) <= 0 || s.at == null ? s : type(s.at) == list

        ? [s.at.map(e, type(e) == map && 'name' in e ? e.name : dyn(null)).indexOf(s.keys[0])].map(i,
          {'keys': s.keys, 'at': i < 0 ? dyn(null) : s.at[i], 'pointer': dyn(s.pointer + '/' + string(i))})[0]
        : [s.keys[0].replace('~1', '/').replace('~0', '~')].map(k, {'keys': s.keys,
          'at': type(s.at) == map && k in s.at ? s.at[k] : dyn(null), 'pointer': dyn(s.pointer + '/' + s.keys[0])})[0])
      .map(s, size(s.keys) <= 1 || s.at == null ? s : type(s.at) == list

        ? [s.at.map(e, type(e) == map && 'name' in e ? e.name : dyn(null)).indexOf(s.keys[1])].map(i,
          {'keys': s.keys, 'at': i < 0 ? dyn(null) : s.at[i], 'pointer': dyn(s.pointer + '/' + string(i))})[0]
        : [s.keys[1].replace('~1', '/').replace('~0', '~')].map(k, {'keys': s.keys,
          'at': type(s.at) == map && k in s.at ? s.at[k] : dyn(null), 'pointer': dyn(s.pointer + '/' + s.keys[1])})[0])
      .map(s, size(s.keys) <= 2 || s.at == null ? s : type(s.at) == list

        ? [s.at.map(e, type(e) == map && 'name' in e ? e.name : dyn(null)).indexOf(s.keys[2])].map(i,
          {'keys': s.keys, 'at': i < 0 ? dyn(null) : s.at[i], 'pointer': dyn(s.pointer + '/' + string(i))})[0]
        : [s.keys[2].replace('~1', '/').replace('~0', '~')].map(k, {'keys': s.keys,
          'at': type(s.at) == map && k in s.at ? s.at[k] : dyn(null), 'pointer': dyn(s.pointer + '/' + s.keys[2])})[0])
      .map(s, size(s.keys) <= 3 || s.at == null ? s : type(s.at) == list

        ? [s.at.map(e, type(e) == map && 'name' in e ? e.name : dyn(null)).indexOf(s.keys[3])].map(i,
          {'keys': s.keys, 'at': i < 0 ? dyn(null) : s.at[i], 'pointer': dyn(s.pointer + '/' + string(i))})[0]
        : [s.keys[3].replace('~1', '/').replace('~0', '~')].map(k, {'keys': s.keys,
          'at': type(s.at) == map && k in s.at ? s.at[k] : dyn(null), 'pointer': dyn(s.pointer + '/' + s.keys[3])})[0])
      .map(s, size(s.keys) <= 4 || s.at == null ? s : type(s.at) == list

        ? [s.at.map(e, type(e) == map && 'name' in e ? e.name : dyn(null)).indexOf(s.keys[4])].map(i,
          {'keys': s.keys, 'at': i < 0 ? dyn(null) : s.at[i], 'pointer': dyn(s.pointer + '/' + string(i))})[0]
        : [s.keys[4].replace('~1', '/').replace('~0', '~')].map(k, {'keys': s.keys,
          'at': type(s.at) == map && k in s.at ? s.at[k] : dyn(null), 'pointer': dyn(s.pointer + '/' + s.keys[4])})[0])
      .map(s, size(s.keys) <= 5 || s.at == null ? s : type(s.at) == list

        ? [s.at.map(e, type(e) == map && 'name' in e ? e.name : dyn(null)).indexOf(s.keys[5])].map(i,
          {'keys': s.keys, 'at': i < 0 ? dyn(null) : s.at[i], 'pointer': dyn(s.pointer + '/' + string(i))})[0]
        : [s.keys[5].replace('~1', '/').replace('~0', '~')].map(k, {'keys': s.keys,
          'at': type(s.at) == map && k in s.at ? s.at[k] : dyn(null), 'pointer': dyn(s.pointer + '/' + s.keys[5])})[0])
      .map(s, size(s.keys) <= 6 || s.at == null ? s : type(s.at) == list

        ? [s.at.map(e, type(e) == map && 'name' in e ? e.name : dyn(null)).indexOf(s.keys[6])].map(i,
          {'keys': s.keys, 'at': i < 0 ? dyn(null) : s.at[i], 'pointer': dyn(s.pointer + '/' + string(i))})[0]
        : [s.keys[6].replace('~1', '/').replace('~0', '~')].map(k, {'keys': s.keys,
          'at': type(s.at) == map && k in s.at ? s.at[k] : dyn(null), 'pointer': dyn(s.pointer + '/' + s.keys[6])})[0])
      .map(s, size(s.keys) <= 7 || s.at == null ? s : type(s.at) == list

        ? [s.at.map(e, type(e) == map && 'name' in e ? e.name : dyn(null)).indexOf(s.keys[7])].map(i,
          {'keys': s.keys, 'at': i < 0 ? dyn(null) : s.at[i], 'pointer': dyn(s.pointer + '/' + string(i))})[0]
        : [s.keys[7].replace('~1', '/').replace('~0', '~')].map(k, {'keys': s.keys,
          'at': type(s.at) == map && k in s.at ? s.at[k] : dyn(null), 'pointer': dyn(s.pointer + '/' + s.keys[7])})[0])
      .map(s, size(s.keys) <= 8 || s.at == null ? s : type(s.at) == list

        ? [s.at.map(e, type(e) == map && 'name' in e ? e.name : dyn(null)).indexOf(s.keys[8])].map(i,
          {'keys': s.keys, 'at': i < 0 ? dyn(null) : s.at[i], 'pointer': dyn(s.pointer + '/' + string(i))})[0]
        : [s.keys[8].replace('~1', '/').replace('~0', '~')].map(k, {'keys': s.keys,
          'at': type(s.at) == map && k in s.at ? s.at[k] : dyn(null), 'pointer': dyn(s.pointer + '/' + s.keys[8])})[0])
      .map(s, size(s.keys) <= 9 || s.at == null ? s : type(s.at) == list

        ? [s.at.map(e, type(e) == map && 'name' in e ? e.name : dyn(null)).indexOf(s.keys[9])].map(i,
          {'keys': s.keys, 'at': i < 0 ? dyn(null) : s.at[i], 'pointer': dyn(s.pointer + '/' + string(i))})[0]
        : [s.keys[9].replace('~1', '/').replace('~0', '~')].map(k, {'keys': s.keys,
          'at': type(s.at) == map && k in s.at ? s.at[k] : dyn(null), 'pointer': dyn(s.pointer + '/' + s.keys[9])})[0]))
    name: values
  - expression: 'variables.values.map(side, variables.indexes.map(i, side[i].at).map(v,
      v == null ? ''none'' : type(v) == string ? strings.quote(v) : type(v) == map
      ? ''{'' + v.map(k, strings.quote(k)).sort().join('','') + ''}'' : type(v) !=
      list ? string(v) : v.all(e, type(e) == string) ? ''['' + v.map(e, strings.quote(e)).join('','')
      + '']'' : ''{'' + v.map(e, type(e) == map && ''name'' in e ? strings.quote(string(e.name))
      : '''').sort().join('','') + ''}''))'
    name: texts
  - expression: 'lists.range(size(variables.partners)).filter(i, [variables.partners[i]].all(p,
      [variables.values[0][size(variables.fields) + i].at].all(partner, partner !=
      variables.values[1][size(variables.fields) + i].at && !(p[0].matches(''/((requests|limits)/(cpu|memory|ephemeral-storage)|(min|max)Replica(s|Count))$'')
      && variables.indexes.exists(j, variables.fields[j][0] == p[1] && [variables.values[1][j].at].all(held,
      held == null || partner == null || [held, partner].all(v, (type(v) == int ||
      type(v) == string) && isQuantity(string(v))) && quantity(string(partner)).compareTo(quantity(string(held)))
      != (p[0].matches(''/(requests/|min)[^/]+$'') ? 1 : -1))))))) .map(i, variables.partners[i])'
    name: changedPartners
  - expression: variables.indexes.filter(i, !variables.indexes.exists(j, j > i &&
      variables.fields[j][0] == variables.fields[i][0] && variables.fields[j][2] ==
      variables.texts[1][j]))
    name: active
  - expression: variables.active.filter(i, variables.texts[0][i] != variables.fields[i][2])
    name: reverted
  - expression: '[''spec'', ''data''].exists(k, dyn(object)[?k] != dyn(oldObject)[?k])
      || [''labels'', ''annotations''].exists(m, m in dyn(object.metadata) && dyn(object.metadata)[m].exists(k,
      dyn(object.metadata)[?m][?k] != dyn(oldObject.metadata)[?m][?k]))'
    name: setsValues
  - expression: object.metadata.managedFields.filter(e, e.manager == request.options.fieldManager
      && e.operation == 'Apply') .map(e, string(e.?time.orValue('')))
    name: applyTimes
  - expression: size(variables.applyTimes) == 0 || !(variables.lastApplied[0] in ['',
      variables.lastApplied[1]])
    name: isClientSide
  - expression: 'variables.isClientSide ? variables.unmarked[1] != variables.lastApplied[1]
      && !object.metadata.?annotations[?variables.storedMarker].hasValue() : !object.metadata.managedFields.exists(e,
      e.manager == request.options.fieldManager && e.operation != ''Apply'' && !(e
      in oldObject.metadata.managedFields) && string(e.?time.orValue('''')) >= variables.applyTimes[0])
      && (variables.setsValues || size(variables.reverted) > 0 || request.options.fieldManager
      == ''argocd-controller'' && oldObject.metadata.managedFields.all(old, object.metadata.managedFields.exists(e,
      e.manager == old.manager && e.operation == old.operation)) || [[dyn(object),
      dyn(oldObject)].map(o, o.metadata.managedFields.filter(e, e.manager != request.options.fieldManager
      || e.operation != ''Apply''))] .all(m, m[0] == m[1]))'
    name: showsGit
  - expression: variables.isClientSide && !variables.showsGit && request.options.fieldManager
      == 'argocd-controller' && variables.unmarked[0] != '' && variables.unmarked[0]
      == variables.unmarked[1]
    name: isLateSelfHeal
  - expression: 'variables.showsGit ? variables.active.filter(i, !(i in variables.reverted))
      : []'
    name: persisted
  - expression: variables.active.filter(i, variables.texts[1][i] != variables.fields[i][2])
    name: edited
  - expression: variables.reverted.filter(i, variables.texts[0][i] != variables.fields[i][1]
      && !variables.isLateSelfHeal && !(variables.fields[i][1] == 'present' && type(variables.values[0][i].at)
      == map))
    name: committed
  - expression: '[variables.edited + variables.committed].map(direct, [variables.fields.filter(m,
      m[2] == ''none'' && direct.exists(i, variables.fields[i][4] == m[4] && (variables.fields[i][0]
      + ''/'').startsWith(m[0] + ''/'')))] .map(maps, variables.indexes.filter(i,
      i in direct || maps.exists(m, variables.fields[i][4] == m[4] && (variables.fields[i][0]
      + ''/'').startsWith(m[0] + ''/''))))[0])[0]'
    name: overwritten
  - expression: '[object.metadata.managedFields.filter(e, e.manager == request.options.fieldManager
      && has(e.time)) .map(e, timestamp(e.time))].map(times, variables.indexes.filter(i,
      size(times) == 0 ? size(variables.reverted) > 0 : times.exists(t, t >= timestamp(variables.fields[i][3]))))[0]'
    name: expired
  - expression: variables.overwritten + variables.expired
    name: endedDirectly
  - expression: '[variables.reverted.filter(i, !(i in variables.endedDirectly)).map(i,
      variables.fields[i])].map(restored, variables.changedPartners.filter(p, restored.exists(f,
      f[4] == p[2] && (f[0] + ''/'').startsWith(p[1] + ''/'')) && !restored.exists(f,
      (p[0] + ''/'').startsWith(f[0] + ''/''))))[0]'
    name: conflicts
  - expression: variables.endedDirectly + variables.indexes.filter(i, variables.conflicts.exists(p,
      variables.fields[i][4] == p[2] && (variables.fields[i][0] + '/').startsWith(p[1]
      + '/')))
    name: ended
  - expression: '[variables.reverted.filter(i, !(i in variables.ended)).map(i, variables.fields[i])].map(restored,
      variables.changedPartners.filter(p, restored.exists(f, f[4] == p[2] && (f[0]
      + ''/'').startsWith(p[1] + ''/'')) && !restored.exists(f, (p[0] + ''/'').startsWith(f[0]
      + ''/''))))[0]'
    name: furtherConflicts
  - expression: has(object.metadata.annotations) && object.metadata.annotations.filter(k,
      k != 'countersign.dev/hold') .map(k, size(k) + size(bytes(object.metadata.annotations[k]))).sum()
      + size(bytes(oldObject.metadata.annotations['countersign.dev/hold'])) > 253
      * 1024
    name: isTooLarge
  - expression: 'variables.isTooLarge || size(variables.furtherConflicts) > 0 ? []
      : [variables.active.filter(i, !(i in variables.persisted) && !(i in variables.ended)).map(i,
      variables.fields[i][0])] .map(paths, variables.indexes.filter(i, !(i in variables.ended)
      && variables.fields[i][0] in paths))[0]'
    name: kept
  - expression: variables.indexes.filter(i, i in variables.overwritten || !(i in variables.kept
      || i in variables.persisted || i in variables.expired))
    name: superseded
  - expression: variables.kept.map(i, variables.fields[i][4])
    name: holding
  - expression: variables.superseded.map(i, variables.fields[i][4])
    name: losing
  - expression: variables.edited.map(i, variables.fields[i]).map(f, [string(f[4]),
      'FieldEdited', string(f[0])]) + variables.committed.map(i, variables.fields[i]).map(f,
      [string(f[4]), 'FieldSynced', string(f[0])]) + variables.fields.filter(f, variables.isTooLarge).map(f,
      [string(f[4]), 'TooLarge', '']) + variables.superseded.filter(i, !(i in variables.active)).map(i,
      variables.fields[i]) .map(f, [string(f[4]), 'TakenOver', string(f[0])]) + (variables.conflicts
      + variables.furtherConflicts).map(p, [string(p[2]), 'PartnerSynced', string(p[0])])
    name: causes
  - expression: 'variables.fields.map(f, string(f[4])).distinct().filter(uid, uid
      in variables.losing || !(uid in variables.holding)) .map(uid, uid + (uid in
      variables.losing ? (uid in variables.holding ? ''=Held'' : ''=Superseded'')
      + variables.causes.filter(c, c[0] == uid) .map(c, '','' + uid + ''='' + c[1]
      + '':'' + c[2].find(''^[-A-Za-z0-9_./~]{1,200}$''))[?0].orValue('''') : variables.indexes.all(i,
      variables.fields[i][4] != uid || i in variables.persisted) ? ''=Persisted''
      : ''=Expired''))'
    name: outcomes
  - expression: (variables.kept.map(i, variables.fields[i]) + variables.partners.filter(p,
      p[2] in variables.holding)) .map(l, l.join('\t')).join('\n')
    name: annotation
  - expression: variables.reverted.filter(i, i in variables.kept) .sortBy(i, string(variables.values[0][i].pointer).split('/').map(k,
      string(1000 + size(k)) + k).join('/')).reverse()
    name: restored
  - expression: object.metadata.managedFields.map(e, e.manager == 'argocd-controller'
      && e.operation == 'Apply' && request.options.fieldManager == e.manager && has(e.fieldsV1)).indexOf(true)
    name: entry
  - expression: size(variables.kept) == 0 && variables.entry >= 0 && variables.isDryRun
    name: showsEnd
  - expression: size(variables.kept) > 0 || variables.showsEnd
    name: keepsMarks
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-hold-copies
spec:
  failurePolicy: Ignore
  matchConditions:
  - expression: '[object.metadata.?labels[?''countersign.dev/held'']].all(label, label.hasValue()
      ? label.value() in ['''', string(oldObject.metadata.uid)] : [object, oldObject].exists(o,
      o.metadata.?annotations.orValue({}).exists(k, k == ''countersign.dev/hold''
      || k.startsWith(''countersign.dev/hold-marker.''))))'
    name: has-marks-that-are-not-of-another-object
  - expression: '!( oldObject.metadata.?labels[?''countersign.dev/held''].orValue('''')
      == oldObject.metadata.uid && oldObject.metadata.?annotations[?''countersign.dev/hold''].hasValue()
      && has(request.options.fieldManager) && request.options.fieldManager in [''argocd-controller'',
      ''kustomize-controller'', ''helm-controller''])'
    name: no-sync-of-held-object
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - '*'
      apiVersions:
      - '*'
      operations:
      - UPDATE
      resources:
      - '*'
      scope: Namespaced
  mutations:
  - jsonPatch:
      expression: |-
        (has(object.metadata.annotations) ? [] : [JSONPatch{op: 'add', path: '/metadata/annotations', value: {}}]) + (has(request.dryRun) && request.dryRun ? [] : variables.markers[0].map(k, JSONPatch{op: 'remove', path: '/metadata/annotations/' + jsonpatch.escapeKey(k)}) + [variables.unmarked[0].split(variables.annotationsStart, 2)].map(parts, [variables.isHeld && size(parts) == 2 && (size(variables.markers[1]) > 0 || [object, oldObject].exists(o, o.metadata.?managedFields.orValue([]).exists(e, e.manager == 'argocd-controller' && e.operation == 'Update')))] .map(isMarked, (isMarked ? [JSONPatch{op: 'add', path: '/metadata/annotations/' + jsonpatch.escapeKey(variables.marker), value: ''}] : []) + (variables.lastApplied[0] == '' ? [] : [JSONPatch{op: 'add', path: '/metadata/annotations/kubectl.kubernetes.io~1last-applied-configuration', value: !isMarked || parts[1].startsWith('"' + variables.marker + '"') ? variables.unmarked[0] : parts[0] + variables.annotationsStart + '"' + variables.marker + '":""' + (parts[1].startsWith('}') ? '' : ',') + parts[1]}]))[0])[0]) +
        (variables.isRequest ? [] : [JSONPatch{op: 'add', path: '/metadata/annotations/countersign.dev~1hold', value: variables.kept.join('\n')}] + (variables.isHeld ? [] : [JSONPatch{op: 'remove', path: '/metadata/annotations/countersign.dev~1hold'}] + (object.metadata.?labels[?'countersign.dev/held'].hasValue() ? [JSONPatch{op: 'remove', path: '/metadata/labels/countersign.dev~1held'}] : [])))
    patchType: JSONPatch
  reinvocationPolicy: Never
  variables:
  - expression: request.userInfo.username.startsWith('system:serviceaccount:') &&
      has(request.userInfo.extra) && 'countersign.dev/request' in request.userInfo.extra
    name: isRequest
  - expression: '[object, oldObject].map(o, o.metadata.?labels[?''countersign.dev/held''].orValue('''')
      == oldObject.metadata.uid ? o.metadata.?annotations[?''countersign.dev/hold''].orValue('''').split(''\n'')
      : [])'
    name: lines
  - expression: 'variables.isRequest ? variables.lines[0] : variables.lines[1].filter(l,
      l in variables.lines[0] || size(variables.lines[0]) > 0 && dyn(object).?spec
      != dyn(oldObject).?spec)'
    name: kept
  - expression: variables.kept.exists(l, size(l.split('\t')) == 5)
    name: isHeld
  - expression: '[object, oldObject].map(o, o.metadata.?annotations.orValue({}).filter(k,
      k.startsWith(''countersign.dev/hold-marker.'')))'
    name: markers
  - expression: variables.markers[1][?0].orValue('countersign.dev/hold')
    name: storedMarker
  - expression: 'size(variables.markers[1]) == 0 || variables.isRequest ? ''countersign.dev/hold-marker.''
      + ''0'' + oldObject.metadata.resourceVersion.find(''[0-9]{1,40}'') : variables.storedMarker'
    name: marker
  - expression: '[object, oldObject].map(o, o.metadata.?annotations[?''kubectl.kubernetes.io/last-applied-configuration''].orValue(''''))'
    name: lastApplied
  - expression: '[''"'' + variables.storedMarker + ''":""''].map(member, variables.lastApplied.map(text,
      text.replace(member + '','', '''').replace('','' + member, '''').replace(member,
      '''')))[0]'
    name: unmarked
  - expression: '''"kind":"'' + request.kind.kind + ''","metadata":{"annotations":{'''
    name: annotationsStart
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-defaults
spec:
  policyName: countersign-defaults
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-hold
spec:
  policyName: countersign-hold
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-hold-copies
spec:
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchExpressions:
      - key: countersign.dev/held
        operator: Exists
  policyName: countersign-hold-copies
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-hold-copies-deployments
spec:
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - apps
      apiVersions:
      - v1
      operations:
      - UPDATE
      resources:
      - deployments
      scope: Namespaced
  policyName: countersign-hold-copies
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-chat-links
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - countersign.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      - DELETE
      resources:
      - chatlinks
      - chatlinks/status
      scope: Cluster
  validations:
  - expression: request.operation != 'CREATE' || !request.userInfo.username.startsWith('system:serviceaccount:')
    message: Service accounts cannot be linked to chat accounts.
    reason: Forbidden
  - expression: request.operation != 'CREATE' || object.spec.user == request.userInfo.username
    message: You can link only yourself. Set spec.user to your own user name.
    reason: Forbidden
  - expression: request.operation != 'CREATE' || !has(object.spec.groups) || object.spec.groups.all(g,
      g in request.userInfo.groups)
    message: A link can have only your own groups. List only groups that kubectl auth
      whoami shows.
    reason: Forbidden
  - expression: '!has(request.subResource) || request.subResource != ''status'' ||
      authorizer.group(''countersign.dev'').resource(''chatlinks'').subresource(''status'').check(''operate'').allowed()'
    message: Only the relay sets the chat account of a link. Send the code to the
      bot.
    reason: Forbidden
  - expression: request.operation != 'DELETE' || oldObject.spec.user == request.userInfo.username
      || authorizer.group('countersign.dev').resource('chatlinks').check('revoke').allowed()
    message: Deleting the link of another user requires the revoke verb on chatlinks.
    reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-deletion
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - countersign.dev
      apiVersions:
      - v1alpha1
      operations:
      - DELETE
      resources:
      - approvalrequests
      scope: Namespaced
  validations:
  - expression: dyn(variables).isTemporary || !dyn(variables).isOperator
    message: The operator can delete only finished dry runs, and requests that it
      has rejected for a password.
    reason: Forbidden
  - expression: '!(dyn(variables).phase in [''Approved'', ''Executing'']) || has(namespaceObject.metadata.deletionTimestamp)
      || authorizer.group(''countersign.dev'').resource(''approvalrequests'').subresource(''status'')
      .namespace(oldObject.metadata.namespace).name(oldObject.metadata.name).check(''operate'').allowed()'
    messageExpression: '''This request is '' + dyn(variables).phase + '' and cannot
      be deleted until it has finished. '' + ''If the operator was removed, a user
      with the operate verb on approvalrequests/status can delete it.'''
    reason: Forbidden
  variables:
  - expression: 'has(oldObject.status) && has(oldObject.status.phase) ? oldObject.status.phase
      : ''Pending'''
    name: phase
  - expression: request.userInfo.username.startsWith('system:serviceaccount:') &&
      authorizer.group('countersign.dev').resource('approvalrequests').subresource('status')
      .namespace(oldObject.metadata.namespace).name(oldObject.metadata.name).check('operate').allowed()
      && !authorizer.group('countersign.dev').resource('approvalrequests') .namespace(oldObject.metadata.namespace).name(oldObject.metadata.name).check('*').allowed()
    name: isOperator
  - expression: 'oldObject.?status.?temporary.hasValue() && oldObject.status.?conditions.orValue([]).exists(c,
      c.type == ''Ready'') && (oldObject.spec.?dryRun.orValue(false) ? dyn(variables).phase
      in [''Succeeded'', ''Failed'', ''Denied'', ''Expired'', ''Cancelled''] : dyn(variables).phase
      == ''Failed'' && !has(oldObject.status.plan))'
    name: isTemporary
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-hints
spec:
  failurePolicy: Ignore
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - countersign.dev
      apiVersions:
      - v1alpha1
      operations:
      - UPDATE
      resources:
      - approvalrequests
      scope: Namespaced
  validations:
  - expression: dyn(variables).own.all(s, !has(s.plan) || s.plan == dyn(variables).digest)
    messageExpression: '''Your approval is for a different plan, so it does not count.
      To renew it, '' + ''review status.plan and add this to your entry: plan: ''
      + dyn(variables).digest'
  - expression: dyn(variables).own.all(s, has(s.plan)) || dyn(variables).digest ==
      ''
    messageExpression: '''Your approval has no plan digest, so it does not count if
      one is required, as for high risk. Add '' + ''this to your entry: plan: '' +
      dyn(variables).digest'
  - expression: dyn(variables).own.all(s, has(s.groups)) || dyn(variables).groups.size()
      == 0
    messageExpression: '''Your approval lists no groups, so it does not count for
      any group. Add the groups that policies require to '' + ''your entry, for example:
      groups: ['' + dyn(variables).groups[0] + ''].'''
  - expression: dyn(variables).missing.size() == 0 || oldObject.spec.?signatures.orValue([]).exists(s,
      s.signer == request.userInfo.username) || dyn(variables).own.all(s, s.?decision.orValue('')
      == 'Deny' || s.?breakGlass.orValue(false) || dyn(variables).missing.exists(m,
      !has(m.policy) || s.signer in m.?users.orValue([]) || m.?groups.orValue([]).exists(g,
      g in dyn(variables).groups)) || oldObject.status.?blocks.orValue([]).exists(b,
      b.?overrideGroups.orValue([]).exists(g, g in dyn(variables).groups)))
    message: Your approval is not one of those that the request needs. See status.missingSignatures.
  variables:
  - expression: 'has(oldObject.status) && has(oldObject.status.plan) ? oldObject.status.plan.digest
      : '''''
    name: digest
  - expression: 'has(object.spec.signatures) ? object.spec.signatures.filter(s, s.signer
      == request.userInfo.username && !has(s.recordedBy)) : []'
    name: own
  - expression: request.userInfo.?groups.orValue([]).filter(g, g != 'system:authenticated'
      && g in oldObject.?status.?policyGroups.orValue([g]))
    name: groups
  - expression: oldObject.?status.?missingSignatures.orValue([])
    name: missing
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-hold-end
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: '[''holdEnded'', ''holdEndedBy''].exists(f, oldObject == null ? f
      in dyn(object.spec) : dyn(object.spec)[?f] != dyn(oldObject.spec)[?f])'
    name: changes-the-end-of-a-hold
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - countersign.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      resources:
      - approvalrequests
      scope: Namespaced
  validations:
  - expression: bool(dyn(variables).isHeld)
    message: This request has no hold that can be ended, so spec.holdEnded and spec.holdEndedBy
      cannot be changed.
  - expression: has(object.spec.holdEnded) && has(object.spec.holdEndedBy) && object.spec.holdEndedBy
      == dyn(variables).caller
    messageExpression: '''To end a hold, set spec.holdEnded to true and spec.holdEndedBy
      to your own user name, '' + dyn(variables).caller + ''.'''
    reason: Forbidden
  - expression: '!dyn(variables).isHeld || has(object.spec.requestedBy) && object.spec.requestedBy
      == dyn(variables).caller || has(object.spec.submittedBy) && object.spec.submittedBy
      == dyn(variables).caller || authorizer.group(''countersign.dev'').resource(''approvalrequests'').subresource(oldObject.status.riskLevel)
      .namespace(object.metadata.namespace).name(object.metadata.name).check(''approve'').allowed()'
    message: Only the requester and users who can approve this request can end its
      hold.
    reason: Forbidden
  variables:
  - expression: request.userInfo.username
    name: caller
  - expression: 'oldObject != null && !has(oldObject.spec.holdEnded) && has(oldObject.status)
      && (has(oldObject.status.hold) ? oldObject.status.hold.state == ''Held'' : has(oldObject.spec.hold)
      && has(oldObject.status.progress))'
    name: isHeld
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-hold-marks
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: '!(request.userInfo.username.startsWith(''system:serviceaccount:'')
      && has(request.userInfo.extra) && ''countersign.dev/request'' in request.userInfo.extra)'
    name: no-approved-request
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchExpressions:
      - key: countersign.dev/held
        operator: Exists
    resourceRules:
    - apiGroups:
      - '*'
      apiVersions:
      - '*'
      operations:
      - UPDATE
      resources:
      - '*/*'
      scope: Namespaced
  validations:
  - expression: dyn(variables).lines[0].all(l, l == '' || l in dyn(variables).lines[1])
    message: Only an approved request can start or change a hold. Leave the annotation
      countersign.dev/hold unchanged, or end the hold first with kubectl countersign
      release.
    reason: Forbidden
  variables:
  - expression: '[object, oldObject].map(o, o.metadata.?labels[?''countersign.dev/held''].orValue('''')
      == oldObject.metadata.uid ? o.metadata.?annotations[?''countersign.dev/hold''].orValue('''').split(''\n'')
      : [])'
    name: lines
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-incident-links
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - countersign.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      resources:
      - approvalrequests
      scope: Namespaced
  validations:
  - expression: '!dyn(variables).elsewhere || dyn(variables).mayUpdate && dyn(variables).mayGet'
    messageExpression: '''Linking a request to incident '' + object.spec.incident
      + '' requires the get and update verbs on it, and '' + request.userInfo.username
      + '' does not have both. Ask for the role countersign-proposer in namespace
      '' + dyn(variables).parts[0] + '', or propose without the incident.'''
    reason: Forbidden
  variables:
  - expression: has(object.spec.incident) && object.spec.incident.matches('^[a-z0-9-]+/[A-Za-z0-9.-]+$')
      && !object.spec.incident.startsWith(object.metadata.namespace + '/')
    name: elsewhere
  - expression: object.spec.incident.lowerAscii().split('/')
    name: parts
  - expression: authorizer.group('countersign.dev').resource('incidents') .namespace(dyn(variables).parts[0]).name(dyn(variables).parts[1]).check('get').allowed()
    name: mayGet
  - expression: authorizer.group('countersign.dev').resource('incidents') .namespace(dyn(variables).parts[0]).name(dyn(variables).parts[1]).check('update').allowed()
    name: mayUpdate
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-incidents
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - countersign.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      resources:
      - incidents
      scope: Namespaced
  validations:
  - expression: '!dyn(variables).judges || dyn(variables).mayJudge'
    messageExpression: '''Setting spec.effectivenessScore, spec.learningNotes or spec.closed
      requires the judge verb on '' + ''incidents, which '' + request.userInfo.username
      + '' does not have in namespace '' + object.metadata.namespace + ''. Leave these
      fields unchanged.'''
    reason: Forbidden
  - expression: dyn(variables).owners == dyn(variables).ownersBefore || dyn(variables).mayDelete
    messageExpression: '''An incident is deleted together with its owners, so changing
      metadata.ownerReferences '' + ''requires the delete verb on incidents, which
      '' + request.userInfo.username + '' does not have.'''
    reason: Forbidden
  variables:
  - expression: '(has(object.spec.effectivenessScore) ? object.spec.effectivenessScore
      : 0) != (oldObject != null && has(oldObject.spec.effectivenessScore) ? oldObject.spec.effectivenessScore
      : 0) || (has(object.spec.learningNotes) ? object.spec.learningNotes : '''')
      != (oldObject != null && has(oldObject.spec.learningNotes) ? oldObject.spec.learningNotes
      : '''') || (has(object.spec.closed) && object.spec.closed) != (oldObject !=
      null && has(oldObject.spec.closed) && oldObject.spec.closed)'
    name: judges
  - expression: 'has(object.metadata.ownerReferences) ? object.metadata.ownerReferences
      : []'
    name: owners
  - expression: 'oldObject != null && has(oldObject.metadata.ownerReferences) ? oldObject.metadata.ownerReferences
      : []'
    name: ownersBefore
  - expression: authorizer.group('countersign.dev').resource('incidents') .namespace(object.metadata.namespace).name(object.metadata.name).check('judge').allowed()
    name: mayJudge
  - expression: authorizer.group('countersign.dev').resource('incidents') .namespace(object.metadata.namespace).name(object.metadata.name).check('delete').allowed()
    name: mayDelete
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-keeping
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: 'oldObject == null ? object.spec.?keep.orValue(false) && !object.spec.?cancelled.orValue(false)
      : object.spec.?keep.orValue(false) != oldObject.spec.?keep.orValue(false)'
    name: changes-keep
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - countersign.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      resources:
      - approvalrequests
      scope: Namespaced
  validations:
  - expression: oldObject != null && object.spec.?keep.orValue(false) && object.spec.?cancelled.orValue(false)
      && (!oldObject.spec.?cancelled.orValue(false) || oldObject.?status.?phase.orValue('')
      in ['Approved', 'Executing'])
    message: spec.keep can be set only with spec.cancelled, or after it while the
      request runs. It cannot be changed.
    reason: Forbidden
  - expression: '!object.spec.?rollBack.orValue(false) || oldObject != null && oldObject.spec.?rollBack.orValue(false)'
    message: spec.keep and spec.rollBack cannot be combined.
    reason: Forbidden
  - expression: '!(dyn(variables).caller in [object.spec.?requestedBy.orValue(''''),
      object.spec.?submittedBy.orValue('''')])'
    messageExpression: dyn(variables).caller + ' proposed this request and cannot
      turn off its checks. Ask an approver to keep it.'
    reason: Forbidden
  - expression: dyn(variables).caller != object.spec.?author.orValue('')
    messageExpression: dyn(variables).caller + ' is the author of this request and
      cannot turn off its checks. Ask another approver.'
    reason: Forbidden
  - expression: has(request.userInfo.uid) || !dyn(variables).caller.startsWith('system:serviceaccount:')
    message: Agents cannot turn off the checks of a request. Ask an approver to keep
      it.
    reason: Forbidden
  - expression: authorizer.group('countersign.dev').resource('approvalrequests').subresource(dyn(variables).risk)
      .namespace(object.metadata.namespace).name(object.metadata.name).check('approve').allowed()
    messageExpression: '''Keeping this change requires the role countersign-approver-''
      + dyn(variables).risk + '' in namespace '' + object.metadata.namespace + '',
      which '' + dyn(variables).caller + '' does not have.'''
    reason: Forbidden
  - expression: object.spec.?cancelledBy.orValue('') == dyn(variables).caller
    messageExpression: '''spec.keep requires your name. Add "cancelledBy: '' + dyn(variables).caller
      + ''".'''
    reason: Forbidden
  variables:
  - expression: request.userInfo.username
    name: caller
  - expression: 'oldObject == null ? ''critical'' : oldObject.?status.?riskLevel.orValue(''critical'')'
    name: risk
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-passwords
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: '!object.metadata.?annotations[?''countersign.dev/original''].hasValue()'
    name: is-no-copy
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - countersign.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      resources:
      - approvalrequests
      scope: Namespaced
  validations:
  - expression: '!dyn(variables).hasSecretManifest && !dyn(variables).hasSecretCommand
      && !dyn(variables).hasSecretPatch'
    message: Secrets cannot be proposed, because anyone who can read requests would
      see their values. Propose a SealedSecret or ExternalSecret instead (docs/guides/secrets.md).
  - expression: '!dyn(variables).text.matches("-----BEGIN [A-Z ]*PRIVATE KEY-----(?:\\s|\\\\n)+[A-Za-z0-9+/]{40}")'
    message: The request contains a private key, which anyone who can read requests
      would see. Keep it in a Secret.
  - expression: dyn(variables).isOverruled || !dyn(variables).hasToken
    message: The request seems to contain a password or token, which anyone who can
      read requests would see. Read it from a Secret instead, for example through
      an environment variable. If it is no password, list the name of its field or
      variable in spec.notPasswords.
  - expression: dyn(variables).isOverruled || !dyn(variables).hasNamedPassword &&
      !dyn(variables).text.matches("://[\\w.-]{1,64}:[A-Za-z][\\w.+-]{7,200}@")
    message: The request seems to contain a password or token, which anyone who can
      read requests would see. Read it from a Secret instead, for example through
      an environment variable. If it is no password, list the name of its field or
      variable in spec.notPasswords.
  variables:
  - expression: '[dyn(object.spec)] + dyn(object.spec).?steps.orValue([])'
    name: steps
  - expression: dyn(variables).steps.filter(s, has(s.operation)).map(s, s.operation)
    name: operations
  - expression: dyn(variables).steps.map(s, s.?action.orValue(''))
    name: actions
  - expression: dyn(variables).operations.map(o, o.?apply.?manifest.orValue(''))
    name: manifests
  - expression: dyn(variables).operations.map(o, o.?patch.?patch.orValue(''))
    name: patches
  - expression: dyn(variables).operations.map(o, o.?setEnv.?set.orValue({})).map(m,
      m.map(k, k + '=' + m[k]).join('\n'))
    name: settings
  - expression: dyn(variables).operations.map(o, o.?exec.?command.orValue([]).join('
      '))
    name: commands
  - expression: ([object.spec.?description.orValue('')] + dyn(variables).actions +
      dyn(variables).settings + dyn(variables).commands + dyn(variables).patches +
      dyn(variables).manifests).join('\n---\n')
    name: whole
  - expression: 'dyn(variables).whole.size() > 65536 ? dyn(variables).whole.substring(0,
      65536) : dyn(variables).whole'
    name: text
  - expression: object.spec.?notPasswords.orValue([]).size() > 0
    name: isOverruled
  - expression: 'dyn(variables).text.contains(''Secret'') && dyn(variables).text.split(''\n---'').exists(d,
      d.matches("(?m:^kind: [\"'']?Secret[\"'']?\\r?$)|^\\s*\\{[^{}]*(?:\"data\":
      ?\\{[^{}]*\\},\\s*)?\"?\\bkind\"?: ?\"?Secret\\b") && d.matches("(?:^|[\\s{,''])\"?(?:data|stringData)\"?:\\s*\\{?\\s*[\"'']?[\\w.-]+[\"'']?:
      ?[\"'']?[^\\s\"'',}]") && !d.matches("\\bnull\\b|: ?~"))'
    name: hasSecretManifest
  - expression: 'dyn(variables).actions.exists(a, a.matches("\\bcreate +secret .*--(?:from-literal|docker-password)\\b")
      || !a.trim().contains(''\n'') && a.matches("\\bpatch +secrets?[ /]") && a.matches("(?:^|[\\s{,''])\"?(?:data|stringData)\"?:\\s*\\{?\\s*[\"'']?[\\w.-]+[\"'']?:
      ?[\"'']?[^\\s\"'',}]") && !a.matches("\\bnull\\b|: ?~"))'
    name: hasSecretCommand
  - expression: 'dyn(variables).operations.map(o, o.?target.?kind.orValue('''') ==
      ''Secret'' ? o.?patch.?patch.orValue('''') : '''') .exists(p, p.size() < 16384
      && p.matches("(?:^|[\\s{,''])\"?(?:data|stringData)\"?:\\s*\\{?\\s*[\"'']?[\\w.-]+[\"'']?:
      ?[\"'']?[^\\s\"'',}]") && !p.matches("\\bnull\\b|: ?~"))'
    name: hasSecretPatch
  - expression: dyn(variables).text.matches("\\b([rs]k_(live|test)|whsec|github_pat)_\\w{20}|\\b(gh[oprsu]_|npm_|hf_|sk-)[^\\W_]{32}|\\bsk-(ant|proj|svcacct|admin)-[\\w-]{40}|\\b(gl(pat|dt|rt|ptt)-|xox[abeprs]-\\d|xapp-\\d|GOCSPX-)[\\w-]{20}|\\bAIza[\\w-]{35}|\\bA[KS]IA[A-Z\\d]{16}\\b|\\bSG\\.[\\w-]{22}\\.[\\w-]{43}|\\beyJ[\\w-]{8,250}\\.eyJ|hooks\\.slack\\.com/\\w+/T[\\w/]{30}|discord(app)?\\.com/api/webhooks/\\d+/[\\w-]{40}|/IncomingWebhook/\\w{32}|\\bsig=[\\w%-]{40}")
    name: hasToken
  - expression: 'dyn(variables).text.matches("(?i)(?:passw(?:or)?d|passphrase|token|(?:access|api|secret)[-_]?key)(?:=|[\"'']?,?\\s+\"?value\"?:
      ?|\",\"value\":)[\"'']?[A-Za-z0-9][\\w+-]{5,38}(?:[\\s\"'',}]|$)") && !dyn(variables).text.matches("(?i)(?:passw(?:or)?d|passphrase|token|(?:access|api|secret)[-_]?key)(?:=|[\"'']?,?\\s+\"?value\"?:
      ?|\",\"value\":)[\"'']?(?:(?:true|false|yes|no|none|null|required|\\d{1,5})|\\d+)\\b")'
    name: hasNamedPassword
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-playbooks
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - countersign.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      resources:
      - playbooks
      scope: Namespaced
  validations:
  - expression: '!dyn(variables).approves || dyn(variables).mayApprove'
    messageExpression: '''Approving a playbook requires the approve verb on playbooks,
      which '' + request.userInfo.username + '' does not have in namespace '' + object.metadata.namespace
      + ''. Leave spec.state at Draft.'''
    reason: Forbidden
  - expression: '!dyn(variables).changesWhatWasDecided || dyn(variables).mayApprove'
    messageExpression: '''This playbook is '' + dyn(variables).stateBefore + ''. Changing
      it requires the approve verb on playbooks, '' + ''which '' + request.userInfo.username
      + '' does not have in namespace '' + object.metadata.namespace + ''. Create
      a new draft instead.'''
    reason: Forbidden
  - expression: dyn(variables).owners == dyn(variables).ownersBefore || dyn(variables).mayDelete
    messageExpression: '''A playbook is deleted together with its owners, so changing
      metadata.ownerReferences '' + ''requires the delete verb on playbooks, which
      '' + request.userInfo.username + '' does not have.'''
    reason: Forbidden
  variables:
  - expression: 'has(object.spec.state) ? object.spec.state : ''Draft'''
    name: state
  - expression: 'oldObject != null && has(oldObject.spec.state) ? oldObject.spec.state
      : ''Draft'''
    name: stateBefore
  - expression: dyn(variables).state == 'Approved' && dyn(variables).stateBefore !=
      'Approved'
    name: approves
  - expression: 'dyn(variables).stateBefore != ''Draft'' && (dyn(variables).state
      != dyn(variables).stateBefore || (has(object.spec.title) ? object.spec.title
      : '''') != (has(oldObject.spec.title) ? oldObject.spec.title : '''') || (has(object.spec.description)
      ? object.spec.description : '''') != (has(oldObject.spec.description) ? oldObject.spec.description
      : '''') || (has(object.spec.category) ? object.spec.category : '''') != (has(oldObject.spec.category)
      ? oldObject.spec.category : '''') || has(object.spec.symptoms) != has(oldObject.spec.symptoms)
      || has(object.spec.symptoms) && object.spec.symptoms != oldObject.spec.symptoms)'
    name: changesWhatWasDecided
  - expression: 'has(object.metadata.ownerReferences) ? object.metadata.ownerReferences
      : []'
    name: owners
  - expression: 'oldObject != null && has(oldObject.metadata.ownerReferences) ? oldObject.metadata.ownerReferences
      : []'
    name: ownersBefore
  - expression: authorizer.group('countersign.dev').resource('playbooks') .namespace(object.metadata.namespace).name(object.metadata.name).check('approve').allowed()
    name: mayApprove
  - expression: authorizer.group('countersign.dev').resource('playbooks') .namespace(object.metadata.namespace).name(object.metadata.name).check('delete').allowed()
    name: mayDelete
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-policies
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - countersign.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      resources:
      - approvalpolicies
      scope: Cluster
  validations:
  - expression: '!has(object.spec.require.autoApprove) || dyn(variables).operations
      || dyn(variables).requesters || object.spec.require.autoApprove.?operations.orValue([]).size()
      > 0 || has(object.spec.require.autoApprove.requesters)'
    messageExpression: '''Everything that this policy matches is approved automatically,
      up to '' + object.spec.require.autoApprove.riskAtMost + '' risk and for any
      requester. To limit that, add '' + ''operations or requesters to autoApprove.'''
  - expression: '!dyn(variables).matchesEverything || !has(object.spec.require.deny)'
    message: This policy denies every request in the cluster. To limit that, add conditions
      to match.
  - expression: '!dyn(variables).matchesEverything || !object.spec.require.?suspend.orValue(false)'
    message: This policy stops every request in the cluster until suspend is false.
      To limit that, add conditions to match.
  - expression: dyn(variables).named.all(t, dyn(variables).named.filter(o, o.users.all(u,
      u in t.users)).map(o, o.count).sum() <= t.users.size())
    message: 'This policy cannot be satisfied: `from` requires more approvals than
      it lists users. Each approval counts toward only one threshold.'
  - expression: bool(dyn(variables).everyTimeZoneExists)
    message: A time zone does not exist.
  variables:
  - expression: object.spec.?match.?operations.orValue([]).size() > 0
    name: operations
  - expression: object.spec.?match.?requesters.hasValue()
    name: requesters
  - expression: '!dyn(variables).operations && !dyn(variables).requesters && object.spec.?match.?targetKinds.orValue([]).size()
      == 0 && object.spec.?match.?targetNames.orValue([]).size() == 0 && object.spec.?match.?riskLevels.orValue([]).size()
      == 0 && object.spec.?match.?namespaceSelector.?matchLabels.orValue({}).size()
      == 0 && object.spec.?match.?namespaceSelector.?matchExpressions.orValue([]).size()
      == 0'
    name: matchesEverything
  - expression: object.spec.require.?from.orValue([]).filter(t, t.?groups.orValue([]).size()
      == 0)
    name: named
  - expression: (object.spec.require.?freezeWindows.orValue([]).map(w, w.?timeZone.orValue('UTC'))
      + object.spec.require.?autoApprove.?during.orValue([]).map(w, w.?timeZone.orValue('UTC')))
      .all(zone, timestamp('2026-01-01T00:00:00Z').getHours(zone) >= 0)
    name: everyTimeZoneExists
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-protection
spec:
  auditAnnotations:
  - key: shell
    valueExpression: 'dyn(variables).isShell ? string(request.name) : '''''
  failurePolicy: Fail
  matchConditions:
  - expression: '!(request.userInfo.username.startsWith(''system:serviceaccount:'')
      && has(request.userInfo.extra) && ''countersign.dev/request'' in request.userInfo.extra)'
    name: no-approved-request
  - expression: '!request.userInfo.username.startsWith(''system:serviceaccount:kube-system:'')
      && (!request.userInfo.username.startsWith(''system:'') || request.userInfo.username.startsWith(''system:serviceaccount:'')
      || request.userInfo.username in [''system:admin'', ''system:anonymous''])'
    name: not-kubernetes-itself
  - expression: '!(request.userInfo.username in [''aksService'', ''hcpService'', ''acsService'',
      ''k3s-cloud-controller-manager'', ''rke2-cloud-controller-manager'']) && !request.userInfo.username.startsWith(''eks:'')'
    name: not-the-provider
  - expression: 'request.resource.group != ''countersign.dev'' || request.resource.resource
      == ''approvalrequests'' && request.operation != ''DELETE'' && request.userInfo.username.startsWith(''system:serviceaccount:''
      + request.namespace + '':'') && !(has(request.userInfo.extra) && ''authentication.kubernetes.io/pod-name''
      in request.userInfo.extra) && (has(request.subResource) && request.subResource
      == ''status'' || object.spec.?signatures.orValue([]).filter(s, has(s.recordedBy))
      != (oldObject == null ? [] : oldObject.spec.?signatures.orValue([]).filter(s,
      has(s.recordedBy))))'
    name: not-countersigns-own
  matchConstraints:
    excludeResourceRules:
    - apiGroups:
      - ""
      - events.k8s.io
      apiVersions:
      - '*'
      operations:
      - '*'
      resources:
      - events
      scope: Namespaced
    - apiGroups:
      - authorization.k8s.io
      apiVersions:
      - '*'
      operations:
      - '*'
      resources:
      - localsubjectaccessreviews
      scope: Namespaced
    matchPolicy: Equivalent
    namespaceSelector:
      matchExpressions:
      - key: countersign.dev/protection
        operator: Exists
      - key: kubernetes.io/metadata.name
        operator: NotIn
        values:
        - kube-system
        - countersign-system
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - '*'
      apiVersions:
      - '*'
      operations:
      - CREATE
      - UPDATE
      - DELETE
      resources:
      - '*/*'
      scope: Namespaced
    - apiGroups:
      - ""
      apiVersions:
      - '*'
      operations:
      - CONNECT
      resources:
      - pods/exec
      - pods/attach
      scope: Namespaced
  validations:
  - expression: dyn(variables).isWriter || dyn(variables).isDryRun || dyn(variables).reportsStatus
      || dyn(variables).electsLeader || dyn(variables).annotatesPod || dyn(variables).opensShell
      || dyn(variables).changesNothing || dyn(variables).finishesDeletion || dyn(variables).drains
      || dyn(variables).requestsToken && dyn(variables).isPod || dyn(variables).changesOwnAccount
      && request.operation == 'DELETE' || dyn(variables).setsUp && dyn(variables).mayProtect
    message: 'Changes in this namespace need an approval. Propose them: kubectl countersign
      propose ''YOUR COMMAND'''
    messageExpression: 'dyn(variables).isWriter ? '''' : request.resource.group ==
      ''countersign.dev'' ? ''Service accounts of the protected namespace '' + request.namespace
      + '' can record signatures or write the '' + ''status of a request only with
      a token that is bound to a pod. Use an account of another namespace.'' : ''Changes
      in namespace '' + request.namespace + '' need an approval. '' + (dyn(variables).setsUp
      ? "Countersign''s service accounts, its role bindings and tokens are exempt
      for users with " + ''the protect verb on the namespace.'' : dyn(variables).subresource
      == ''ephemeralcontainers'' ? ''A debug container cannot be proposed. Propose
      a pod with your tool instead (docs/guides/everyday.md).'' : dyn(variables).subresource
      == ''status'' && size(dyn(variables).rolloutVerb) == 0 ? ''A status cannot be
      proposed. If a controller writes it, name the controller as a writer (docs/guides/protection.md).''
      : dyn(variables).resource == ''pods/exec'' && dyn(variables).command != ''''
      ? ''Use: '' + dyn(variables).command.replace('' -- '', dyn(variables).inCluster
      + '' -- '', 1) : dyn(variables).resource in [''pods/attach'', ''pods/exec'']
      ? ''To run one command, use: kubectl countersign exec POD'' + dyn(variables).inCluster
      + '' -- COMMAND. A shell or kubectl cp requires the role '' + ''countersign-shell,
      and does not work for administrators or in the pods of Helm (docs/guides/everyday.md).''
      : dyn(variables).command != '''' ? "Propose it: kubectl countersign propose
      ''" + dyn(variables).command + "''" + dyn(variables).inCluster : request.resource.resource
      == ''secrets'' && request.operation != ''DELETE'' ? ''A Secret cannot be proposed,
      because its values would be in the request. Propose a SealedSecret or ExternalSecret
      (docs/guides/secrets.md). For Helm, see docs/guides/everyday.md.'' : "Propose
      your command: kubectl countersign propose ''YOUR COMMAND''" + dyn(variables).inCluster
      + ''. For a complete manifest, run: kubectl countersign propose -f FILE'' +
      dyn(variables).inCluster)'
    reason: Forbidden
  variables:
  - expression: 'request.userInfo.username.matches(''^system:serviceaccount:[^:]+:[^:]+$'')
      ? request.userInfo.username.split('':'')[2] : '''''
    name: accountNamespace
  - expression: dyn(variables).accountNamespace != '' && has(request.userInfo.extra)
      && 'authentication.kubernetes.io/pod-name' in request.userInfo.extra
    name: isPod
  - expression: '!(dyn(variables).accountNamespace in ['''', request.namespace])'
    name: isOutsideAccount
  - expression: namespaceObject.metadata.?annotations[?'countersign.dev/writers'].orValue('').split(',').map(w,
      w.trim())
    name: writers
  - expression: 'dyn(variables).writers.exists(w, w.startsWith(''user:'') ? w == ''user:''
      + request.userInfo.username : w.startsWith(''namespace:'') ? dyn(variables).accountNamespace
      != '''' && w == ''namespace:'' + dyn(variables).accountNamespace : dyn(variables).isPod
      && ''system:serviceaccount:'' + w.replace(''/'', '':'') == request.userInfo.username)'
    name: isWriter
  - expression: (dyn(variables).accountNamespace == '' || dyn(variables).isPod ||
      dyn(variables).isOutsideAccount && has(request.userInfo.uid)) && authorizer.group('').resource('namespaces').namespace(request.namespace).name(request.namespace)
      .check('protect').allowed()
    name: mayProtect
  - expression: authorizer.group('').resource('nodes').check('patch').allowed() ||
      authorizer.group('').resource('nodes').check('update').allowed()
    name: mayChangeNodes
  - expression: dyn(variables).accountNamespace != '' && (request.userInfo.username.endsWith(':countersign-executor')
      || authorizer.serviceAccount('countersign-system', 'countersign-operator').group('').resource('serviceaccounts')
      .namespace(dyn(variables).accountNamespace).name(request.userInfo.username.split(':')[3])
      .check('impersonate').allowed())
    name: isExecutor
  - expression: 'has(request.subResource) ? request.subResource : '''''
    name: subresource
  - expression: 'request.resource.resource + (request.resource.group == '''' ? ''''
      : ''.'' + request.resource.group) + (dyn(variables).subresource == '''' ? ''''
      : ''/'' + dyn(variables).subresource)'
    name: resource
  - expression: request.operation == 'UPDATE' && dyn(variables).subresource == ''
    name: updates
  - expression: object.filter(k, k != 'metadata' && object[?k] != oldObject[?k]) +
      oldObject.filter(k, !(k in object))
    name: changedFields
  - expression: (object.metadata.filter(k, object.metadata[?k] != oldObject.metadata[?k])
      + oldObject.metadata.filter(k, !(k in object.metadata))).filter(k, !(k in ['generation',
      'managedFields']))
    name: changedMetadata
  - expression: object.metadata.?annotations.orValue({}).filter(k, object.metadata.annotations[?k]
      != oldObject.metadata.?annotations[?k]) + oldObject.metadata.?annotations.orValue({}).filter(k,
      !object.metadata.?annotations[?k].hasValue())
    name: changedAnnotations
  - expression: has(request.dryRun) && request.dryRun && dyn(variables).subresource
      in ['', 'scale']
    name: isDryRun
  - expression: request.operation == 'UPDATE' && dyn(variables).subresource in ['',
      'scale', 'status'] && object == oldObject
    name: changesNothing
  - expression: request.operation == 'UPDATE' && dyn(variables).subresource == 'status'
      && !(request.resource.group == 'argoproj.io' && request.resource.resource in
      ['rollouts', 'analysisruns', 'experiments'])
    name: isStatus
  - expression: dyn(variables).isStatus && dyn(variables).isPod && dyn(variables).changedMetadata.all(k,
      k == 'annotations') && dyn(variables).changedAnnotations.all(k, dyn(variables).resource
      == 'pods/status' || dyn(variables).resource == 'services/status' && (k.startsWith('metallb.io/')
      || k.startsWith('metallb.universe.tf/')) || dyn(variables).resource == 'persistentvolumeclaims/status'
      && k.startsWith('volume.kubernetes.io/'))
    name: reportsStatus
  - expression: dyn(variables).isStatus && dyn(variables).resource == 'pods/status'
      && dyn(variables).isOutsideAccount && size(dyn(variables).changedFields) ==
      0 && dyn(variables).changedMetadata.all(k, k == 'annotations')
    name: annotatesPod
  - expression: dyn(variables).resource == 'leases.coordination.k8s.io' && dyn(variables).isPod
    name: electsLeader
  - expression: dyn(variables).updates && (has(namespaceObject.metadata.deletionTimestamp)
      || dyn(variables).isPod && has(oldObject.metadata.deletionTimestamp)) && size(dyn(variables).changedFields)
      == 0 && dyn(variables).changedMetadata == ['finalizers'] && object.metadata.?finalizers.orValue([]).all(f,
      f in oldObject.metadata.?finalizers.orValue([]))
    name: finishesDeletion
  - expression: dyn(variables).resource == 'pods/eviction' && (dyn(variables).accountNamespace
      != request.namespace || dyn(variables).isPod) && dyn(variables).mayChangeNodes
      && !dyn(variables).isExecutor
    name: drains
  - expression: dyn(variables).resource == 'serviceaccounts/token' && object.spec.?boundObjectRef.?kind.orValue('')
      != 'Pod'
    name: requestsToken
  - expression: dyn(variables).resource == 'pods/exec' && !request.userInfo.username.startsWith('system:serviceaccount:')
    name: isShell
  - expression: dyn(variables).isShell && !request.name.startsWith('countersign-helm-')
      && authorizer.group('').resource('pods').subresource('exec').namespace(request.namespace).name(request.name)
      .check('open').allowed() && !authorizer.group('').resource('pods').subresource('exec').namespace(request.namespace).name(request.name)
      .check('*').allowed()
    name: opensShell
  - expression: dyn(variables).resource == 'serviceaccounts' && [object, oldObject].all(o,
      o == null || o.metadata.name in ['countersign-executor', 'countersign-responder']
      || o.metadata.?annotations[?'countersign.dev/operations'].hasValue() || o.metadata.?labels[?'app.kubernetes.io/name'].orValue('')
      == 'countersign')
    name: changesOwnAccount
  - expression: 'dyn(variables).resource != ''rolebindings.rbac.authorization.k8s.io''
      ? '''' : [object, oldObject].filter(o, o != null).map(o, o.roleRef.kind == ''ClusterRole''
      ? o.roleRef.name : '''')[0]'
    name: role
  - expression: dyn(variables).role.matches('^(view|countersign-(approver-(low|medium|high|critical)|break-glass(-own)?|proposer|'
      + 'viewer|gitops-signer|incident-judge|incident-reporter|playbook-approver|shell|port-forward))$')
      || dyn(variables).role.startsWith('countersign-') && (object == null || object.?subjects.orValue([]).all(s,
      s.kind == 'ServiceAccount' && s.?namespace.orValue(request.namespace) == request.namespace))
    name: changesOwnBinding
  - expression: object != null && [ ['^countersign-relay-(low|medium)$', 'countersign-relay'],
      ['^countersign-server-callers(:.+)?$', 'countersign-server']].exists(pair, dyn(variables).role.matches(pair[0])
      && object.?subjects.orValue([]).all(s, s.kind == 'ServiceAccount' && s.?namespace.orValue('')
      == 'countersign-system' && s.name == pair[1]))
    name: bindsOwnComponent
  - expression: dyn(variables).requestsToken || dyn(variables).changesOwnAccount ||
      dyn(variables).changesOwnBinding || dyn(variables).bindsOwnComponent
    name: setsUp
  - expression: 'has(request.name) ? request.name : '''''
    name: name
  - expression: '[request.resource.resource + (request.resource.group in ['''', ''apps'',
      ''autoscaling'', ''batch'', ''networking.k8s.io'', ''policy''] ? '''' : ''.''
      + request.resource.group) + ''/'' + dyn(variables).name, ''-n'', string(request.namespace)]'
    name: target
  - expression: '!dyn(variables).updates ? [] : dyn(variables).changedMetadata.filter(k,
      k != ''annotations'' || dyn(variables).changedAnnotations != [''deprecated.daemonset.template.generation'']).map(k,
      ''metadata.'' + k) + (request.resource.group == ''apps'' && dyn(variables).changedFields
      == [''spec''] ? (object.spec.filter(k, object.spec[?k] != oldObject.spec[?k])
      + oldObject.spec.filter(k, !(k in object.spec))) .map(k, ''spec.'' + k) : dyn(variables).changedFields)'
    name: changed
  - expression: object.metadata.?labels.orValue({})
    name: labels
  - expression: oldObject.metadata.?labels.orValue({})
    name: labelsBefore
  - expression: dyn(variables).changed == ['spec.template'] && request.resource.resource
      != 'replicasets'
    name: changesTemplate
  - expression: object.spec.template
    name: pod
  - expression: oldObject.spec.template
    name: podBefore
  - expression: '[dyn(variables).podBefore, dyn(variables).pod].map(p, p.metadata.?annotations[?''kubectl.kubernetes.io/restartedAt''].orValue(''1970-01-01T00:00:00Z''))'
    name: restartTimes
  - expression: dyn(variables).changesTemplate && dyn(variables).pod.spec == dyn(variables).podBefore.spec
      && [dyn(variables).pod, dyn(variables).podBefore].all(p, p.metadata.all(k, k
      == 'annotations' || dyn(variables).pod.metadata[?k] == dyn(variables).podBefore.metadata[?k])
      && p.metadata.?annotations.orValue({}).all(k, k == 'kubectl.kubernetes.io/restartedAt'
      || dyn(variables).pod.metadata.?annotations[?k] == dyn(variables).podBefore.metadata.?annotations[?k]))
      && dyn(variables).restartTimes.all(t, t.matches('^[0-9-]{10}T[0-9:.]{8,}(Z|[+-][0-9:]{5})$'))
      && timestamp(dyn(variables).restartTimes[0]) < timestamp(dyn(variables).restartTimes[1])
    name: restarts
  - expression: '!dyn(variables).changesTemplate || dyn(variables).pod.metadata !=
      dyn(variables).podBefore.metadata || [dyn(variables).pod, dyn(variables).podBefore].exists(p,
      p.spec.exists(k, k != ''containers'' && dyn(variables).pod.spec[?k] != dyn(variables).podBefore.spec[?k]))
      || dyn(variables).pod.spec.containers.map(c, c.name) != dyn(variables).podBefore.spec.containers.map(c,
      c.name) || !dyn(variables).pod.spec.containers.all(c, dyn(variables).podBefore.spec.containers.exists(o,
      o.name == c.name && c.all(k, k == ''image'' || o[?k] == c[?k]) && o.all(k, k
      in c))) ? [] : dyn(variables).pod.spec.containers.filter(c, !dyn(variables).podBefore.spec.containers.exists(o,
      o.name == c.name && o.image == c.image)).map(c, c.name + ''='' + c.image)'
    name: images
  - expression: request.operation == 'DELETE' && dyn(variables).name != '' && request.options.?propagationPolicy.orValue('')
      == 'Background' && request.options.all(k, k in ['apiVersion', 'kind', 'propagationPolicy',
      'preconditions'] || k == 'gracePeriodSeconds' && dyn(variables).resource ==
      'pods' && request.options[?k] == oldObject.spec.?terminationGracePeriodSeconds)
    name: isOrdinaryDeletion
  - expression: '[''scale''] + dyn(variables).target + [''--replicas='' + string(object.spec.?replicas.orValue(0))]'
    name: scale
  - expression: 'dyn(variables).resource != ''rollouts.argoproj.io/status'' ? [] :
      object.?status.?abort.orValue(false) != oldObject.?status.?abort.orValue(false)
      ? (object.?status.?abort.orValue(false) ? [''abort''] : [''retry'', ''rollout''])
      : object.?status.?promoteFull.orValue(false) && !oldObject.?status.?promoteFull.orValue(false)
      ? [''promote'', ''--full''] : oldObject.?status.?pauseConditions.hasValue()
      && !object.?status.?pauseConditions.hasValue() ? [''promote''] : []'
    name: rolloutVerb
  - expression: 'dyn(variables).subresource == ''scale'' && request.operation == ''UPDATE''
      ? dyn(variables).scale : dyn(variables).resource == ''pods/exec'' && !object.?stdin.orValue(false)
      && has(object.command) && object.command[0] != ''tar'' ? [''countersign'', ''exec'',
      string(dyn(variables).name), ''-n'', string(request.namespace)] + (has(object.container)
      ? [''-c'', string(object.container)] : []) + [''--''] + object.command : size(dyn(variables).rolloutVerb)
      > 0 ? [''argo'', ''rollouts''] + dyn(variables).rolloutVerb + [string(dyn(variables).name),
      ''-n'', string(request.namespace)] : dyn(variables).subresource != '''' ? []
      : dyn(variables).isOrdinaryDeletion ? [''delete''] + dyn(variables).target :
      dyn(variables).changed == [''spec.replicas''] ? dyn(variables).scale : dyn(variables).changed
      == [''spec.paused''] ? [''rollout'', object.spec.?paused.orValue(false) ? ''pause''
      : ''resume''] + dyn(variables).target : dyn(variables).restarts ? [''rollout'',
      ''restart''] + dyn(variables).target : size(dyn(variables).images) > 0 ? [''set'',
      ''image''] + dyn(variables).target + dyn(variables).images : dyn(variables).changed
      == [''metadata.labels''] ? [''label''] + dyn(variables).target + [''--overwrite'']
      + dyn(variables).labels.filter(k, dyn(variables).labels[?k] != dyn(variables).labelsBefore[?k])
      .map(k, k + ''='' + dyn(variables).labels[k]) + dyn(variables).labelsBefore.filter(k,
      !(k in dyn(variables).labels)).map(k, k + ''-'') : []'
    name: words
  - expression: 'size(dyn(variables).words) > 0 && dyn(variables).words.all(w, w.matches(''^[A-Za-z0-9._/:@=,+-]+$''))
      ? ''kubectl '' + dyn(variables).words.join('' '') : '''''
    name: command
  - expression: ''''''
    name: inCluster
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-protection-label
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: '[object, oldObject].exists(o, o != null && (o.metadata.?labels[?''countersign.dev/protection''].hasValue()
      || o.metadata.?annotations[?''countersign.dev/writers''].hasValue()))'
    name: is-or-was-protected
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - ""
      apiVersions:
      - v1
      operations:
      - CREATE
      - UPDATE
      - DELETE
      resources:
      - namespaces
      - namespaces/status
      - namespaces/finalize
      scope: '*'
  validations:
  - expression: dyn(variables).mode in ['', 'refuse', 'warn', 'audit']
    messageExpression: '''countersign.dev/protection is '' + dyn(variables).mode +
      '', but must be refuse, warn or audit.'''
  - expression: dyn(variables).mode == '' || !(object.metadata.name in ['kube-system',
      'countersign-system'])
    messageExpression: '''Namespace '' + object.metadata.name + '' cannot be protected,
      because that could block repairs of the cluster '' + ''or Countersign.'''
  - expression: oldObject == null || !dyn(variables).changesProtection || authorizer.group('').resource('namespaces').namespace(object.metadata.name)
      .name(object.metadata.name).check('protect').allowed()
    messageExpression: '''Changing the protection of namespace '' + object.metadata.name
      + '' requires the protect verb. User "'' + request.userInfo.username + ''" cannot
      protect resource "namespaces" in API group "".'''
    reason: Forbidden
  - expression: '!(dyn(variables).wasProtected && (dyn(variables).changesProtection
      || dyn(variables).mayDelete) && dyn(variables).mayBeBorrowed)'
    messageExpression: request.userInfo.username + ' cannot delete namespace ' + oldObject.metadata.name
      + ' or change its protection ' + 'with these credentials. Use a token that is
      bound to a pod, or a token of an account in another namespace.'
    reason: Forbidden
  variables:
  - expression: object != null && (oldObject == null || object.metadata.?labels[?'countersign.dev/protection']
      != oldObject.metadata.?labels[?'countersign.dev/protection'] || object.metadata.?annotations[?'countersign.dev/writers']
      != oldObject.metadata.?annotations[?'countersign.dev/writers'])
    name: changesProtection
  - expression: 'dyn(variables).changesProtection ? object.metadata.?labels[?''countersign.dev/protection''].orValue('''')
      : '''''
    name: mode
  - expression: oldObject != null && oldObject.metadata.?labels[?'countersign.dev/protection'].hasValue()
    name: wasProtected
  - expression: object == null || object.metadata.?ownerReferences != oldObject.metadata.?ownerReferences
    name: mayDelete
  - expression: request.userInfo.username.startsWith('system:serviceaccount:') &&
      !(has(request.userInfo.extra) && 'authentication.kubernetes.io/pod-name' in
      request.userInfo.extra) && (request.userInfo.username.startsWith('system:serviceaccount:'
      + oldObject.metadata.name + ':') || !has(request.userInfo.uid) && !oldObject.metadata.?annotations[?'countersign.dev/writers'].orValue('')
      .split(',').exists(w, w.trim() == 'user:' + request.userInfo.username))
    name: mayBeBorrowed
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-review
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: object.spec.?review != oldObject.spec.?review
    name: changes-the-review
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - countersign.dev
      apiVersions:
      - v1alpha1
      operations:
      - UPDATE
      resources:
      - approvalrequests
      scope: Namespaced
  validations:
  - expression: '!has(oldObject.spec.review) && oldObject.?status.?review.?state.orValue('''')
      == ''Open'''
    message: This request has no open review. A review can be written once, while
      status.review.state is Open.
    reason: Forbidden
  - expression: '!(dyn(variables).caller in [object.spec.?requestedBy.orValue(''''),
      object.spec.?submittedBy.orValue('''')]) && !(dyn(variables).caller in oldObject.?status.?approval.?signers.orValue([]))'
    messageExpression: dyn(variables).caller + ' proposed or approved this request
      and cannot review it. Ask another approver.'
    reason: Forbidden
  - expression: '!dyn(variables).caller.startsWith(''system:serviceaccount:'')'
    message: Service accounts cannot review a request. Ask an approver.
    reason: Forbidden
  - expression: authorizer.group('countersign.dev').resource('approvalrequests').subresource(dyn(variables).risk)
      .namespace(object.metadata.namespace).name(object.metadata.name).check('approve').allowed()
    messageExpression: '''Reviewing this request requires the role countersign-approver-''
      + dyn(variables).risk + '' in namespace '' + object.metadata.namespace + '',
      which '' + dyn(variables).caller + '' does not have.'''
    reason: Forbidden
  - expression: object.spec.?review.?reviewer.orValue('') == dyn(variables).caller
    messageExpression: '''spec.review requires your own name. Set "reviewer: '' +
      dyn(variables).caller + ''".'''
    reason: Forbidden
  variables:
  - expression: request.userInfo.username
    name: caller
  - expression: oldObject.?status.?riskLevel.orValue('critical')
    name: risk
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-signatures
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - countersign.dev
      apiVersions:
      - v1alpha1
      operations:
      - CREATE
      - UPDATE
      resources:
      - approvalrequests
      scope: Namespaced
  validations:
  - expression: oldObject != null || dyn(variables).requester != ''
    messageExpression: '''spec.requestedBy is empty. Set it to your user name: "requestedBy:
      '' + dyn(variables).caller + ''".'''
  - expression: oldObject != null || dyn(variables).requester == dyn(variables).caller
      || dyn(variables).mayRequestAs
    messageExpression: '''spec.requestedBy is '' + dyn(variables).requester + '',
      and you are '' + dyn(variables).caller + ''. Set it to your own user name. Proposing
      for another user requires the request-as verb on approvalrequests.'''
    reason: Forbidden
  - expression: oldObject != null || dyn(variables).submitter == dyn(variables).caller
    messageExpression: '''spec.submittedBy says who created a request for '' + dyn(variables).requester
      + '', so here it can only be '' + dyn(variables).caller + ''. Set it to that
      name.'''
    reason: Forbidden
  - expression: oldObject != null || !has(object.spec.requesterGroups) || has(object.spec.submittedBy)
      || object.spec.requesterGroups.all(g, g in dyn(variables).callerGroups)
    messageExpression: '''You are not in '' + object.spec.requesterGroups.filter(g,
      !(g in dyn(variables).callerGroups))[0] + ''. In spec.requesterGroups, list
      only groups that kubectl auth whoami shows.'''
    reason: Forbidden
  - expression: oldObject != null || dyn(variables).account == 'countersign-executor'
      || dyn(variables).mayUse
    messageExpression: '''Running an action as service account '' + dyn(variables).account
      + '' requires the use verb on it. User "'' + dyn(variables).caller + ''" cannot
      use resource "serviceaccounts" in API group "" in the namespace "'' + object.metadata.namespace
      + ''". Omit spec.serviceAccountName to use countersign-executor.'''
    reason: Forbidden
  - expression: dyn(variables).lost.all(s, s.signer == dyn(variables).caller || has(s.recordedBy)
      && s.recordedBy == dyn(variables).caller)
    messageExpression: '''This would change or remove the signature of '' + dyn(variables).lost.filter(s,
      s.signer != dyn(variables).caller && !(has(s.recordedBy) && s.recordedBy ==
      dyn(variables).caller)) .map(s, s.signer).join('', '') + '', and you are ''
      + dyn(variables).caller + ''. Send only your own entry: use kubectl apply --server-side
      with your own --field-manager '' + ''(in Argo CD: ServerSideApply=true).'''
    reason: Forbidden
  - expression: dyn(variables).written.all(s, has(s.recordedBy) || s.signer == dyn(variables).caller)
    messageExpression: '''You are '' + dyn(variables).caller + '' and cannot approve
      or deny for '' + dyn(variables).written.filter(s, !has(s.recordedBy) && s.signer
      != dyn(variables).caller).map(s, s.signer).join('', '') + ''. Approvers add
      their own entries. An account with the sign-as verb on approvalrequests can
      record '' + ''entries for them by setting recordedBy to its own name.'''
    reason: Forbidden
  - expression: dyn(variables).written.all(s, !has(s.recordedBy) || s.recordedBy ==
      dyn(variables).caller)
    messageExpression: '''recordedBy is the account that records an entry for an approver,
      so it must be '' + dyn(variables).caller + ''. Omit it in your own entry.'''
    reason: Forbidden
  - expression: '!dyn(variables).records || dyn(variables).maySignAs'
    messageExpression: '''Recording approvals for other users requires the sign-as
      verb on approvalrequests, which '' + dyn(variables).caller + '' does not have.
      Omit recordedBy in your own entry.'''
    reason: Forbidden
  - expression: '!dyn(variables).written.exists(s, has(s.recordedBy) && s.decision
      == ''Approve'') || namespaceObject.metadata.?labels[?''countersign.dev/git-approvals''].orValue('''')
      == ''true'' || !dyn(variables).hasAllVerbs'
    messageExpression: 'dyn(variables).caller + '' has all verbs, so it can record
      approvals only in a namespace that allows it. If a '' + ''merge should count
      as an approval, run: kubectl countersign setup -n '' + object.metadata.namespace
      + '' --git-approvals. Otherwise, remove the entries with recordedBy, and approve
      directly.'''
    reason: Forbidden
  - expression: dyn(variables).written.all(s, !has(s.chatLink) || has(s.recordedBy)
      && has(s.plan))
    message: An entry with chatLink requires recordedBy and plan. Omit chatLink in
      your own entry.
  - expression: '!dyn(variables).relays || dyn(variables).mayRelay'
    messageExpression: '''Recording a decision from chat requires the relay verb on
      approvalrequests/'' + dyn(variables).risk + '', which '' + dyn(variables).caller
      + '' does not have in namespace '' + object.metadata.namespace + ''.'''
    reason: Forbidden
  - expression: '!dyn(variables).signsOrWithdraws || has(request.userInfo.uid) ||
      !dyn(variables).caller.startsWith(''system:serviceaccount:'')'
    messageExpression: '''Service accounts can approve only with their own tokens,
      and '' + dyn(variables).caller + '' is being impersonated. Agents cannot approve:
      ask an approver.'''
    reason: Forbidden
  - expression: dyn(variables).written.all(s, has(s.recordedBy) || !has(s.groups)
      || s.groups.all(g, g in dyn(variables).callerGroups))
    messageExpression: '''You are not in '' + dyn(variables).written.filter(s, !has(s.recordedBy)
      && has(s.groups)) .map(s, s.groups.filter(g, !(g in dyn(variables).callerGroups)).join('',
      '')).join('', '') + ''. Omit groups, or list only groups that kubectl auth whoami
      shows.'''
    reason: Forbidden
  - expression: dyn(variables).written.all(s, !has(s.plan) || s.plan == dyn(variables).digest)
    messageExpression: 'dyn(variables).digest == '''' ? ''The request has no plan
      yet. Omit plan from your entry, or wait for status.plan.'' : ''Your entry is
      for a different plan. The current plan is '' + dyn(variables).digest + ''. Review
      status.plan, and then approve that plan.'''
  - expression: '!dyn(variables).approvesOwn || dyn(variables).risk != ''critical''
      && !dyn(variables).caller.startsWith(''system:serviceaccount:'') && dyn(variables).mayApproveOwn'
    messageExpression: dyn(variables).requester + ' proposed this request and cannot
      approve or deny it. Ask another approver. ' + 'To break the glass for your own
      request, you need the role countersign-break-glass-own and a plan that is '
      + 'not critical. It does not work for service accounts, or for users with all
      verbs.'
    reason: Forbidden
  - expression: dyn(variables).approvesOwn || dyn(variables).written.all(s, s.signer
      != dyn(variables).requester)
    messageExpression: dyn(variables).requester + ' proposed this request and cannot
      approve or deny it. Ask another approver.'
    reason: Forbidden
  - expression: dyn(variables).approvesOwn || dyn(variables).written.all(s, s.signer
      != dyn(variables).submitter)
    messageExpression: dyn(variables).submitter + ' created this request for ' + dyn(variables).requester
      + ' and cannot approve or deny it. Ask another approver.'
    reason: Forbidden
  - expression: dyn(variables).approvesOwn || dyn(variables).written.size() == 0 ||
      dyn(variables).caller != dyn(variables).requester
    messageExpression: '''You ('' + dyn(variables).caller + '') proposed this request
      and cannot record approvals on it. '' + ''Create the request with the name of
      its author in spec.requestedBy.'''
    reason: Forbidden
  - expression: |-
      !has(object.spec.author) || dyn(variables).written.all(s,

        s.signer.lowerAscii() != object.spec.author.lowerAscii() || s.decision == 'Deny')
    messageExpression: object.spec.author + ' is the author of this request and cannot
      approve it. Ask another approver.'
    reason: Forbidden
  - expression: '!dyn(variables).signsOrWithdraws || dyn(variables).caller == dyn(variables).requester
      || dyn(variables).mayApprove'
    messageExpression: 'dyn(variables).planned ? ''This request is '' + dyn(variables).risk
      + '' risk. User "'' + dyn(variables).caller + ''" cannot approve resource "approvalrequests/''
      + dyn(variables).risk + ''" in API group "countersign.dev" '' + ''in the namespace
      "'' + object.metadata.namespace + ''". To approve, deny or withdraw, ask for
      the role '' + ''countersign-approver-'' + dyn(variables).risk + ''.'' : ''This
      request has not been planned yet, so its risk is unknown. Wait for the plan
      (kubectl '' + ''wait --for=condition=Planned). Approving earlier requires the
      approve verb on '' + ''approvalrequests/critical.'''
    reason: Forbidden
  - expression: dyn(variables).written.all(s, !has(s.breakGlass) || !s.breakGlass
      || !has(s.recordedBy) && has(s.comment) && s.comment.trim() != '')
    message: breakGlass requires a comment with the reason, and cannot be combined
      with recordedBy.
  - expression: '!dyn(variables).breaksGlass || dyn(variables).approvesOwn || dyn(variables).mayBreakGlass'
    messageExpression: '''A break-glass approval requires the break-glass verb. User
      "'' + dyn(variables).caller + ''" cannot break-glass resource "approvalrequests/''
      + dyn(variables).risk + ''" in API group "countersign.dev" '' + ''in the namespace
      "'' + object.metadata.namespace + ''". Omit breakGlass to give a regular approval.'''
    reason: Forbidden
  - expression: '!(dyn(variables).cancels || dyn(variables).decidesLater) || dyn(variables).caller
      in [dyn(variables).requester, dyn(variables).submitter] || dyn(variables).mayApprove
      || dyn(variables).runs && (dyn(variables).mayApproveLow || dyn(variables).mayApproveMedium
      || dyn(variables).mayApproveHigh || dyn(variables).mayApproveCritical)'
    messageExpression: '''Only '' + dyn(variables).requester + '', who proposed this
      request, and '' + (dyn(variables).runs ? ''users who may approve requests in
      namespace '' + object.metadata.namespace + '' can stop it'' : ''users who may
      approve '' + dyn(variables).risk + '' risk there can cancel it'') + (dyn(variables).whoCan
      == '''' ? '''' : '': '' + dyn(variables).whoCan) + ''.'''
    reason: Forbidden
  - expression: dyn(variables).cancellation == dyn(variables).cancellationBefore ||
      dyn(variables).decidesLater || dyn(variables).cancels && dyn(variables).cancellation[0]
      in ['', string(dyn(variables).caller)]
    message: spec.cancelledBy and spec.cancelComment can be set only together with
      spec.cancelled, and cannot be changed. Omit spec.cancelledBy, or set it to your
      own user name.
    reason: Forbidden
  - expression: '!dyn(variables).decidesLater || dyn(variables).cancellation[0] ==
      dyn(variables).caller'
    messageExpression: '''The request is canceled already. To decide on its changes,
      add "cancelledBy: '' + dyn(variables).caller + ''".'''
    reason: Forbidden
  - expression: dyn(variables).rollsBack == dyn(variables).rolledBackBefore || dyn(variables).cancels
      || dyn(variables).rollsBack && dyn(variables).decidesLater
    message: spec.rollBack can be set only with spec.cancelled, or after it while
      the request runs and is not kept. It cannot be changed.
    reason: Forbidden
  - expression: '!dyn(variables).rollsBack || dyn(variables).rolledBackBefore || oldObject
      == null || has(oldObject.status) && has(oldObject.status.plan) && oldObject.status.plan.steps.exists(step,
      has(step.rollback) && step.rollback)'
    message: The plan of this request has no rollback. Cancel it without spec.rollBack.
    reason: Forbidden
  - expression: dyn(variables).owners == dyn(variables).ownersBefore || dyn(variables).mayDelete
    messageExpression: '''A request is deleted together with its owners, so changing
      metadata.ownerReferences requires the '' + ''delete verb on approvalrequests,
      which '' + dyn(variables).caller + '' does not have.'''
    reason: Forbidden
  - expression: dyn(variables).leftAlone.all(key, dyn(variables).appliers.all(b, !(key
      in b.fieldsV1['f:spec']['f:signatures']) || dyn(variables).appliersAfter.exists(a,
      a.manager == b.manager && key in a.fieldsV1['f:spec']['f:signatures'])))
    messageExpression: '''This would remove the field managers of other approvals
      from metadata.managedFields, so '' + ''server-side apply could no longer withdraw
      them. Omit that field.'''
    reason: Forbidden
  - expression: 'oldObject == null || (has(object.metadata.generateName) ? object.metadata.generateName
      : '''') == (has(oldObject.metadata.generateName) ? oldObject.metadata.generateName
      : '''') || dyn(variables).mayDelete'
    message: metadata.generateName cannot be changed without the delete verb on approvalrequests.
    reason: Forbidden
  - expression: oldObject == null || !dyn(variables).managed[0] || dyn(variables).managed[1]
      || dyn(variables).mayDelete
    message: A program such as Argo CD, Flux, Helm or kubectl apply manages this request.
      Removing its annotation or its entry in metadata.managedFields requires the
      delete verb on approvalrequests. Leave both unchanged.
    reason: Forbidden
  variables:
  - expression: request.userInfo.username
    name: caller
  - expression: 'has(request.userInfo.groups) ? request.userInfo.groups : []'
    name: callerGroups
  - expression: 'has(object.spec.requestedBy) ? object.spec.requestedBy : '''''
    name: requester
  - expression: 'has(object.spec.submittedBy) ? object.spec.submittedBy : dyn(variables).requester'
    name: submitter
  - expression: 'has(object.spec.serviceAccountName) ? object.spec.serviceAccountName
      : ''countersign-executor'''
    name: account
  - expression: oldObject != null && has(oldObject.status) && has(oldObject.status.riskLevel)
    name: planned
  - expression: 'dyn(variables).planned ? oldObject.status.riskLevel : ''critical'''
    name: risk
  - expression: 'oldObject != null && has(oldObject.status) && has(oldObject.status.plan)
      ? oldObject.status.plan.digest : '''''
    name: digest
  - expression: 'oldObject != null && has(oldObject.spec.signatures) ? oldObject.spec.signatures
      : []'
    name: before
  - expression: 'has(object.spec.signatures) ? object.spec.signatures : []'
    name: after
  - expression: dyn(variables).after.filter(s, !dyn(variables).before.exists(b, b.signer
      == s.signer && b == s))
    name: written
  - expression: dyn(variables).before.filter(s, !dyn(variables).after.exists(a, a.signer
      == s.signer && a == s))
    name: lost
  - expression: dyn(variables).written.exists(s, s.signer == dyn(variables).caller
      && !has(s.recordedBy)) || dyn(variables).lost.exists(s, s.signer == dyn(variables).caller
      && (!has(s.recordedBy) || s.recordedBy != dyn(variables).caller))
    name: signsOrWithdraws
  - expression: (dyn(variables).written + dyn(variables).lost).exists(s, has(s.recordedBy)
      && s.recordedBy == dyn(variables).caller && !has(s.chatLink))
    name: records
  - expression: (dyn(variables).written + dyn(variables).lost).exists(s, has(s.recordedBy)
      && s.recordedBy == dyn(variables).caller && has(s.chatLink))
    name: relays
  - expression: 'oldObject == null || !has(oldObject.status) ? '''' : has(oldObject.status.approval)
      && has(oldObject.status.approval.signers) ? oldObject.status.approval.signers.join('',
      '') : has(oldObject.status.approvers) && has(oldObject.status.approvers.names)
      ? oldObject.status.approvers.names : '''''
    name: whoCan
  - expression: has(object.spec.cancelled) && object.spec.cancelled && !(oldObject
      != null && has(oldObject.spec.cancelled) && oldObject.spec.cancelled)
    name: cancels
  - expression: '[has(object.spec.cancelledBy) ? object.spec.cancelledBy : '''', has(object.spec.cancelComment)
      ? object.spec.cancelComment : '''']'
    name: cancellation
  - expression: '[oldObject != null && has(oldObject.spec.cancelledBy) ? oldObject.spec.cancelledBy
      : '''', oldObject != null && has(oldObject.spec.cancelComment) ? oldObject.spec.cancelComment
      : '''']'
    name: cancellationBefore
  - expression: has(object.spec.rollBack) && object.spec.rollBack
    name: rollsBack
  - expression: oldObject != null && has(oldObject.spec.rollBack) && oldObject.spec.rollBack
    name: rolledBackBefore
  - expression: 'has(object.metadata.ownerReferences) ? object.metadata.ownerReferences
      : []'
    name: owners
  - expression: 'oldObject != null && has(oldObject.metadata.ownerReferences) ? oldObject.metadata.ownerReferences
      : []'
    name: ownersBefore
  - expression: dyn(variables).before.filter(b, b.signer != dyn(variables).caller
      && !(has(b.recordedBy) && b.recordedBy == dyn(variables).caller) && dyn(variables).after.exists(a,
      a.signer == b.signer && a == b)) .map(b, 'k:{"signer":"' + b.signer + '"}')
    name: leftAlone
  - expression: 'oldObject != null && has(oldObject.metadata.managedFields) ? oldObject.metadata.managedFields.filter(m,
      m.operation == ''Apply'' && has(m.fieldsV1) && ''f:spec'' in m.fieldsV1 && ''f:signatures''
      in m.fieldsV1[''f:spec'']) : []'
    name: appliers
  - expression: 'has(object.metadata.managedFields) ? object.metadata.managedFields.filter(m,
      m.operation == ''Apply'' && has(m.fieldsV1) && ''f:spec'' in m.fieldsV1 && ''f:signatures''
      in m.fieldsV1[''f:spec'']) : []'
    name: appliersAfter
  - expression: '[oldObject, object].map(o, has(o.metadata.annotations) && (''meta.helm.sh/release-name''
      in o.metadata.annotations || !has(o.metadata.generateName) && ''kubectl.kubernetes.io/last-applied-configuration''
      in o.metadata.annotations) || has(o.metadata.managedFields) && o.metadata.managedFields.exists(m,
      has(m.fieldsV1) && ''f:spec'' in m.fieldsV1 && [''f:action'', ''f:operation'',
      ''f:steps''].exists(f, f in m.fieldsV1[''f:spec'']) && (m.operation == ''Apply''
      || !has(o.metadata.generateName) && has(m.manager) && m.manager in [''argocd-controller'',
      ''helm'', ''helm-controller'', ''kustomize-controller''])))'
    name: managed
  - expression: dyn(variables).written.exists(s, has(s.breakGlass) && s.breakGlass)
    name: breaksGlass
  - expression: dyn(variables).caller == dyn(variables).requester && !has(object.spec.submittedBy)
      && dyn(variables).written.size() == 1 && dyn(variables).written.all(s, s.signer
      == dyn(variables).caller && has(s.breakGlass) && s.breakGlass && s.decision
      == 'Approve' && !has(s.recordedBy))
    name: approvesOwn
  - expression: authorizer.group('countersign.dev').resource('approvalrequests').subresource(dyn(variables).risk)
      .namespace(object.metadata.namespace).name(object.metadata.name).check('approve').allowed()
    name: mayApprove
  - expression: oldObject != null && has(oldObject.status) && has(oldObject.status.phase)
      && oldObject.status.phase in ['Approved', 'Executing']
    name: runs
  - expression: dyn(variables).runs && oldObject.spec.?cancelled.orValue(false) &&
      !oldObject.spec.?keep.orValue(false) && (object.spec.?keep.orValue(false) ||
      dyn(variables).rollsBack && !dyn(variables).rolledBackBefore)
    name: decidesLater
  - expression: authorizer.group('countersign.dev').resource('approvalrequests').subresource('low')
      .namespace(object.metadata.namespace).name(object.metadata.name).check('approve').allowed()
    name: mayApproveLow
  - expression: authorizer.group('countersign.dev').resource('approvalrequests').subresource('medium')
      .namespace(object.metadata.namespace).name(object.metadata.name).check('approve').allowed()
    name: mayApproveMedium
  - expression: authorizer.group('countersign.dev').resource('approvalrequests').subresource('high')
      .namespace(object.metadata.namespace).name(object.metadata.name).check('approve').allowed()
    name: mayApproveHigh
  - expression: authorizer.group('countersign.dev').resource('approvalrequests').subresource('critical')
      .namespace(object.metadata.namespace).name(object.metadata.name).check('approve').allowed()
    name: mayApproveCritical
  - expression: authorizer.group('countersign.dev').resource('approvalrequests') .namespace(object.metadata.namespace).name(object.metadata.name).check('request-as').allowed()
    name: mayRequestAs
  - expression: authorizer.group('countersign.dev').resource('approvalrequests') .namespace(object.metadata.namespace).name(object.metadata.name).check('sign-as').allowed()
    name: maySignAs
  - expression: authorizer.group('countersign.dev').resource('approvalrequests') .namespace(object.metadata.namespace).name(object.metadata.name).check('*').allowed()
    name: hasAllVerbs
  - expression: authorizer.group('countersign.dev').resource('approvalrequests').subresource(dyn(variables).risk)
      .namespace(object.metadata.namespace).name(object.metadata.name).check('relay').allowed()
    name: mayRelay
  - expression: authorizer.group('').resource('serviceaccounts').namespace(object.metadata.namespace)
      .name(dyn(variables).account).check('use').allowed()
    name: mayUse
  - expression: request.userInfo.username.startsWith('system:serviceaccount:') &&
      authorizer.group('countersign.dev').resource('approvalrequests').subresource('status')
      .namespace(object.metadata.namespace).name(object.metadata.name).check('operate').allowed()
      && !authorizer.group('countersign.dev').resource('approvalrequests') .namespace(object.metadata.namespace).name(object.metadata.name).check('*').allowed()
    name: isOperator
  - expression: authorizer.group('countersign.dev').resource('approvalrequests') .namespace(object.metadata.namespace).name(object.metadata.name).check('delete').allowed()
    name: hasDeleteVerb
  - expression: dyn(variables).hasDeleteVerb && !dyn(variables).isOperator
    name: mayDelete
  - expression: authorizer.group('countersign.dev').resource('approvalrequests').subresource(dyn(variables).risk)
      .namespace(object.metadata.namespace).name(object.metadata.name).check('break-glass').allowed()
    name: mayBreakGlass
  - expression: authorizer.group('countersign.dev').resource('approvalrequests').subresource(dyn(variables).risk)
      .namespace(object.metadata.namespace).name(object.metadata.name).check('break-glass-own').allowed()
      && !authorizer.group('countersign.dev').resource('approvalrequests').subresource(dyn(variables).risk)
      .namespace(object.metadata.namespace).name(object.metadata.name).check('*').allowed()
    name: mayApproveOwn
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-status
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups:
      - countersign.dev
      apiVersions:
      - v1alpha1
      operations:
      - UPDATE
      resources:
      - approvalrequests/status
      - incidents/status
      - playbooks/status
      scope: Namespaced
  validations:
  - expression: authorizer.group('countersign.dev').resource(request.resource.resource).subresource('status')
      .namespace(object.metadata.namespace).name(object.metadata.name).check('operate').allowed()
    messageExpression: '''Only the operator writes the status of '' + (request.resource.resource
      == ''incidents'' ? ''an incident'' : request.resource.resource == ''playbooks''
      ? ''a playbook'' : ''a request'') + ''; '' + request.userInfo.username + ''
      lacks the operate verb on '' + request.resource.resource + ''/status. To approve
      a request, add your entry to its spec.signatures.'''
    reason: Forbidden
  - expression: '!has(object.status) || !has(object.status.uid) || object.status.uid
      == oldObject.metadata.uid'
    messageExpression: '''This status belongs to a deleted object (UID '' + object.status.uid
      + ''), not to the current object with the same name.'''
  - expression: '!dyn(variables).finished || dyn(variables).changed.size() == 0'
    messageExpression: '''This request has finished, so status.'' + dyn(variables).changed[0]
      + '' cannot be changed.'''
  - expression: request.resource.resource != 'approvalrequests' || !has(oldObject.status)
      || !('plan' in dyn(variables).before) || 'plan' in dyn(variables).after
    message: This request has a plan, so status.plan cannot be removed.
  - expression: '!dyn(variables).finished || dyn(variables).finalConditions[0] ==
      dyn(variables).finalConditions[1]'
    message: This request has finished, so only the conditions Reverted, Recorded,
      Ready and Stalled can be changed.
  - expression: '!dyn(variables).finished || dyn(variables).before.phase == ''Succeeded''
      || !dyn(variables).readiness[1][0] && (dyn(variables).readiness[1][1] || !dyn(variables).readiness[0][1])'
    message: This request has not succeeded, so it cannot become Ready, and it stays
      Stalled.
  variables:
  - expression: request.resource.resource == 'approvalrequests' && has(oldObject.status)
      && has(oldObject.status.phase) && oldObject.status.phase in ['Succeeded', 'Failed',
      'Denied', 'Expired', 'Cancelled']
    name: finished
  - expression: dyn(oldObject.status)
    name: before
  - expression: dyn(object.status)
    name: after
  - expression: has(dyn(variables).before.result) && has(dyn(variables).before.outcome)
      && has(dyn(variables).after.outcome) && dyn(variables).before.outcome != dyn(variables).after.outcome
    name: hasNewOutcome
  - expression: '([''plan'', ''operation'', ''target'', ''riskLevel'', ''undo'', ''undoneOperation'',
      ''policies'', ''requiredSignatures'', ''signed'', ''approval'', ''approvedAt'',
      ''expiresAt'', ''attempts'', ''progress'', ''appliedSteps'', ''result'', ''quorumReachedAt'',
      ''signatureChecks'', ''denials'', ''temporary''] + (dyn(variables).hasNewOutcome
      ? [] : [''message''])).filter(f, f in dyn(variables).before ? !(f in dyn(variables).after)
      || dyn(variables).after[f] != dyn(variables).before[f] : f in dyn(variables).after)'
    name: changed
  - expression: '[dyn(variables).before, dyn(variables).after].map(s, has(s.conditions)
      ? s.conditions.filter(c, !(c.type in [''Reverted'', ''Recorded'', ''Ready'',
      ''Stalled''])) : [])'
    name: finalConditions
  - expression: '[dyn(variables).before, dyn(variables).after].map(s, [''Ready'',
      ''Stalled''].map(t, has(s.conditions) && s.conditions.exists(c, c.type == t
      && c.status == ''True'')))'
    name: readiness
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-chat-links
spec:
  policyName: countersign-chat-links
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-deletion
spec:
  policyName: countersign-deletion
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-hints
spec:
  policyName: countersign-hints
  validationActions:
  - Warn
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-hold-end
spec:
  policyName: countersign-hold-end
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-hold-marks
spec:
  policyName: countersign-hold-marks
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-incident-links
spec:
  policyName: countersign-incident-links
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-incidents
spec:
  policyName: countersign-incidents
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-keeping
spec:
  policyName: countersign-keeping
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-passwords
spec:
  policyName: countersign-passwords
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-playbooks
spec:
  policyName: countersign-playbooks
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-policies
spec:
  policyName: countersign-policies
  validationActions:
  - Warn
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-protection-audit
spec:
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector:
      matchLabels:
        countersign.dev/protection: audit
    objectSelector: {}
  policyName: countersign-protection
  validationActions:
  - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-protection-label
spec:
  policyName: countersign-protection-label
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-protection-refuse
spec:
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector:
      matchLabels:
        countersign.dev/protection: refuse
    objectSelector: {}
  policyName: countersign-protection
  validationActions:
  - Deny
  - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-protection-warn
spec:
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector:
      matchLabels:
        countersign.dev/protection: warn
    objectSelector: {}
  policyName: countersign-protection
  validationActions:
  - Warn
  - Audit
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-review
spec:
  policyName: countersign-review
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-signatures
spec:
  policyName: countersign-signatures
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: admission
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-status
spec:
  policyName: countersign-status
  validationActions:
  - Deny
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata:
  labels:
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-lease
spec:
  distinguisherMethod:
    type: ByUser
  matchingPrecedence: 200
  priorityLevelConfiguration:
    name: leader-election
  rules:
  - resourceRules:
    - apiGroups:
      - coordination.k8s.io
      namespaces:
      - countersign-system
      resources:
      - leases
      verbs:
      - get
      - create
      - update
      - patch
    subjects:
    - kind: ServiceAccount
      serviceAccount:
        name: countersign-operator
        namespace: countersign-system
