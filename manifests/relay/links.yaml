# A ChatLink connects a Kubernetes user with a chat account. The admission policy countersign-chat-links, which is
# always installed, ensures that users link only themselves.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: chatlinks.countersign.dev
  labels:
    app.kubernetes.io/component: relay
spec:
  group: countersign.dev
  scope: Cluster
  names: {kind: ChatLink, listKind: ChatLinkList, plural: chatlinks, singular: chatlink}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - {name: User, type: string, jsonPath: .spec.user}
    - {name: Service, type: string, jsonPath: .spec.service}
    - {name: Account, type: string, jsonPath: .status.account}
    - {name: Age, type: date, jsonPath: .metadata.creationTimestamp}
    schema:
      openAPIV3Schema:
        description: >-
          Allows the chat relay to record a user's decisions for 30 days. Create it with kubectl countersign link,
          and delete it to revoke it.
        type: object
        required: [spec]
        x-kubernetes-validations:
        - rule: >-
            !has(oldSelf.status) || !has(oldSelf.status.account) ||
            has(self.status) && has(self.status.account) && self.status.account == oldSelf.status.account
          message: The chat account of a link cannot be changed. Create a new link.
        properties:
          apiVersion: {type: string}
          kind: {type: string}
          metadata: {type: object}
          spec:
            type: object
            required: [user, service, codeHash]
            x-kubernetes-validations:
            - {rule: self == oldSelf, message: A link cannot be changed. Create a new link.}
            properties:
              user: {description: Your user name., type: string, minLength: 1, maxLength: 512}
              groups:
                description: The groups that your approvals have. You can list only your own.
                type: array
                maxItems: 64
                items: {type: string, maxLength: 256}
              service: {description: The chat service., type: string, pattern: "^[a-z]+$", maxLength: 32}
              codeHash:
                description: SHA-256 of the one-time code, a colon and the user name, in hexadecimal.
                type: string
                pattern: "^[0-9a-f]{64}$"
                maxLength: 64
          status:
            type: object
            properties:
              account: {description: ID of the chat account that sent the code., type: string, minLength: 1, maxLength: 64}
              accountName: {description: The name that its user had chosen at that time., type: string, maxLength: 100}
