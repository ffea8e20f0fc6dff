# Moves listed commands to the knowledge database after 7 days, and other requests after 90, every night:
# kubectl apply -f manifests/samples/archive.yaml
# With Helm, use the value `archive` instead.
#
# This service account can delete requests; see docs/reference/threats.md for the consequences. The job requires
# the operator's image and the Secret with the database URL (docs/guides/knowledge.md). Without a database, mount
# a volume, set fsGroup below, and add `--to=/archive/requests.jsonl` (docs/guides/operating.md).
apiVersion: v1
kind: ServiceAccount
metadata:
  name: countersign-archive
  namespace: countersign-system
  labels:
    app.kubernetes.io/name: countersign
    app.kubernetes.io/component: archive
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: countersign-archive
  labels:
    app.kubernetes.io/name: countersign
    app.kubernetes.io/component: archive
rules:
- apiGroups: [countersign.dev]
  resources: [approvalrequests]
  verbs: [list, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: countersign-archive
  labels:
    app.kubernetes.io/name: countersign
    app.kubernetes.io/component: archive
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: countersign-archive
subjects:
- kind: ServiceAccount
  name: countersign-archive
  namespace: countersign-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: countersign-archive
  namespace: countersign-system
  labels:
    app.kubernetes.io/name: countersign
    app.kubernetes.io/component: archive
rules:
# The name of the cluster, for the copies.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [countersign-namespaces]
  verbs: [get]
# The report of what was removed. With a name, `create` allows only a server-side apply of that object.
- apiGroups: [""]
  resources: [configmaps]
  resourceNames: [countersign-archive]
  verbs: [get, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: countersign-archive
  namespace: countersign-system
  labels:
    app.kubernetes.io/name: countersign
    app.kubernetes.io/component: archive
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: countersign-archive
subjects:
- kind: ServiceAccount
  name: countersign-archive
  namespace: countersign-system
---
# Prevents this service account from deleting requests that are pending, running or being recorded.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: countersign-archive
  labels:
    app.kubernetes.io/name: countersign
    app.kubernetes.io/component: archive
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: [countersign.dev]
      apiVersions: [v1alpha1]
      operations: [DELETE]
      resources: [approvalrequests]
  matchConditions:
  - name: archive
    expression: >-
      request.userInfo.username == 'system:serviceaccount:countersign-system:countersign-archive'
  validations:
  - expression: has(oldObject.status) && has(oldObject.status.completedOn)
    reason: Forbidden
    message: countersign-archive deletes only requests that are complete (status.completedOn).
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: countersign-archive
  labels:
    app.kubernetes.io/name: countersign
    app.kubernetes.io/component: archive
spec:
  policyName: countersign-archive
  validationActions: [Deny]
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: countersign-archive
  namespace: countersign-system
  labels:
    app.kubernetes.io/name: countersign
    app.kubernetes.io/component: archive
spec:
  schedule: "17 3 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      # A pod that cannot start would otherwise block all later runs.
      activeDeadlineSeconds: 21600
      template:
        metadata:
          labels:
            app.kubernetes.io/name: countersign
            app.kubernetes.io/component: archive
        spec:
          serviceAccountName: countersign-archive
          restartPolicy: Never
          securityContext:
            runAsNonRoot: true
            # fsGroup: 65532  # Makes a mounted volume writable.
            seccompProfile:
              type: RuntimeDefault
          containers:
          - name: archive
            image: countersign:0.13.0   # The operator's image.
            args: [archive, --commands-older-than=7d, --older-than=90d]
            env:
            - name: COUNTERSIGN_STORE
              value: sql
            - name: COUNTERSIGN_STORE_URL
              valueFrom:
                secretKeyRef:
                  name: countersign-store
                  key: url
            resources:
              requests:
                cpu: 50m
                memory: 128Mi
              limits:
                memory: 512Mi
            securityContext:
              allowPrivilegeEscalation: false
              readOnlyRootFilesystem: true
              capabilities:
                drop: [ALL]
