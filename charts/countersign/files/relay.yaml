# Generated from manifests/ by `make generate`; do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  labels:
    app.kubernetes.io/component: relay
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: chatlinks.countersign.dev
spec:
  group: countersign.dev
  names:
    kind: ChatLink
    listKind: ChatLinkList
    plural: chatlinks
    singular: chatlink
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.user
      name: User
      type: string
    - jsonPath: .spec.service
      name: Service
      type: string
    - jsonPath: .status.account
      name: Account
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: Allows the chat relay to record a user's decisions for 30 days.
          Create it with kubectl countersign link, and delete it to revoke it.
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            properties:
              codeHash:
                description: SHA-256 of the one-time code, a colon and the user name,
                  in hexadecimal.
                maxLength: 64
                pattern: ^[0-9a-f]{64}$
                type: string
              groups:
                description: The groups that your approvals have. You can list only
                  your own.
                items:
                  maxLength: 256
                  type: string
                maxItems: 64
                type: array
              service:
                description: The chat service.
                maxLength: 32
                pattern: ^[a-z]+$
                type: string
              user:
                description: Your user name.
                maxLength: 512
                minLength: 1
                type: string
            required:
            - user
            - service
            - codeHash
            type: object
            x-kubernetes-validations:
            - message: A link cannot be changed. Create a new link.
              rule: self == oldSelf
          status:
            properties:
              account:
                description: ID of the chat account that sent the code.
                maxLength: 64
                minLength: 1
                type: string
              accountName:
                description: The name that its user had chosen at that time.
                maxLength: 100
                type: string
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: The chat account of a link cannot be changed. Create a new link.
          rule: '!has(oldSelf.status) || !has(oldSelf.status.account) || has(self.status)
            && has(self.status.account) && self.status.account == oldSelf.status.account'
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/component: relay
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-relay
  namespace: countersign-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: relay
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-chat-link-reader
rules:
- apiGroups:
  - countersign.dev
  resources:
  - chatlinks
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: relay
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-chat-user
rules:
- apiGroups:
  - countersign.dev
  resources:
  - chatlinks
  verbs:
  - create
  - get
  - list
  - delete
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: relay
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-relay-low
rules:
- apiGroups:
  - countersign.dev
  resources:
  - approvalrequests
  verbs:
  - patch
- apiGroups:
  - countersign.dev
  resources:
  - approvalrequests/low
  verbs:
  - relay
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: relay
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-relay-medium
rules:
- apiGroups:
  - countersign.dev
  resources:
  - approvalrequests
  verbs:
  - patch
- apiGroups:
  - countersign.dev
  resources:
  - approvalrequests/medium
  verbs:
  - relay
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: relay
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-relay-reader
rules:
- apiGroups:
  - countersign.dev
  resources:
  - approvalrequests
  - approvalpolicies
  - chatlinks
  verbs:
  - list
- apiGroups:
  - countersign.dev
  resources:
  - chatlinks/status
  verbs:
  - patch
  - operate
- apiGroups:
  - ""
  resources:
  - namespaces
  verbs:
  - get
- apiGroups:
  - authorization.k8s.io
  resources:
  - subjectaccessreviews
  verbs:
  - create
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/component: relay
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-chat-link-reader
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: countersign-chat-link-reader
subjects:
- kind: ServiceAccount
  name: countersign-operator
  namespace: countersign-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/component: relay
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-relay-reader
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: countersign-relay-reader
subjects:
- kind: ServiceAccount
  name: countersign-relay
  namespace: countersign-system
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: relay
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
  name: countersign-relay
  namespace: countersign-system
spec:
  clusterIP: None
  ports:
  - name: metrics
    port: 8080
    targetPort: probes
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: relay
    app.kubernetes.io/name: countersign
