# Generated from manifests/ by `make generate`; do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
    app.kubernetes.io/version: 0.13.0
  name: approvalpolicies.countersign.dev
spec:
  group: countersign.dev
  names:
    categories:
    - countersign
    kind: ApprovalPolicy
    listKind: ApprovalPolicyList
    plural: approvalpolicies
    shortNames:
    - apol
    singular: approvalpolicy
  scope: Cluster
  versions:
  - additionalPrinterColumns:
    - description: Whether the policy is valid.
      jsonPath: .status.conditions[?(@.type=='Accepted')].status
      name: Accepted
      type: string
    - description: Number of approvals required.
      jsonPath: .spec.require.signatures
      name: Signatures
      type: integer
    - description: Whether requests are suspended.
      jsonPath: .spec.require.suspend
      name: Suspend
      type: boolean
    - description: Time since creation.
      jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - description: What it approves automatically.
      jsonPath: .status.automatic
      name: Automatic
      type: string
    - description: How many namespaces it matches.
      jsonPath: .status.namespaces
      name: Namespaces
      type: string
    - description: What is wrong with it, if anything.
      jsonPath: .status.conditions[?(@.type=='Accepted')].message
      name: Problem
      type: string
    - description: Message of the Accepted condition.
      jsonPath: .status.conditions[?(@.type=='Accepted')].message
      name: Message
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: Rules for who must approve matching requests, and when those
          requests can run.
        properties:
          apiVersion:
            description: countersign.dev/v1alpha1.
            type: string
          kind:
            description: ApprovalPolicy.
            type: string
          metadata:
            type: object
          spec:
            description: The requests that a policy matches, and what it requires
              of them.
            properties:
              match:
                description: Selects the requests that the policy applies to. A request
                  must match every field that you set. If match is empty or omitted,
                  the policy applies to all requests.
                properties:
                  namespaceSelector:
                    description: Matches requests by the labels of their namespace,
                      or of a target's namespace. To select a namespace by name, use
                      the label kubernetes.io/metadata.name.
                    properties:
                      matchExpressions:
                        description: Label selector requirements that the namespace
                          must meet.
                        items:
                          description: One requirement of a label selector.
                          properties:
                            key:
                              description: Key of the label.
                              maxLength: 317
                              pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                              type: string
                            operator:
                              description: How the label is compared with the values.
                              enum:
                              - In
                              - NotIn
                              - Exists
                              - DoesNotExist
                              type: string
                            values:
                              description: The label values. Required for In and NotIn;
                                must be empty for the other operators.
                              items:
                                maxLength: 63
                                pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                type: string
                              maxItems: 32
                              type: array
                          required:
                          - key
                          - operator
                          type: object
                          x-kubernetes-validations:
                          - message: In and NotIn require values. Exists and DoesNotExist
                              do not allow values.
                            rule: 'self.operator in [''In'', ''NotIn''] ? has(self.values)
                              && self.values.size() > 0 : !has(self.values) || self.values.size()
                              == 0'
                        maxItems: 32
                        type: array
                      matchLabels:
                        additionalProperties:
                          maxLength: 63
                          pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                          type: string
                        description: Labels that the namespace must have.
                        maxProperties: 32
                        type: object
                    type: object
                  operations:
                    description: Matches requests for one of these operations. If
                      omitted, all operations match.
                    items:
                      enum:
                      - AbortArgoRollout
                      - Annotate
                      - Apply
                      - CordonNode
                      - DeletePod
                      - DeleteResource
                      - DrainNode
                      - EvictPod
                      - Exec
                      - Label
                      - Patch
                      - PauseRollout
                      - PromoteArgoRollout
                      - ReconcileFlux
                      - RestartArgoRollout
                      - RestartRollout
                      - ResumeFlux
                      - ResumeRollout
                      - RetryArgoRollout
                      - RollbackApplication
                      - RollbackRollout
                      - RunJob
                      - Scale
                      - SetBounds
                      - SetEnv
                      - SetImage
                      - SetResources
                      - SuspendFlux
                      - SyncApplication
                      - TaintNode
                      - UncordonNode
                      type: string
                    maxItems: 32
                    type: array
                    x-kubernetes-list-type: set
                  requesters:
                    description: Matches requests by the user name of the requester.
                      Groups cannot be matched. If omitted, all requesters match.
                    properties:
                      users:
                        description: User names, in which * matches any characters,
                          for example system:serviceaccount:agents:*.
                        items:
                          maxLength: 256
                          minLength: 1
                          type: string
                        maxItems: 32
                        minItems: 1
                        type: array
                    required:
                    - users
                    type: object
                  riskLevels:
                    description: Matches requests whose effective risk (status.riskLevel)
                      is one of these levels.
                    items:
                      description: A risk level, from low to critical.
                      enum:
                      - low
                      - medium
                      - high
                      - critical
                      type: string
                    maxItems: 4
                    type: array
                    x-kubernetes-list-type: set
                  targetKinds:
                    description: Matches requests with a target of one of these kinds,
                      for example Deployment.
                    items:
                      maxLength: 63
                      pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                      type: string
                    maxItems: 32
                    type: array
                  targetNames:
                    description: Matches requests with a target that has one of these
                      names, in which * matches any characters, for example pay-*.
                      If you also set targetKinds, both must match the same target.
                    items:
                      maxLength: 253
                      pattern: ^[A-Za-z0-9*]([-A-Za-z0-9.:*]*[A-Za-z0-9*])?$
                      type: string
                    maxItems: 32
                    type: array
                type: object
              require:
                description: The requirements for matching requests. Set at least
                  one field. If several policies match a request, the strictest requirement
                  applies.
                properties:
                  approvedCommands:
                    description: Commands of kubectl exec that run without an approver,
                      each as the list of all its words, for example [df, -h]. There
                      are no patterns. Anyone who can read requests can read the output,
                      so do not list env.
                    items:
                      items:
                        maxLength: 1024
                        type: string
                      maxItems: 64
                      minItems: 1
                      type: array
                    maxItems: 64
                    minItems: 1
                    type: array
                  autoApprove:
                    description: Conditions for automatic approval. Disabled if unset.
                    properties:
                      confidenceAtLeast:
                        description: Minimum spec.confidence. If set, requests without
                          a confidence are not approved automatically. If unset, confidence
                          is ignored.
                        maximum: 1
                        minimum: 0
                        type: number
                      during:
                        description: Time windows in which requests are approved automatically.
                          At other times, manual approval is required. If unset, there
                          is no restriction.
                        items:
                          description: A time that begins and ends, once or every
                            week.
                          properties:
                            absolute:
                              description: A window that occurs once.
                              properties:
                                from:
                                  description: When the window starts (RFC 3339).
                                  format: date-time
                                  type: string
                                to:
                                  description: When the window ends (RFC 3339).
                                  format: date-time
                                  type: string
                              required:
                              - from
                              - to
                              type: object
                              x-kubernetes-validations:
                              - message: from must be earlier than to.
                                rule: self.from < self.to
                            name:
                              description: Name of the window in messages, for example
                                weekend.
                              maxLength: 63
                              minLength: 1
                              type: string
                            timeZone:
                              default: UTC
                              description: IANA time zone of a weekly window, for
                                example Europe/Berlin.
                              maxLength: 64
                              pattern: ^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$
                              type: string
                            weekly:
                              description: A window that repeats every week in local
                                time, including daylight saving time. Set exactly
                                one of weekly and absolute.
                              properties:
                                days:
                                  description: Days on which the window starts.
                                  items:
                                    description: Days of the week.
                                    enum:
                                    - Monday
                                    - Tuesday
                                    - Wednesday
                                    - Thursday
                                    - Friday
                                    - Saturday
                                    - Sunday
                                    type: string
                                  maxItems: 7
                                  minItems: 1
                                  type: array
                                  x-kubernetes-list-type: set
                                from:
                                  description: Local time at which the window starts,
                                    as HH:MM.
                                  maxLength: 5
                                  pattern: ^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$
                                  type: string
                                to:
                                  description: Local time at which the window ends,
                                    as HH:MM. 24:00 is the end of the day, and a time
                                    before `from` is on the next day.
                                  maxLength: 5
                                  pattern: ^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$
                                  type: string
                              required:
                              - days
                              - from
                              - to
                              type: object
                              x-kubernetes-validations:
                              - message: from and to must differ. For a whole day,
                                  use from 00:00 to 24:00.
                                rule: self.from != self.to
                              - message: from cannot be 24:00. Use 00:00 instead.
                                rule: self.from != '24:00'
                          required:
                          - name
                          type: object
                          x-kubernetes-validations:
                          - message: Set exactly one of weekly (days, from, to) and
                              absolute (from, to).
                            rule: has(self.weekly) != has(self.absolute)
                        maxItems: 16
                        minItems: 1
                        type: array
                        x-kubernetes-list-map-keys:
                        - name
                        x-kubernetes-list-type: map
                      holdAtMost:
                        description: The longest spec.hold that is approved automatically,
                          for example 1h. If unset, a request with a hold requires
                          manual approval.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                        type: string
                      limitPerHour:
                        description: Maximum number of automatic approvals per hour
                          among the requests that the policy matches. A request counts
                          once for each object that it changes. Further requests require
                          manual approval.
                        maximum: 1000
                        minimum: 1
                        type: integer
                      operations:
                        description: Matches requests for one of these operations.
                          If omitted, all operations match.
                        items:
                          enum:
                          - AbortArgoRollout
                          - Annotate
                          - Apply
                          - CordonNode
                          - DeletePod
                          - DeleteResource
                          - DrainNode
                          - EvictPod
                          - Exec
                          - Label
                          - Patch
                          - PauseRollout
                          - PromoteArgoRollout
                          - ReconcileFlux
                          - RestartArgoRollout
                          - RestartRollout
                          - ResumeFlux
                          - ResumeRollout
                          - RetryArgoRollout
                          - RollbackApplication
                          - RollbackRollout
                          - RunJob
                          - Scale
                          - SetBounds
                          - SetEnv
                          - SetImage
                          - SetResources
                          - SuspendFlux
                          - SyncApplication
                          - TaintNode
                          - UncordonNode
                          type: string
                        maxItems: 32
                        type: array
                        x-kubernetes-list-type: set
                      requesters:
                        description: Matches requests by the user name of the requester.
                          Groups cannot be matched. If omitted, all requesters match.
                        properties:
                          users:
                            description: User names, in which * matches any characters,
                              for example system:serviceaccount:agents:*.
                            items:
                              maxLength: 256
                              minLength: 1
                              type: string
                            maxItems: 32
                            minItems: 1
                            type: array
                        required:
                        - users
                        type: object
                      riskAtMost:
                        description: 'Highest effective risk that is approved automatically:
                          low, medium or high. Critical risk always requires manual
                          approval.'
                        enum:
                        - low
                        - medium
                        - high
                        type: string
                      trustAtLeast:
                        description: Minimum trust, from 0 to 1, in the approved Playbook
                          that the request follows or, if it names none, in the operation
                          on its targets. Trust is a lower bound of the success rate,
                          in which older executions count less (docs/concepts/trust.md).
                          If trust is unknown, manual approval is required.
                        maximum: 1
                        minimum: 0
                        type: number
                    required:
                    - riskAtMost
                    type: object
                  breakGlass:
                    description: Allows one approval with a reason, from a member
                      of these groups, to replace the quorum in an emergency. The
                      approver also needs the break-glass verb.
                    properties:
                      groups:
                        description: Groups whose members can give a break-glass approval.
                        items:
                          maxLength: 256
                          minLength: 1
                          type: string
                        maxItems: 16
                        minItems: 1
                        type: array
                      ownRequests:
                        description: Also lets them approve their own requests, if
                          a rollback can undo the whole plan. Requires reviewWithin,
                          rollbackOnFailure and the break-glass-own verb. Any program
                          with their credentials can then do so too. Disabled if unset.
                        properties:
                          also:
                            description: Further fields that they can change alone.
                              Every matching policy with ownRequests must name a field.
                              No entry covers privileges, Secrets, image repositories
                              or control of a node.
                            items:
                              description: Fields of one kind that requesters can
                                change with their own approval.
                              properties:
                                fields:
                                  description: Whole paths of single fields, from
                                    spec or metadata on. [*] stands for any entry
                                    of a list, as in spec.http[*].route[*].weight,
                                    and cannot be the last key.
                                  items:
                                    maxLength: 256
                                    type: string
                                    x-kubernetes-validations:
                                    - message: Write the whole path of one field,
                                        such as spec.rules[*].weight. It cannot end
                                        in [*].
                                      rule: self.matches(r'^[A-Za-z0-9_-]+(\.[A-Za-z0-9_-]+|\[[^\]]+\])*(\.[A-Za-z0-9_-]+|\[[^\]*]+\])$')
                                  maxItems: 16
                                  minItems: 1
                                  type: array
                                kind:
                                  description: A built-in kind, such as Ingress, or
                                    a custom kind with its API group, such as VirtualService.networking.istio.io.
                                  maxLength: 317
                                  type: string
                                  x-kubernetes-validations:
                                  - message: Write the kind as in a manifest, such
                                      as Ingress or ScaledObject.keda.sh.
                                    rule: self.matches(r'^[A-Z][A-Za-z0-9]*(\.[a-z0-9.-]+)?$')
                              required:
                              - kind
                              - fields
                              type: object
                            maxItems: 16
                            type: array
                          riskAtMost:
                            description: 'Highest effective risk that requesters can
                              approve themselves: low, medium or high. Critical risk
                              always requires other users.'
                            enum:
                            - low
                            - medium
                            - high
                            type: string
                        required:
                        - riskAtMost
                        type: object
                      reviewWithin:
                        description: Requires another approver to review each break-glass
                          approval within this time after the request has finished,
                          for example 72h. Less than 720h.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                        type: string
                        x-kubernetes-validations:
                        - message: reviewWithin must be greater than 0 and less than
                            720h.
                          rule: duration(self) > duration('0s') && duration(self)
                            < duration('720h')
                    required:
                    - groups
                    type: object
                    x-kubernetes-validations:
                    - message: ownRequests requires reviewWithin.
                      rule: '!has(self.ownRequests) || has(self.reviewWithin)'
                  chatOperations:
                    description: Operations that can be approved in chat although
                      they can run code or change what pods may do, for example SetImage.
                      Every matching policy that sets this field must name the operation.
                    items:
                      maxLength: 63
                      minLength: 1
                      type: string
                    maxItems: 64
                    type: array
                  checks:
                    description: Prometheus queries that must stay within their thresholds
                      after the last step. A value outside a threshold fails the request,
                      and triggers the rollback if the plan has one. Missing data
                      fails it without a rollback.
                    items:
                      description: A PromQL query and its threshold. Set atLeast,
                        atMost or both.
                      properties:
                        atLeast:
                          description: The lowest value that passes.
                          type: number
                        atMost:
                          description: The highest value that passes.
                          type: number
                        duration:
                          description: How long the values must stay within the threshold,
                            from 1s to 1h. The default is 5m.
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                          type: string
                          x-kubernetes-validations:
                          - message: The time must be from 1s to 1h.
                            rule: duration(self) >= duration('1s') && duration(self)
                              <= duration('1h')
                        initialDelay:
                          description: The time from the end of the last step to the
                            first measurement. The default is 1m, and the maximum
                            is 1h.
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                          type: string
                          x-kubernetes-validations:
                          - message: The time must be from 0s to 1h.
                            rule: duration(self) >= duration('0s') && duration(self)
                              <= duration('1h')
                        interval:
                          description: The time between two measurements, from 1s
                            to 1h. The default is 15s.
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                          type: string
                          x-kubernetes-validations:
                          - message: The time must be from 1s to 1h.
                            rule: duration(self) >= duration('1s') && duration(self)
                              <= duration('1h')
                        name:
                          description: 'The name that plans and results show: lowercase
                            letters, digits and hyphens.'
                          maxLength: 63
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        query:
                          description: A PromQL query that returns a scalar or an
                            instant vector. In the quoted value of a label matcher,
                            $(namespace) and $(name) stand for each target that the
                            policy matches.
                          maxLength: 2048
                          minLength: 1
                          type: string
                      required:
                      - name
                      - query
                      type: object
                      x-kubernetes-validations:
                      - message: Set atLeast, atMost or both.
                        rule: has(self.atLeast) || has(self.atMost)
                      - message: atLeast must not be greater than atMost.
                        rule: '!has(self.atLeast) || !has(self.atMost) || self.atLeast
                          <= self.atMost'
                    maxItems: 8
                    minItems: 1
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  comment:
                    description: If true, an approval counts only if it has a comment.
                    type: boolean
                  cooldown:
                    description: Minimum time between executions on the same target.
                      At most 168h.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    type: string
                    x-kubernetes-validations:
                    - message: cooldown must be greater than 0 and at most 168h.
                      rule: duration(self) > duration('0s') && duration(self) <= duration('168h')
                  deny:
                    description: Deny all requests that the policy matches.
                    properties:
                      message:
                        description: Message that explains the denial and what to
                          do instead.
                        maxLength: 512
                        minLength: 1
                        type: string
                    required:
                    - message
                    type: object
                  description:
                    description: If true, a request whose spec.description is missing
                      or blank is denied.
                    type: boolean
                  digest:
                    description: If true, an approval counts only if it names the
                      plan digest. Defaults to true for high and critical risk.
                    type: boolean
                  expiresAfter:
                    description: Expire requests that are not approved within this
                      time after their creation, for example 24h. If a request is
                      approved in time, and its spec.notBefore is within 24 hours
                      of its creation, the time counts from notBefore.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    type: string
                    x-kubernetes-validations:
                    - message: expiresAfter must be greater than 0 and at most 8784h.
                      rule: duration(self) > duration('0s') && duration(self) <= duration('8784h')
                  freezeWindows:
                    description: Time windows in which no request starts.
                    items:
                      description: A time in which requests that the policy matches
                        do not begin.
                      properties:
                        absolute:
                          description: A window that occurs once.
                          properties:
                            from:
                              description: When the window starts (RFC 3339).
                              format: date-time
                              type: string
                            to:
                              description: When the window ends (RFC 3339).
                              format: date-time
                              type: string
                          required:
                          - from
                          - to
                          type: object
                          x-kubernetes-validations:
                          - message: from must be earlier than to.
                            rule: self.from < self.to
                        name:
                          description: Name of the window in messages, for example
                            weekend.
                          maxLength: 63
                          minLength: 1
                          type: string
                        overrideGroups:
                          description: Groups whose members can override the freeze
                            window with a valid approval.
                          items:
                            maxLength: 256
                            minLength: 1
                            type: string
                          maxItems: 16
                          type: array
                        timeZone:
                          default: UTC
                          description: IANA time zone of a weekly window, for example
                            Europe/Berlin.
                          maxLength: 64
                          pattern: ^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$
                          type: string
                        weekly:
                          description: A window that repeats every week in local time,
                            including daylight saving time. Set exactly one of weekly
                            and absolute.
                          properties:
                            days:
                              description: Days on which the window starts.
                              items:
                                description: Days of the week.
                                enum:
                                - Monday
                                - Tuesday
                                - Wednesday
                                - Thursday
                                - Friday
                                - Saturday
                                - Sunday
                                type: string
                              maxItems: 7
                              minItems: 1
                              type: array
                              x-kubernetes-list-type: set
                            from:
                              description: Local time at which the window starts,
                                as HH:MM.
                              maxLength: 5
                              pattern: ^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$
                              type: string
                            to:
                              description: Local time at which the window ends, as
                                HH:MM. 24:00 is the end of the day, and a time before
                                `from` is on the next day.
                              maxLength: 5
                              pattern: ^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$
                              type: string
                          required:
                          - days
                          - from
                          - to
                          type: object
                          x-kubernetes-validations:
                          - message: from and to must differ. For a whole day, use
                              from 00:00 to 24:00.
                            rule: self.from != self.to
                          - message: from cannot be 24:00. Use 00:00 instead.
                            rule: self.from != '24:00'
                      required:
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: Set exactly one of weekly (days, from, to) and absolute
                          (from, to).
                        rule: has(self.weekly) != has(self.absolute)
                    maxItems: 16
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  from:
                    description: Users or groups that must be among the approvers.
                      All thresholds must be met, and each approval counts toward
                      only one threshold of a policy.
                    items:
                      description: A number of approvals from specific users or groups.
                      properties:
                        count:
                          default: 1
                          description: Number of approvals required from these users
                            and groups.
                          maximum: 32
                          minimum: 1
                          type: integer
                        groups:
                          description: Groups whose members' approvals count.
                          items:
                            maxLength: 256
                            minLength: 1
                            type: string
                          maxItems: 16
                          type: array
                        name:
                          description: Name shown in messages, for example SRE.
                          maxLength: 63
                          minLength: 1
                          type: string
                        users:
                          description: Users whose approvals count.
                          items:
                            maxLength: 512
                            minLength: 1
                            type: string
                          maxItems: 32
                          type: array
                      required:
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: Specify the users or groups whose approval is required.
                        rule: (has(self.users) && self.users.size() > 0) || (has(self.groups)
                          && self.groups.size() > 0)
                    maxItems: 8
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  links:
                    description: Links that a request must have in spec.links, such
                      as a ticket. A request that lacks one is denied. Countersign
                      does not open the links.
                    items:
                      description: A link that requests must have.
                      properties:
                        name:
                          description: Name of the link in the request's spec.links,
                            for example ticket.
                          maxLength: 63
                          pattern: ^[A-Za-z0-9-]+$
                          type: string
                        urlPrefix:
                          description: The URL that the link must start with, without
                            a query or a fragment, for example https://tickets.example.com/browse/.
                            The scheme, host and port must be the same. The path is
                            compared by whole segments, unless it ends with a hyphen,
                            as in /browse/OPS-.
                          maxLength: 256
                          pattern: ^https?://[-.A-Za-z0-9]+(:[0-9]{1,5})?(/[-/._~%+:@A-Za-z0-9]*)?$
                          type: string
                      required:
                      - name
                      - urlPrefix
                      type: object
                    maxItems: 4
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  maxHold:
                    description: The longest spec.hold, for example 4h. A request
                      with a longer one is denied, and 0s denies all holds. If no
                      policy that matches all objects of a request sets it, the maximum
                      is 24h.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    type: string
                  observeFor:
                    description: 'With rollbackOnFailure: the shortest observation
                      period, for example 5m. The default is 2m, and the maximum is
                      1h.'
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    type: string
                    x-kubernetes-validations:
                    - message: observeFor must be at most 1h.
                      rule: duration(self) <= duration('1h')
                  rateLimit:
                    description: Limits how many of the requests that the policy matches
                      are approved in a period.
                    properties:
                      count:
                        description: Maximum number of approvals in the period. A
                          request counts once for each object that it changes.
                        maximum: 1000
                        minimum: 1
                        type: integer
                      per:
                        description: Length of the period, for example 1h. At most
                          168h.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                        type: string
                    required:
                    - count
                    - per
                    type: object
                    x-kubernetes-validations:
                    - message: per must be greater than 0 and at most 168h.
                      rule: duration(self.per) > duration('0s') && duration(self.per)
                        <= duration('168h')
                  rollbackOnFailure:
                    description: If true, the plan includes its rollback, as if the
                      request had set spec.rollbackOnFailure. Steps that cannot be
                      rolled back are still allowed, but are never approved automatically.
                      The plan names them.
                    type: boolean
                  signatures:
                    description: Number of required approvals. Defaults to 1 for low
                      and medium risk, and 2 for high and critical risk.
                    maximum: 32
                    minimum: 1
                    type: integer
                  suspend:
                    description: Kill switch. While true, no request that the policy
                      matches starts, and those that have begun wait before their
                      next step.
                    type: boolean
                  suspendMessage:
                    description: Reason for the suspension, shown in the status of
                      requests.
                    maxLength: 512
                    type: string
                  undoAlone:
                    description: Allows the sole approver of a request to undo it
                      without another approval, for a limited time. Disabled if unset.
                    properties:
                      within:
                        description: How long after the original request finished
                          the undo is allowed, for example 1h. At most 168h.
                        maxLength: 32
                        pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                        type: string
                        x-kubernetes-validations:
                        - message: within must be greater than 0 and at most 168h.
                          rule: duration(self) > duration('0s') && duration(self)
                            <= duration('168h')
                    required:
                    - within
                    type: object
                  urlChecks:
                    description: Pages that the operator requests before and after
                      each change. One that gets worse fails the request, and triggers
                      the rollback if the plan has one.
                    items:
                      description: A page that must answer with a 2xx status, or with
                        the one that it states.
                      properties:
                        expectStatus:
                          description: The status with which the page answers when
                            it works, such as 302 or 401 behind a login. Any other
                            one is then a failure. By default, any 2xx status succeeds.
                          maximum: 499
                          minimum: 200
                          type: integer
                          x-kubernetes-validations:
                          - message: The status 429 is that of a rate limit, and does
                              not show that a page works.
                            rule: self != 429
                        httpHeaders:
                          description: Headers for an application that answers only
                            to its public host name, or only behind TLS. You can set
                            Host and X-Forwarded-Proto.
                          items:
                            description: A header of the requests to a URL.
                            properties:
                              name:
                                description: The name of the header.
                                enum:
                                - Host
                                - X-Forwarded-Proto
                                type: string
                              value:
                                description: Its value, for example shop.example.com
                                  or https.
                                maxLength: 261
                                pattern: ^[A-Za-z0-9._:\[\]-]+$
                                type: string
                            required:
                            - name
                            - value
                            type: object
                          maxItems: 2
                          type: array
                          x-kubernetes-list-map-keys:
                          - name
                          x-kubernetes-list-type: map
                        initialDelay:
                          description: The time from the end of the last change, or
                            of a rollback, to the next request, for an application
                            that is ready before it answers. It also turns off the
                            requests during a rollout. The default is 0s, and the
                            maximum is 1h.
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                          type: string
                          x-kubernetes-validations:
                          - message: The time must be from 0s to 1h.
                            rule: duration(self) >= duration('0s') && duration(self)
                              <= duration('1h')
                        name:
                          description: 'The name that plans and results show: lowercase
                            letters, digits and hyphens.'
                          maxLength: 63
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        timeout:
                          description: How long each request may take, from 1s to
                            10s. The default is 2s.
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                          type: string
                          x-kubernetes-validations:
                          - message: The time must be from 1s to 10s.
                            rule: duration(self) >= duration('1s') && duration(self)
                              <= duration('10s')
                        url:
                          description: The URL, as the operator's pod reaches it,
                            for example http://web.shop.svc:8080/cart. Redirects are
                            not followed. Anyone who can read a request can see it.
                          maxLength: 512
                          type: string
                          x-kubernetes-validations:
                          - message: The URL must not contain credentials, because
                              plans show it.
                            rule: '!self.matches(r''(?i)^[^/]*//[^/?#]*@|[?&]((access_)?token|api[_-]?key|password|secret)='')'
                          - message: The URL must not contain placeholders. Use a
                              policy for each namespace.
                            rule: '!self.matches(r''\$\('')'
                          - message: Use a valid http or https URL without spaces,
                              such as http://web.shop.svc/cart.
                            rule: self.matches(r'(?i)^https?://([\w-]+(\.[\w-]+)*\.?|\[[0-9a-f:.]+\])(:([1-9]\d{0,3}|[1-5]\d{4}|6[0-4]\d{3}|65[0-4]\d\d|655[0-2]\d|6553[0-5]))?([/?#][^\x00-\x20\x7f]*)?$')
                      required:
                      - name
                      - url
                      type: object
                    maxItems: 8
                    minItems: 1
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                type: object
                x-kubernetes-validations:
                - message: Set at least one field in require. An empty require has
                    no effect.
                  rule: has(self.signatures) || has(self.from) || has(self.comment)
                    || has(self.digest) || has(self.links) || has(self.description)
                    || has(self.expiresAfter) || has(self.freezeWindows) || has(self.cooldown)
                    || has(self.rateLimit) || has(self.observeFor) || has(self.rollbackOnFailure)
                    || has(self.checks) || has(self.urlChecks) || has(self.maxHold)
                    || has(self.autoApprove) || has(self.approvedCommands) || has(self.undoAlone)
                    || has(self.deny) || has(self.suspendMessage) || has(self.suspend)
                    || has(self.breakGlass) || has(self.chatOperations)
                - message: deny and autoApprove cannot both be set.
                  rule: '!(has(self.deny) && has(self.autoApprove))'
                - message: observeFor requires rollbackOnFailure.
                  rule: '!has(self.observeFor) || (has(self.rollbackOnFailure) &&
                    self.rollbackOnFailure)'
                - message: breakGlass.ownRequests requires rollbackOnFailure in the
                    same policy.
                  rule: '!has(self.breakGlass) || !has(self.breakGlass.ownRequests)
                    || (has(self.rollbackOnFailure) && self.rollbackOnFailure)'
            required:
            - require
            type: object
          status:
            description: What the policy does and whether it is valid, written by
              the operator.
            properties:
              automatic:
                description: What the policy approves automatically, for example everything
                  up to high risk.
                maxLength: 256
                type: string
              conditions:
                description: The Accepted condition is False if the policy is invalid.
                  Requests that an invalid policy would match are not approved.
                items:
                  description: One condition of a policy.
                  properties:
                    lastTransitionTime:
                      description: When the status last changed.
                      format: date-time
                      type: string
                    message:
                      description: Human-readable explanation.
                      maxLength: 1024
                      type: string
                    observedGeneration:
                      description: The metadata.generation that the condition is based
                        on.
                      minimum: 0
                      type: integer
                    reason:
                      description: Machine-readable reason for the status, in CamelCase.
                      maxLength: 64
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: Status of the condition.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: Type of the condition.
                      enum:
                      - Accepted
                      type: string
                  required:
                  - status
                  - reason
                  - lastTransitionTime
                  - type
                  type: object
                maxItems: 4
                type: array
              namespaces:
                description: 'How many namespaces the policy matches: all, none, or
                  a number.'
                maxLength: 16
                type: string
              safeguards:
                description: What the policy adds to plans, for example rollback;
                  checks error-rate. Absent if it adds nothing.
                maxLength: 1024
                type: string
            type: object
            x-kubernetes-map-type: atomic
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: The name default is reserved for the built-in policy. Use another
            name.
          rule: self.metadata.name != 'default'
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
    app.kubernetes.io/version: 0.13.0
  name: approvalrequests.countersign.dev
spec:
  group: countersign.dev
  names:
    categories:
    - countersign
    kind: ApprovalRequest
    listKind: ApprovalRequestList
    plural: approvalrequests
    shortNames:
    - approvals
    - approval
    singular: approvalrequest
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - description: Current phase of the request.
      jsonPath: .status.phase
      name: Phase
      type: string
    - description: Type of the operation.
      jsonPath: .status.operation
      name: Operation
      type: string
    - description: Target of the operation.
      jsonPath: .status.target
      name: Target
      type: string
    - description: Effective risk.
      jsonPath: .status.riskLevel
      name: Risk
      type: string
    - description: Valid approvals out of those required.
      jsonPath: .status.signed
      name: Signed
      type: string
    - description: User name of the requester.
      jsonPath: .spec.requestedBy
      name: Requested-By
      type: string
    - description: Time since creation.
      jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - description: Who can approve it.
      jsonPath: .status.approvers.names
      name: Approvers
      priority: 1
      type: string
    - description: When it expires unless it is approved.
      jsonPath: .status.expiresAt
      name: Expires
      priority: 1
      type: string
    - description: Whether the change helped.
      jsonPath: .status.helped.answer
      name: Helped
      priority: 1
      type: string
    - description: State of the hold.
      jsonPath: .status.hold.state
      name: Hold
      priority: 1
      type: string
    - description: Summary of the current state.
      jsonPath: .status.message
      name: Message
      priority: 1
      type: string
    - description: Whether its workloads and checks work.
      jsonPath: .status.outcome.health
      name: Health
      type: string
    - description: Whether the change is in place.
      jsonPath: .status.outcome.change
      name: Change
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: A proposed change to the cluster, which the operator executes
          once after it is approved.
        properties:
          apiVersion:
            description: countersign.dev/v1alpha1.
            type: string
          kind:
            description: ApprovalRequest.
            type: string
          metadata:
            type: object
          spec:
            description: The proposed change. Later you can only approve, deny, cancel
              or review it, or end a hold.
            properties:
              action:
                description: The change, as a kubectl command or a plain sentence,
                  for example 'kubectl rollout restart deployment/web'. The operator
                  parses it into an operation and never passes it to a shell. It can
                  also have checks, like an entry of steps. Set exactly one of action,
                  operation and steps.
                maxLength: 4096
                type: string
                x-kubernetes-validations:
                - message: 'A line cannot begin like the status in kubectl describe
                    (Status:, Phase: or Events:); put such a name in quotes. Control
                    characters are not allowed either.'
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!self.matches('[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'))
                - message: 'A line cannot begin like the status in kubectl describe
                    (Status:, Phase: or Events:); put such a name in quotes. Control
                    characters are not allowed either.'
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!self.matches('\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'))
                - message: spec.action cannot be changed after creation; create a
                    new request.
                  rule: self == oldSelf
              author:
                description: User name of the person behind a pipeline or an agent,
                  such as the author of a commit. That user cannot approve the request,
                  but keeps any permission to deny it. It is the requester's declaration,
                  and is not verified.
                maxLength: 512
                pattern: ^\S(.*\S)?$
                type: string
                x-kubernetes-validations:
                - message: spec.author cannot be changed after creation; create a
                    new request.
                  rule: self == oldSelf
              blastRadius:
                description: The requester's estimate of the impact, which is shown
                  to approvers. The operator's own measurement is in status.plan.blastRadius.
                properties:
                  affectedPods:
                    default: 0
                    description: Estimated number of affected pods.
                    maximum: 1000000
                    minimum: 0
                    type: integer
                  dataImpact:
                    default: none
                    description: Estimated impact on data as free text, for example
                      none, read-only or loss.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: The text must be one line, without control characters
                        or invisible characters.
                      optionalOldSelf: true
                      rule: oldSelf.hasValue() || (!self.matches('[\\p{Cc}\\p{Zl}\\p{Zp}\\x{200b}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]'))
                  estimatedDowntime:
                    default: N/A
                    description: Estimated downtime as free text, for example 30s
                      or none.
                    maxLength: 64
                    type: string
                    x-kubernetes-validations:
                    - message: The text must be one line, without control characters
                        or invisible characters.
                      optionalOldSelf: true
                      rule: oldSelf.hasValue() || (!self.matches('[\\p{Cc}\\p{Zl}\\p{Zp}\\x{200b}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]'))
                  relatedServices:
                    description: Names of the Services that may be affected.
                    items:
                      maxLength: 253
                      type: string
                      x-kubernetes-validations:
                      - message: The text must be one line, without control characters
                          or invisible characters.
                        rule: '!self.matches(''[\\p{Cc}\\p{Zl}\\p{Zp}\\x{200b}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]'')'
                    maxItems: 64
                    type: array
                type: object
                x-kubernetes-validations:
                - message: spec.blastRadius cannot be changed after creation; create
                    a new request.
                  rule: self == oldSelf
              cancelComment:
                description: Why the request was canceled, in one line. Set it in
                  the same update as cancelled.
                maxLength: 1024
                type: string
                x-kubernetes-validations:
                - message: The text must be one line, without control characters or
                    invisible characters.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!self.matches('[\\p{Cc}\\p{Zl}\\p{Zp}\\x{200b}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]'))
              cancelled:
                default: false
                description: Set to true to cancel a pending request, or to start
                  no further step of a running one. If the plan has a rollback, the
                  changes so far are still observed, and rolled back on harm. They
                  are rolled back immediately if you proposed the request and a policy
                  requires that. It cannot be set back to false.
                type: boolean
                x-kubernetes-validations:
                - message: spec.cancelled cannot be set back to false; create a new
                    request.
                  rule: self || !oldSelf
              cancelledBy:
                description: The user who canceled the request, which Kubernetes 1.36
                  and later fill in. If you set rollBack or keep afterward, replace
                  it with your own name.
                maxLength: 512
                type: string
              confidence:
                description: The requester's confidence in the change, from 0 to 1.
                  It affects approval only if a policy sets autoApprove.confidenceAtLeast.
                maximum: 1
                minimum: 0
                type: number
                x-kubernetes-validations:
                - message: spec.confidence cannot be changed after creation; create
                    a new request.
                  rule: self == oldSelf
              description:
                description: Why the change is needed. Approvers see this text.
                maxLength: 4096
                type: string
                x-kubernetes-validations:
                - message: 'A line cannot begin like the status in kubectl describe
                    (Status:, Phase: or Events:); put such a name in quotes. Control
                    characters are not allowed either.'
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!self.matches('[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'))
                - message: 'A line cannot begin like the status in kubectl describe
                    (Status:, Phase: or Events:); put such a name in quotes. Control
                    characters are not allowed either.'
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!self.matches('\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'))
                - message: Remove the invisible characters.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!self.matches('[\\p{Zl}\\p{Zp}\\x{200b}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]'))
                - message: spec.description cannot be changed after creation; create
                    a new request.
                  rule: self == oldSelf
              dryRun:
                default: false
                description: If true, the operator only plans the change, without
                  an approval. It deletes the request after a day, unless a tool manages
                  it.
                type: boolean
                x-kubernetes-validations:
                - message: spec.dryRun cannot be changed after creation; create a
                    new request.
                  rule: self == oldSelf
              expiresAfter:
                description: Expire the request if it is not approved within this
                  time after its creation, for example 24h. If a policy also sets
                  a time, the shortest applies. If none is set, the request expires
                  after seven days in which it could have started.
                maxLength: 32
                pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                type: string
                x-kubernetes-validations:
                - message: spec.expiresAfter cannot be changed after creation; create
                    a new request.
                  rule: self == oldSelf
              hold:
                description: Keep the changed fields for up to this time after the
                  approval, for example 4h, although Argo CD or Flux applies their
                  previous values. Any other value from Git ends the hold. The maximum
                  is 24h unless a policy sets maxHold. Requires Kubernetes 1.36 or
                  later.
                maxLength: 32
                pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                type: string
                x-kubernetes-validations:
                - message: hold must be between 1s and 168h.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (duration(self) >= duration('1s') &&
                    duration(self) <= duration('168h'))
                - message: spec.hold cannot be changed after creation; create a new
                    request.
                  rule: self == oldSelf
              holdEnded:
                description: Set to true to end the hold before its deadline. The
                  requester and users who can approve the request can set it. It cannot
                  be unset.
                type: boolean
                x-kubernetes-validations:
                - message: holdEnded can only be true.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (self)
              holdEndedBy:
                description: The user who ended the hold. The API server fills it
                  in.
                maxLength: 512
                type: string
              incident:
                description: The Incident that this request repairs, as NAME or NAMESPACE/NAME.
                  An incident in another namespace requires the get and update verbs
                  on it. Defaults to the first INC-… in the request's text, in lowercase.
                maxLength: 253
                type: string
                x-kubernetes-validations:
                - message: The text must be one line, without control characters or
                    invisible characters.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!self.matches('[\\p{Cc}\\p{Zl}\\p{Zp}\\x{200b}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]'))
                - message: spec.incident cannot be changed after creation; create
                    a new request.
                  rule: self == oldSelf
              keep:
                description: Set to true, with cancelled or after it, to end the request
                  now and leave its changes in place. That also stops a running rollback.
                  With cancelled, a complete and healthy change succeeds unverified.
                  Only an approver of the request's risk can set it.
                type: boolean
              leftOut:
                description: The lines of a pasted text that became neither a step
                  nor a check, as the requester's client reports them. Approvers see
                  them, and the operator ignores them.
                items:
                  description: Lines of a pasted text that the request does not run.
                  properties:
                    command:
                      description: Their text, if they are a command. Other text is
                        not stored.
                      maxLength: 120
                      type: string
                      x-kubernetes-validations:
                      - message: The text must be one line, without control characters
                          or invisible characters.
                        rule: '!self.matches(''[\\p{Cc}\\p{Zl}\\p{Zp}\\x{200b}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]'')'
                    lines:
                      description: Their numbers, for example 1-3, 7.
                      maxLength: 120
                      pattern: ^[-0-9, .]+$
                      type: string
                    reason:
                      description: Why they are left out, for example Comment, Output
                        or Read.
                      maxLength: 32
                      pattern: ^[A-Za-z]+$
                      type: string
                  required:
                  - lines
                  - reason
                  type: object
                maxItems: 24
                type: array
                x-kubernetes-validations:
                - message: spec.leftOut cannot be changed after creation; create a
                    new request.
                  rule: self == oldSelf
              links:
                description: Links that help approvers review the request, for example
                  to a dashboard or a runbook.
                items:
                  description: A link that helps approvers review the request.
                  properties:
                    name:
                      description: 'Label of the link: one word, for example dashboard
                        or runbook.'
                      maxLength: 63
                      pattern: ^[A-Za-z0-9-]+$
                      type: string
                    url:
                      description: An http or https URL without a user name or password.
                      maxLength: 1024
                      pattern: ^https?://[-.:\[\]A-Za-z0-9]+([/?#][!#-;=?-\[\]^_a-~]*)?$
                      type: string
                  required:
                  - name
                  - url
                  type: object
                maxItems: 8
                type: array
                x-kubernetes-validations:
                - message: spec.links cannot be changed after creation; create a new
                    request.
                  rule: self == oldSelf
              notBefore:
                description: Earliest time at which the request can run, for example
                  2027-01-31T22:00:00Z. Use it to schedule a change. Approvers can
                  approve earlier, but the request stays Pending until this time,
                  and can expire while it waits.
                format: date-time
                type: string
                x-kubernetes-validations:
                - message: spec.notBefore cannot be changed after creation; create
                    a new request.
                  rule: self == oldSelf
              notPasswords:
                description: The names of fields, variables or flags in the steps
                  whose values look like passwords but are not, as the error names
                  them. Approvers see this statement. The request is then never approved
                  automatically or in chat.
                items:
                  maxLength: 100
                  pattern: ^[-./_A-Za-z0-9]+$
                  type: string
                maxItems: 32
                type: array
                x-kubernetes-validations:
                - message: spec.notPasswords cannot be changed after creation; create
                    a new request.
                  rule: self == oldSelf
              observeFor:
                description: How long to observe the affected workloads and the checked
                  URLs after the last step. The request stays Executing until then.
                  The default is 2m, and the maximum is 1h.
                maxLength: 32
                pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                type: string
                x-kubernetes-validations:
                - message: observeFor must be at most 1h.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (duration(self) <= duration('1h'))
                - message: spec.observeFor cannot be changed after creation; create
                    a new request.
                  rule: self == oldSelf
              operation:
                description: The change in structured form, which is recommended for
                  programs. Set exactly one of action, operation and steps.
                properties:
                  annotate:
                    description: Parameters of Annotate.
                    properties:
                      overwrite:
                        default: false
                        description: Allow overwriting an annotation that already
                          has a different value.
                        type: boolean
                      remove:
                        description: Keys of the annotations to remove.
                        items:
                          maxLength: 317
                          pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                          type: string
                        maxItems: 32
                        type: array
                      set:
                        additionalProperties:
                          maxLength: 4096
                          type: string
                          x-kubernetes-validations:
                          - message: A line cannot begin like a field of kubectl describe
                              (Status:); put such a name in quotes. Control characters
                              are not allowed either.
                            rule: '!self.matches(''[^\\n\\t\\P{Cc}]'')'
                          - message: A line cannot begin like a field of kubectl describe
                              (Status:); put such a name in quotes. Control characters
                              are not allowed either.
                            rule: '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')'
                        description: Annotations to set, with their new values.
                        maxProperties: 32
                        type: object
                    type: object
                  apply:
                    description: Parameters of Apply.
                    properties:
                      clientSide:
                        description: 'Apply like kubectl apply: remove the fields
                          that the previously applied manifest had and this one lacks.
                          Has no effect on Secrets.'
                        type: boolean
                      createOnly:
                        description: 'Like kubectl create: reject the request if an
                          object exists.'
                        type: boolean
                      forceConflicts:
                        default: false
                        description: Take ownership of fields that are owned by other
                          field managers. Those of kubectl, Helm, Argo CD and Flux
                          are taken without it.
                        type: boolean
                      manifest:
                        description: The objects to apply, as YAML or JSON. Separate
                          multiple documents with ---.
                        maxLength: 65536
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - message: 'A line cannot begin like the status in kubectl
                            describe (Status:, Phase: or Events:); put such a name
                            in quotes. Control characters are not allowed either.'
                          optionalOldSelf: true
                          rule: oldSelf.hasValue() || (!self.matches('[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'))
                        - message: 'A line cannot begin like the status in kubectl
                            describe (Status:, Phase: or Events:); put such a name
                            in quotes. Control characters are not allowed either.'
                          optionalOldSelf: true
                          rule: oldSelf.hasValue() || (!self.matches('\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'))
                      release:
                        description: With clientSide, label the objects as those of
                          this release. An object that has no such label yet loses
                          what only Helm owns.
                        maxLength: 63
                        pattern: ^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$
                        type: string
                      replacesHelm:
                        description: With clientSide, also remove what only Helm owns
                          in spec and data.
                        type: boolean
                    required:
                    - manifest
                    type: object
                  deletePod:
                    description: Parameters of DeletePod.
                    properties:
                      force:
                        default: false
                        description: Remove the pod from the API immediately, without
                          waiting for the kubelet to confirm that it has terminated.
                        type: boolean
                      gracePeriodSeconds:
                        description: Time in seconds that each pod is given to terminate
                          gracefully. Defaults to the pod's own grace period.
                        maximum: 86400
                        minimum: 0
                        type: integer
                    type: object
                  deleteResource:
                    description: Parameters of DeleteResource.
                    properties:
                      cascade:
                        default: background
                        description: 'How to handle the object''s dependents: delete
                          them in the background or foreground, or orphan them.'
                        enum:
                        - background
                        - foreground
                        - orphan
                        type: string
                      force:
                        default: false
                        description: Delete the object immediately, bypassing graceful
                          deletion.
                        type: boolean
                      gracePeriodSeconds:
                        description: Time in seconds that each pod is given to terminate
                          gracefully. Defaults to the pod's own grace period.
                        maximum: 86400
                        minimum: 0
                        type: integer
                      release:
                        description: Delete the object only while it belongs to this
                          release.
                        maxLength: 63
                        pattern: ^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$
                        type: string
                    type: object
                  drainNode:
                    description: Parameters of DrainNode.
                    properties:
                      deleteEmptyDirData:
                        default: false
                        description: Evict pods that use emptyDir volumes, whose data
                          is lost. If false, such a pod prevents the drain.
                        type: boolean
                      force:
                        default: false
                        description: Evict pods that have no controller to recreate
                          them. If false, such a pod prevents the drain.
                        type: boolean
                      gracePeriodSeconds:
                        description: Time in seconds that each pod is given to terminate
                          gracefully. Defaults to the pod's own grace period.
                        maximum: 86400
                        minimum: 0
                        type: integer
                      ignoreDaemonSets:
                        default: false
                        description: Skip pods that are managed by a DaemonSet. If
                          false, such a pod prevents the drain.
                        type: boolean
                      podSelector:
                        description: Label selector that limits which pods are evicted.
                        maxLength: 1024
                        type: string
                    type: object
                  evictPod:
                    description: Parameters of EvictPod.
                    properties:
                      gracePeriodSeconds:
                        description: Time in seconds that each pod is given to terminate
                          gracefully. Defaults to the pod's own grace period.
                        maximum: 86400
                        minimum: 0
                        type: integer
                    type: object
                  exec:
                    description: Parameters of Exec.
                    properties:
                      command:
                        description: The command and its arguments. It is not run
                          in a shell.
                        items:
                          maxLength: 4096
                          type: string
                          x-kubernetes-validations:
                          - message: A line cannot begin like a field of kubectl describe
                              (Status:); put such a name in quotes. Control characters
                              are not allowed either.
                            rule: '!self.matches(''[^\\n\\t\\P{Cc}]'')'
                          - message: A line cannot begin like a field of kubectl describe
                              (Status:); put such a name in quotes. Control characters
                              are not allowed either.
                            rule: '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')'
                        maxItems: 64
                        minItems: 1
                        type: array
                      container:
                        description: Name of the container. Defaults to the pod's
                          default container.
                        maxLength: 63
                        pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                        type: string
                    required:
                    - command
                    type: object
                  label:
                    description: Parameters of Label.
                    properties:
                      overwrite:
                        default: false
                        description: Allow overwriting a label that already has a
                          different value.
                        type: boolean
                      remove:
                        description: Keys of the labels to remove.
                        items:
                          maxLength: 317
                          pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                          type: string
                        maxItems: 32
                        type: array
                      set:
                        additionalProperties:
                          maxLength: 63
                          pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                          type: string
                        description: Labels to set, with their new values.
                        maxProperties: 32
                        type: object
                    type: object
                  patch:
                    description: Parameters of Patch.
                    properties:
                      patch:
                        description: The patch as JSON or YAML text.
                        maxLength: 65536
                        minLength: 2
                        type: string
                        x-kubernetes-validations:
                        - message: 'A line cannot begin like the status in kubectl
                            describe (Status:, Phase: or Events:); put such a name
                            in quotes. Control characters are not allowed either.'
                          optionalOldSelf: true
                          rule: oldSelf.hasValue() || (!self.matches('[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'))
                        - message: 'A line cannot begin like the status in kubectl
                            describe (Status:, Phase: or Events:); put such a name
                            in quotes. Control characters are not allowed either.'
                          optionalOldSelf: true
                          rule: oldSelf.hasValue() || (!self.matches('\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'))
                      type:
                        default: strategic
                        description: 'The patch type: strategic (built-in kinds only),
                          merge (RFC 7386) or json (RFC 6902).'
                        enum:
                        - strategic
                        - merge
                        - json
                        type: string
                      valuesFrom:
                        description: 'Only for an undo: where the old values are that
                          the patch restores.'
                        properties:
                          name:
                            description: Name of the ConfigMap.
                            maxLength: 253
                            pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                            type: string
                          revision:
                            description: If true, name is a workload, and uid identifies
                              its revision.
                            type: boolean
                          uid:
                            description: Its UID. Absent until the step has run.
                            maxLength: 64
                            type: string
                        required:
                        - name
                        type: object
                    required:
                    - patch
                    type: object
                  promoteArgoRollout:
                    description: Parameters of PromoteArgoRollout.
                    properties:
                      full:
                        default: false
                        description: Skip all remaining steps, pauses and analyses.
                        type: boolean
                    type: object
                  reconcileFlux:
                    description: Parameters of ReconcileFlux.
                    properties:
                      force:
                        default: false
                        description: Install or upgrade the HelmRelease even if nothing
                          has changed.
                        type: boolean
                      reset:
                        default: false
                        description: Reset the failure counts of the HelmRelease.
                        type: boolean
                      withSource:
                        default: false
                        description: First reconcile the source of the Kustomization,
                          HelmRelease or HelmChart.
                        type: boolean
                    type: object
                  rollbackApplication:
                    description: Parameters of RollbackApplication.
                    properties:
                      historyId:
                        description: ID of the sync to return to, as argocd app history
                          lists it. Defaults to the one before the last.
                        maximum: 999999999
                        minimum: 0
                        type: integer
                      prune:
                        default: false
                        description: Delete the objects of the Application that the
                          revision does not contain.
                        type: boolean
                    type: object
                  rollbackRollout:
                    description: Parameters of RollbackRollout.
                    properties:
                      revision:
                        description: The revision to roll back to, as listed by kubectl
                          rollout history. Defaults to the previous revision.
                        minimum: 1
                        type: integer
                    type: object
                  runJob:
                    description: Parameters of RunJob.
                    properties:
                      name:
                        description: Name of the Job. Defaults to a name derived from
                          the CronJob's name and the request's UID.
                        maxLength: 63
                        minLength: 1
                        pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                        type: string
                    type: object
                  scale:
                    description: Parameters of Scale.
                    properties:
                      currentReplicas:
                        description: Precondition for the current number of replicas,
                          as in kubectl scale --current-replicas. If it does not match,
                          planning fails.
                        maximum: 10000
                        minimum: 0
                        type: integer
                      replicas:
                        description: The desired number of replicas.
                        maximum: 10000
                        minimum: 0
                        type: integer
                    required:
                    - replicas
                    type: object
                  setBounds:
                    description: Parameters of SetBounds.
                    properties:
                      maxReplicas:
                        description: The maximum number of replicas. Must be at least
                          minReplicas.
                        maximum: 10000
                        minimum: 1
                        type: integer
                      minReplicas:
                        description: The minimum number of replicas. Zero requires
                          Kubernetes 1.37 and an Object or External metric.
                        maximum: 10000
                        minimum: 0
                        type: integer
                    required:
                    - minReplicas
                    - maxReplicas
                    type: object
                  setEnv:
                    description: Parameters of SetEnv.
                    properties:
                      container:
                        description: Name of the container to change. Defaults to
                          all containers.
                        maxLength: 63
                        pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                        type: string
                      remove:
                        description: Names of the environment variables to remove.
                        items:
                          maxLength: 253
                          pattern: ^[-._a-zA-Z][-._a-zA-Z0-9]*$
                          type: string
                        maxItems: 32
                        type: array
                      set:
                        additionalProperties:
                          maxLength: 4096
                          type: string
                          x-kubernetes-validations:
                          - message: A line cannot begin like a field of kubectl describe
                              (Status:); put such a name in quotes. Control characters
                              are not allowed either.
                            rule: '!self.matches(''[^\\n\\t\\P{Cc}]'')'
                          - message: A line cannot begin like a field of kubectl describe
                              (Status:); put such a name in quotes. Control characters
                              are not allowed either.
                            rule: '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')'
                        description: Environment variables to set, with their new
                          values.
                        maxProperties: 32
                        type: object
                    type: object
                  setImage:
                    description: Parameters of SetImage.
                    properties:
                      images:
                        description: The new images, one per container.
                        items:
                          description: The new image of one container.
                          properties:
                            container:
                              description: Name of the container or init container,
                                or * for all.
                              maxLength: 63
                              minLength: 1
                              pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                              type: string
                            image:
                              description: The new image reference.
                              maxLength: 512
                              minLength: 1
                              pattern: ^[!-~]+$
                              type: string
                          required:
                          - container
                          - image
                          type: object
                        maxItems: 32
                        minItems: 1
                        type: array
                    required:
                    - images
                    type: object
                  setResources:
                    description: Parameters of SetResources.
                    properties:
                      container:
                        description: Name of the container to change. Defaults to
                          all containers.
                        maxLength: 63
                        pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                        type: string
                      limits:
                        additionalProperties:
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$
                          type: string
                        description: 'Resource limits to set, for example {cpu: 500m,
                          memory: 1Gi}. An empty string removes a limit.'
                        maxProperties: 32
                        type: object
                      requests:
                        additionalProperties:
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$
                          type: string
                        description: 'Resource requests to set, for example {cpu:
                          250m, memory: 512Mi}. An empty string removes a request.'
                        maxProperties: 32
                        type: object
                    type: object
                  syncApplication:
                    description: Parameters of SyncApplication.
                    properties:
                      prune:
                        default: false
                        description: Delete the objects of the Application that the
                          revision does not contain.
                        type: boolean
                      revision:
                        description: Full ID of the commit to sync. Defaults to the
                          tracked revision, as Argo CD last saw it when the plan was
                          made.
                        maxLength: 40
                        pattern: ^[0-9a-f]{40}$
                        type: string
                    type: object
                  taintNode:
                    description: Parameters of TaintNode.
                    properties:
                      add:
                        description: Taints to add to the node.
                        items:
                          description: A taint to add to a node.
                          properties:
                            effect:
                              description: The taint effect.
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                              type: string
                            key:
                              description: The taint key.
                              maxLength: 317
                              minLength: 1
                              pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                              type: string
                            value:
                              description: The taint value.
                              maxLength: 63
                              pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                              type: string
                          required:
                          - key
                          - effect
                          type: object
                        maxItems: 32
                        type: array
                      overwrite:
                        default: false
                        description: Allow overwriting a taint that already has a
                          different value.
                        type: boolean
                      remove:
                        description: Taints to remove from the node.
                        items:
                          description: Selects taints to remove from a node.
                          properties:
                            effect:
                              description: Remove only the taint with this effect.
                                Defaults to all effects.
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                              type: string
                            key:
                              description: The key of the taints to remove.
                              maxLength: 317
                              minLength: 1
                              pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                              type: string
                            value:
                              description: The value that the taint is expected to
                                have. If it has another value, planning fails.
                              maxLength: 63
                              pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                              type: string
                          required:
                          - key
                          type: object
                        maxItems: 32
                        type: array
                    type: object
                  target:
                    description: The object to operate on.
                    properties:
                      apiVersion:
                        description: API version of the object, for example apps/v1.
                          Required for kinds that are not built into Kubernetes.
                        maxLength: 128
                        pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                        type: string
                      kind:
                        description: Kind of the object, for example Deployment.
                        maxLength: 63
                        minLength: 1
                        pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                        type: string
                      name:
                        description: Name of the object. In a playbook, $(LABEL) is
                          replaced by the value of that alert label.
                        maxLength: 253
                        minLength: 1
                        pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                        type: string
                      namespace:
                        description: Namespace of the object. Defaults to the namespace
                          of the request.
                        maxLength: 63
                        minLength: 1
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                        type: string
                      selector:
                        description: Label selector, for example app=web,tier!=db.
                          Selects the objects that match when the plan is made. Mutually
                          exclusive with name.
                        maxLength: 1024
                        minLength: 1
                        type: string
                    required:
                    - kind
                    type: object
                    x-kubernetes-validations:
                    - message: Specify exactly one of name and selector.
                      optionalOldSelf: true
                      rule: oldSelf.hasValue() || (has(self.name) != has(self.selector))
                    - message: A name must consist of lowercase letters, digits, hyphens
                        and dots.
                      optionalOldSelf: true
                      rule: oldSelf.hasValue() || (!has(self.name) || self.kind in
                        ['Role', 'RoleBinding', 'ClusterRole', 'ClusterRoleBinding']
                        || self.name.startsWith('$') || self.name.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'))
                  targets:
                    description: Multiple objects to operate on, in order. Mutually
                      exclusive with target.
                    items:
                      description: The object to operate on, identified by name, or
                        the objects that match a label selector.
                      properties:
                        apiVersion:
                          description: API version of the object, for example apps/v1.
                            Required for kinds that are not built into Kubernetes.
                          maxLength: 128
                          pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                          type: string
                        kind:
                          description: Kind of the object, for example Deployment.
                          maxLength: 63
                          minLength: 1
                          pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                          type: string
                        name:
                          description: Name of the object. In a playbook, $(LABEL)
                            is replaced by the value of that alert label.
                          maxLength: 253
                          minLength: 1
                          pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                          type: string
                        namespace:
                          description: Namespace of the object. Defaults to the namespace
                            of the request.
                          maxLength: 63
                          minLength: 1
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        selector:
                          description: Label selector, for example app=web,tier!=db.
                            Selects the objects that match when the plan is made.
                            Mutually exclusive with name.
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - kind
                      type: object
                      x-kubernetes-validations:
                      - message: Specify exactly one of name and selector.
                        rule: has(self.name) != has(self.selector)
                      - message: A name must consist of lowercase letters, digits,
                          hyphens and dots.
                        rule: '!has(self.name) || self.kind in [''Role'', ''RoleBinding'',
                          ''ClusterRole'', ''ClusterRoleBinding''] || self.name.startsWith(''$'')
                          || self.name.matches(''^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'')'
                    maxItems: 16
                    type: array
                  type:
                    description: The type of operation.
                    enum:
                    - AbortArgoRollout
                    - Annotate
                    - Apply
                    - CordonNode
                    - DeletePod
                    - DeleteResource
                    - DrainNode
                    - EvictPod
                    - Exec
                    - Label
                    - Patch
                    - PauseRollout
                    - PromoteArgoRollout
                    - ReconcileFlux
                    - RestartArgoRollout
                    - RestartRollout
                    - ResumeFlux
                    - ResumeRollout
                    - RetryArgoRollout
                    - RollbackApplication
                    - RollbackRollout
                    - RunJob
                    - Scale
                    - SetBounds
                    - SetEnv
                    - SetImage
                    - SetResources
                    - SuspendFlux
                    - SyncApplication
                    - TaintNode
                    - UncordonNode
                    type: string
                required:
                - type
                type: object
                x-kubernetes-validations:
                - message: Specify exactly one of target and targets (neither for
                    Apply, whose manifest names its objects).
                  optionalOldSelf: true
                  rule: 'oldSelf.hasValue() || (self.type in [''Apply''] ? !has(self.target)
                    && !has(self.targets) : has(self.target) != has(self.targets))'
                - message: 'apply is only valid with type Apply: {type: Apply, …,
                    apply: {manifest: ''{apiVersion: v1, kind: ConfigMap, metadata:
                    {name: web}, data: {color: blue}}''}}.'
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || ((self.type == 'Apply') == has(self.apply))
                - message: syncApplication is only valid with type SyncApplication.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!has(self.syncApplication) || self.type
                    == 'SyncApplication')
                - message: rollbackApplication is only valid with type RollbackApplication.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!has(self.rollbackApplication) || self.type
                    == 'RollbackApplication')
                - message: promoteArgoRollout is only valid with type PromoteArgoRollout.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!has(self.promoteArgoRollout) || self.type
                    == 'PromoteArgoRollout')
                - message: deletePod is only valid with type DeletePod.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!has(self.deletePod) || self.type ==
                    'DeletePod')
                - message: deleteResource is only valid with type DeleteResource.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!has(self.deleteResource) || self.type
                    == 'DeleteResource')
                - message: drainNode is only valid with type DrainNode.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!has(self.drainNode) || self.type ==
                    'DrainNode')
                - message: evictPod is only valid with type EvictPod.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!has(self.evictPod) || self.type ==
                    'EvictPod')
                - message: 'exec is only valid with type Exec: {type: Exec, …, exec:
                    {command: [date]}}.'
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || ((self.type == 'Exec') == has(self.exec))
                - message: reconcileFlux is only valid with type ReconcileFlux.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!has(self.reconcileFlux) || self.type
                    == 'ReconcileFlux')
                - message: 'label is only valid with type Label: {type: Label, …,
                    label: {set: {tier: web}}}.'
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || ((self.type == 'Label') == has(self.label))
                - message: 'annotate is only valid with type Annotate: {type: Annotate,
                    …, annotate: {set: {note: text}}}.'
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || ((self.type == 'Annotate') == has(self.annotate))
                - message: 'patch is only valid with type Patch: {type: Patch, …,
                    patch: {patch: ''{"data": {"color": "blue"}}''}}.'
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || ((self.type == 'Patch') == has(self.patch))
                - message: rollbackRollout is only valid with type RollbackRollout.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!has(self.rollbackRollout) || self.type
                    == 'RollbackRollout')
                - message: runJob is only valid with type RunJob.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!has(self.runJob) || self.type == 'RunJob')
                - message: 'scale is only valid with type Scale: {type: Scale, …,
                    scale: {replicas: 3}}.'
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || ((self.type == 'Scale') == has(self.scale))
                - message: 'setBounds is only valid with type SetBounds: {type: SetBounds,
                    …, setBounds: {minReplicas: 2, maxReplicas: 10}}.'
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || ((self.type == 'SetBounds') == has(self.setBounds))
                - message: 'setEnv is only valid with type SetEnv: {type: SetEnv,
                    …, setEnv: {set: {NAME: value}}}.'
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || ((self.type == 'SetEnv') == has(self.setEnv))
                - message: 'setImage is only valid with type SetImage: {type: SetImage,
                    …, setImage: {images: [{container: web, image: ''web:2''}]}}.'
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || ((self.type == 'SetImage') == has(self.setImage))
                - message: 'setResources is only valid with type SetResources: {type:
                    SetResources, …, setResources: {limits: {memory: 1Gi}}}.'
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || ((self.type == 'SetResources') == has(self.setResources))
                - message: 'taintNode is only valid with type TaintNode: {type: TaintNode,
                    …, taintNode: {add: [{key: dedicated, effect: NoSchedule}]}}.'
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || ((self.type == 'TaintNode') == has(self.taintNode))
                - message: AbortArgoRollout and PromoteArgoRollout and RestartArgoRollout
                    and RetryArgoRollout work on Rollout.argoproj.io only.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!(self.type in ['AbortArgoRollout',
                    'PromoteArgoRollout', 'RestartArgoRollout', 'RetryArgoRollout'])
                    || ((!has(self.target) || (has(self.target.apiVersion) && self.target.kind
                    + '.' + self.target.apiVersion.split('/')[0] in ['Rollout.argoproj.io']))
                    && (!has(self.targets) || self.targets.all(each, (has(each.apiVersion)
                    && each.kind + '.' + each.apiVersion.split('/')[0] in ['Rollout.argoproj.io'])))))
                - message: CordonNode and DrainNode and TaintNode and UncordonNode
                    work on Node only.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!(self.type in ['CordonNode', 'DrainNode',
                    'TaintNode', 'UncordonNode']) || ((!has(self.target) || (self.target.kind
                    in ['Node'] && (!has(self.target.apiVersion) || self.target.apiVersion
                    in ['apps/v1', 'autoscaling/v2', 'batch/v1', 'v1']))) && (!has(self.targets)
                    || self.targets.all(each, (each.kind in ['Node'] && (!has(each.apiVersion)
                    || each.apiVersion in ['apps/v1', 'autoscaling/v2', 'batch/v1',
                    'v1']))))))
                - message: DeletePod and EvictPod and Exec work on Pod only.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!(self.type in ['DeletePod', 'EvictPod',
                    'Exec']) || ((!has(self.target) || (self.target.kind in ['Pod']
                    && (!has(self.target.apiVersion) || self.target.apiVersion in
                    ['apps/v1', 'autoscaling/v2', 'batch/v1', 'v1']))) && (!has(self.targets)
                    || self.targets.all(each, (each.kind in ['Pod'] && (!has(each.apiVersion)
                    || each.apiVersion in ['apps/v1', 'autoscaling/v2', 'batch/v1',
                    'v1']))))))
                - message: PauseRollout and ResumeRollout work on Deployment only.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!(self.type in ['PauseRollout', 'ResumeRollout'])
                    || ((!has(self.target) || (self.target.kind in ['Deployment']
                    && (!has(self.target.apiVersion) || self.target.apiVersion in
                    ['apps/v1', 'autoscaling/v2', 'batch/v1', 'v1']))) && (!has(self.targets)
                    || self.targets.all(each, (each.kind in ['Deployment'] && (!has(each.apiVersion)
                    || each.apiVersion in ['apps/v1', 'autoscaling/v2', 'batch/v1',
                    'v1']))))))
                - message: ReconcileFlux and ResumeFlux and SuspendFlux work on Kustomization.kustomize.toolkit.fluxcd.io,
                    HelmRelease.helm.toolkit.fluxcd.io, GitRepository.source.toolkit.fluxcd.io,
                    OCIRepository.source.toolkit.fluxcd.io, HelmRepository.source.toolkit.fluxcd.io,
                    HelmChart.source.toolkit.fluxcd.io, Bucket.source.toolkit.fluxcd.io,
                    ImageRepository.image.toolkit.fluxcd.io, ImageUpdateAutomation.image.toolkit.fluxcd.io
                    only.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!(self.type in ['ReconcileFlux', 'ResumeFlux',
                    'SuspendFlux']) || ((!has(self.target) || (has(self.target.apiVersion)
                    && self.target.kind + '.' + self.target.apiVersion.split('/')[0]
                    in ['Kustomization.kustomize.toolkit.fluxcd.io', 'HelmRelease.helm.toolkit.fluxcd.io',
                    'GitRepository.source.toolkit.fluxcd.io', 'OCIRepository.source.toolkit.fluxcd.io',
                    'HelmRepository.source.toolkit.fluxcd.io', 'HelmChart.source.toolkit.fluxcd.io',
                    'Bucket.source.toolkit.fluxcd.io', 'ImageRepository.image.toolkit.fluxcd.io',
                    'ImageUpdateAutomation.image.toolkit.fluxcd.io'])) && (!has(self.targets)
                    || self.targets.all(each, (has(each.apiVersion) && each.kind +
                    '.' + each.apiVersion.split('/')[0] in ['Kustomization.kustomize.toolkit.fluxcd.io',
                    'HelmRelease.helm.toolkit.fluxcd.io', 'GitRepository.source.toolkit.fluxcd.io',
                    'OCIRepository.source.toolkit.fluxcd.io', 'HelmRepository.source.toolkit.fluxcd.io',
                    'HelmChart.source.toolkit.fluxcd.io', 'Bucket.source.toolkit.fluxcd.io',
                    'ImageRepository.image.toolkit.fluxcd.io', 'ImageUpdateAutomation.image.toolkit.fluxcd.io'])))))
                - message: RestartRollout and RollbackRollout work on Deployment,
                    StatefulSet, DaemonSet only.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!(self.type in ['RestartRollout', 'RollbackRollout'])
                    || ((!has(self.target) || (self.target.kind in ['Deployment',
                    'StatefulSet', 'DaemonSet'] && (!has(self.target.apiVersion) ||
                    self.target.apiVersion in ['apps/v1', 'autoscaling/v2', 'batch/v1',
                    'v1']))) && (!has(self.targets) || self.targets.all(each, (each.kind
                    in ['Deployment', 'StatefulSet', 'DaemonSet'] && (!has(each.apiVersion)
                    || each.apiVersion in ['apps/v1', 'autoscaling/v2', 'batch/v1',
                    'v1']))))))
                - message: RollbackApplication and SyncApplication work on Application.argoproj.io
                    only.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!(self.type in ['RollbackApplication',
                    'SyncApplication']) || ((!has(self.target) || (has(self.target.apiVersion)
                    && self.target.kind + '.' + self.target.apiVersion.split('/')[0]
                    in ['Application.argoproj.io'])) && (!has(self.targets) || self.targets.all(each,
                    (has(each.apiVersion) && each.kind + '.' + each.apiVersion.split('/')[0]
                    in ['Application.argoproj.io'])))))
                - message: RunJob works on CronJob only.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!(self.type in ['RunJob']) || ((!has(self.target)
                    || (self.target.kind in ['CronJob'] && (!has(self.target.apiVersion)
                    || self.target.apiVersion in ['apps/v1', 'autoscaling/v2', 'batch/v1',
                    'v1']))) && (!has(self.targets) || self.targets.all(each, (each.kind
                    in ['CronJob'] && (!has(each.apiVersion) || each.apiVersion in
                    ['apps/v1', 'autoscaling/v2', 'batch/v1', 'v1']))))))
                - message: Scale works on Deployment, StatefulSet, ReplicaSet and
                    custom kinds (with their apiVersion) only.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!(self.type in ['Scale']) || ((!has(self.target)
                    || (self.target.kind in ['Deployment', 'StatefulSet', 'ReplicaSet']
                    || !(!has(self.target.apiVersion) || self.target.apiVersion in
                    ['apps/v1', 'autoscaling/v2', 'batch/v1', 'v1']))) && (!has(self.targets)
                    || self.targets.all(each, (each.kind in ['Deployment', 'StatefulSet',
                    'ReplicaSet'] || !(!has(each.apiVersion) || each.apiVersion in
                    ['apps/v1', 'autoscaling/v2', 'batch/v1', 'v1']))))))
                - message: SetBounds works on HorizontalPodAutoscaler only.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!(self.type in ['SetBounds']) || ((!has(self.target)
                    || (self.target.kind in ['HorizontalPodAutoscaler'] && (!has(self.target.apiVersion)
                    || self.target.apiVersion in ['apps/v1', 'autoscaling/v2', 'batch/v1',
                    'v1']))) && (!has(self.targets) || self.targets.all(each, (each.kind
                    in ['HorizontalPodAutoscaler'] && (!has(each.apiVersion) || each.apiVersion
                    in ['apps/v1', 'autoscaling/v2', 'batch/v1', 'v1']))))))
                - message: SetEnv and SetResources work on Deployment, StatefulSet,
                    DaemonSet, ReplicaSet, CronJob only.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!(self.type in ['SetEnv', 'SetResources'])
                    || ((!has(self.target) || (self.target.kind in ['Deployment',
                    'StatefulSet', 'DaemonSet', 'ReplicaSet', 'CronJob'] && (!has(self.target.apiVersion)
                    || self.target.apiVersion in ['apps/v1', 'autoscaling/v2', 'batch/v1',
                    'v1']))) && (!has(self.targets) || self.targets.all(each, (each.kind
                    in ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'CronJob']
                    && (!has(each.apiVersion) || each.apiVersion in ['apps/v1', 'autoscaling/v2',
                    'batch/v1', 'v1']))))))
                - message: SetImage works on Deployment, StatefulSet, DaemonSet, ReplicaSet,
                    Pod, CronJob only.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!(self.type in ['SetImage']) || ((!has(self.target)
                    || (self.target.kind in ['Deployment', 'StatefulSet', 'DaemonSet',
                    'ReplicaSet', 'Pod', 'CronJob'] && (!has(self.target.apiVersion)
                    || self.target.apiVersion in ['apps/v1', 'autoscaling/v2', 'batch/v1',
                    'v1']))) && (!has(self.targets) || self.targets.all(each, (each.kind
                    in ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet', 'Pod',
                    'CronJob'] && (!has(each.apiVersion) || each.apiVersion in ['apps/v1',
                    'autoscaling/v2', 'batch/v1', 'v1']))))))
                - message: Specify the name of the object. Placeholders are allowed
                    only in playbooks.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (!(has(self.target) && has(self.target.name)
                    && self.target.name.startsWith('$')) && !(has(self.targets) &&
                    self.targets.exists(each, has(each.name) && each.name.startsWith('$'))))
                - message: spec.operation cannot be changed after creation; create
                    a new request.
                  rule: self == oldSelf
              playbook:
                description: Name of the Playbook in the same namespace that this
                  request follows. The playbook's trust applies only if the request
                  has exactly its steps.
                maxLength: 253
                pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                type: string
                x-kubernetes-validations:
                - message: spec.playbook cannot be changed after creation; create
                    a new request.
                  rule: self == oldSelf
              requestedBy:
                description: User name of the requester, who cannot approve the request
                  unless a policy has breakGlass.ownRequests. It must be your own
                  name unless you have the request-as verb. Kubernetes 1.36 and later
                  fill it in; on earlier versions, set it in your manifest.
                maxLength: 512
                type: string
                x-kubernetes-validations:
                - message: spec.requestedBy cannot be changed after creation; create
                    a new request.
                  rule: self == oldSelf
              requesterGroups:
                description: 'With undoes: the requester''s groups at creation, which
                  determine whether a policy''s undoAlone applies. You can list only
                  your own groups. Kubernetes 1.36 and later fill it in. Neither checked
                  nor used if submittedBy is set.'
                items:
                  maxLength: 256
                  type: string
                maxItems: 64
                type: array
                x-kubernetes-validations:
                - message: spec.requesterGroups cannot be changed after creation;
                    create a new request.
                  rule: self == oldSelf
              requiredSignatures:
                description: Minimum number of approvals. It can raise the number
                  that policies require, but not lower it. If it is set, the request
                  is never approved automatically.
                maximum: 32
                minimum: 1
                type: integer
                x-kubernetes-validations:
                - message: spec.requiredSignatures cannot be changed after creation;
                    create a new request.
                  rule: self == oldSelf
              retry:
                default:
                  delay: 30s
                  limit: 2
                description: How the operator retries the change after a transient
                  error, such as a lost connection or a busy API server.
                properties:
                  delay:
                    default: 30s
                    description: Time between attempts. A longer Retry-After from
                      the API server takes precedence.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    type: string
                  limit:
                    default: 2
                    description: Maximum number of retries after the first attempt.
                    maximum: 10
                    minimum: 0
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: spec.retry cannot be changed after creation; create a new
                    request.
                  rule: self == oldSelf
              review:
                description: The review of a break-glass approval. Another user who
                  may approve the request's risk can write it once, while status.review.state
                  is Open.
                properties:
                  comment:
                    description: The reason for the verdict, in one line. An objection
                      requires it.
                    maxLength: 1024
                    type: string
                    x-kubernetes-validations:
                    - message: The text must be one line, without control characters
                        or invisible characters.
                      optionalOldSelf: true
                      rule: oldSelf.hasValue() || (!self.matches('[\\p{Cc}\\p{Zl}\\p{Zp}\\x{200b}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]'))
                  reviewer:
                    description: Your own user name. Kubernetes 1.36 and later fill
                      it in.
                    maxLength: 512
                    minLength: 1
                    type: string
                  verdict:
                    description: Whether you accept the change or object to it. Neither
                      changes the result or the cluster.
                    enum:
                    - Accept
                    - Object
                    type: string
                required:
                - reviewer
                - verdict
                type: object
                x-kubernetes-validations:
                - message: An objection requires a comment.
                  optionalOldSelf: true
                  rule: oldSelf.hasValue() || (self.verdict != 'Object' || (has(self.comment)
                    && self.comment.trim() != ''))
                - message: A review cannot be changed.
                  rule: self == oldSelf
              riskLevel:
                description: The requester's assessment of the risk. The operator
                  also assesses the risk and uses the higher level, so this field
                  can only raise it.
                enum:
                - low
                - medium
                - high
                - critical
                type: string
                x-kubernetes-validations:
                - message: spec.riskLevel cannot be changed after creation; create
                    a new request.
                  rule: self == oldSelf
              rollBack:
                description: Set to true, with cancelled or after it, to run the approved
                  rollback now. The plan must have one.
                type: boolean
              rollbackOnFailure:
                description: If true, the plan includes the undo of each step that
                  has one. A failed step or check, or a workload that is worse than
                  before or keeps restarting, runs them in reverse order without another
                  approval. If absent, the plan has a rollback only if that is complete
                  and known to be safe, and otherwise says why not. If false, it has
                  none, unless a policy requires one.
                type: boolean
                x-kubernetes-validations:
                - message: spec.rollbackOnFailure cannot be changed after creation;
                    create a new request.
                  rule: self == oldSelf
              serviceAccountName:
                default: countersign-executor
                description: 'The executor service account: the ServiceAccount in
                  the request''s namespace whose permissions the change runs with.
                  Any account other than the default requires the use verb on it.'
                maxLength: 253
                minLength: 1
                pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                type: string
                x-kubernetes-validations:
                - message: spec.serviceAccountName cannot be changed after creation;
                    create a new request.
                  rule: self == oldSelf
              signatures:
                description: 'Approvals and denials, with one entry per approver.
                  You can add, change or remove only your own entry, and only while
                  the request is Pending. Entries are not cryptographic signatures:
                  admission policies verify who writes them.'
                items:
                  description: A decision on the request. The API server lets signers
                    change only their own.
                  properties:
                    breakGlass:
                      description: Set to true in an emergency to approve alone. Requires
                        a comment, the break-glass verb, and a policy that allows
                        it for one of your groups. On your own request, the verb is
                        break-glass-own, and the policy needs ownRequests.
                      type: boolean
                    chatLink:
                      description: Marks an entry that the chat relay recorded, and
                        names the approver's ChatLink. Requires the relay verb for
                        the risk. Omit it in your own entry.
                      maxLength: 253
                      pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                      type: string
                    comment:
                      description: The reason for the decision, in one line.
                      maxLength: 1024
                      type: string
                      x-kubernetes-validations:
                      - message: The text must be one line, without control characters
                          or invisible characters.
                        rule: '!self.matches(''[\\p{Cc}\\p{Zl}\\p{Zp}\\x{200b}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]'')'
                    date:
                      description: 'For an approval with recordedBy that names no
                        plan: when it was given, such as 2027-01-31 or 2027-01-31T09:30:00Z.
                        It counts for seven days from then, and only for one request
                        of this name.'
                      maxLength: 40
                      pattern: ^[0-9]{4}-[0-9]{2}-[0-9]{2}(T[-+:.0-9]+Z?)?$
                      type: string
                    decision:
                      default: Approve
                      description: Whether you approve or deny the request. One Deny
                        from an authorized approver ends the request.
                      enum:
                      - Approve
                      - Deny
                      type: string
                    groups:
                      description: The approver's groups, which policies use for thresholds.
                        You can list only your own groups. Kubernetes 1.36 and later
                        fill it in.
                      items:
                        maxLength: 256
                        type: string
                      maxItems: 64
                      type: array
                    plan:
                      description: Digest of the plan that you reviewed (status.plan.digest).
                        An approval of a different plan does not count. Kubernetes
                        1.36 and later fill it in.
                      maxLength: 80
                      pattern: ^sha256:[0-9a-f]{64}$
                      type: string
                    recordedBy:
                      description: The account that recorded this entry on behalf
                        of the approver, such as a GitOps controller. Requires the
                        sign-as verb, or relay with chatLink. Omit it in your own
                        entry.
                      maxLength: 512
                      type: string
                    signer:
                      description: User name of the approver. It must be your own
                        name unless recordedBy is set.
                      maxLength: 512
                      minLength: 1
                      type: string
                  required:
                  - signer
                  type: object
                maxItems: 32
                type: array
                x-kubernetes-list-map-keys:
                - signer
                x-kubernetes-list-type: map
              steps:
                description: Up to 10 changes that one approval covers. They run in
                  this order, and each is verified before the next one starts. A failure
                  stops the rest.
                items:
                  description: One step. Set exactly one of action and operation.
                  properties:
                    action:
                      description: 'The step as one command or sentence, like spec.action.
                        It can also be a check: kubectl get, kubectl wait, kubectl
                        rollout status or sleep. Checks can share an entry with one
                        change, separated by && or a semicolon.'
                      maxLength: 4096
                      type: string
                      x-kubernetes-validations:
                      - message: 'A line cannot begin like the status in kubectl describe
                          (Status:, Phase: or Events:); put such a name in quotes.
                          Control characters are not allowed either.'
                        rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                      - message: 'A line cannot begin like the status in kubectl describe
                          (Status:, Phase: or Events:); put such a name in quotes.
                          Control characters are not allowed either.'
                        rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
                    operation:
                      description: The step in structured form, like spec.operation.
                      properties:
                        annotate:
                          description: Parameters of Annotate.
                          properties:
                            overwrite:
                              default: false
                              description: Allow overwriting an annotation that already
                                has a different value.
                              type: boolean
                            remove:
                              description: Keys of the annotations to remove.
                              items:
                                maxLength: 317
                                pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                type: string
                              maxItems: 32
                              type: array
                            set:
                              additionalProperties:
                                maxLength: 4096
                                type: string
                                x-kubernetes-validations:
                                - message: A line cannot begin like a field of kubectl
                                    describe (Status:); put such a name in quotes.
                                    Control characters are not allowed either.
                                  rule: '!self.matches(''[^\\n\\t\\P{Cc}]'')'
                                - message: A line cannot begin like a field of kubectl
                                    describe (Status:); put such a name in quotes.
                                    Control characters are not allowed either.
                                  rule: '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')'
                              description: Annotations to set, with their new values.
                              maxProperties: 32
                              type: object
                          type: object
                        apply:
                          description: Parameters of Apply.
                          properties:
                            clientSide:
                              description: 'Apply like kubectl apply: remove the fields
                                that the previously applied manifest had and this
                                one lacks. Has no effect on Secrets.'
                              type: boolean
                            createOnly:
                              description: 'Like kubectl create: reject the request
                                if an object exists.'
                              type: boolean
                            forceConflicts:
                              default: false
                              description: Take ownership of fields that are owned
                                by other field managers. Those of kubectl, Helm, Argo
                                CD and Flux are taken without it.
                              type: boolean
                            manifest:
                              description: The objects to apply, as YAML or JSON.
                                Separate multiple documents with ---.
                              maxLength: 65536
                              minLength: 2
                              type: string
                              x-kubernetes-validations:
                              - message: 'A line cannot begin like the status in kubectl
                                  describe (Status:, Phase: or Events:); put such
                                  a name in quotes. Control characters are not allowed
                                  either.'
                                rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                              - message: 'A line cannot begin like the status in kubectl
                                  describe (Status:, Phase: or Events:); put such
                                  a name in quotes. Control characters are not allowed
                                  either.'
                                rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
                            release:
                              description: With clientSide, label the objects as those
                                of this release. An object that has no such label
                                yet loses what only Helm owns.
                              maxLength: 63
                              pattern: ^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$
                              type: string
                            replacesHelm:
                              description: With clientSide, also remove what only
                                Helm owns in spec and data.
                              type: boolean
                          required:
                          - manifest
                          type: object
                        deletePod:
                          description: Parameters of DeletePod.
                          properties:
                            force:
                              default: false
                              description: Remove the pod from the API immediately,
                                without waiting for the kubelet to confirm that it
                                has terminated.
                              type: boolean
                            gracePeriodSeconds:
                              description: Time in seconds that each pod is given
                                to terminate gracefully. Defaults to the pod's own
                                grace period.
                              maximum: 86400
                              minimum: 0
                              type: integer
                          type: object
                        deleteResource:
                          description: Parameters of DeleteResource.
                          properties:
                            cascade:
                              default: background
                              description: 'How to handle the object''s dependents:
                                delete them in the background or foreground, or orphan
                                them.'
                              enum:
                              - background
                              - foreground
                              - orphan
                              type: string
                            force:
                              default: false
                              description: Delete the object immediately, bypassing
                                graceful deletion.
                              type: boolean
                            gracePeriodSeconds:
                              description: Time in seconds that each pod is given
                                to terminate gracefully. Defaults to the pod's own
                                grace period.
                              maximum: 86400
                              minimum: 0
                              type: integer
                            release:
                              description: Delete the object only while it belongs
                                to this release.
                              maxLength: 63
                              pattern: ^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$
                              type: string
                          type: object
                        drainNode:
                          description: Parameters of DrainNode.
                          properties:
                            deleteEmptyDirData:
                              default: false
                              description: Evict pods that use emptyDir volumes, whose
                                data is lost. If false, such a pod prevents the drain.
                              type: boolean
                            force:
                              default: false
                              description: Evict pods that have no controller to recreate
                                them. If false, such a pod prevents the drain.
                              type: boolean
                            gracePeriodSeconds:
                              description: Time in seconds that each pod is given
                                to terminate gracefully. Defaults to the pod's own
                                grace period.
                              maximum: 86400
                              minimum: 0
                              type: integer
                            ignoreDaemonSets:
                              default: false
                              description: Skip pods that are managed by a DaemonSet.
                                If false, such a pod prevents the drain.
                              type: boolean
                            podSelector:
                              description: Label selector that limits which pods are
                                evicted.
                              maxLength: 1024
                              type: string
                          type: object
                        evictPod:
                          description: Parameters of EvictPod.
                          properties:
                            gracePeriodSeconds:
                              description: Time in seconds that each pod is given
                                to terminate gracefully. Defaults to the pod's own
                                grace period.
                              maximum: 86400
                              minimum: 0
                              type: integer
                          type: object
                        exec:
                          description: Parameters of Exec.
                          properties:
                            command:
                              description: The command and its arguments. It is not
                                run in a shell.
                              items:
                                maxLength: 4096
                                type: string
                                x-kubernetes-validations:
                                - message: A line cannot begin like a field of kubectl
                                    describe (Status:); put such a name in quotes.
                                    Control characters are not allowed either.
                                  rule: '!self.matches(''[^\\n\\t\\P{Cc}]'')'
                                - message: A line cannot begin like a field of kubectl
                                    describe (Status:); put such a name in quotes.
                                    Control characters are not allowed either.
                                  rule: '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')'
                              maxItems: 64
                              minItems: 1
                              type: array
                            container:
                              description: Name of the container. Defaults to the
                                pod's default container.
                              maxLength: 63
                              pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                              type: string
                          required:
                          - command
                          type: object
                        label:
                          description: Parameters of Label.
                          properties:
                            overwrite:
                              default: false
                              description: Allow overwriting a label that already
                                has a different value.
                              type: boolean
                            remove:
                              description: Keys of the labels to remove.
                              items:
                                maxLength: 317
                                pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                type: string
                              maxItems: 32
                              type: array
                            set:
                              additionalProperties:
                                maxLength: 63
                                pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                type: string
                              description: Labels to set, with their new values.
                              maxProperties: 32
                              type: object
                          type: object
                        patch:
                          description: Parameters of Patch.
                          properties:
                            patch:
                              description: The patch as JSON or YAML text.
                              maxLength: 65536
                              minLength: 2
                              type: string
                              x-kubernetes-validations:
                              - message: 'A line cannot begin like the status in kubectl
                                  describe (Status:, Phase: or Events:); put such
                                  a name in quotes. Control characters are not allowed
                                  either.'
                                rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                              - message: 'A line cannot begin like the status in kubectl
                                  describe (Status:, Phase: or Events:); put such
                                  a name in quotes. Control characters are not allowed
                                  either.'
                                rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
                            type:
                              default: strategic
                              description: 'The patch type: strategic (built-in kinds
                                only), merge (RFC 7386) or json (RFC 6902).'
                              enum:
                              - strategic
                              - merge
                              - json
                              type: string
                            valuesFrom:
                              description: 'Only for an undo: where the old values
                                are that the patch restores.'
                              properties:
                                name:
                                  description: Name of the ConfigMap.
                                  maxLength: 253
                                  pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                                  type: string
                                revision:
                                  description: If true, name is a workload, and uid
                                    identifies its revision.
                                  type: boolean
                                uid:
                                  description: Its UID. Absent until the step has
                                    run.
                                  maxLength: 64
                                  type: string
                              required:
                              - name
                              type: object
                          required:
                          - patch
                          type: object
                        promoteArgoRollout:
                          description: Parameters of PromoteArgoRollout.
                          properties:
                            full:
                              default: false
                              description: Skip all remaining steps, pauses and analyses.
                              type: boolean
                          type: object
                        reconcileFlux:
                          description: Parameters of ReconcileFlux.
                          properties:
                            force:
                              default: false
                              description: Install or upgrade the HelmRelease even
                                if nothing has changed.
                              type: boolean
                            reset:
                              default: false
                              description: Reset the failure counts of the HelmRelease.
                              type: boolean
                            withSource:
                              default: false
                              description: First reconcile the source of the Kustomization,
                                HelmRelease or HelmChart.
                              type: boolean
                          type: object
                        rollbackApplication:
                          description: Parameters of RollbackApplication.
                          properties:
                            historyId:
                              description: ID of the sync to return to, as argocd
                                app history lists it. Defaults to the one before the
                                last.
                              maximum: 999999999
                              minimum: 0
                              type: integer
                            prune:
                              default: false
                              description: Delete the objects of the Application that
                                the revision does not contain.
                              type: boolean
                          type: object
                        rollbackRollout:
                          description: Parameters of RollbackRollout.
                          properties:
                            revision:
                              description: The revision to roll back to, as listed
                                by kubectl rollout history. Defaults to the previous
                                revision.
                              minimum: 1
                              type: integer
                          type: object
                        runJob:
                          description: Parameters of RunJob.
                          properties:
                            name:
                              description: Name of the Job. Defaults to a name derived
                                from the CronJob's name and the request's UID.
                              maxLength: 63
                              minLength: 1
                              pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                              type: string
                          type: object
                        scale:
                          description: Parameters of Scale.
                          properties:
                            currentReplicas:
                              description: Precondition for the current number of
                                replicas, as in kubectl scale --current-replicas.
                                If it does not match, planning fails.
                              maximum: 10000
                              minimum: 0
                              type: integer
                            replicas:
                              description: The desired number of replicas.
                              maximum: 10000
                              minimum: 0
                              type: integer
                          required:
                          - replicas
                          type: object
                        setBounds:
                          description: Parameters of SetBounds.
                          properties:
                            maxReplicas:
                              description: The maximum number of replicas. Must be
                                at least minReplicas.
                              maximum: 10000
                              minimum: 1
                              type: integer
                            minReplicas:
                              description: The minimum number of replicas. Zero requires
                                Kubernetes 1.37 and an Object or External metric.
                              maximum: 10000
                              minimum: 0
                              type: integer
                          required:
                          - minReplicas
                          - maxReplicas
                          type: object
                        setEnv:
                          description: Parameters of SetEnv.
                          properties:
                            container:
                              description: Name of the container to change. Defaults
                                to all containers.
                              maxLength: 63
                              pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                              type: string
                            remove:
                              description: Names of the environment variables to remove.
                              items:
                                maxLength: 253
                                pattern: ^[-._a-zA-Z][-._a-zA-Z0-9]*$
                                type: string
                              maxItems: 32
                              type: array
                            set:
                              additionalProperties:
                                maxLength: 4096
                                type: string
                                x-kubernetes-validations:
                                - message: A line cannot begin like a field of kubectl
                                    describe (Status:); put such a name in quotes.
                                    Control characters are not allowed either.
                                  rule: '!self.matches(''[^\\n\\t\\P{Cc}]'')'
                                - message: A line cannot begin like a field of kubectl
                                    describe (Status:); put such a name in quotes.
                                    Control characters are not allowed either.
                                  rule: '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')'
                              description: Environment variables to set, with their
                                new values.
                              maxProperties: 32
                              type: object
                          type: object
                        setImage:
                          description: Parameters of SetImage.
                          properties:
                            images:
                              description: The new images, one per container.
                              items:
                                description: The new image of one container.
                                properties:
                                  container:
                                    description: Name of the container or init container,
                                      or * for all.
                                    maxLength: 63
                                    minLength: 1
                                    pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                                    type: string
                                  image:
                                    description: The new image reference.
                                    maxLength: 512
                                    minLength: 1
                                    pattern: ^[!-~]+$
                                    type: string
                                required:
                                - container
                                - image
                                type: object
                              maxItems: 32
                              minItems: 1
                              type: array
                          required:
                          - images
                          type: object
                        setResources:
                          description: Parameters of SetResources.
                          properties:
                            container:
                              description: Name of the container to change. Defaults
                                to all containers.
                              maxLength: 63
                              pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                              type: string
                            limits:
                              additionalProperties:
                                maxLength: 32
                                pattern: ^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$
                                type: string
                              description: 'Resource limits to set, for example {cpu:
                                500m, memory: 1Gi}. An empty string removes a limit.'
                              maxProperties: 32
                              type: object
                            requests:
                              additionalProperties:
                                maxLength: 32
                                pattern: ^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$
                                type: string
                              description: 'Resource requests to set, for example
                                {cpu: 250m, memory: 512Mi}. An empty string removes
                                a request.'
                              maxProperties: 32
                              type: object
                          type: object
                        syncApplication:
                          description: Parameters of SyncApplication.
                          properties:
                            prune:
                              default: false
                              description: Delete the objects of the Application that
                                the revision does not contain.
                              type: boolean
                            revision:
                              description: Full ID of the commit to sync. Defaults
                                to the tracked revision, as Argo CD last saw it when
                                the plan was made.
                              maxLength: 40
                              pattern: ^[0-9a-f]{40}$
                              type: string
                          type: object
                        taintNode:
                          description: Parameters of TaintNode.
                          properties:
                            add:
                              description: Taints to add to the node.
                              items:
                                description: A taint to add to a node.
                                properties:
                                  effect:
                                    description: The taint effect.
                                    enum:
                                    - NoSchedule
                                    - PreferNoSchedule
                                    - NoExecute
                                    type: string
                                  key:
                                    description: The taint key.
                                    maxLength: 317
                                    minLength: 1
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                    type: string
                                  value:
                                    description: The taint value.
                                    maxLength: 63
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                    type: string
                                required:
                                - key
                                - effect
                                type: object
                              maxItems: 32
                              type: array
                            overwrite:
                              default: false
                              description: Allow overwriting a taint that already
                                has a different value.
                              type: boolean
                            remove:
                              description: Taints to remove from the node.
                              items:
                                description: Selects taints to remove from a node.
                                properties:
                                  effect:
                                    description: Remove only the taint with this effect.
                                      Defaults to all effects.
                                    enum:
                                    - NoSchedule
                                    - PreferNoSchedule
                                    - NoExecute
                                    type: string
                                  key:
                                    description: The key of the taints to remove.
                                    maxLength: 317
                                    minLength: 1
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                    type: string
                                  value:
                                    description: The value that the taint is expected
                                      to have. If it has another value, planning fails.
                                    maxLength: 63
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                    type: string
                                required:
                                - key
                                type: object
                              maxItems: 32
                              type: array
                          type: object
                        target:
                          description: The object to operate on.
                          properties:
                            apiVersion:
                              description: API version of the object, for example
                                apps/v1. Required for kinds that are not built into
                                Kubernetes.
                              maxLength: 128
                              pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                              type: string
                            kind:
                              description: Kind of the object, for example Deployment.
                              maxLength: 63
                              minLength: 1
                              pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                              type: string
                            name:
                              description: Name of the object. In a playbook, $(LABEL)
                                is replaced by the value of that alert label.
                              maxLength: 253
                              minLength: 1
                              pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                              type: string
                            namespace:
                              description: Namespace of the object. Defaults to the
                                namespace of the request.
                              maxLength: 63
                              minLength: 1
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                              type: string
                            selector:
                              description: Label selector, for example app=web,tier!=db.
                                Selects the objects that match when the plan is made.
                                Mutually exclusive with name.
                              maxLength: 1024
                              minLength: 1
                              type: string
                          required:
                          - kind
                          type: object
                          x-kubernetes-validations:
                          - message: Specify exactly one of name and selector.
                            rule: has(self.name) != has(self.selector)
                          - message: A name must consist of lowercase letters, digits,
                              hyphens and dots.
                            rule: '!has(self.name) || self.kind in [''Role'', ''RoleBinding'',
                              ''ClusterRole'', ''ClusterRoleBinding''] || self.name.startsWith(''$'')
                              || self.name.matches(''^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'')'
                        targets:
                          description: Multiple objects to operate on, in order. Mutually
                            exclusive with target.
                          items:
                            description: The object to operate on, identified by name,
                              or the objects that match a label selector.
                            properties:
                              apiVersion:
                                description: API version of the object, for example
                                  apps/v1. Required for kinds that are not built into
                                  Kubernetes.
                                maxLength: 128
                                pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                                type: string
                              kind:
                                description: Kind of the object, for example Deployment.
                                maxLength: 63
                                minLength: 1
                                pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                                type: string
                              name:
                                description: Name of the object. In a playbook, $(LABEL)
                                  is replaced by the value of that alert label.
                                maxLength: 253
                                minLength: 1
                                pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                                type: string
                              namespace:
                                description: Namespace of the object. Defaults to
                                  the namespace of the request.
                                maxLength: 63
                                minLength: 1
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                type: string
                              selector:
                                description: Label selector, for example app=web,tier!=db.
                                  Selects the objects that match when the plan is
                                  made. Mutually exclusive with name.
                                maxLength: 1024
                                minLength: 1
                                type: string
                            required:
                            - kind
                            type: object
                            x-kubernetes-validations:
                            - message: Specify exactly one of name and selector.
                              rule: has(self.name) != has(self.selector)
                            - message: A name must consist of lowercase letters, digits,
                                hyphens and dots.
                              rule: '!has(self.name) || self.kind in [''Role'', ''RoleBinding'',
                                ''ClusterRole'', ''ClusterRoleBinding''] || self.name.startsWith(''$'')
                                || self.name.matches(''^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'')'
                          maxItems: 16
                          type: array
                        type:
                          description: The type of operation.
                          enum:
                          - AbortArgoRollout
                          - Annotate
                          - Apply
                          - CordonNode
                          - DeletePod
                          - DeleteResource
                          - DrainNode
                          - EvictPod
                          - Exec
                          - Label
                          - Patch
                          - PauseRollout
                          - PromoteArgoRollout
                          - ReconcileFlux
                          - RestartArgoRollout
                          - RestartRollout
                          - ResumeFlux
                          - ResumeRollout
                          - RetryArgoRollout
                          - RollbackApplication
                          - RollbackRollout
                          - RunJob
                          - Scale
                          - SetBounds
                          - SetEnv
                          - SetImage
                          - SetResources
                          - SuspendFlux
                          - SyncApplication
                          - TaintNode
                          - UncordonNode
                          type: string
                      required:
                      - type
                      type: object
                      x-kubernetes-validations:
                      - message: Specify exactly one of target and targets (neither
                          for Apply, whose manifest names its objects).
                        rule: 'self.type in [''Apply''] ? !has(self.target) && !has(self.targets)
                          : has(self.target) != has(self.targets)'
                      - message: 'apply is only valid with type Apply: {type: Apply,
                          …, apply: {manifest: ''{apiVersion: v1, kind: ConfigMap,
                          metadata: {name: web}, data: {color: blue}}''}}.'
                        rule: (self.type == 'Apply') == has(self.apply)
                      - message: syncApplication is only valid with type SyncApplication.
                        rule: '!has(self.syncApplication) || self.type == ''SyncApplication'''
                      - message: rollbackApplication is only valid with type RollbackApplication.
                        rule: '!has(self.rollbackApplication) || self.type == ''RollbackApplication'''
                      - message: promoteArgoRollout is only valid with type PromoteArgoRollout.
                        rule: '!has(self.promoteArgoRollout) || self.type == ''PromoteArgoRollout'''
                      - message: deletePod is only valid with type DeletePod.
                        rule: '!has(self.deletePod) || self.type == ''DeletePod'''
                      - message: deleteResource is only valid with type DeleteResource.
                        rule: '!has(self.deleteResource) || self.type == ''DeleteResource'''
                      - message: drainNode is only valid with type DrainNode.
                        rule: '!has(self.drainNode) || self.type == ''DrainNode'''
                      - message: evictPod is only valid with type EvictPod.
                        rule: '!has(self.evictPod) || self.type == ''EvictPod'''
                      - message: 'exec is only valid with type Exec: {type: Exec,
                          …, exec: {command: [date]}}.'
                        rule: (self.type == 'Exec') == has(self.exec)
                      - message: reconcileFlux is only valid with type ReconcileFlux.
                        rule: '!has(self.reconcileFlux) || self.type == ''ReconcileFlux'''
                      - message: 'label is only valid with type Label: {type: Label,
                          …, label: {set: {tier: web}}}.'
                        rule: (self.type == 'Label') == has(self.label)
                      - message: 'annotate is only valid with type Annotate: {type:
                          Annotate, …, annotate: {set: {note: text}}}.'
                        rule: (self.type == 'Annotate') == has(self.annotate)
                      - message: 'patch is only valid with type Patch: {type: Patch,
                          …, patch: {patch: ''{"data": {"color": "blue"}}''}}.'
                        rule: (self.type == 'Patch') == has(self.patch)
                      - message: rollbackRollout is only valid with type RollbackRollout.
                        rule: '!has(self.rollbackRollout) || self.type == ''RollbackRollout'''
                      - message: runJob is only valid with type RunJob.
                        rule: '!has(self.runJob) || self.type == ''RunJob'''
                      - message: 'scale is only valid with type Scale: {type: Scale,
                          …, scale: {replicas: 3}}.'
                        rule: (self.type == 'Scale') == has(self.scale)
                      - message: 'setBounds is only valid with type SetBounds: {type:
                          SetBounds, …, setBounds: {minReplicas: 2, maxReplicas: 10}}.'
                        rule: (self.type == 'SetBounds') == has(self.setBounds)
                      - message: 'setEnv is only valid with type SetEnv: {type: SetEnv,
                          …, setEnv: {set: {NAME: value}}}.'
                        rule: (self.type == 'SetEnv') == has(self.setEnv)
                      - message: 'setImage is only valid with type SetImage: {type:
                          SetImage, …, setImage: {images: [{container: web, image:
                          ''web:2''}]}}.'
                        rule: (self.type == 'SetImage') == has(self.setImage)
                      - message: 'setResources is only valid with type SetResources:
                          {type: SetResources, …, setResources: {limits: {memory:
                          1Gi}}}.'
                        rule: (self.type == 'SetResources') == has(self.setResources)
                      - message: 'taintNode is only valid with type TaintNode: {type:
                          TaintNode, …, taintNode: {add: [{key: dedicated, effect:
                          NoSchedule}]}}.'
                        rule: (self.type == 'TaintNode') == has(self.taintNode)
                      - message: AbortArgoRollout and PromoteArgoRollout and RestartArgoRollout
                          and RetryArgoRollout work on Rollout.argoproj.io only.
                        rule: '!(self.type in [''AbortArgoRollout'', ''PromoteArgoRollout'',
                          ''RestartArgoRollout'', ''RetryArgoRollout'']) || ((!has(self.target)
                          || (has(self.target.apiVersion) && self.target.kind + ''.''
                          + self.target.apiVersion.split(''/'')[0] in [''Rollout.argoproj.io'']))
                          && (!has(self.targets) || self.targets.all(each, (has(each.apiVersion)
                          && each.kind + ''.'' + each.apiVersion.split(''/'')[0] in
                          [''Rollout.argoproj.io'']))))'
                      - message: CordonNode and DrainNode and TaintNode and UncordonNode
                          work on Node only.
                        rule: '!(self.type in [''CordonNode'', ''DrainNode'', ''TaintNode'',
                          ''UncordonNode'']) || ((!has(self.target) || (self.target.kind
                          in [''Node''] && (!has(self.target.apiVersion) || self.target.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))
                          && (!has(self.targets) || self.targets.all(each, (each.kind
                          in [''Node''] && (!has(each.apiVersion) || each.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))'
                      - message: DeletePod and EvictPod and Exec work on Pod only.
                        rule: '!(self.type in [''DeletePod'', ''EvictPod'', ''Exec''])
                          || ((!has(self.target) || (self.target.kind in [''Pod'']
                          && (!has(self.target.apiVersion) || self.target.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))
                          && (!has(self.targets) || self.targets.all(each, (each.kind
                          in [''Pod''] && (!has(each.apiVersion) || each.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))'
                      - message: PauseRollout and ResumeRollout work on Deployment
                          only.
                        rule: '!(self.type in [''PauseRollout'', ''ResumeRollout''])
                          || ((!has(self.target) || (self.target.kind in [''Deployment'']
                          && (!has(self.target.apiVersion) || self.target.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))
                          && (!has(self.targets) || self.targets.all(each, (each.kind
                          in [''Deployment''] && (!has(each.apiVersion) || each.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))'
                      - message: ReconcileFlux and ResumeFlux and SuspendFlux work
                          on Kustomization.kustomize.toolkit.fluxcd.io, HelmRelease.helm.toolkit.fluxcd.io,
                          GitRepository.source.toolkit.fluxcd.io, OCIRepository.source.toolkit.fluxcd.io,
                          HelmRepository.source.toolkit.fluxcd.io, HelmChart.source.toolkit.fluxcd.io,
                          Bucket.source.toolkit.fluxcd.io, ImageRepository.image.toolkit.fluxcd.io,
                          ImageUpdateAutomation.image.toolkit.fluxcd.io only.
                        rule: '!(self.type in [''ReconcileFlux'', ''ResumeFlux'',
                          ''SuspendFlux'']) || ((!has(self.target) || (has(self.target.apiVersion)
                          && self.target.kind + ''.'' + self.target.apiVersion.split(''/'')[0]
                          in [''Kustomization.kustomize.toolkit.fluxcd.io'', ''HelmRelease.helm.toolkit.fluxcd.io'',
                          ''GitRepository.source.toolkit.fluxcd.io'', ''OCIRepository.source.toolkit.fluxcd.io'',
                          ''HelmRepository.source.toolkit.fluxcd.io'', ''HelmChart.source.toolkit.fluxcd.io'',
                          ''Bucket.source.toolkit.fluxcd.io'', ''ImageRepository.image.toolkit.fluxcd.io'',
                          ''ImageUpdateAutomation.image.toolkit.fluxcd.io''])) &&
                          (!has(self.targets) || self.targets.all(each, (has(each.apiVersion)
                          && each.kind + ''.'' + each.apiVersion.split(''/'')[0] in
                          [''Kustomization.kustomize.toolkit.fluxcd.io'', ''HelmRelease.helm.toolkit.fluxcd.io'',
                          ''GitRepository.source.toolkit.fluxcd.io'', ''OCIRepository.source.toolkit.fluxcd.io'',
                          ''HelmRepository.source.toolkit.fluxcd.io'', ''HelmChart.source.toolkit.fluxcd.io'',
                          ''Bucket.source.toolkit.fluxcd.io'', ''ImageRepository.image.toolkit.fluxcd.io'',
                          ''ImageUpdateAutomation.image.toolkit.fluxcd.io'']))))'
                      - message: RestartRollout and RollbackRollout work on Deployment,
                          StatefulSet, DaemonSet only.
                        rule: '!(self.type in [''RestartRollout'', ''RollbackRollout''])
                          || ((!has(self.target) || (self.target.kind in [''Deployment'',
                          ''StatefulSet'', ''DaemonSet''] && (!has(self.target.apiVersion)
                          || self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                          ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each,
                          (each.kind in [''Deployment'', ''StatefulSet'', ''DaemonSet'']
                          && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'',
                          ''autoscaling/v2'', ''batch/v1'', ''v1''])))))'
                      - message: RollbackApplication and SyncApplication work on Application.argoproj.io
                          only.
                        rule: '!(self.type in [''RollbackApplication'', ''SyncApplication''])
                          || ((!has(self.target) || (has(self.target.apiVersion) &&
                          self.target.kind + ''.'' + self.target.apiVersion.split(''/'')[0]
                          in [''Application.argoproj.io''])) && (!has(self.targets)
                          || self.targets.all(each, (has(each.apiVersion) && each.kind
                          + ''.'' + each.apiVersion.split(''/'')[0] in [''Application.argoproj.io'']))))'
                      - message: RunJob works on CronJob only.
                        rule: '!(self.type in [''RunJob'']) || ((!has(self.target)
                          || (self.target.kind in [''CronJob''] && (!has(self.target.apiVersion)
                          || self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                          ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each,
                          (each.kind in [''CronJob''] && (!has(each.apiVersion) ||
                          each.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'',
                          ''v1''])))))'
                      - message: Scale works on Deployment, StatefulSet, ReplicaSet
                          and custom kinds (with their apiVersion) only.
                        rule: '!(self.type in [''Scale'']) || ((!has(self.target)
                          || (self.target.kind in [''Deployment'', ''StatefulSet'',
                          ''ReplicaSet''] || !(!has(self.target.apiVersion) || self.target.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))
                          && (!has(self.targets) || self.targets.all(each, (each.kind
                          in [''Deployment'', ''StatefulSet'', ''ReplicaSet''] ||
                          !(!has(each.apiVersion) || each.apiVersion in [''apps/v1'',
                          ''autoscaling/v2'', ''batch/v1'', ''v1''])))))'
                      - message: SetBounds works on HorizontalPodAutoscaler only.
                        rule: '!(self.type in [''SetBounds'']) || ((!has(self.target)
                          || (self.target.kind in [''HorizontalPodAutoscaler''] &&
                          (!has(self.target.apiVersion) || self.target.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))
                          && (!has(self.targets) || self.targets.all(each, (each.kind
                          in [''HorizontalPodAutoscaler''] && (!has(each.apiVersion)
                          || each.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                          ''batch/v1'', ''v1''])))))'
                      - message: SetEnv and SetResources work on Deployment, StatefulSet,
                          DaemonSet, ReplicaSet, CronJob only.
                        rule: '!(self.type in [''SetEnv'', ''SetResources'']) || ((!has(self.target)
                          || (self.target.kind in [''Deployment'', ''StatefulSet'',
                          ''DaemonSet'', ''ReplicaSet'', ''CronJob''] && (!has(self.target.apiVersion)
                          || self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                          ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each,
                          (each.kind in [''Deployment'', ''StatefulSet'', ''DaemonSet'',
                          ''ReplicaSet'', ''CronJob''] && (!has(each.apiVersion) ||
                          each.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'',
                          ''v1''])))))'
                      - message: SetImage works on Deployment, StatefulSet, DaemonSet,
                          ReplicaSet, Pod, CronJob only.
                        rule: '!(self.type in [''SetImage'']) || ((!has(self.target)
                          || (self.target.kind in [''Deployment'', ''StatefulSet'',
                          ''DaemonSet'', ''ReplicaSet'', ''Pod'', ''CronJob''] &&
                          (!has(self.target.apiVersion) || self.target.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))
                          && (!has(self.targets) || self.targets.all(each, (each.kind
                          in [''Deployment'', ''StatefulSet'', ''DaemonSet'', ''ReplicaSet'',
                          ''Pod'', ''CronJob''] && (!has(each.apiVersion) || each.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))'
                      - message: Specify the name of the object. Placeholders are
                          allowed only in playbooks.
                        rule: '!(has(self.target) && has(self.target.name) && self.target.name.startsWith(''$''))
                          && !(has(self.targets) && self.targets.exists(each, has(each.name)
                          && each.name.startsWith(''$'')))'
                  type: object
                  x-kubernetes-validations:
                  - message: Set exactly one of action and operation in each step.
                    rule: has(self.action) != has(self.operation)
                maxItems: 10
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
                x-kubernetes-validations:
                - message: spec.steps cannot be changed after creation; create a new
                    request.
                  rule: self == oldSelf
              submittedBy:
                description: The account that created the request on behalf of requestedBy,
                  such as a GitOps controller, or that restored it from a backup.
                  Kubernetes 1.36 and later fill it in. This account cannot approve
                  the request, and no policy approves the request automatically.
                maxLength: 512
                type: string
                x-kubernetes-validations:
                - message: spec.submittedBy cannot be changed after creation; create
                    a new request.
                  rule: self == oldSelf
              undoes:
                description: Name of the request in the same namespace that this request
                  undoes. The operation must be the undo that is recorded in that
                  request's status.
                maxLength: 253
                pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                type: string
                x-kubernetes-validations:
                - message: spec.undoes cannot be changed after creation; create a
                    new request.
                  rule: self == oldSelf
              verify:
                default:
                  enabled: true
                  timeout: 5m
                description: How the operator verifies that the change took effect,
                  for example that a rollout completed.
                properties:
                  enabled:
                    default: true
                    description: Whether to wait for the change to take effect. If
                      false, the request succeeds as soon as the change is made. A
                      policy that requires a rollback or a check turns verification
                      on again.
                    type: boolean
                  timeout:
                    default: 5m
                    description: How long to wait for each target before the request
                      fails. It starts again whenever a rollout advances. A Job's
                      deadline or a slow probe extends it, unless it is below 5m.
                      Also limits how long a command or test can run.
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    type: string
                type: object
                x-kubernetes-validations:
                - message: spec.verify cannot be changed after creation; create a
                    new request.
                  rule: self == oldSelf
            type: object
            x-kubernetes-validations:
            - message: Set exactly one of action, operation and steps.
              optionalOldSelf: true
              rule: oldSelf.hasValue() || ([has(self.action), has(self.operation),
                has(self.steps)].exists_one(each, each))
            - message: A hold that was ended cannot be resumed; create a new request.
              rule: '!has(oldSelf.holdEnded) || has(self.holdEnded)'
            - message: A review cannot be removed.
              rule: '!has(oldSelf.review) || has(self.review)'
            - messageExpression: '''spec.'' + (has(self.action) != has(oldSelf.action)
                ? ''action'' : has(self.operation) != has(oldSelf.operation) ? ''operation''
                : has(self.steps) != has(oldSelf.steps) ? ''steps'' : has(self.leftOut)
                != has(oldSelf.leftOut) ? ''leftOut'' : has(self.rollbackOnFailure)
                != has(oldSelf.rollbackOnFailure) ? ''rollbackOnFailure'' : has(self.observeFor)
                != has(oldSelf.observeFor) ? ''observeFor'' : has(self.hold) != has(oldSelf.hold)
                ? ''hold'' : has(self.description) != has(oldSelf.description) ? ''description''
                : has(self.links) != has(oldSelf.links) ? ''links'' : has(self.notPasswords)
                != has(oldSelf.notPasswords) ? ''notPasswords'' : has(self.incident)
                != has(oldSelf.incident) ? ''incident'' : has(self.playbook) != has(oldSelf.playbook)
                ? ''playbook'' : has(self.undoes) != has(oldSelf.undoes) ? ''undoes''
                : has(self.requestedBy) != has(oldSelf.requestedBy) ? ''requestedBy''
                : has(self.author) != has(oldSelf.author) ? ''author'' : has(self.requesterGroups)
                != has(oldSelf.requesterGroups) ? ''requesterGroups'' : has(self.submittedBy)
                != has(oldSelf.submittedBy) ? ''submittedBy'' : has(self.riskLevel)
                != has(oldSelf.riskLevel) ? ''riskLevel'' : has(self.confidence) !=
                has(oldSelf.confidence) ? ''confidence'' : has(self.requiredSignatures)
                != has(oldSelf.requiredSignatures) ? ''requiredSignatures'' : has(self.blastRadius)
                != has(oldSelf.blastRadius) ? ''blastRadius'' : has(self.expiresAfter)
                != has(oldSelf.expiresAfter) ? ''expiresAfter'' : has(self.notBefore)
                != has(oldSelf.notBefore) ? ''notBefore'' : '''') + '' cannot be changed
                after creation; create a new request.'''
              rule: '!(has(self.action) != has(oldSelf.action) || has(self.operation)
                != has(oldSelf.operation) || has(self.steps) != has(oldSelf.steps)
                || has(self.leftOut) != has(oldSelf.leftOut) || has(self.rollbackOnFailure)
                != has(oldSelf.rollbackOnFailure) || has(self.observeFor) != has(oldSelf.observeFor)
                || has(self.hold) != has(oldSelf.hold) || has(self.description) !=
                has(oldSelf.description) || has(self.links) != has(oldSelf.links)
                || has(self.notPasswords) != has(oldSelf.notPasswords) || has(self.incident)
                != has(oldSelf.incident) || has(self.playbook) != has(oldSelf.playbook)
                || has(self.undoes) != has(oldSelf.undoes) || has(self.requestedBy)
                != has(oldSelf.requestedBy) || has(self.author) != has(oldSelf.author)
                || has(self.requesterGroups) != has(oldSelf.requesterGroups) || has(self.submittedBy)
                != has(oldSelf.submittedBy) || has(self.riskLevel) != has(oldSelf.riskLevel)
                || has(self.confidence) != has(oldSelf.confidence) || has(self.requiredSignatures)
                != has(oldSelf.requiredSignatures) || has(self.blastRadius) != has(oldSelf.blastRadius)
                || has(self.expiresAfter) != has(oldSelf.expiresAfter) || has(self.notBefore)
                != has(oldSelf.notBefore))'
          status:
            default:
              observedGeneration: -1
            description: The state of a request, written by the operator.
            properties:
              appliedSteps:
                description: Only in requests that 0.11.0 or earlier has run. See
                  status.progress.
                items:
                  type: integer
                maxItems: 32
                type: array
              approval:
                description: How the request was approved, and by whom.
                properties:
                  listedCommand:
                    description: True if the approvedCommands of policies have approved
                      it.
                    type: boolean
                  mode:
                    description: 'How the request was approved: by approvers (Signatures),
                      by a policy (Automatic), or by one approver in an emergency
                      (BreakGlass).'
                    enum:
                    - Signatures
                    - Automatic
                    - BreakGlass
                    type: string
                  ownRequest:
                    description: True if the requester has approved it alone, with
                      break-glass.
                    type: boolean
                  reason:
                    description: The reason for a break-glass approval, or the policy
                      that approved automatically.
                    maxLength: 1024
                    type: string
                  reviewWithin:
                    description: 'For a break-glass approval that has to be reviewed:
                      how soon after the request has finished.'
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    type: string
                  signers:
                    description: The users whose approvals counted.
                    items:
                      maxLength: 512
                      type: string
                    maxItems: 32
                    type: array
                required:
                - mode
                type: object
              approvedAt:
                description: When the request was approved.
                format: date-time
                type: string
              approvers:
                description: Who can give the missing approvals, as far as the operator
                  can determine.
                properties:
                  groups:
                    description: Groups whose members can approve the request, except
                      for the requester.
                    items:
                      maxLength: 256
                      type: string
                    maxItems: 8
                    type: array
                  names:
                    description: These groups and users in one line, for kubectl get.
                    maxLength: 256
                    type: string
                  users:
                    description: Users who can approve the request and are not in
                      one of these groups.
                    items:
                      maxLength: 512
                      type: string
                    maxItems: 8
                    type: array
                  withoutRight:
                    description: Users and groups whose approval a policy requires,
                      but who lack the RBAC permission for this risk level, for example
                      group sre. The request cannot be approved until you fix this.
                    items:
                      maxLength: 520
                      type: string
                    maxItems: 8
                    type: array
                type: object
              attempts:
                description: Attempts to execute the plan.
                items:
                  description: An attempt to execute the action.
                  properties:
                    error:
                      description: The error, if the attempt failed.
                      maxLength: 1024
                      type: string
                    finishedAt:
                      description: When the attempt ended.
                      format: date-time
                      type: string
                    startedAt:
                      description: When the attempt started.
                      format: date-time
                      type: string
                    transient:
                      description: Whether the error is transient, so that a retry
                        might succeed.
                      type: boolean
                  required:
                  - startedAt
                  type: object
                maxItems: 16
                type: array
              blocks:
                description: 'The emergency stops and freeze windows that keep a pending
                  request from starting, active ones first. For information only:
                  decisions are based on the policies.'
                items:
                  description: An emergency stop or a freeze window that keeps a request
                    from starting.
                  properties:
                    message:
                      description: The suspendMessage of the policy.
                      maxLength: 512
                      type: string
                    overridden:
                      default: false
                      description: True if an approval has lifted it for this request.
                      type: boolean
                    overrideGroups:
                      description: Groups whose members override it with any valid
                        approval. No other approval does, not even a break-glass approval.
                      items:
                        maxLength: 256
                        type: string
                      maxItems: 16
                      type: array
                    policy:
                      description: Name of the policy.
                      maxLength: 253
                      type: string
                    reason:
                      description: Machine-readable reason, such as Suspended or FreezeWindow.
                      maxLength: 63
                      type: string
                    timeZone:
                      description: IANA time zone of the freeze window.
                      maxLength: 64
                      type: string
                    until:
                      description: When it ends. Absent if it lasts until the policy
                        is changed.
                      format: date-time
                      type: string
                    upcoming:
                      default: false
                      description: True if the freeze window has not begun, but will
                        while the request waits.
                      type: boolean
                    window:
                      description: Name of the freeze window.
                      maxLength: 63
                      type: string
                  required:
                  - reason
                  - policy
                  type: object
                maxItems: 16
                type: array
              completedOn:
                description: Day (UTC) on which the request and its follow-up tasks
                  were complete. `kubectl get approvals --field-selector status.completedOn=`
                  lists all others.
                format: date
                type: string
              conditions:
                description: The state of each stage of the request. Finished is True
                  once the phase is final, whatever the outcome. Reconciling is True
                  until then. Afterward, Ready is True if the request has ended well,
                  and otherwise Stalled is.
                items:
                  description: One condition of a request.
                  properties:
                    lastTransitionTime:
                      description: When the status last changed.
                      format: date-time
                      type: string
                    message:
                      description: Human-readable explanation.
                      maxLength: 1024
                      type: string
                    observedGeneration:
                      description: The metadata.generation that the condition is based
                        on.
                      minimum: 0
                      type: integer
                    reason:
                      description: Machine-readable reason for the status, in CamelCase.
                      maxLength: 64
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: Status of the condition.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: Type of the condition.
                      enum:
                      - Planned
                      - Approved
                      - Executed
                      - Verified
                      - Reverted
                      - Finished
                      - Recorded
                      - Ready
                      - Reconciling
                      - Stalled
                      type: string
                  required:
                  - status
                  - reason
                  - lastTransitionTime
                  - type
                  type: object
                maxItems: 16
                type: array
              controllerReports:
                description: 'For steps on autoscalers, Argo Rollouts, Argo CD Applications
                  and Flux objects: their state when the operator last looked.'
                items:
                  description: The latest state of an autoscaler or a custom resource,
                    or the fault of another object.
                  properties:
                    afterRollback:
                      description: True if it was read after the rollback of the step.
                      type: boolean
                    changedAt:
                      description: When the operator first saw the present health.
                      format: date-time
                      type: string
                    health:
                      description: Progressing, Healthy, Failing or Unknown. Accept
                        other values too.
                      maxLength: 63
                      type: string
                    message:
                      description: The state in words.
                      maxLength: 400
                      type: string
                    missingPermission:
                      description: The permission that the executor service account
                        lacks to read the state, for example get deployments.apps.
                      maxLength: 400
                      type: string
                    since:
                      description: When the object was first read after the step or
                        its rollback.
                      format: date-time
                      type: string
                    step:
                      description: The last step on the object, as an index in plan.steps.
                      maximum: 31
                      minimum: 0
                      type: integer
                  required:
                  - step
                  - health
                  - message
                  - since
                  - changedAt
                  type: object
                maxItems: 32
                type: array
              denials:
                description: Why policies denied the request. For information only.
                items:
                  description: One reason why a policy denied a request.
                  properties:
                    message:
                      description: Human-readable reason.
                      maxLength: 1024
                      type: string
                    missingDescription:
                      description: True if the request lacks the required spec.description.
                      type: boolean
                    missingLink:
                      description: Name of the required link that spec.links lacks.
                      maxLength: 63
                      type: string
                    policy:
                      description: Name of the policy.
                      maxLength: 253
                      type: string
                  required:
                  - policy
                  - message
                  type: object
                maxItems: 16
                type: array
              effects:
                additionalProperties:
                  description: A follow-up task, for example a knowledge entry or
                    a message.
                  properties:
                    message:
                      description: The task's result, or why it is not done.
                      maxLength: 1024
                      type: string
                    since:
                      description: When the state last changed.
                      format: date-time
                      type: string
                    state:
                      description: State of the task. Pending tasks are retried, Skipped
                        tasks had nothing to do, and Dead tasks were abandoned.
                      enum:
                      - Pending
                      - Done
                      - Skipped
                      - Dead
                      type: string
                  required:
                  - state
                  - since
                  type: object
                description: Follow-up tasks, such as notifications, and their state.
                maxProperties: 32
                type: object
              expiresAt:
                description: When the request expires unless it has started. Absent
                  while its lifetime does not pass.
                format: date-time
                type: string
              expiresBeforeStart:
                description: True if the pending request would expire before it can
                  start, even with all approvals.
                type: boolean
              helped:
                description: Whether the change helped. Set several minutes after
                  a success, and when a repair is undone or gets a low score.
                properties:
                  answer:
                    description: Whether the change helped. For trust, No counts as
                      a failure and Unknown is ignored.
                    enum:
                    - "Yes"
                    - "No"
                    - Unknown
                    type: string
                  at:
                    description: When this was determined.
                    format: date-time
                    type: string
                  message:
                    description: The evidence, in one sentence.
                    maxLength: 1024
                    type: string
                  proof:
                    description: 'What shows an improvement: more ready pods, ended
                      alerts or passed metric checks. Without it or urlProof, Yes
                      only means that no harm was seen.'
                    enum:
                    - Pods
                    - Alerts
                    - Metrics
                    type: string
                  reason:
                    description: Machine-readable reason, such as Healthy, Reverted,
                      Unhealthy, StillFiring, Undone, LowScore or ChangedLater.
                    maxLength: 63
                    type: string
                  urlProof:
                    description: A URL check that shows an improvement.
                    maxLength: 63
                    type: string
                required:
                - answer
                - reason
                - message
                - at
                type: object
              hold:
                description: 'For a request with spec.hold: its state after the execution.'
                properties:
                  expiresSoon:
                    description: True while the hold lasts and its deadline is near.
                    type: boolean
                  message:
                    description: The state in a sentence.
                    maxLength: 1024
                    type: string
                  objects:
                    description: The objects that are or were held.
                    items:
                      description: The hold on one object.
                      properties:
                        field:
                          description: The field that the reason is about.
                          maxLength: 1024
                          type: string
                        fields:
                          description: The fields that are still held, because no
                            sync has brought their values yet.
                          items:
                            maxLength: 200
                            type: string
                          maxItems: 30
                          type: array
                        losses:
                          description: How often the hold was lost for some or all
                            fields.
                          minimum: 1
                          type: integer
                        reason:
                          description: Why the hold is Superseded or Ended, for example
                            FieldSynced or ObjectDeleted. While it is Held, why it
                            has last ended for some fields.
                          maxLength: 63
                          type: string
                        state:
                          description: The state of the hold on this object.
                          enum:
                          - Held
                          - Persisted
                          - Superseded
                          - Expired
                          - Ended
                          type: string
                        step:
                          description: Index of the first step that changes the object.
                          minimum: 0
                          type: integer
                      required:
                      - step
                      - state
                      type: object
                    maxItems: 32
                    type: array
                  state:
                    description: Held while any object is held. Then Persisted (Git
                      has the approved values), Superseded (a held field got yet another
                      value, or Git changed a related one), Expired, or Ended (by
                      a user, an undo, a failure of the request or the deletion of
                      the object).
                    enum:
                    - Held
                    - Persisted
                    - Superseded
                    - Expired
                    - Ended
                    type: string
                  until:
                    description: 'The deadline: the time of the approval plus spec.hold.'
                    format: date-time
                    type: string
                required:
                - state
                - message
                - until
                type: object
              ignoredSignatures:
                description: 'While the request is Pending: the approvals that do
                  not count.'
                items:
                  description: An approval that does not count.
                  properties:
                    signer:
                      description: The user whose approval it is.
                      maxLength: 512
                      type: string
                    why:
                      description: Why it does not count.
                      maxLength: 1024
                      type: string
                  required:
                  - signer
                  - why
                  type: object
                maxItems: 32
                type: array
              knowledge:
                description: The request's entry in the knowledge base.
                properties:
                  entry:
                    description: Identifier of the entry.
                    maxLength: 253
                    type: string
                  location:
                    description: Human-readable location of the entry in the store.
                    maxLength: 512
                    type: string
                  store:
                    description: Type of the store, for example configmap.
                    maxLength: 63
                    type: string
                required:
                - store
                - entry
                - location
                type: object
              lifetime:
                description: Set if neither the request nor a policy has expiresAfter.
                properties:
                  seconds:
                    description: The time that was left at since, or is left now.
                    minimum: 0
                    type: integer
                  since:
                    description: From when that time passes. Absent while a freeze
                      or a policy keeps the request from starting.
                    format: date-time
                    type: string
                required:
                - seconds
                type: object
              memory:
                description: Set if values of the request were reversed, if it reversed
                  others, or if it has succeeded with such values. New plans of its
                  namespace are compared with it.
                properties:
                  state:
                    description: Expired once that time has passed.
                    enum:
                    - Active
                    - Expired
                    type: string
                  until:
                    description: When it expires.
                    format: date-time
                    type: string
                required:
                - state
                - until
                type: object
              message:
                description: Human-readable summary of the current state.
                maxLength: 1024
                type: string
              missingSignatures:
                description: The approvals that the request is still waiting for.
                items:
                  description: Signatures that are missing, and whose would count.
                  properties:
                    comment:
                      description: Whether a policy requires a comment with each approval.
                      type: boolean
                    count:
                      description: Number of missing approvals.
                      maximum: 32
                      minimum: 1
                      type: integer
                    groups:
                      description: Groups whose members' approvals count. If users
                        and groups are both empty, any approver counts.
                      items:
                        maxLength: 256
                        type: string
                      maxItems: 16
                      type: array
                    policy:
                      description: The policy that defines the threshold.
                      maxLength: 253
                      type: string
                    users:
                      description: Users whose approvals count.
                      items:
                        maxLength: 512
                        type: string
                      maxItems: 32
                      type: array
                    what:
                      description: Name of the threshold, or "any approver".
                      maxLength: 63
                      type: string
                  required:
                  - count
                  - what
                  type: object
                maxItems: 16
                type: array
              nextAttemptAt:
                description: When the operator retries after a transient error.
                format: date-time
                type: string
              observedGeneration:
                description: -1 until the operator has processed the request, so that
                  Helm and Flux wait for it. Absent afterward.
                type: integer
              observedUntil:
                description: Only in requests that 0.11.0 or earlier has run. See
                  status.progress.
                format: date-time
                type: string
              oldValues:
                description: When the copies of old values expire. Absent until the
                  request has ended, and if they do not expire.
                properties:
                  error:
                    description: Why they could not be deleted. The operator keeps
                      trying.
                    maxLength: 1024
                    type: string
                  state:
                    description: Deleted once they have expired.
                    enum:
                    - Kept
                    - Deleted
                    type: string
                  until:
                    description: When they expire.
                    format: date-time
                    type: string
                required:
                - state
                - until
                type: object
              operation:
                description: Type of the operation, for example Scale.
                maxLength: 63
                type: string
              outcome:
                description: Whether production works, and whether the change is in
                  place. Absent in requests that a release before 0.8.0 has last written.
                properties:
                  by:
                    description: 'If changes were overwritten: the later request or
                      the field manager that did it, if that is known.'
                    maxLength: 253
                    type: string
                  change:
                    description: 'Whether the change is in place: None, Applied, Partial,
                      RolledBack, Undone, Overwritten or Unknown. Accept other values
                      too.'
                    maxLength: 63
                    type: string
                  health:
                    description: 'Whether the request''s workloads and checks work:
                      Progressing, Healthy, Failing or Unknown. Absent if nothing
                      has run, or if there is nothing to measure. Accept other values
                      too.'
                    maxLength: 63
                    type: string
                  notARepair:
                    description: 'True if the health is Failing, but the request was
                      not meant to change that: it only stops workloads, or it runs
                      a Job or a command and changes no running workload. Argo CD
                      and Flux then continue after its success.'
                    type: boolean
                  observedAt:
                    description: The time at which the health was true. Absent if
                      nothing has run.
                    format: date-time
                    type: string
                required:
                - change
                type: object
              overwrittenSteps:
                description: The steps whose values other writers have replaced, as
                  far as the operator has seen until its later check.
                items:
                  description: A step whose values another writer has replaced.
                  properties:
                    at:
                      description: When the operator noticed it.
                      format: date-time
                      type: string
                    isUndo:
                      description: True if that request is an undo of this one.
                      type: boolean
                    manager:
                      description: 'Otherwise: the field manager that has set them,
                        if it is known.'
                      maxLength: 253
                      type: string
                    partly:
                      description: True if other values of the step are still in place.
                      type: boolean
                    request:
                      description: The later approved request that has set the present
                        values.
                      maxLength: 253
                      type: string
                    step:
                      description: The index in plan.steps, from 0.
                      maximum: 31
                      minimum: 0
                      type: integer
                  required:
                  - step
                  - at
                  type: object
                maxItems: 32
                type: array
              ownApproval:
                description: 'While the request is Pending, and a policy has breakGlass.ownRequests:
                  whether its requester can approve it. For information only.'
                properties:
                  groups:
                    description: The groups that policies let approve their own requests.
                    items:
                      maxLength: 256
                      type: string
                    maxItems: 16
                    type: array
                  whyNot:
                    description: Why they cannot approve this one. Absent if they
                      can.
                    maxLength: 1024
                    type: string
                type: object
              phase:
                description: Current phase of the request, derived from its conditions.
                enum:
                - Pending
                - Approved
                - Executing
                - Succeeded
                - Failed
                - Denied
                - Expired
                - Cancelled
                type: string
                x-kubernetes-validations:
                - message: 'A decision is final: this phase cannot follow the old
                    one.'
                  rule: self == oldSelf || (oldSelf == 'Pending' && self in ['Approved',
                    'Denied', 'Expired', 'Cancelled', 'Failed', 'Succeeded']) || (oldSelf
                    == 'Approved' && self in ['Executing', 'Succeeded', 'Failed',
                    'Pending']) || (oldSelf == 'Executing' && self in ['Succeeded',
                    'Failed'])
              plan:
                description: The planned changes, which approvers review.
                properties:
                  approvedAs:
                    description: The digests of earlier plans whose approvals count
                      for this one.
                    items:
                      maxLength: 80
                      type: string
                    maxItems: 4
                    type: array
                  blastRadius:
                    description: The measured impact of the plan. Not part of the
                      digest.
                    properties:
                      affected:
                        description: The affected workloads in structured form. Absent
                          in older plans.
                        items:
                          description: A workload whose pods are affected.
                          properties:
                            allReplicas:
                              default: false
                              description: Whether it loses all its ready replicas
                                at the same time.
                              type: boolean
                            name:
                              description: Kind, namespace and name of the workload,
                                for example Deployment shop/web.
                              maxLength: 400
                              type: string
                            needsRestart:
                              default: false
                              description: Whether its pods see the change only after
                                a restart.
                              type: boolean
                            pods:
                              default: 0
                              description: The number of its affected pods; 0 if not
                                counted.
                              minimum: 0
                              type: integer
                          required:
                          - name
                          type: object
                        maxItems: 32
                        type: array
                      allReplicas:
                        default: false
                        description: Whether any workload loses all its ready replicas
                          at the same time.
                        type: boolean
                      disruptionBudgets:
                        description: PodDisruptionBudgets that would be violated,
                          as namespace/name.
                        items:
                          maxLength: 320
                          type: string
                        maxItems: 32
                        type: array
                      pods:
                        default: 0
                        description: Pods that are replaced, removed or stopped, or
                          that use the object.
                        minimum: 0
                        type: integer
                      services:
                        description: Services that select the affected pods, as namespace/name.
                        items:
                          maxLength: 320
                          type: string
                        maxItems: 32
                        type: array
                      unknown:
                        description: What could not be measured, and why.
                        maxLength: 1024
                        type: string
                      workloads:
                        description: The affected workloads with their pod counts,
                          most affected first.
                        items:
                          maxLength: 400
                          type: string
                        maxItems: 32
                        type: array
                    type: object
                  configMapUsers:
                    description: 'For a dry run: the workloads whose pods use its
                      ConfigMaps.'
                    items:
                      description: A workload whose pods use a ConfigMap of a dry
                        run.
                      properties:
                        mounts:
                          description: Those ConfigMaps that it mounts as folders.
                          items:
                            maxLength: 253
                            type: string
                          maxItems: 32
                          type: array
                        name:
                          description: For example, Deployment shop/web.
                          maxLength: 400
                          type: string
                        oldestPodAt:
                          description: When the oldest of those pods was created.
                          format: date-time
                          type: string
                        restart:
                          description: 'Why it needs a restart: keys that it reads
                            are Changed, or an earlier change is Overdue. Unasked:
                            it only mounts them, and is not restartable.'
                          enum:
                          - Changed
                          - Overdue
                          - Unasked
                          type: string
                        restartable:
                          description: True if it is a rolling Deployment of the plan
                            that the executor may restart.
                          type: boolean
                      required:
                      - name
                      - oldestPodAt
                      type: object
                    maxItems: 32
                    type: array
                  criticalForReadingFiles:
                    description: True if the risk is critical only because the pod
                      of a command has read-only mounts of its node. A policy's approvedCommands
                      then still apply. Not part of the digest.
                    type: boolean
                  digest:
                    description: SHA-256 over each step's operation, target UID and
                      effect, and the revision, as sha256:<hex>.
                    maxLength: 80
                    pattern: ^sha256:[0-9a-f]{64}$
                    type: string
                  flapping:
                    description: The text of setback, or else a warning of frequent
                      changes. Not part of the digest.
                    maxLength: 1024
                    type: string
                  keepsOldValuesSeconds:
                    description: How long after the end of the request the copies
                      of old values are deleted. If it is absent, they stay until
                      the request is deleted.
                    minimum: 1
                    type: integer
                  leftovers:
                    description: 'For a dry run of a release: its objects that the
                      files lack.'
                    items:
                      description: An object that has the label of a release, and
                        that the release's files lack.
                      properties:
                        fate:
                          description: 'Delete: after the release. DeleteFirst: it
                            is an autoscaler, and the files set the replicas. Name:
                            it may hold data, so a run only names it.'
                          enum:
                          - Delete
                          - DeleteFirst
                          - Name
                          type: string
                        target:
                          description: The object.
                          properties:
                            apiVersion:
                              description: API version, for example apps/v1.
                              maxLength: 128
                              type: string
                            executed:
                              description: UIDs of the requests that were previously
                                executed on the object, most recent first. Not part
                                of the digest.
                              maxLength: 512
                              type: string
                            kind:
                              description: Kind of the object, for example Deployment.
                              maxLength: 63
                              type: string
                            name:
                              description: Name of the object.
                              maxLength: 253
                              type: string
                            namespace:
                              description: Namespace of the object. Absent if it is
                                cluster-scoped.
                              maxLength: 63
                              type: string
                            resourceVersion:
                              description: The resourceVersion of the object when
                                the plan was made. Not part of the digest.
                              maxLength: 64
                              type: string
                            uid:
                              description: UID of the object, which distinguishes
                                it from a later object with the same name. Absent
                                if the object does not exist yet.
                              maxLength: 64
                              type: string
                          required:
                          - apiVersion
                          - kind
                          - name
                          type: object
                      required:
                      - target
                      - fate
                      type: object
                    maxItems: 32
                    type: array
                  managedBy:
                    description: Controllers that manage a target and may overwrite
                      the change, such as Flux. Contains unknown if autoscalers could
                      not be listed. Absent if there are none. Not part of the digest.
                    items:
                      maxLength: 1024
                      type: string
                    maxItems: 8
                    type: array
                  moreNotices:
                    description: The number of warnings that did not fit into notices.
                    minimum: 1
                    type: integer
                  noRollback:
                    description: Why the plan lacks the default rollback, unless the
                      request has turned that off. Not part of the digest.
                    properties:
                      detail:
                        description: The warning or the error that planning the rollback
                          has met.
                        maxLength: 256
                        type: string
                      reason:
                        description: For example NothingWatched, Program, Deletion,
                          StoredData or NoReverse. Accept other values too.
                        maxLength: 63
                        type: string
                      step:
                        description: The index of the step that rules it out, if one
                          does.
                        minimum: 0
                        type: integer
                    required:
                    - reason
                    type: object
                  notes:
                    description: Which actions of the request are left out, and why.
                      Not part of the digest.
                    items:
                      maxLength: 1024
                      type: string
                    maxItems: 32
                    type: array
                  notices:
                    description: The warnings in structured form, the most important
                      first. Absent if there are none, and in older plans. Not part
                      of the digest.
                    items:
                      description: A warning or a piece of advice.
                      properties:
                        command:
                          description: A command that you can run.
                          maxLength: 1024
                          type: string
                        reason:
                          description: Its kind, for example Autoscaled.
                          maxLength: 63
                          type: string
                        target:
                          description: The object that it is about, for example Deployment
                            shop/web.
                          maxLength: 400
                          type: string
                        text:
                          description: One or more sentences. If there is a command,
                            the last one introduces it.
                          maxLength: 1024
                          type: string
                      required:
                      - reason
                      - text
                      type: object
                    maxItems: 16
                    type: array
                  oneAction:
                    description: True if its steps are the objects of one action.
                      Not part of the digest.
                    type: boolean
                  plannedAt:
                    description: When the plan was made. Not part of the digest.
                    format: date-time
                    type: string
                  presentHealth:
                    description: 'For a dry run: whether its existing objects and
                      its URLs work, without its changes.'
                    properties:
                      health:
                        description: Healthy, Progressing, Failing or Unknown. Accept
                          other values too.
                        maxLength: 63
                        type: string
                      message:
                        description: What was seen.
                        maxLength: 1024
                        type: string
                    required:
                    - health
                    - message
                    type: object
                  revision:
                    description: Revision of the plan. Starts at 1 and increases each
                      time a stale plan is replaced.
                    minimum: 1
                    type: integer
                  riskReasons:
                    description: The reasons for the risk level. Not part of the digest.
                    items:
                      maxLength: 1024
                      type: string
                    maxItems: 8
                    type: array
                  safeguards:
                    description: What is approved in addition to the steps.
                    properties:
                      checks:
                        description: The metric checks that policies require.
                        items:
                          description: A PromQL query whose values must stay within
                            a threshold after the last step.
                          properties:
                            atLeast:
                              description: The lowest value that passes.
                              type: number
                            atMost:
                              description: The highest value that passes.
                              type: number
                            durationSeconds:
                              description: The time from the first measurement to
                                the last one.
                              minimum: 1
                              type: integer
                            initialDelaySeconds:
                              description: The time from the end of the last step
                                to the first measurement.
                              minimum: 0
                              type: integer
                            intervalSeconds:
                              description: The time between two measurements.
                              minimum: 1
                              type: integer
                            name:
                              description: The metric check's name in its policy.
                              maxLength: 63
                              type: string
                            query:
                              description: The query, with its placeholders replaced.
                              maxLength: 8192
                              type: string
                            target:
                              description: The object whose name or namespace is in
                                the query, for example Deployment shop/web. Absent
                                if the query has no placeholders.
                              maxLength: 400
                              type: string
                          required:
                          - name
                          - query
                          - initialDelaySeconds
                          - durationSeconds
                          - intervalSeconds
                          type: object
                        maxItems: 64
                        type: array
                      holdSeconds:
                        description: How long after the approval the changed fields
                          are held against Git.
                        minimum: 1
                        type: integer
                      observeSeconds:
                        description: How long the workloads are observed after the
                          last step. Losing ready pods or a crash loop during this
                          time is a failure.
                        minimum: 0
                        type: integer
                      rollback:
                        description: True if a failure triggers the rollback of the
                          steps that have one.
                        type: boolean
                      rollbackByDefault:
                        description: True if neither the request nor a policy has
                          asked for the rollback. It then runs in fewer cases.
                        type: boolean
                      rollbackRequired:
                        description: True if a policy requires the rollback. It then
                          also runs if the requester cancels the request.
                        type: boolean
                      urlChecks:
                        description: The URL checks that policies require.
                        items:
                          description: A URL that must answer no worse after the last
                            step than before the first.
                          properties:
                            expectStatus:
                              description: The only status that counts as a success,
                                instead of 2xx.
                              type: integer
                            httpHeaders:
                              description: The headers that the requests have.
                              items:
                                description: A header of the requests to a URL.
                                properties:
                                  name:
                                    description: The name of the header.
                                    enum:
                                    - Host
                                    - X-Forwarded-Proto
                                    type: string
                                  value:
                                    description: Its value, for example shop.example.com
                                      or https.
                                    maxLength: 261
                                    pattern: ^[A-Za-z0-9._:\[\]-]+$
                                    type: string
                                required:
                                - name
                                - value
                                type: object
                              maxItems: 2
                              type: array
                            initialDelaySeconds:
                              description: The time from the end of the last change,
                                or of a rollback, to the next request.
                              minimum: 0
                              type: integer
                            name:
                              description: The check's name in its policy.
                              maxLength: 63
                              type: string
                            timeoutSeconds:
                              description: How long each request may take.
                              maximum: 10
                              minimum: 1
                              type: integer
                            url:
                              description: The URL.
                              maxLength: 512
                              type: string
                          required:
                          - name
                          - url
                          - timeoutSeconds
                          - initialDelaySeconds
                          type: object
                        maxItems: 8
                        type: array
                      verify:
                        description: True if the steps are verified although spec.verify.enabled
                          is false, because a policy requires a safeguard.
                        type: boolean
                    type: object
                  setback:
                    description: Set if the plan brings back what was reversed, or
                      is outdated. autoApprove then does not apply. Not part of the
                      digest.
                    properties:
                      at:
                        description: When the values were reversed, or the later request
                          set them.
                        format: date-time
                        type: string
                      cause:
                        description: The cause of the rollback, such as UrlWorse.
                        maxLength: 63
                        type: string
                      change:
                        description: One of the plan's changes that bring values back,
                          or one of the later request's changes. Long values are cut.
                        properties:
                          after:
                            description: The value after the change. Absent if the
                              field is removed.
                            maxLength: 524288
                            type: string
                          before:
                            description: The value before the change. Absent if the
                              field is not set.
                            maxLength: 524288
                            type: string
                          field:
                            description: Path of the field, for example spec.replicas.
                            maxLength: 524288
                            type: string
                        required:
                        - field
                        type: object
                      comment:
                        description: The reason that a user gave for taking the values
                          back.
                        maxLength: 256
                        type: string
                      otherRevision:
                        description: 'For a rollout undo: where it could go instead.'
                        properties:
                          image:
                            description: How it would change an image.
                            properties:
                              after:
                                description: The value after the change. Absent if
                                  the field is removed.
                                maxLength: 524288
                                type: string
                              before:
                                description: The value before the change. Absent if
                                  the field is not set.
                                maxLength: 524288
                                type: string
                              field:
                                description: Path of the field, for example spec.replicas.
                                maxLength: 524288
                                type: string
                            required:
                            - field
                            type: object
                          number:
                            description: Its number, for --to-revision.
                            minimum: 1
                            type: integer
                        required:
                        - number
                        type: object
                      reason:
                        description: RolledBack, Undone or Returned (by a rollout
                          undo) if the plan brings values back, or Outdated. Accept
                          other values too.
                        maxLength: 63
                        type: string
                      request:
                        description: The request, in the same namespace, that was
                          rolled back or undone, that ran the rollout undo, or that
                          was proposed later.
                        maxLength: 253
                        type: string
                      subject:
                        description: The URL check, metric check, workload or Job
                          that failed.
                        maxLength: 400
                        type: string
                      target:
                        description: For example, Deployment shop/web.
                        maxLength: 400
                        type: string
                      undoneBy:
                        description: The undo's request.
                        maxLength: 253
                        type: string
                    required:
                    - reason
                    - request
                    - at
                    - target
                    - change
                    type: object
                  steps:
                    description: The steps of the plan, one per object, in execution
                      order.
                    items:
                      description: The planned change to one object.
                      properties:
                        affects:
                          description: The workloads and Services in which the step
                            takes effect. Absent in older plans. Not part of the digest.
                          items:
                            description: A workload or Service in which a step takes
                              effect.
                            properties:
                              endpoints:
                                description: 'For a Service: its ready pods.'
                                properties:
                                  after:
                                    description: Their number after the step. Absent
                                      if that depends on an earlier step, or if the
                                      Service has no selector.
                                    minimum: 0
                                    type: integer
                                  before:
                                    description: Their number before the step. Absent
                                      if the Service is new, or had no selector.
                                    minimum: 0
                                    type: integer
                                  dependsOn:
                                    description: The index of an earlier step that
                                      changes those pods, or of a later step without
                                      which the Service has none.
                                    minimum: 0
                                    type: integer
                                  removedPorts:
                                    description: The ports that the Service no longer
                                      offers to its clients.
                                    items:
                                      maxLength: 253
                                      type: string
                                    maxItems: 32
                                    type: array
                                  requiredPorts:
                                    description: While the Service has one of these
                                      target ports, a pod counts only if it declares
                                      or probes that port.
                                    items:
                                      maxLength: 253
                                      type: string
                                    maxItems: 32
                                    type: array
                                  undeclaredPorts:
                                    description: The new target ports that no selected
                                      pod declares or probes.
                                    items:
                                      maxLength: 253
                                      type: string
                                    maxItems: 32
                                    type: array
                                type: object
                              how:
                                description: 'Spec: the step changes the workload.
                                  Configuration: it changes an object that the pods
                                  use. Unblocking: it changes an object that the workload
                                  may be waiting for. Deletion: it deletes or evicts
                                  one pod. Eviction: it removes the pods from a node.
                                  Traffic: it changes where a Service sends traffic.'
                                enum:
                                - Spec
                                - Configuration
                                - Unblocking
                                - Deletion
                                - Eviction
                                - Traffic
                                type: string
                              name:
                                description: For example, Deployment shop/web.
                                maxLength: 400
                                type: string
                              podLabels:
                                description: A label selector for its pods. It is
                                  used if the workload itself cannot be read.
                                maxLength: 1024
                                type: string
                              unobserved:
                                description: Why it is not observed. The step is then
                                  not verified.
                                enum:
                                - Unreadable
                                - TooMany
                                type: string
                              unreadyPods:
                                description: 'For a Deletion: the pod, if it was not
                                  ready when the plan was made. For a Spec: the pods
                                  that were not ready, and block the rollout of this
                                  StatefulSet.'
                                items:
                                  maxLength: 253
                                  type: string
                                maxItems: 32
                                type: array
                            required:
                            - name
                            - how
                            type: object
                          maxItems: 64
                          type: array
                        allChanges:
                          description: All changes in full. Set only if changes had
                            to be shortened.
                          items:
                            description: One field that the action changes.
                            properties:
                              after:
                                description: The value after the change. Absent if
                                  the field is removed.
                                maxLength: 524288
                                type: string
                              before:
                                description: The value before the change. Absent if
                                  the field is not set.
                                maxLength: 524288
                                type: string
                              field:
                                description: Path of the field, for example spec.replicas.
                                maxLength: 524288
                                type: string
                            required:
                            - field
                            type: object
                          maxItems: 16384
                          type: array
                        allowedSeconds:
                          description: The time that its Job's deadline allows, or
                            that both the old and the new probes of its pods do, if
                            that is more than five minutes. Not part of the digest.
                          minimum: 1
                          type: integer
                        changes:
                          description: The changed fields. A digest replaces long
                            values, and changes after the 63rd.
                          items:
                            description: One field that the action changes.
                            properties:
                              after:
                                description: The value after the change. Absent if
                                  the field is removed.
                                maxLength: 524288
                                type: string
                              before:
                                description: The value before the change. Absent if
                                  the field is not set.
                                maxLength: 524288
                                type: string
                              field:
                                description: Path of the field, for example spec.replicas.
                                maxLength: 524288
                                type: string
                            required:
                            - field
                            type: object
                          maxItems: 64
                          type: array
                        dangers:
                          description: The dangerous changes of this step. Not part
                            of the digest.
                          items:
                            description: A change that raises the risk or needs the
                              attention of approvers.
                            properties:
                              field:
                                description: Path of the changed field.
                                maxLength: 1024
                                type: string
                              reason:
                                description: The kind of danger, for example Privileged
                                  or LimitCut.
                                maxLength: 63
                                type: string
                              variant:
                                description: 'A more exact kind, if there is one:
                                  NodeControl or Secret.'
                                maxLength: 63
                                type: string
                            required:
                            - reason
                            - field
                            type: object
                          maxItems: 16384
                          type: array
                        deletes:
                          description: Objects whose data this step deletes. Not part
                            of the digest.
                          items:
                            maxLength: 400
                            type: string
                          maxItems: 32
                          type: array
                        deletesStuckPods:
                          description: True if the rollback deletes the pods of this
                            StatefulSet that the request has created and that are
                            not ready. Kubernetes does not replace those.
                          type: boolean
                        effect:
                          description: SHA-256 digest of all changes in full. It does
                            not depend on how they are worded.
                          maxLength: 80
                          type: string
                        format:
                          description: Format version of the step. If set, approvals
                            cover effect; if absent, they cover changes.
                          minimum: 1
                          type: integer
                        held:
                          description: True if the request holds fields of this step's
                            target. Absent in older plans. Not part of the digest.
                          type: boolean
                        hook:
                          description: 'For a hook and its deletions: its place in
                            its manifest.'
                          enum:
                          - Before
                          - Together
                          - After
                          type: string
                        needsEarlierStep:
                          description: True if the API server rejected the dry run
                            for a reason that an earlier step may remove. Such a plan
                            is never approved automatically. Not part of the digest.
                          type: boolean
                        notHeld:
                          description: The fields that the hold leaves out because
                            their values cannot last, such as replicas that an autoscaler
                            controls, or because an earlier step has set them.
                          items:
                            maxLength: 253
                            type: string
                          maxItems: 32
                          type: array
                        operation:
                          description: The parsed operation for this object. For its
                            fields, see spec.operation.
                          properties:
                            annotate:
                              properties:
                                overwrite:
                                  default: false
                                  type: boolean
                                remove:
                                  items:
                                    maxLength: 317
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                    type: string
                                  maxItems: 32
                                  type: array
                                set:
                                  additionalProperties:
                                    maxLength: 4096
                                    type: string
                                  maxProperties: 32
                                  type: object
                              type: object
                            apply:
                              properties:
                                clientSide:
                                  type: boolean
                                createOnly:
                                  type: boolean
                                forceConflicts:
                                  default: false
                                  type: boolean
                                manifest:
                                  maxLength: 65536
                                  minLength: 2
                                  type: string
                                release:
                                  maxLength: 63
                                  pattern: ^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$
                                  type: string
                                replacesHelm:
                                  type: boolean
                              required:
                              - manifest
                              type: object
                            deletePod:
                              properties:
                                force:
                                  default: false
                                  type: boolean
                                gracePeriodSeconds:
                                  maximum: 86400
                                  minimum: 0
                                  type: integer
                              type: object
                            deleteResource:
                              properties:
                                cascade:
                                  default: background
                                  enum:
                                  - background
                                  - foreground
                                  - orphan
                                  type: string
                                force:
                                  default: false
                                  type: boolean
                                gracePeriodSeconds:
                                  maximum: 86400
                                  minimum: 0
                                  type: integer
                                release:
                                  maxLength: 63
                                  pattern: ^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$
                                  type: string
                              type: object
                            drainNode:
                              properties:
                                deleteEmptyDirData:
                                  default: false
                                  type: boolean
                                force:
                                  default: false
                                  type: boolean
                                gracePeriodSeconds:
                                  maximum: 86400
                                  minimum: 0
                                  type: integer
                                ignoreDaemonSets:
                                  default: false
                                  type: boolean
                                podSelector:
                                  maxLength: 1024
                                  type: string
                              type: object
                            evictPod:
                              properties:
                                gracePeriodSeconds:
                                  maximum: 86400
                                  minimum: 0
                                  type: integer
                              type: object
                            exec:
                              properties:
                                command:
                                  items:
                                    maxLength: 4096
                                    type: string
                                  maxItems: 64
                                  minItems: 1
                                  type: array
                                container:
                                  maxLength: 63
                                  pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                                  type: string
                              required:
                              - command
                              type: object
                            label:
                              properties:
                                overwrite:
                                  default: false
                                  type: boolean
                                remove:
                                  items:
                                    maxLength: 317
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                    type: string
                                  maxItems: 32
                                  type: array
                                set:
                                  additionalProperties:
                                    maxLength: 63
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                    type: string
                                  maxProperties: 32
                                  type: object
                              type: object
                            patch:
                              properties:
                                patch:
                                  maxLength: 65536
                                  minLength: 2
                                  type: string
                                type:
                                  default: strategic
                                  enum:
                                  - strategic
                                  - merge
                                  - json
                                  type: string
                                valuesFrom:
                                  properties:
                                    name:
                                      maxLength: 253
                                      pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                                      type: string
                                    revision:
                                      type: boolean
                                    uid:
                                      maxLength: 64
                                      type: string
                                  required:
                                  - name
                                  type: object
                              required:
                              - patch
                              type: object
                            promoteArgoRollout:
                              properties:
                                full:
                                  default: false
                                  type: boolean
                              type: object
                            reconcileFlux:
                              properties:
                                force:
                                  default: false
                                  type: boolean
                                reset:
                                  default: false
                                  type: boolean
                                withSource:
                                  default: false
                                  type: boolean
                              type: object
                            rollbackApplication:
                              properties:
                                historyId:
                                  maximum: 999999999
                                  minimum: 0
                                  type: integer
                                prune:
                                  default: false
                                  type: boolean
                              type: object
                            rollbackRollout:
                              properties:
                                revision:
                                  minimum: 1
                                  type: integer
                              type: object
                            runJob:
                              properties:
                                name:
                                  maxLength: 63
                                  minLength: 1
                                  pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                                  type: string
                              type: object
                            scale:
                              properties:
                                currentReplicas:
                                  maximum: 10000
                                  minimum: 0
                                  type: integer
                                replicas:
                                  maximum: 10000
                                  minimum: 0
                                  type: integer
                              required:
                              - replicas
                              type: object
                            setBounds:
                              properties:
                                maxReplicas:
                                  maximum: 10000
                                  minimum: 1
                                  type: integer
                                minReplicas:
                                  maximum: 10000
                                  minimum: 0
                                  type: integer
                              required:
                              - minReplicas
                              - maxReplicas
                              type: object
                            setEnv:
                              properties:
                                container:
                                  maxLength: 63
                                  pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                                  type: string
                                remove:
                                  items:
                                    maxLength: 253
                                    pattern: ^[-._a-zA-Z][-._a-zA-Z0-9]*$
                                    type: string
                                  maxItems: 32
                                  type: array
                                set:
                                  additionalProperties:
                                    maxLength: 4096
                                    type: string
                                  maxProperties: 32
                                  type: object
                              type: object
                            setImage:
                              properties:
                                images:
                                  items:
                                    properties:
                                      container:
                                        maxLength: 63
                                        minLength: 1
                                        pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                                        type: string
                                      image:
                                        maxLength: 512
                                        minLength: 1
                                        pattern: ^[!-~]+$
                                        type: string
                                    required:
                                    - container
                                    - image
                                    type: object
                                  maxItems: 32
                                  minItems: 1
                                  type: array
                              required:
                              - images
                              type: object
                            setResources:
                              properties:
                                container:
                                  maxLength: 63
                                  pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                                  type: string
                                limits:
                                  additionalProperties:
                                    maxLength: 32
                                    pattern: ^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$
                                    type: string
                                  maxProperties: 32
                                  type: object
                                requests:
                                  additionalProperties:
                                    maxLength: 32
                                    pattern: ^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$
                                    type: string
                                  maxProperties: 32
                                  type: object
                              type: object
                            syncApplication:
                              properties:
                                prune:
                                  default: false
                                  type: boolean
                                revision:
                                  maxLength: 40
                                  pattern: ^[0-9a-f]{40}$
                                  type: string
                              type: object
                            taintNode:
                              properties:
                                add:
                                  items:
                                    properties:
                                      effect:
                                        enum:
                                        - NoSchedule
                                        - PreferNoSchedule
                                        - NoExecute
                                        type: string
                                      key:
                                        maxLength: 317
                                        minLength: 1
                                        pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                        type: string
                                      value:
                                        maxLength: 63
                                        pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                        type: string
                                    required:
                                    - key
                                    - effect
                                    type: object
                                  maxItems: 32
                                  type: array
                                overwrite:
                                  default: false
                                  type: boolean
                                remove:
                                  items:
                                    properties:
                                      effect:
                                        enum:
                                        - NoSchedule
                                        - PreferNoSchedule
                                        - NoExecute
                                        type: string
                                      key:
                                        maxLength: 317
                                        minLength: 1
                                        pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                        type: string
                                      value:
                                        maxLength: 63
                                        pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                        type: string
                                    required:
                                    - key
                                    type: object
                                  maxItems: 32
                                  type: array
                              type: object
                            target:
                              properties:
                                apiVersion:
                                  maxLength: 128
                                  pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                                  type: string
                                kind:
                                  maxLength: 63
                                  minLength: 1
                                  pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                                  type: string
                                name:
                                  maxLength: 253
                                  minLength: 1
                                  pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                                  type: string
                                namespace:
                                  maxLength: 63
                                  minLength: 1
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                  type: string
                                selector:
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                              required:
                              - kind
                              type: object
                            targets:
                              items:
                                properties:
                                  apiVersion:
                                    maxLength: 128
                                    pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                                    type: string
                                  kind:
                                    maxLength: 63
                                    minLength: 1
                                    pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                                    type: string
                                  name:
                                    maxLength: 253
                                    minLength: 1
                                    pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                                    type: string
                                  namespace:
                                    maxLength: 63
                                    minLength: 1
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                    type: string
                                  selector:
                                    maxLength: 1024
                                    minLength: 1
                                    type: string
                                required:
                                - kind
                                type: object
                              maxItems: 16
                              type: array
                            type:
                              enum:
                              - AbortArgoRollout
                              - Annotate
                              - Apply
                              - CordonNode
                              - DeletePod
                              - DeleteResource
                              - DrainNode
                              - EvictPod
                              - Exec
                              - Label
                              - Patch
                              - PauseRollout
                              - PromoteArgoRollout
                              - ReconcileFlux
                              - RestartArgoRollout
                              - RestartRollout
                              - ResumeFlux
                              - ResumeRollout
                              - RetryArgoRollout
                              - RollbackApplication
                              - RollbackRollout
                              - RunJob
                              - Scale
                              - SetBounds
                              - SetEnv
                              - SetImage
                              - SetResources
                              - SuspendFlux
                              - SyncApplication
                              - TaintNode
                              - UncordonNode
                              type: string
                          required:
                          - type
                          type: object
                        ownerStep:
                          description: The index of a later step that changes the
                            owner of the target. Once that has run, it is not a failure
                            if this step is overwritten. Not part of the digest.
                          minimum: 1
                          type: integer
                        pods:
                          description: 'In a sequence: how many pods of its target
                            the step replaces or removes. Not part of the digest.'
                          minimum: 0
                          type: integer
                        reachesNode:
                          description: 'For a workload or a ConfigMap: whether its
                            pods have access to their node. Absent if that is unknown.
                            Not part of the digest.'
                          type: boolean
                        removesPassword:
                          description: True if it removes a password that a copy would
                            keep. The copy is then made only for a rollback, and deleted
                            when the request ends. Not part of the digest.
                          type: boolean
                        replacesStuckPods:
                          description: The pods of this StatefulSet that the step
                            deletes if they are not ready and do not have the new
                            template. Kubernetes does not replace those.
                          items:
                            maxLength: 253
                            type: string
                          maxItems: 32
                          type: array
                        restartAfter:
                          description: The indexes of earlier steps that change a
                            ConfigMap, with whose values this step starts pods. If
                            one is rolled back or undone, the workload is restarted.
                          items:
                            type: integer
                          maxItems: 32
                          type: array
                        revision:
                          description: 'For a rollout undo: the revision that it restores.
                            Absent in older plans.'
                          minimum: 1
                          type: integer
                        risk:
                          description: 'In a sequence: the risk of this step. Not
                            part of the digest.'
                          enum:
                          - low
                          - medium
                          - high
                          - critical
                          type: string
                        rollback:
                          description: True if a failure of the request runs the undo
                            of this step.
                          type: boolean
                        rollingUpdate:
                          description: 'In a sequence: true for a rolling update.
                            Not part of the digest.'
                          type: boolean
                        serverWarnings:
                          description: Warnings that the API server returned for the
                            dry run. Not part of the digest.
                          items:
                            maxLength: 4096
                            type: string
                          maxItems: 128
                          type: array
                        shown:
                          description: What summaries show instead of misleading changes.
                            Not part of the digest.
                          properties:
                            again:
                              description: 'Created: it is compared with its deleted
                                namesake. Run: it is a hook Job, compared with its
                                last run.'
                              enum:
                              - Created
                              - Run
                              type: string
                            changes:
                              description: 'With lists: their changes. Otherwise:
                                what differs from the other object, without the new
                                values that the step has.'
                              items:
                                description: One field that the action changes.
                                properties:
                                  after:
                                    description: The value after the change. Absent
                                      if the field is removed.
                                    maxLength: 524288
                                    type: string
                                  before:
                                    description: The value before the change. Absent
                                      if the field is not set.
                                    maxLength: 524288
                                    type: string
                                  field:
                                    description: Path of the field, for example spec.replicas.
                                    maxLength: 524288
                                    type: string
                                required:
                                - field
                                type: object
                              maxItems: 64
                              type: array
                            differsIn:
                              description: 'What else that Job has in another way,
                                without a danger: labels, variables, mounts, resources
                                or security.'
                              items:
                                maxLength: 63
                                type: string
                              maxItems: 8
                              type: array
                            like:
                              description: 'For a new Job: the plan''s workload that
                                it is compared with.'
                              maxLength: 253
                              type: string
                            lists:
                              description: The lists without names whose entries are
                                matched by their content.
                              items:
                                maxLength: 524288
                                type: string
                              maxItems: 64
                              type: array
                            replaces:
                              description: 'For a generated ConfigMap: the name of
                                the one that workloads used before.'
                              maxLength: 253
                              type: string
                            replacesUid:
                              description: The UID of the replaced object.
                              maxLength: 64
                              type: string
                            sharesPrivileges:
                              description: True if that Job has other dangers of that
                                workload.
                              type: boolean
                            sharesSecrets:
                              description: True if that Job reads Secrets of that
                                workload.
                              type: boolean
                          type: object
                        state:
                          description: The state of the target when the plan was made.
                            Not part of the digest.
                          maxLength: 1024
                          type: string
                        summary:
                          description: A one-sentence summary of the action.
                          maxLength: 1024
                          type: string
                        target:
                          description: The object that this step operates on.
                          properties:
                            apiVersion:
                              description: API version, for example apps/v1.
                              maxLength: 128
                              type: string
                            executed:
                              description: UIDs of the requests that were previously
                                executed on the object, most recent first. Not part
                                of the digest.
                              maxLength: 512
                              type: string
                            kind:
                              description: Kind of the object, for example Deployment.
                              maxLength: 63
                              type: string
                            name:
                              description: Name of the object.
                              maxLength: 253
                              type: string
                            namespace:
                              description: Namespace of the object. Absent if it is
                                cluster-scoped.
                              maxLength: 63
                              type: string
                            resourceVersion:
                              description: The resourceVersion of the object when
                                the plan was made. Not part of the digest.
                              maxLength: 64
                              type: string
                            uid:
                              description: UID of the object, which distinguishes
                                it from a later object with the same name. Absent
                                if the object does not exist yet.
                              maxLength: 64
                              type: string
                          required:
                          - apiVersion
                          - kind
                          - name
                          type: object
                        templateVersion:
                          description: Set if the step hides the old value of a variable
                            or command. With another template, the plan is stale.
                          properties:
                            generation:
                              default: 0
                              description: The object's metadata.generation.
                              minimum: 0
                              type: integer
                            revision:
                              description: The revision of the template, if its controller
                                has reported one.
                              maxLength: 253
                              type: string
                          type: object
                        timeoutSeconds:
                          description: The --timeout of its drain or deletion, or
                            of a wait for it that is longer than spec.verify.timeout.
                            The step fails if it is not complete by then.
                          minimum: 1
                          type: integer
                        undo:
                          description: The operation that undoes this step, if there
                            is one. Not part of the digest. For its fields, see spec.operation.
                          properties:
                            annotate:
                              properties:
                                overwrite:
                                  default: false
                                  type: boolean
                                remove:
                                  items:
                                    maxLength: 317
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                    type: string
                                  maxItems: 32
                                  type: array
                                set:
                                  additionalProperties:
                                    maxLength: 4096
                                    type: string
                                  maxProperties: 32
                                  type: object
                              type: object
                            apply:
                              properties:
                                clientSide:
                                  type: boolean
                                createOnly:
                                  type: boolean
                                forceConflicts:
                                  default: false
                                  type: boolean
                                manifest:
                                  maxLength: 65536
                                  minLength: 2
                                  type: string
                                release:
                                  maxLength: 63
                                  pattern: ^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$
                                  type: string
                                replacesHelm:
                                  type: boolean
                              required:
                              - manifest
                              type: object
                            deletePod:
                              properties:
                                force:
                                  default: false
                                  type: boolean
                                gracePeriodSeconds:
                                  maximum: 86400
                                  minimum: 0
                                  type: integer
                              type: object
                            deleteResource:
                              properties:
                                cascade:
                                  default: background
                                  enum:
                                  - background
                                  - foreground
                                  - orphan
                                  type: string
                                force:
                                  default: false
                                  type: boolean
                                gracePeriodSeconds:
                                  maximum: 86400
                                  minimum: 0
                                  type: integer
                                release:
                                  maxLength: 63
                                  pattern: ^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$
                                  type: string
                              type: object
                            drainNode:
                              properties:
                                deleteEmptyDirData:
                                  default: false
                                  type: boolean
                                force:
                                  default: false
                                  type: boolean
                                gracePeriodSeconds:
                                  maximum: 86400
                                  minimum: 0
                                  type: integer
                                ignoreDaemonSets:
                                  default: false
                                  type: boolean
                                podSelector:
                                  maxLength: 1024
                                  type: string
                              type: object
                            evictPod:
                              properties:
                                gracePeriodSeconds:
                                  maximum: 86400
                                  minimum: 0
                                  type: integer
                              type: object
                            exec:
                              properties:
                                command:
                                  items:
                                    maxLength: 4096
                                    type: string
                                  maxItems: 64
                                  minItems: 1
                                  type: array
                                container:
                                  maxLength: 63
                                  pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                                  type: string
                              required:
                              - command
                              type: object
                            label:
                              properties:
                                overwrite:
                                  default: false
                                  type: boolean
                                remove:
                                  items:
                                    maxLength: 317
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                    type: string
                                  maxItems: 32
                                  type: array
                                set:
                                  additionalProperties:
                                    maxLength: 63
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                    type: string
                                  maxProperties: 32
                                  type: object
                              type: object
                            patch:
                              properties:
                                patch:
                                  maxLength: 65536
                                  minLength: 2
                                  type: string
                                type:
                                  default: strategic
                                  enum:
                                  - strategic
                                  - merge
                                  - json
                                  type: string
                                valuesFrom:
                                  properties:
                                    name:
                                      maxLength: 253
                                      pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                                      type: string
                                    revision:
                                      type: boolean
                                    uid:
                                      maxLength: 64
                                      type: string
                                  required:
                                  - name
                                  type: object
                              required:
                              - patch
                              type: object
                            promoteArgoRollout:
                              properties:
                                full:
                                  default: false
                                  type: boolean
                              type: object
                            reconcileFlux:
                              properties:
                                force:
                                  default: false
                                  type: boolean
                                reset:
                                  default: false
                                  type: boolean
                                withSource:
                                  default: false
                                  type: boolean
                              type: object
                            rollbackApplication:
                              properties:
                                historyId:
                                  maximum: 999999999
                                  minimum: 0
                                  type: integer
                                prune:
                                  default: false
                                  type: boolean
                              type: object
                            rollbackRollout:
                              properties:
                                revision:
                                  minimum: 1
                                  type: integer
                              type: object
                            runJob:
                              properties:
                                name:
                                  maxLength: 63
                                  minLength: 1
                                  pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                                  type: string
                              type: object
                            scale:
                              properties:
                                currentReplicas:
                                  maximum: 10000
                                  minimum: 0
                                  type: integer
                                replicas:
                                  maximum: 10000
                                  minimum: 0
                                  type: integer
                              required:
                              - replicas
                              type: object
                            setBounds:
                              properties:
                                maxReplicas:
                                  maximum: 10000
                                  minimum: 1
                                  type: integer
                                minReplicas:
                                  maximum: 10000
                                  minimum: 0
                                  type: integer
                              required:
                              - minReplicas
                              - maxReplicas
                              type: object
                            setEnv:
                              properties:
                                container:
                                  maxLength: 63
                                  pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                                  type: string
                                remove:
                                  items:
                                    maxLength: 253
                                    pattern: ^[-._a-zA-Z][-._a-zA-Z0-9]*$
                                    type: string
                                  maxItems: 32
                                  type: array
                                set:
                                  additionalProperties:
                                    maxLength: 4096
                                    type: string
                                  maxProperties: 32
                                  type: object
                              type: object
                            setImage:
                              properties:
                                images:
                                  items:
                                    properties:
                                      container:
                                        maxLength: 63
                                        minLength: 1
                                        pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                                        type: string
                                      image:
                                        maxLength: 512
                                        minLength: 1
                                        pattern: ^[!-~]+$
                                        type: string
                                    required:
                                    - container
                                    - image
                                    type: object
                                  maxItems: 32
                                  minItems: 1
                                  type: array
                              required:
                              - images
                              type: object
                            setResources:
                              properties:
                                container:
                                  maxLength: 63
                                  pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                                  type: string
                                limits:
                                  additionalProperties:
                                    maxLength: 32
                                    pattern: ^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$
                                    type: string
                                  maxProperties: 32
                                  type: object
                                requests:
                                  additionalProperties:
                                    maxLength: 32
                                    pattern: ^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$
                                    type: string
                                  maxProperties: 32
                                  type: object
                              type: object
                            syncApplication:
                              properties:
                                prune:
                                  default: false
                                  type: boolean
                                revision:
                                  maxLength: 40
                                  pattern: ^[0-9a-f]{40}$
                                  type: string
                              type: object
                            taintNode:
                              properties:
                                add:
                                  items:
                                    properties:
                                      effect:
                                        enum:
                                        - NoSchedule
                                        - PreferNoSchedule
                                        - NoExecute
                                        type: string
                                      key:
                                        maxLength: 317
                                        minLength: 1
                                        pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                        type: string
                                      value:
                                        maxLength: 63
                                        pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                        type: string
                                    required:
                                    - key
                                    - effect
                                    type: object
                                  maxItems: 32
                                  type: array
                                overwrite:
                                  default: false
                                  type: boolean
                                remove:
                                  items:
                                    properties:
                                      effect:
                                        enum:
                                        - NoSchedule
                                        - PreferNoSchedule
                                        - NoExecute
                                        type: string
                                      key:
                                        maxLength: 317
                                        minLength: 1
                                        pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                        type: string
                                      value:
                                        maxLength: 63
                                        pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                        type: string
                                    required:
                                    - key
                                    type: object
                                  maxItems: 32
                                  type: array
                              type: object
                            target:
                              properties:
                                apiVersion:
                                  maxLength: 128
                                  pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                                  type: string
                                kind:
                                  maxLength: 63
                                  minLength: 1
                                  pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                                  type: string
                                name:
                                  maxLength: 253
                                  minLength: 1
                                  pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                                  type: string
                                namespace:
                                  maxLength: 63
                                  minLength: 1
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                  type: string
                                selector:
                                  maxLength: 1024
                                  minLength: 1
                                  type: string
                              required:
                              - kind
                              type: object
                            targets:
                              items:
                                properties:
                                  apiVersion:
                                    maxLength: 128
                                    pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                                    type: string
                                  kind:
                                    maxLength: 63
                                    minLength: 1
                                    pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                                    type: string
                                  name:
                                    maxLength: 253
                                    minLength: 1
                                    pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                                    type: string
                                  namespace:
                                    maxLength: 63
                                    minLength: 1
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                    type: string
                                  selector:
                                    maxLength: 1024
                                    minLength: 1
                                    type: string
                                required:
                                - kind
                                type: object
                              maxItems: 16
                              type: array
                            type:
                              enum:
                              - AbortArgoRollout
                              - Annotate
                              - Apply
                              - CordonNode
                              - DeletePod
                              - DeleteResource
                              - DrainNode
                              - EvictPod
                              - Exec
                              - Label
                              - Patch
                              - PauseRollout
                              - PromoteArgoRollout
                              - ReconcileFlux
                              - RestartArgoRollout
                              - RestartRollout
                              - ResumeFlux
                              - ResumeRollout
                              - RetryArgoRollout
                              - RollbackApplication
                              - RollbackRollout
                              - RunJob
                              - Scale
                              - SetBounds
                              - SetEnv
                              - SetImage
                              - SetResources
                              - SuspendFlux
                              - SyncApplication
                              - TaintNode
                              - UncordonNode
                              type: string
                          required:
                          - type
                          type: object
                        undoneOperation:
                          description: The type of the operation that this step undoes,
                            if spec.undoes is set.
                          maxLength: 63
                          type: string
                        verifiedAfter:
                          description: The index of a later step without which this
                            one cannot complete. This step is verified after that
                            one. Not part of the digest.
                          minimum: 1
                          type: integer
                        waits:
                          description: What the request waits for after this step,
                            in order.
                          items:
                            description: A pause, or a check of objects. If it times
                              out, the request fails.
                            properties:
                              condition:
                                description: The condition and its status, as Ready=True.
                                  With jsonPath, it only describes that.
                                maxLength: 400
                                type: string
                              exists:
                                description: 'Only in plans of 0.11.0 and earlier,
                                  in place of until: exists.'
                                type: boolean
                              jsonPath:
                                description: A field in the status of the objects,
                                  for example .status.phase. The condition is that
                                  it has the value.
                                maxLength: 256
                                type: string
                              objects:
                                description: The objects. Selectors are evaluated
                                  during the wait.
                                items:
                                  description: The object to operate on, identified
                                    by name, or the objects that match a label selector.
                                  properties:
                                    apiVersion:
                                      description: API version of the object, for
                                        example apps/v1. Required for kinds that are
                                        not built into Kubernetes.
                                      maxLength: 128
                                      pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                                      type: string
                                    kind:
                                      description: Kind of the object, for example
                                        Deployment.
                                      maxLength: 63
                                      minLength: 1
                                      pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                                      type: string
                                    name:
                                      description: Name of the object. In a playbook,
                                        $(LABEL) is replaced by the value of that
                                        alert label.
                                      maxLength: 253
                                      minLength: 1
                                      pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                                      type: string
                                    namespace:
                                      description: Namespace of the object. Defaults
                                        to the namespace of the request.
                                      maxLength: 63
                                      minLength: 1
                                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                      type: string
                                    selector:
                                      description: Label selector, for example app=web,tier!=db.
                                        Selects the objects that match when the plan
                                        is made. Mutually exclusive with name.
                                      maxLength: 1024
                                      minLength: 1
                                      type: string
                                  required:
                                  - kind
                                  type: object
                                maxItems: 16
                                type: array
                              seconds:
                                description: The length of the pause, or the timeout.
                                minimum: 0
                                type: integer
                              until:
                                description: 'What ends the wait: time (sleep), condition
                                  or deleted (kubectl wait), rolledOut (kubectl rollout
                                  status), or exists (kubectl get, or kubectl wait
                                  --for=create).'
                                enum:
                                - time
                                - condition
                                - deleted
                                - rolledOut
                                - exists
                                type: string
                              value:
                                description: With jsonPath. Absent if any value passes.
                                maxLength: 128
                                type: string
                            required:
                            - until
                            - seconds
                            type: object
                          maxItems: 32
                          type: array
                        waitsBefore:
                          description: 'For the first step: what the request checks
                            or waits for before it.'
                          items:
                            description: A pause, or a check of objects. If it times
                              out, the request fails.
                            properties:
                              condition:
                                description: The condition and its status, as Ready=True.
                                  With jsonPath, it only describes that.
                                maxLength: 400
                                type: string
                              exists:
                                description: 'Only in plans of 0.11.0 and earlier,
                                  in place of until: exists.'
                                type: boolean
                              jsonPath:
                                description: A field in the status of the objects,
                                  for example .status.phase. The condition is that
                                  it has the value.
                                maxLength: 256
                                type: string
                              objects:
                                description: The objects. Selectors are evaluated
                                  during the wait.
                                items:
                                  description: The object to operate on, identified
                                    by name, or the objects that match a label selector.
                                  properties:
                                    apiVersion:
                                      description: API version of the object, for
                                        example apps/v1. Required for kinds that are
                                        not built into Kubernetes.
                                      maxLength: 128
                                      pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                                      type: string
                                    kind:
                                      description: Kind of the object, for example
                                        Deployment.
                                      maxLength: 63
                                      minLength: 1
                                      pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                                      type: string
                                    name:
                                      description: Name of the object. In a playbook,
                                        $(LABEL) is replaced by the value of that
                                        alert label.
                                      maxLength: 253
                                      minLength: 1
                                      pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                                      type: string
                                    namespace:
                                      description: Namespace of the object. Defaults
                                        to the namespace of the request.
                                      maxLength: 63
                                      minLength: 1
                                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                      type: string
                                    selector:
                                      description: Label selector, for example app=web,tier!=db.
                                        Selects the objects that match when the plan
                                        is made. Mutually exclusive with name.
                                      maxLength: 1024
                                      minLength: 1
                                      type: string
                                  required:
                                  - kind
                                  type: object
                                maxItems: 16
                                type: array
                              seconds:
                                description: The length of the pause, or the timeout.
                                minimum: 0
                                type: integer
                              until:
                                description: 'What ends the wait: time (sleep), condition
                                  or deleted (kubectl wait), rolledOut (kubectl rollout
                                  status), or exists (kubectl get, or kubectl wait
                                  --for=create).'
                                enum:
                                - time
                                - condition
                                - deleted
                                - rolledOut
                                - exists
                                type: string
                              value:
                                description: With jsonPath. Absent if any value passes.
                                maxLength: 128
                                type: string
                            required:
                            - until
                            - seconds
                            type: object
                          maxItems: 32
                          type: array
                        workload:
                          description: 'For the deletion of a pod: the workload that
                            replaces it, for example StatefulSet shop/db. Not part
                            of the digest.'
                          maxLength: 400
                          type: string
                      required:
                      - operation
                      - target
                      - summary
                      type: object
                    maxItems: 32
                    minItems: 1
                    type: array
                  summary:
                    description: A one-sentence summary of the action.
                    maxLength: 1024
                    type: string
                  triesAgain:
                    description: True if the plan sets any value that was reversed.
                      Its success ends the warnings about those values. Not part of
                      the digest.
                    type: boolean
                  unhealthy:
                    description: The affected workloads that were unhealthy when the
                      plan was made. Not part of the digest.
                    items:
                      description: The health of a workload at one time.
                      properties:
                        desired:
                          description: The number of pods that it should have.
                          minimum: 0
                          type: integer
                        fault:
                          description: The most common reason why its pods are failing,
                            for example ImagePullBackOff. Absent if no pod is failing.
                          maxLength: 128
                          type: string
                        name:
                          description: For example, Deployment shop/web.
                          maxLength: 400
                          type: string
                        ready:
                          description: The number of its ready pods, without those
                            that are between two crashes.
                          minimum: 0
                          type: integer
                      required:
                      - name
                      - ready
                      - desired
                      type: object
                    maxItems: 32
                    type: array
                  warnings:
                    description: The texts of the first notices. Not part of the digest.
                    items:
                      maxLength: 1024
                      type: string
                    maxItems: 8
                    type: array
                required:
                - digest
                - revision
                - summary
                - steps
                - plannedAt
                type: object
              policies:
                description: The policies that applied when the request was decided.
                items:
                  description: A policy, and its version when the request was decided.
                  properties:
                    digest:
                      description: SHA-256 digest of the policy's spec.
                      maxLength: 80
                      type: string
                    name:
                      description: Name of the policy.
                      maxLength: 253
                      type: string
                  required:
                  - name
                  - digest
                  type: object
                maxItems: 64
                type: array
              policyGroups:
                description: The groups that the matching policies name. If you have
                  more than 64 groups, your approval lists only these.
                items:
                  maxLength: 256
                  type: string
                maxItems: 256
                type: array
              progress:
                description: The state of each step, of the observation and of the
                  rollback.
                properties:
                  checks:
                    description: The measurements of each metric check, as in plan.safeguards.checks.
                    items:
                      description: The measurements of a check. Values are strings,
                        because they can be infinite.
                      properties:
                        baseline:
                          description: 'For the latest value outside the threshold:
                            the value of its series when the first step started.'
                          maxLength: 32
                          type: string
                        failedBefore:
                          description: How many measurements were outside the threshold,
                            like their baseline. They fail the check at its end, and
                            trigger no rollback unless the last three are worse.
                          minimum: 0
                          type: integer
                        highest:
                          description: The highest value.
                          maxLength: 32
                          type: string
                        improved:
                          description: 'Written by releases up to 0.10.0: how many
                            measurements were outside the threshold, but at least
                            halfway to it from the baseline.'
                          minimum: 0
                          type: integer
                        lowest:
                          description: The lowest value.
                          maxLength: 32
                          type: string
                        measuredAt:
                          description: The time of that value.
                          format: date-time
                          type: string
                        missing:
                          description: How many measurements had no usable data.
                          minimum: 0
                          type: integer
                        noBaseline:
                          description: True if it has failed only in series that had
                            no such value.
                          type: boolean
                        passed:
                          description: How many measurements were within the threshold.
                          minimum: 0
                          type: integer
                        problem:
                          description: Why a measurement had no usable data, or why
                            it is being retried.
                          maxLength: 256
                          type: string
                        state:
                          description: Passed if every measurement was within the
                            threshold, Failed if one was outside it, and Unknown if
                            data was missing. It stays Running if the request ends
                            first.
                          enum:
                          - Running
                          - Passed
                          - Failed
                          - Unknown
                          type: string
                        value:
                          description: The latest value. Of several series, it is
                            the one closest to the threshold or farthest outside it.
                          maxLength: 32
                          type: string
                        worse:
                          description: How many of the latest values of one series
                            in a row were clearly worse than before.
                          minimum: 0
                          type: integer
                        worseSeries:
                          additionalProperties:
                            type: integer
                          description: That count for each of the worst series, by
                            a digest of its labels.
                          maxProperties: 16
                          type: object
                      required:
                      - state
                      type: object
                    maxItems: 64
                    type: array
                  command:
                    description: The last command in a container so far. It moves
                      to status.result.
                    properties:
                      altered:
                        default: false
                        description: True if passwords, control characters or binary
                          data were replaced, or lines that look like a request's
                          status were marked.
                        type: boolean
                      exitCode:
                        description: Absent if it is unknown.
                        type: integer
                      stderr:
                        description: The end of its standard error.
                        maxLength: 8192
                        type: string
                      stdout:
                        description: The end of its standard output.
                        maxLength: 8192
                        type: string
                      truncated:
                        default: false
                        description: True if the start of either is missing.
                        type: boolean
                    type: object
                  failure:
                    description: The first failure.
                    properties:
                      cause:
                        description: The exact cause of the failure, such as Unhealthy,
                          UrlWorse, TestFailed, Reverted, TargetDeleted or LaterRequest.
                          Absent in requests of releases before 0.8.0.
                        maxLength: 63
                        type: string
                      diagnosis:
                        description: The message in parts, if it has more than the
                          cause.
                        properties:
                          advice:
                            description: What to do, unless a rollback follows.
                            items:
                              description: A warning or a piece of advice.
                              properties:
                                command:
                                  description: A command that you can run.
                                  maxLength: 1024
                                  type: string
                                reason:
                                  description: Its kind, for example Autoscaled.
                                  maxLength: 63
                                  type: string
                                target:
                                  description: The object that it is about, for example
                                    Deployment shop/web.
                                  maxLength: 400
                                  type: string
                                text:
                                  description: One or more sentences. If there is
                                    a command, the last one introduces it.
                                  maxLength: 1024
                                  type: string
                              required:
                              - reason
                              - text
                              type: object
                            maxItems: 4
                            type: array
                          cause:
                            description: What was seen, and why.
                            maxLength: 1024
                            type: string
                        required:
                        - cause
                        type: object
                      harm:
                        description: The harm that was observed.
                        maxLength: 1024
                        type: string
                      message:
                        description: The cause, in words.
                        maxLength: 1024
                        type: string
                      observe:
                        description: True while the rollback depends on the observation.
                        type: boolean
                      reason:
                        description: The reason of the condition that reports it.
                        maxLength: 64
                        type: string
                      rollBack:
                        description: Whether the failure triggers the rollback.
                        type: boolean
                      step:
                        description: The index of the step that failed. Absent if
                          all steps had succeeded.
                        minimum: 0
                        type: integer
                      symptom:
                        description: The workload or URL that failed.
                        properties:
                          exitCode:
                            description: 'If the workload is a Job: the exit code
                              of its last pod.'
                            type: integer
                          fault:
                            description: Why its pods or its requests were failing,
                              if that is known.
                            maxLength: 128
                            type: string
                          inNewPods:
                            description: True if the request had started the pods
                              with that fault.
                            type: boolean
                          podsDeleted:
                            description: True if it is a Job whose pods, and so its
                              logs, are gone.
                            type: boolean
                          urlCheck:
                            description: 'Otherwise: the name of the URL check.'
                            maxLength: 63
                            type: string
                          workload:
                            description: For example, Deployment shop/web.
                            maxLength: 400
                            type: string
                        type: object
                      wait:
                        description: 'If a wait after that step has failed: its index.'
                        minimum: 0
                        type: integer
                    required:
                    - reason
                    - message
                    - rollBack
                    type: object
                  improved:
                    description: 'After a failure with a rollback: the workloads that
                      the change has helped. Absent until the operator has determined
                      them.'
                    items:
                      description: A workload that a failed request has improved,
                        or may still improve.
                      properties:
                        desired:
                          description: The number of pods that it should have.
                          minimum: 0
                          type: integer
                        keptSteps:
                          description: The indexes of the steps that are not rolled
                            back, because it depends on them. Empty if they are rolled
                            back anyway.
                          items:
                            type: integer
                          maxItems: 32
                          type: array
                        mostReady:
                          description: Its ready pods with the change, if it has lost
                            them since.
                          minimum: 0
                          type: integer
                        ready:
                          description: Its ready pods with the change.
                          minimum: 0
                          type: integer
                        readyBefore:
                          description: Its ready pods before the request.
                          minimum: 0
                          type: integer
                        urlCheck:
                          description: The URL check for which the steps are kept.
                          maxLength: 63
                          type: string
                        workload:
                          description: For example, Deployment shop/web.
                          maxLength: 400
                          type: string
                      required:
                      - workload
                      - readyBefore
                      - ready
                      - desired
                      type: object
                    maxItems: 32
                    type: array
                  keptBy:
                    description: The approver who ended the observation as a success,
                      with spec.keep.
                    maxLength: 512
                    type: string
                  laterRequests:
                    description: Set once the request has had to wait for a later
                      one.
                    properties:
                      ended:
                        description: The requests that it no longer waits for.
                        items:
                          maxLength: 253
                          type: string
                        maxItems: 32
                        type: array
                      running:
                        description: The requests that this one waits for.
                        items:
                          maxLength: 253
                          type: string
                        maxItems: 32
                        type: array
                      since:
                        description: When the first wait started. All end an hour
                          later.
                        format: date-time
                        type: string
                      steps:
                        description: The indexes of the steps whose values they have
                          replaced.
                        items:
                          type: integer
                        maxItems: 32
                        type: array
                    required:
                    - since
                    type: object
                  observation:
                    description: The result of the observation period, once it has
                      ended without a failure.
                    maxLength: 1024
                    type: string
                  observedSince:
                    description: When the last step succeeded and the observation
                      started.
                    format: date-time
                    type: string
                  observedUntil:
                    description: When the observation and the checks are due to end.
                      Absent once they go on for longer.
                    format: date-time
                    type: string
                  outages:
                    description: The other workloads of the namespace that have lost
                      all their ready pods.
                    items:
                      maxLength: 400
                      type: string
                    maxItems: 32
                    type: array
                  output:
                    description: The end of what commands and tests have printed so
                      far. It moves to status.result.
                    maxLength: 8192
                    type: string
                  podSpecs:
                    additionalProperties:
                      maxLength: 64
                      type: string
                    description: A digest of the pod spec that the request has left,
                      by workload. A workload with another digest was changed by someone
                      else.
                    maxProperties: 64
                    type: object
                  recoveringSince:
                    description: When the wait for the workloads after the rollback
                      started. The timeout counts from then.
                    format: date-time
                    type: string
                  recovery:
                    description: The workloads after the rollback, once the operator
                      has waited for them.
                    items:
                      description: The state of a workload after the rollback.
                      properties:
                        asBefore:
                          description: True if it has not recovered, but is no worse
                            than before the request.
                          type: boolean
                        changedPods:
                          description: How many of its pods still have the reversed
                            template.
                          minimum: 1
                          type: integer
                        command:
                          description: The command that deletes the pods that keep
                            it from recovering.
                          maxLength: 1024
                          type: string
                        deletedPods:
                          description: The stuck pods that the rollback has deleted.
                          items:
                            maxLength: 253
                            type: string
                          maxItems: 32
                          type: array
                        message:
                          description: Why it is not known to have recovered.
                          maxLength: 1024
                          type: string
                        recovered:
                          description: Whether its rollout is complete and its pods
                            are ready. Absent if that is unknown.
                          type: boolean
                        workload:
                          description: For example, Deployment shop/web.
                          maxLength: 400
                          type: string
                      required:
                      - workload
                      type: object
                    maxItems: 64
                    type: array
                  restarts:
                    description: The restarts after the rollback of a ConfigMap, by
                      the step that had started the pods.
                    items:
                      description: The state of a step, or of its rollback.
                      properties:
                        changed:
                          description: Whether the step changed anything. Absent if
                            that is unknown.
                          type: boolean
                        copyUid:
                          description: Identifies the ConfigMap or revision with the
                            values that the step replaced.
                          maxLength: 64
                          type: string
                        deletedPods:
                          description: The stuck pods that the step has deleted.
                          items:
                            maxLength: 253
                            type: string
                          maxItems: 32
                          type: array
                        jobEnded:
                          description: True if the step has created a Job, which has
                            ended. A rollback keeps it.
                          type: boolean
                        leftToLaterRequest:
                          description: True if a later approved request has replaced
                            all of the step's values. A rollback leaves them as they
                            are.
                          type: boolean
                        message:
                          description: The result.
                          maxLength: 1024
                          type: string
                        overwritten:
                          description: True if another writer has since replaced the
                            target or a planned value.
                          type: boolean
                        reached:
                          description: How far its rollout had got when a worse URL
                            ended it.
                          properties:
                            desired:
                              description: The number of pods that the workload should
                                have.
                              minimum: 0
                              type: integer
                            updated:
                              description: The pods with the change, including starting
                                ones.
                              minimum: 0
                              type: integer
                          required:
                          - updated
                          - desired
                          type: object
                        removed:
                          description: True if the pod of a test or a temporary hook
                            has been deleted.
                          type: boolean
                        retries:
                          description: How often the step was retried after a transient
                            error.
                          minimum: 0
                          type: integer
                        reversal:
                          description: 'For a rollback: what it changes.'
                          properties:
                            changes:
                              description: The fields that are restored.
                              items:
                                description: One field that the action changes.
                                properties:
                                  after:
                                    description: The value after the change. Absent
                                      if the field is removed.
                                    maxLength: 524288
                                    type: string
                                  before:
                                    description: The value before the change. Absent
                                      if the field is not set.
                                    maxLength: 524288
                                    type: string
                                  field:
                                    description: Path of the field, for example spec.replicas.
                                    maxLength: 524288
                                    type: string
                                required:
                                - field
                                type: object
                              maxItems: 64
                              type: array
                            effect:
                              description: SHA-256 digest of all changes in full.
                              maxLength: 80
                              type: string
                            target:
                              description: The object that is restored.
                              properties:
                                apiVersion:
                                  description: API version, for example apps/v1.
                                  maxLength: 128
                                  type: string
                                executed:
                                  description: UIDs of the requests that were previously
                                    executed on the object, most recent first. Not
                                    part of the digest.
                                  maxLength: 512
                                  type: string
                                kind:
                                  description: Kind of the object, for example Deployment.
                                  maxLength: 63
                                  type: string
                                name:
                                  description: Name of the object.
                                  maxLength: 253
                                  type: string
                                namespace:
                                  description: Namespace of the object. Absent if
                                    it is cluster-scoped.
                                  maxLength: 63
                                  type: string
                                resourceVersion:
                                  description: The resourceVersion of the object when
                                    the plan was made. Not part of the digest.
                                  maxLength: 64
                                  type: string
                                uid:
                                  description: UID of the object, which distinguishes
                                    it from a later object with the same name. Absent
                                    if the object does not exist yet.
                                  maxLength: 64
                                  type: string
                              required:
                              - apiVersion
                              - kind
                              - name
                              type: object
                          required:
                          - target
                          type: object
                        startedAt:
                          description: When the step started.
                          format: date-time
                          type: string
                        state:
                          description: Started, Applied (while it is verified), Succeeded
                            or Failed.
                          enum:
                          - Started
                          - Applied
                          - Succeeded
                          - Failed
                          type: string
                        step:
                          description: The index in plan.steps, from 0.
                          maximum: 31
                          minimum: 0
                          type: integer
                        uid:
                          description: The UID of the object that the step created.
                          maxLength: 64
                          type: string
                        updatedPods:
                          description: The most updated and available pods of its
                            rollout so far.
                          minimum: 0
                          type: integer
                        verified:
                          description: True if the operator saw the change take effect,
                            and false if the verification failed.
                          type: boolean
                        verifyingSince:
                          description: When its verification started, or its rollout
                            last advanced. The timeout counts from then.
                          format: date-time
                          type: string
                        waited:
                          description: How many of the waits after the step have ended.
                          minimum: 0
                          type: integer
                        waitingSince:
                          description: When its current wait started.
                          format: date-time
                          type: string
                      required:
                      - step
                      - state
                      - startedAt
                      type: object
                    maxItems: 32
                    type: array
                  restoredRequest:
                    description: An earlier request whose unproven change the rollback
                      has brought back.
                    maxLength: 253
                    type: string
                  rollback:
                    description: The steps whose rollback has started, last step first.
                    items:
                      description: The state of a step, or of its rollback.
                      properties:
                        changed:
                          description: Whether the step changed anything. Absent if
                            that is unknown.
                          type: boolean
                        copyUid:
                          description: Identifies the ConfigMap or revision with the
                            values that the step replaced.
                          maxLength: 64
                          type: string
                        deletedPods:
                          description: The stuck pods that the step has deleted.
                          items:
                            maxLength: 253
                            type: string
                          maxItems: 32
                          type: array
                        jobEnded:
                          description: True if the step has created a Job, which has
                            ended. A rollback keeps it.
                          type: boolean
                        leftToLaterRequest:
                          description: True if a later approved request has replaced
                            all of the step's values. A rollback leaves them as they
                            are.
                          type: boolean
                        message:
                          description: The result.
                          maxLength: 1024
                          type: string
                        overwritten:
                          description: True if another writer has since replaced the
                            target or a planned value.
                          type: boolean
                        reached:
                          description: How far its rollout had got when a worse URL
                            ended it.
                          properties:
                            desired:
                              description: The number of pods that the workload should
                                have.
                              minimum: 0
                              type: integer
                            updated:
                              description: The pods with the change, including starting
                                ones.
                              minimum: 0
                              type: integer
                          required:
                          - updated
                          - desired
                          type: object
                        removed:
                          description: True if the pod of a test or a temporary hook
                            has been deleted.
                          type: boolean
                        retries:
                          description: How often the step was retried after a transient
                            error.
                          minimum: 0
                          type: integer
                        reversal:
                          description: 'For a rollback: what it changes.'
                          properties:
                            changes:
                              description: The fields that are restored.
                              items:
                                description: One field that the action changes.
                                properties:
                                  after:
                                    description: The value after the change. Absent
                                      if the field is removed.
                                    maxLength: 524288
                                    type: string
                                  before:
                                    description: The value before the change. Absent
                                      if the field is not set.
                                    maxLength: 524288
                                    type: string
                                  field:
                                    description: Path of the field, for example spec.replicas.
                                    maxLength: 524288
                                    type: string
                                required:
                                - field
                                type: object
                              maxItems: 64
                              type: array
                            effect:
                              description: SHA-256 digest of all changes in full.
                              maxLength: 80
                              type: string
                            target:
                              description: The object that is restored.
                              properties:
                                apiVersion:
                                  description: API version, for example apps/v1.
                                  maxLength: 128
                                  type: string
                                executed:
                                  description: UIDs of the requests that were previously
                                    executed on the object, most recent first. Not
                                    part of the digest.
                                  maxLength: 512
                                  type: string
                                kind:
                                  description: Kind of the object, for example Deployment.
                                  maxLength: 63
                                  type: string
                                name:
                                  description: Name of the object.
                                  maxLength: 253
                                  type: string
                                namespace:
                                  description: Namespace of the object. Absent if
                                    it is cluster-scoped.
                                  maxLength: 63
                                  type: string
                                resourceVersion:
                                  description: The resourceVersion of the object when
                                    the plan was made. Not part of the digest.
                                  maxLength: 64
                                  type: string
                                uid:
                                  description: UID of the object, which distinguishes
                                    it from a later object with the same name. Absent
                                    if the object does not exist yet.
                                  maxLength: 64
                                  type: string
                              required:
                              - apiVersion
                              - kind
                              - name
                              type: object
                          required:
                          - target
                          type: object
                        startedAt:
                          description: When the step started.
                          format: date-time
                          type: string
                        state:
                          description: Started, Applied (while it is verified), Succeeded
                            or Failed.
                          enum:
                          - Started
                          - Applied
                          - Succeeded
                          - Failed
                          type: string
                        step:
                          description: The index in plan.steps, from 0.
                          maximum: 31
                          minimum: 0
                          type: integer
                        uid:
                          description: The UID of the object that the step created.
                          maxLength: 64
                          type: string
                        updatedPods:
                          description: The most updated and available pods of its
                            rollout so far.
                          minimum: 0
                          type: integer
                        verified:
                          description: True if the operator saw the change take effect,
                            and false if the verification failed.
                          type: boolean
                        verifyingSince:
                          description: When its verification started, or its rollout
                            last advanced. The timeout counts from then.
                          format: date-time
                          type: string
                        waited:
                          description: How many of the waits after the step have ended.
                          minimum: 0
                          type: integer
                        waitingSince:
                          description: When its current wait started.
                          format: date-time
                          type: string
                      required:
                      - step
                      - state
                      - startedAt
                      type: object
                    maxItems: 32
                    type: array
                  steps:
                    description: The steps that have started, in order.
                    items:
                      description: The state of a step, or of its rollback.
                      properties:
                        changed:
                          description: Whether the step changed anything. Absent if
                            that is unknown.
                          type: boolean
                        copyUid:
                          description: Identifies the ConfigMap or revision with the
                            values that the step replaced.
                          maxLength: 64
                          type: string
                        deletedPods:
                          description: The stuck pods that the step has deleted.
                          items:
                            maxLength: 253
                            type: string
                          maxItems: 32
                          type: array
                        jobEnded:
                          description: True if the step has created a Job, which has
                            ended. A rollback keeps it.
                          type: boolean
                        leftToLaterRequest:
                          description: True if a later approved request has replaced
                            all of the step's values. A rollback leaves them as they
                            are.
                          type: boolean
                        message:
                          description: The result.
                          maxLength: 1024
                          type: string
                        overwritten:
                          description: True if another writer has since replaced the
                            target or a planned value.
                          type: boolean
                        reached:
                          description: How far its rollout had got when a worse URL
                            ended it.
                          properties:
                            desired:
                              description: The number of pods that the workload should
                                have.
                              minimum: 0
                              type: integer
                            updated:
                              description: The pods with the change, including starting
                                ones.
                              minimum: 0
                              type: integer
                          required:
                          - updated
                          - desired
                          type: object
                        removed:
                          description: True if the pod of a test or a temporary hook
                            has been deleted.
                          type: boolean
                        retries:
                          description: How often the step was retried after a transient
                            error.
                          minimum: 0
                          type: integer
                        reversal:
                          description: 'For a rollback: what it changes.'
                          properties:
                            changes:
                              description: The fields that are restored.
                              items:
                                description: One field that the action changes.
                                properties:
                                  after:
                                    description: The value after the change. Absent
                                      if the field is removed.
                                    maxLength: 524288
                                    type: string
                                  before:
                                    description: The value before the change. Absent
                                      if the field is not set.
                                    maxLength: 524288
                                    type: string
                                  field:
                                    description: Path of the field, for example spec.replicas.
                                    maxLength: 524288
                                    type: string
                                required:
                                - field
                                type: object
                              maxItems: 64
                              type: array
                            effect:
                              description: SHA-256 digest of all changes in full.
                              maxLength: 80
                              type: string
                            target:
                              description: The object that is restored.
                              properties:
                                apiVersion:
                                  description: API version, for example apps/v1.
                                  maxLength: 128
                                  type: string
                                executed:
                                  description: UIDs of the requests that were previously
                                    executed on the object, most recent first. Not
                                    part of the digest.
                                  maxLength: 512
                                  type: string
                                kind:
                                  description: Kind of the object, for example Deployment.
                                  maxLength: 63
                                  type: string
                                name:
                                  description: Name of the object.
                                  maxLength: 253
                                  type: string
                                namespace:
                                  description: Namespace of the object. Absent if
                                    it is cluster-scoped.
                                  maxLength: 63
                                  type: string
                                resourceVersion:
                                  description: The resourceVersion of the object when
                                    the plan was made. Not part of the digest.
                                  maxLength: 64
                                  type: string
                                uid:
                                  description: UID of the object, which distinguishes
                                    it from a later object with the same name. Absent
                                    if the object does not exist yet.
                                  maxLength: 64
                                  type: string
                              required:
                              - apiVersion
                              - kind
                              - name
                              type: object
                          required:
                          - target
                          type: object
                        startedAt:
                          description: When the step started.
                          format: date-time
                          type: string
                        state:
                          description: Started, Applied (while it is verified), Succeeded
                            or Failed.
                          enum:
                          - Started
                          - Applied
                          - Succeeded
                          - Failed
                          type: string
                        step:
                          description: The index in plan.steps, from 0.
                          maximum: 31
                          minimum: 0
                          type: integer
                        uid:
                          description: The UID of the object that the step created.
                          maxLength: 64
                          type: string
                        updatedPods:
                          description: The most updated and available pods of its
                            rollout so far.
                          minimum: 0
                          type: integer
                        verified:
                          description: True if the operator saw the change take effect,
                            and false if the verification failed.
                          type: boolean
                        verifyingSince:
                          description: When its verification started, or its rollout
                            last advanced. The timeout counts from then.
                          format: date-time
                          type: string
                        waited:
                          description: How many of the waits after the step have ended.
                          minimum: 0
                          type: integer
                        waitingSince:
                          description: When its current wait started.
                          format: date-time
                          type: string
                      required:
                      - step
                      - state
                      - startedAt
                      type: object
                    maxItems: 32
                    type: array
                  urlChecks:
                    description: The measurements of each URL check, as in plan.safeguards.urlChecks.
                    items:
                      description: The measurements of a URL check.
                      properties:
                        baselineError:
                          description: The commonest status or error of the baseline.
                          maxLength: 128
                          type: string
                        error:
                          description: The commonest status or error of the latest
                            round.
                          maxLength: 128
                          type: string
                        loginStatus:
                          description: The status of all requests of the baseline,
                            if it is 3xx, 401 or 403. Server errors are then worse
                            than the baseline.
                          type: integer
                        mayBeWrong:
                          description: 'True if the latest error is one that a wrong
                            URL causes: a status below 500, an unknown host or an
                            untrusted certificate.'
                          type: boolean
                        noBaseline:
                          description: True if the first round is no baseline, because
                            it met a rate limit or the operator was delayed. The URL
                            can then become neither worse nor better.
                          type: boolean
                        notBlamedOnNewPods:
                          description: True if the URL got worse during the rollout,
                            but the new pods did not explain that. The rounds after
                            the rollout then decide.
                          type: boolean
                        oftenLimited:
                          description: True if a rate limit has cost three rounds
                            in total.
                          type: boolean
                        operatorDelayed:
                          description: True if the URL cannot be judged, because the
                            operator lacked the CPU time for its baseline or for enough
                            rounds.
                          type: boolean
                        otherRequest:
                          description: A request with the same URL that has made a
                            change since the baseline.
                          maxLength: 320
                          type: string
                        rateLimitIsFailure:
                          description: True if the status 429 began in the first two
                            rounds after the change, so that it counts as a failure.
                            False if it did not.
                          type: boolean
                        rateLimited:
                          description: True if so many rounds met a rate limit that
                            the URL cannot be judged.
                          type: boolean
                        requestedAt:
                          description: When the latest round that counts had ended
                            at the last write of the status.
                          format: date-time
                          type: string
                        result:
                          description: Absent until it is decided.
                          enum:
                          - Worse
                          - StillFailing
                          - Better
                          - Same
                          type: string
                        rounds:
                          description: The baseline, and the later rounds in which
                            the counts changed.
                          items:
                            description: A round of requests to a URL.
                            properties:
                              at:
                                description: When it ended.
                                format: date-time
                                type: string
                              failures:
                                description: How many requests failed.
                                minimum: 0
                                type: integer
                              onlyServerErrors:
                                description: True if every request got a 5xx status
                                  or no answer.
                                type: boolean
                              requests:
                                description: How many requests succeeded or failed.
                                  If it is absent, there were 20.
                                minimum: 0
                                type: integer
                              until:
                                description: The start of a time after it in which
                                  no round counted, if there was one.
                                format: date-time
                                type: string
                            required:
                            - at
                            - failures
                            type: object
                          maxItems: 32
                          minItems: 1
                          type: array
                        startedDuring:
                          description: A request that may have caused the failures
                            of the baseline, and that was still running after this
                            one had waited two minutes for it.
                          maxLength: 320
                          type: string
                        status:
                          description: The commonest unexpected status of the latest
                            round.
                          type: integer
                        unsteady:
                          description: True if at least ten requests, and a tenth
                            of all, have failed in three or more rounds after the
                            change.
                          type: boolean
                        workedBeforeRollout:
                          description: 'If other changes precede the request''s last
                            rollout: whether a round just before that rollout was
                            no worse than the baseline.'
                          type: boolean
                      required:
                      - rounds
                      type: object
                    maxItems: 8
                    type: array
                  writer:
                    description: Identifies the attempt that wrote the record.
                    maxLength: 64
                    type: string
                required:
                - writer
                type: object
              quorumReachedAt:
                description: 'For a request that waits for spec.notBefore: when the
                  operator counted its last required approval.'
                format: date-time
                type: string
              requiredSignatures:
                description: Number of approvals required.
                maximum: 32
                minimum: 0
                type: integer
              result:
                description: Result of the execution.
                properties:
                  cause:
                    description: The exact cause of the failure, such as Unhealthy,
                      UrlWorse, TestFailed, Reverted, TargetDeleted or LaterRequest.
                      Absent in requests of releases before 0.8.0.
                    maxLength: 63
                    type: string
                  change:
                    description: 'The value of outcome.change when the request ended.
                      Absent in results that were stored only as text: after an internal
                      error, and before 0.8.0.'
                    maxLength: 63
                    type: string
                  changed:
                    description: Whether the cluster was changed.
                    type: boolean
                  command:
                    description: The streams and exit code of the last command in
                      a container.
                    properties:
                      altered:
                        default: false
                        description: True if passwords, control characters or binary
                          data were replaced, or lines that look like a request's
                          status were marked.
                        type: boolean
                      exitCode:
                        description: Absent if it is unknown.
                        type: integer
                      stderr:
                        description: The end of its standard error.
                        maxLength: 8192
                        type: string
                      stdout:
                        description: The end of its standard output.
                        maxLength: 8192
                        type: string
                      truncated:
                        default: false
                        description: True if the start of either is missing.
                        type: boolean
                    type: object
                  durationMilliseconds:
                    description: From the start of the last attempt to its end, in
                      milliseconds.
                    minimum: 0
                    type: integer
                  health:
                    description: The value of outcome.health when the request ended.
                      Incidents, playbooks and trust depend on it.
                    maxLength: 63
                    type: string
                  message:
                    description: Human-readable result.
                    maxLength: 1024
                    type: string
                  note:
                    description: The message in parts. Absent after an internal error,
                      and in older results.
                    properties:
                      advice:
                        description: What to do, the most urgent first.
                        items:
                          description: A warning or a piece of advice.
                          properties:
                            command:
                              description: A command that you can run.
                              maxLength: 1024
                              type: string
                            reason:
                              description: Its kind, for example Autoscaled.
                              maxLength: 63
                              type: string
                            target:
                              description: The object that it is about, for example
                                Deployment shop/web.
                              maxLength: 400
                              type: string
                            text:
                              description: One or more sentences. If there is a command,
                                the last one introduces it.
                              maxLength: 1024
                              type: string
                          required:
                          - reason
                          - text
                          type: object
                        maxItems: 4
                        type: array
                      cause:
                        description: 'After a failure: the evidence from that time,
                          such as the names of pods.'
                        maxLength: 1024
                        type: string
                      happened:
                        description: 'After a failure: its cause, and what has become
                          of the change.'
                        maxLength: 1024
                        type: string
                      needsAttention:
                        default: false
                        description: 'True if users have to act: the health is Failing,
                          a URL is failing, another workload has lost all its ready
                          pods, a failed request has left something behind, or it
                          is unknown what it has left.'
                        type: boolean
                      state:
                        description: The state of production, and whatever the request
                          has left unfinished.
                        maxLength: 1024
                        type: string
                    required:
                    - state
                    type: object
                  observation:
                    description: Only in requests that 0.11.0 or earlier has run.
                      See status.progress.
                    maxLength: 1024
                    type: string
                  outages:
                    description: Only in requests that 0.11.0 or earlier has run.
                      See status.progress.
                    items:
                      maxLength: 400
                      type: string
                    maxItems: 32
                    type: array
                  output:
                    description: The last part of the output of a command or test.
                      A Job's log is not stored.
                    maxLength: 8192
                    type: string
                  overwritten:
                    description: True if other writers had overwritten all changes
                      when the request ended.
                    type: boolean
                  podSpecs:
                    additionalProperties:
                      maxLength: 64
                      type: string
                    description: A digest of the pod spec that the request has left,
                      by workload. A workload with another digest was changed by someone
                      else.
                    maxProperties: 64
                    type: object
                  steps:
                    description: Only in requests that 0.11.0 or earlier has run.
                      See status.progress.
                    items:
                      description: The result of a step.
                      properties:
                        changed:
                          default: false
                          description: Whether the object was changed.
                          type: boolean
                        message:
                          description: Human-readable result of the step.
                          maxLength: 1024
                          type: string
                        outcome:
                          description: Outcome of the step.
                          enum:
                          - Succeeded
                          - Failed
                          - NotRun
                          type: string
                        overwritten:
                          description: True if another writer has since replaced the
                            object or a planned value.
                          type: boolean
                        target:
                          description: The object, as Kind/name.
                          maxLength: 512
                          type: string
                        unknown:
                          description: True if it is unknown whether the object was
                            changed.
                          type: boolean
                      required:
                      - target
                      - outcome
                      type: object
                    maxItems: 32
                    type: array
                  symptom:
                    description: Only in requests that 0.11.0 or earlier has run.
                      See status.progress.
                    properties:
                      exitCode:
                        description: 'If the workload is a Job: the exit code of its
                          last pod.'
                        type: integer
                      fault:
                        description: Why its pods or its requests were failing, if
                          that is known.
                        maxLength: 128
                        type: string
                      inNewPods:
                        description: True if the request had started the pods with
                          that fault.
                        type: boolean
                      podsDeleted:
                        description: True if it is a Job whose pods, and so its logs,
                          are gone.
                        type: boolean
                      urlCheck:
                        description: 'Otherwise: the name of the URL check.'
                        maxLength: 63
                        type: string
                      workload:
                        description: For example, Deployment shop/web.
                        maxLength: 400
                        type: string
                    type: object
                  workloads:
                    description: The workloads whose pods were counted at the end.
                      Unlike status.workloads, these counts never change.
                    items:
                      description: The pods of a workload when its request ended.
                      properties:
                        crashedRecently:
                          description: The number of its ready pods that are between
                            two crashes.
                          minimum: 0
                          type: integer
                        desired:
                          description: The number of pods that it should have.
                          minimum: 0
                          type: integer
                        fault:
                          description: The most common reason why its pods are failing,
                            for example ImagePullBackOff. Absent if no pod is failing.
                          maxLength: 128
                          type: string
                        missingPods:
                          description: Its shortages of ready pods during the request.
                          properties:
                            fewestReady:
                              description: The fewest ready pods.
                              minimum: 0
                              type: integer
                            seconds:
                              default: 0
                              description: The total of ended shortages.
                              minimum: 0
                              type: integer
                            since:
                              description: The start of the present one.
                              format: date-time
                              type: string
                          required:
                          - fewestReady
                          type: object
                        name:
                          description: For example, Deployment shop/web.
                          maxLength: 400
                          type: string
                        ready:
                          description: The number of its ready pods, without those
                            that are between two crashes.
                          minimum: 0
                          type: integer
                        untried:
                          description: True if its pods showed nothing about the change.
                          type: boolean
                        updated:
                          description: 'If its strategy keeps some pods at an earlier
                            template, as a partition does: the number of pods that
                            have the present one.'
                          minimum: 0
                          type: integer
                      required:
                      - name
                      - ready
                      - desired
                      type: object
                    maxItems: 32
                    type: array
                required:
                - durationMilliseconds
                - message
                - changed
                type: object
              review:
                description: 'For a break-glass approval under a policy with reviewWithin:
                  the state of its review. Absent until the request has finished.'
                properties:
                  closedAt:
                    description: When the operator saw the review, or stopped waiting
                      for one.
                    format: date-time
                    type: string
                  dueAt:
                    description: When the review is due.
                    format: date-time
                    type: string
                  overdue:
                    default: false
                    description: True if it was still open at dueAt.
                    type: boolean
                  state:
                    description: Open until spec.review is written. NotReviewed after
                      30 days without one, or if no admission policy has checked who
                      wrote it.
                    enum:
                    - Open
                    - Accepted
                    - Objected
                    - NotReviewed
                    type: string
                required:
                - state
                - dueAt
                type: object
              riskLevel:
                description: 'Effective risk: the higher of spec.riskLevel and the
                  operator''s assessment.'
                enum:
                - low
                - medium
                - high
                - critical
                type: string
              signatureChecks:
                description: The operator's checks of approvals that had to wait,
                  or that have a date.
                items:
                  description: What the operator has found out about an approval.
                  properties:
                    entry:
                      description: Checksum of the entry that was checked.
                      maxLength: 16
                      type: string
                    result:
                      description: 'For a user''s own approval: Permitted if an access
                        review allows it, Revoked if that review no longer does, and
                        Unconfirmed if it never has. For one with a date: Remembered,
                        Used if it may have counted before, or MemoryFull. Revoked,
                        Used and MemoryFull approvals do not count.'
                      enum:
                      - Permitted
                      - Revoked
                      - Unconfirmed
                      - Remembered
                      - Used
                      - MemoryFull
                      type: string
                    signer:
                      description: The user whose approval it is.
                      maxLength: 512
                      type: string
                  required:
                  - signer
                  - entry
                  - result
                  type: object
                maxItems: 32
                type: array
              signed:
                description: Valid approvals out of those required, for example 1/2.
                  It is automatic if a policy has approved the request, and alone
                  if its requester has.
                maxLength: 16
                type: string
              target:
                description: The target of the operation, as Kind/name. If several
                  objects change, it is one of them and the number of the others.
                maxLength: 512
                type: string
              temporary:
                description: 'Why the operator deletes the request, unless Argo CD,
                  Flux or Helm manages it: DryRun a day after its end, and Password
                  after ten minutes.'
                enum:
                - DryRun
                - Password
                type: string
              timeline:
                description: The most recent events of the request, oldest first.
                items:
                  description: An event in the life of a request.
                  properties:
                    actor:
                      description: The user or component that caused the event.
                      maxLength: 256
                      type: string
                    actorRole:
                      description: Role of the actor.
                      enum:
                      - executor
                      - planner
                      - signer
                      - requester
                      - policy
                      type: string
                    description:
                      description: Details of the event.
                      maxLength: 1024
                      type: string
                    signers:
                      description: The users whose approvals counted at this time,
                        or the user who denied the request. Not set in other events,
                        or in older requests.
                      items:
                        maxLength: 512
                        type: string
                      maxItems: 32
                      type: array
                    status:
                      description: Severity of the event.
                      enum:
                      - success
                      - warning
                      - error
                      type: string
                    time:
                      description: When the event occurred.
                      format: date-time
                      type: string
                    title:
                      description: Summary of the event.
                      maxLength: 256
                      type: string
                    type:
                      description: The stage that the event belongs to.
                      enum:
                      - propose
                      - plan
                      - sign
                      - decide
                      - exec
                      - verify
                      - record
                      type: string
                  required:
                  - type
                  - status
                  - title
                  - actor
                  - actorRole
                  - time
                  type: object
                maxItems: 20
                type: array
              uid:
                description: UID of the request. The API server rejects a status with
                  another UID, for example that of a deleted request with the same
                  name.
                maxLength: 64
                type: string
              undo:
                description: The operation that reverts a plan with one step, if there
                  is one. Absent if it needs saved values. For its fields, see spec.operation.
                properties:
                  annotate:
                    properties:
                      overwrite:
                        default: false
                        type: boolean
                      remove:
                        items:
                          maxLength: 317
                          pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                          type: string
                        maxItems: 32
                        type: array
                      set:
                        additionalProperties:
                          maxLength: 4096
                          type: string
                        maxProperties: 32
                        type: object
                    type: object
                  apply:
                    properties:
                      clientSide:
                        type: boolean
                      createOnly:
                        type: boolean
                      forceConflicts:
                        default: false
                        type: boolean
                      manifest:
                        maxLength: 65536
                        minLength: 2
                        type: string
                      release:
                        maxLength: 63
                        pattern: ^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$
                        type: string
                      replacesHelm:
                        type: boolean
                    required:
                    - manifest
                    type: object
                  deletePod:
                    properties:
                      force:
                        default: false
                        type: boolean
                      gracePeriodSeconds:
                        maximum: 86400
                        minimum: 0
                        type: integer
                    type: object
                  deleteResource:
                    properties:
                      cascade:
                        default: background
                        enum:
                        - background
                        - foreground
                        - orphan
                        type: string
                      force:
                        default: false
                        type: boolean
                      gracePeriodSeconds:
                        maximum: 86400
                        minimum: 0
                        type: integer
                      release:
                        maxLength: 63
                        pattern: ^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$
                        type: string
                    type: object
                  drainNode:
                    properties:
                      deleteEmptyDirData:
                        default: false
                        type: boolean
                      force:
                        default: false
                        type: boolean
                      gracePeriodSeconds:
                        maximum: 86400
                        minimum: 0
                        type: integer
                      ignoreDaemonSets:
                        default: false
                        type: boolean
                      podSelector:
                        maxLength: 1024
                        type: string
                    type: object
                  evictPod:
                    properties:
                      gracePeriodSeconds:
                        maximum: 86400
                        minimum: 0
                        type: integer
                    type: object
                  exec:
                    properties:
                      command:
                        items:
                          maxLength: 4096
                          type: string
                        maxItems: 64
                        minItems: 1
                        type: array
                      container:
                        maxLength: 63
                        pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                        type: string
                    required:
                    - command
                    type: object
                  label:
                    properties:
                      overwrite:
                        default: false
                        type: boolean
                      remove:
                        items:
                          maxLength: 317
                          pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                          type: string
                        maxItems: 32
                        type: array
                      set:
                        additionalProperties:
                          maxLength: 63
                          pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                          type: string
                        maxProperties: 32
                        type: object
                    type: object
                  patch:
                    properties:
                      patch:
                        maxLength: 65536
                        minLength: 2
                        type: string
                      type:
                        default: strategic
                        enum:
                        - strategic
                        - merge
                        - json
                        type: string
                      valuesFrom:
                        properties:
                          name:
                            maxLength: 253
                            pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                            type: string
                          revision:
                            type: boolean
                          uid:
                            maxLength: 64
                            type: string
                        required:
                        - name
                        type: object
                    required:
                    - patch
                    type: object
                  promoteArgoRollout:
                    properties:
                      full:
                        default: false
                        type: boolean
                    type: object
                  reconcileFlux:
                    properties:
                      force:
                        default: false
                        type: boolean
                      reset:
                        default: false
                        type: boolean
                      withSource:
                        default: false
                        type: boolean
                    type: object
                  rollbackApplication:
                    properties:
                      historyId:
                        maximum: 999999999
                        minimum: 0
                        type: integer
                      prune:
                        default: false
                        type: boolean
                    type: object
                  rollbackRollout:
                    properties:
                      revision:
                        minimum: 1
                        type: integer
                    type: object
                  runJob:
                    properties:
                      name:
                        maxLength: 63
                        minLength: 1
                        pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                        type: string
                    type: object
                  scale:
                    properties:
                      currentReplicas:
                        maximum: 10000
                        minimum: 0
                        type: integer
                      replicas:
                        maximum: 10000
                        minimum: 0
                        type: integer
                    required:
                    - replicas
                    type: object
                  setBounds:
                    properties:
                      maxReplicas:
                        maximum: 10000
                        minimum: 1
                        type: integer
                      minReplicas:
                        maximum: 10000
                        minimum: 0
                        type: integer
                    required:
                    - minReplicas
                    - maxReplicas
                    type: object
                  setEnv:
                    properties:
                      container:
                        maxLength: 63
                        pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                        type: string
                      remove:
                        items:
                          maxLength: 253
                          pattern: ^[-._a-zA-Z][-._a-zA-Z0-9]*$
                          type: string
                        maxItems: 32
                        type: array
                      set:
                        additionalProperties:
                          maxLength: 4096
                          type: string
                        maxProperties: 32
                        type: object
                    type: object
                  setImage:
                    properties:
                      images:
                        items:
                          properties:
                            container:
                              maxLength: 63
                              minLength: 1
                              pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                              type: string
                            image:
                              maxLength: 512
                              minLength: 1
                              pattern: ^[!-~]+$
                              type: string
                          required:
                          - container
                          - image
                          type: object
                        maxItems: 32
                        minItems: 1
                        type: array
                    required:
                    - images
                    type: object
                  setResources:
                    properties:
                      container:
                        maxLength: 63
                        pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                        type: string
                      limits:
                        additionalProperties:
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$
                          type: string
                        maxProperties: 32
                        type: object
                      requests:
                        additionalProperties:
                          maxLength: 32
                          pattern: ^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$
                          type: string
                        maxProperties: 32
                        type: object
                    type: object
                  syncApplication:
                    properties:
                      prune:
                        default: false
                        type: boolean
                      revision:
                        maxLength: 40
                        pattern: ^[0-9a-f]{40}$
                        type: string
                    type: object
                  taintNode:
                    properties:
                      add:
                        items:
                          properties:
                            effect:
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                              type: string
                            key:
                              maxLength: 317
                              minLength: 1
                              pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                              type: string
                            value:
                              maxLength: 63
                              pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                              type: string
                          required:
                          - key
                          - effect
                          type: object
                        maxItems: 32
                        type: array
                      overwrite:
                        default: false
                        type: boolean
                      remove:
                        items:
                          properties:
                            effect:
                              enum:
                              - NoSchedule
                              - PreferNoSchedule
                              - NoExecute
                              type: string
                            key:
                              maxLength: 317
                              minLength: 1
                              pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                              type: string
                            value:
                              maxLength: 63
                              pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                              type: string
                          required:
                          - key
                          type: object
                        maxItems: 32
                        type: array
                    type: object
                  target:
                    properties:
                      apiVersion:
                        maxLength: 128
                        pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                        type: string
                      kind:
                        maxLength: 63
                        minLength: 1
                        pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                        type: string
                      name:
                        maxLength: 253
                        minLength: 1
                        pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                        type: string
                      namespace:
                        maxLength: 63
                        minLength: 1
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                        type: string
                      selector:
                        maxLength: 1024
                        minLength: 1
                        type: string
                    required:
                    - kind
                    type: object
                  targets:
                    items:
                      properties:
                        apiVersion:
                          maxLength: 128
                          pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                          type: string
                        kind:
                          maxLength: 63
                          minLength: 1
                          pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                          type: string
                        name:
                          maxLength: 253
                          minLength: 1
                          pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                          type: string
                        namespace:
                          maxLength: 63
                          minLength: 1
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                          type: string
                        selector:
                          maxLength: 1024
                          minLength: 1
                          type: string
                      required:
                      - kind
                      type: object
                    maxItems: 16
                    type: array
                  type:
                    enum:
                    - AbortArgoRollout
                    - Annotate
                    - Apply
                    - CordonNode
                    - DeletePod
                    - DeleteResource
                    - DrainNode
                    - EvictPod
                    - Exec
                    - Label
                    - Patch
                    - PauseRollout
                    - PromoteArgoRollout
                    - ReconcileFlux
                    - RestartArgoRollout
                    - RestartRollout
                    - ResumeFlux
                    - ResumeRollout
                    - RetryArgoRollout
                    - RollbackApplication
                    - RollbackRollout
                    - RunJob
                    - Scale
                    - SetBounds
                    - SetEnv
                    - SetImage
                    - SetResources
                    - SuspendFlux
                    - SyncApplication
                    - TaintNode
                    - UncordonNode
                    type: string
                required:
                - type
                type: object
              undoneBy:
                description: Name of the request that undid this one, or of the last
                  one if there were several. Not set until all changed steps are undone.
                maxLength: 253
                type: string
              undoneOperation:
                description: Type of the operation that this request undoes, set after
                  spec.undoes is verified. An executor service account that allows
                  that operation also allows this undo.
                maxLength: 63
                type: string
              undoneSteps:
                description: The steps that have been undone, and by which requests.
                items:
                  description: A step of the plan that another request has undone.
                  properties:
                    at:
                      description: When that request ended.
                      format: date-time
                      type: string
                    by:
                      description: Name of the request that undid the step.
                      maxLength: 253
                      type: string
                    step:
                      description: Zero-based index of the step in plan.steps.
                      maximum: 31
                      minimum: 0
                      type: integer
                  required:
                  - step
                  - by
                  type: object
                maxItems: 32
                type: array
              waitingForRequest:
                description: 'Before the first step: another request, as namespace/name,
                  whose rollback this one waits for because a URL that both check
                  is failing.'
                maxLength: 320
                type: string
              waitingSince:
                description: Only in requests that 0.11.0 or earlier has run. See
                  status.progress.
                format: date-time
                type: string
              workloads:
                description: The health of the workloads that the request changes,
                  from just before its first step until the operator last looked.
                items:
                  description: The latest health of a workload, and what the operator
                    has seen since the request started.
                  properties:
                    baseline:
                      description: Its health before the first step. Absent if that
                        is unknown, or if the request has created the workload.
                      properties:
                        at:
                          description: When it was recorded.
                          format: date-time
                          type: string
                        crashedRecently:
                          description: The number of ready pods that were between
                            two crashes.
                          minimum: 0
                          type: integer
                        desired:
                          description: The number of pods that the workload should
                            have had.
                          minimum: 0
                          type: integer
                        failingPods:
                          description: The names of the first pods that were failing.
                          items:
                            maxLength: 253
                            type: string
                          maxItems: 10
                          type: array
                        fault:
                          description: The most common reason why pods were failing.
                          maxLength: 128
                          type: string
                        hasCanaries:
                          description: True if Flagger or an Argo Rollout releases
                            its template.
                          type: boolean
                        idleNeighbors:
                          description: A digest of each workload in its namespace
                            that had no ready pod. Only one workload of a namespace
                            has this field, and none if they could not be listed.
                          maxLength: 8192
                          type: string
                        probes:
                          description: A digest of the probes, ports and labels that
                            decide which pods are ready and selected.
                          maxLength: 64
                          type: string
                        ready:
                          description: The number of ready pods that were not failing.
                          minimum: 0
                          type: integer
                        starting:
                          default: 0
                          description: The number of pods that were starting without
                            a fault. For a required rollback, it includes those that
                            were ready between two crashes.
                          minimum: 0
                          type: integer
                        startupSeconds:
                          default: 0
                          description: The shortest startup time of its ready pods.
                          minimum: 0
                          type: integer
                        stayUpSeconds:
                          default: 0
                          description: 'If pods were crashing or losing their readiness:
                            for how long a pod has to be ready before it counts as
                            healthy.'
                          minimum: 0
                          type: integer
                      required:
                      - at
                      - ready
                      - desired
                      type: object
                    crashedRecently:
                      description: The number of its ready pods that are between two
                        crashes.
                      minimum: 0
                      type: integer
                    desired:
                      description: The number of pods that it should have.
                      minimum: 0
                      type: integer
                    fault:
                      description: The most common reason why its pods are failing,
                        for example ImagePullBackOff. Absent if no pod is failing.
                      maxLength: 128
                      type: string
                    faultOfNewPods:
                      description: Why a pod that the request has started is failing.
                      maxLength: 128
                      type: string
                    gain:
                      description: Its latest gain over the baseline, even if it has
                        ended.
                      properties:
                        earned:
                          description: False if changed probes, added replicas or
                            pods that were already starting can explain it.
                          type: boolean
                        ready:
                          description: Their number.
                          minimum: 0
                          type: integer
                        steps:
                          description: The indexes of the steps that led to it.
                          items:
                            type: integer
                          maxItems: 32
                          type: array
                      required:
                      - ready
                      - earned
                      type: object
                    interruptions:
                      description: Pods that lost readiness. Only 0.5.0 recorded them.
                      items:
                        description: A pod that runs the change, and has stopped being
                          ready without a restart.
                        properties:
                          pod:
                            description: The name of the pod.
                            maxLength: 253
                            type: string
                          ready:
                            description: Whether it is ready again.
                            type: boolean
                          repeated:
                            description: True if it did so repeatedly.
                            type: boolean
                          since:
                            description: When its readiness last changed.
                            format: date-time
                            type: string
                        required:
                        - pod
                        - since
                        - ready
                        type: object
                      maxItems: 10
                      type: array
                    missingPods:
                      description: Its shortages of ready pods.
                      properties:
                        fewestReady:
                          description: The fewest ready pods.
                          minimum: 0
                          type: integer
                        seconds:
                          default: 0
                          description: The total of ended shortages.
                          minimum: 0
                          type: integer
                        since:
                          description: The start of the present one.
                          format: date-time
                          type: string
                      required:
                      - fewestReady
                      type: object
                    name:
                      description: For example, Deployment shop/web.
                      maxLength: 400
                      type: string
                    ready:
                      description: The number of its ready pods, without those that
                        are between two crashes.
                      minimum: 0
                      type: integer
                    readyChanges:
                      description: 'The changes of its number of ready pods. A request
                        keeps 20: the first and the latest.'
                      items:
                        description: A change of the number of ready pods.
                        properties:
                          at:
                            description: When the operator saw it.
                            format: date-time
                            type: string
                          ready:
                            description: The new number.
                            minimum: 0
                            type: integer
                        required:
                        - at
                        - ready
                        type: object
                      maxItems: 20
                      type: array
                    shortSeconds:
                      description: How much its earlier shortages count, in seconds.
                      minimum: 0
                      type: integer
                    shortSince:
                      description: Since when it has had fewer ready pods than its
                        baseline allows, without enough pods that are starting.
                      format: date-time
                      type: string
                    starting:
                      description: 'While the request runs: how many of the pods that
                        it lacks still have time to start. Absent if the counts are
                        from before the end of its last step.'
                      minimum: 0
                      type: integer
                    trouble:
                      description: What is wrong with the pods that run the change,
                        even if it may still pass.
                      maxLength: 1024
                      type: string
                    untried:
                      description: 'While the request runs: true if its pods show
                        nothing about the change, for example because none has been
                        restarted to read a changed ConfigMap.'
                      type: boolean
                    updated:
                      description: 'If its strategy keeps some pods at an earlier
                        template, as a partition does: the number of pods that have
                        the present one.'
                      minimum: 0
                      type: integer
                  required:
                  - name
                  - ready
                  - desired
                  type: object
                maxItems: 32
                type: array
            type: object
            x-kubernetes-map-type: atomic
            x-kubernetes-validations:
            - message: completedOn cannot be set while a follow-up task is pending.
              rule: '!has(self.completedOn) || !has(self.effects) || self.effects.all(name,
                self.effects[name].state != ''Pending'')'
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: This request has been decided, so spec.signatures can no longer
            be changed.
          rule: '(has(oldSelf.status) && has(oldSelf.status.phase) ? oldSelf.status.phase
            : ''Pending'') == ''Pending'' || (has(self.spec.signatures) ? self.spec.signatures
            : []) == (has(oldSelf.spec.signatures) ? oldSelf.spec.signatures : [])'
        - message: This request has finished, so it can no longer be canceled.
          rule: '(has(oldSelf.status) && has(oldSelf.status.phase) ? oldSelf.status.phase
            : ''Pending'') in [''Pending'', ''Approved'', ''Executing''] || self.spec.cancelled
            == oldSelf.spec.cancelled'
        - message: This request has not finished, so it cannot be reviewed yet.
          rule: '!((has(oldSelf.status) && has(oldSelf.status.phase) ? oldSelf.status.phase
            : ''Pending'') in [''Pending'', ''Approved'', ''Executing'']) || has(oldSelf.spec.review)
            || !has(self.spec.review)'
        - message: 'A decision is final: the phase cannot be removed.'
          rule: '!(has(oldSelf.status) && has(oldSelf.status.phase)) || (has(self.status)
            && has(self.status.phase))'
    selectableFields:
    - jsonPath: .status.phase
    - jsonPath: .status.completedOn
    - jsonPath: .status.oldValues.state
    - jsonPath: .status.approval.listedCommand
    - jsonPath: .status.memory.state
    - jsonPath: .status.observedGeneration
    - jsonPath: .status.temporary
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
    app.kubernetes.io/version: 0.13.0
  name: incidents.countersign.dev
spec:
  group: countersign.dev
  names:
    categories:
    - countersign
    kind: Incident
    listKind: IncidentList
    plural: incidents
    shortNames:
    - inc
    singular: incident
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - description: Open, Resolved or Closed.
      jsonPath: .status.phase
      name: Phase
      type: string
    - description: Alert category.
      jsonPath: .spec.alertCategory
      name: Category
      type: string
    - description: Incidents with the same key in the last 24 hours.
      jsonPath: .status.anomaly.lastDay
      name: Last-Day
      type: integer
    - description: Time since creation.
      jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - description: Summary of the problem.
      jsonPath: .spec.summary
      name: Summary
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: A problem that alerts have reported, and its repair.
        properties:
          apiVersion:
            description: countersign.dev/v1alpha1.
            type: string
          kind:
            description: Incident.
            type: string
          metadata:
            type: object
          spec:
            description: The problem, and your assessment of its repair.
            properties:
              affectedServices:
                description: Names of the affected services.
                items:
                  maxLength: 253
                  type: string
                  x-kubernetes-validations:
                  - message: A line cannot begin like a field of kubectl describe
                      (Status:); put such a name in quotes. Control characters are
                      not allowed either.
                    rule: '!self.matches(''[^\\n\\t\\P{Cc}]'')'
                  - message: A line cannot begin like a field of kubectl describe
                      (Status:); put such a name in quotes. Control characters are
                      not allowed either.
                    rule: '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')'
                maxItems: 64
                type: array
              alertCategory:
                description: Category of the problem as free text, for example network,
                  storage or memory.
                maxLength: 128
                type: string
                x-kubernetes-validations:
                - message: 'A line cannot begin like the status in kubectl describe
                    (Status:, Phase: or Events:); put such a name in quotes. Control
                    characters are not allowed either.'
                  rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                - message: 'A line cannot begin like the status in kubectl describe
                    (Status:, Phase: or Events:); put such a name in quotes. Control
                    characters are not allowed either.'
                  rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
              closed:
                default: false
                description: Set to true to close the incident without a repair. Requires
                  the judge verb on incidents.
                type: boolean
              effectivenessScore:
                description: Your rating of the repair, from 1 to 5. A score of 5
                  approves the playbook that is created from the repair. A score of
                  1 or 2 after the repair reopens the incident and counts the repair
                  as a failure. Requires the judge verb on incidents.
                maximum: 5
                minimum: 1
                type: integer
              learningNotes:
                description: Your notes on what fixed the problem. Text that starts
                  with ssh becomes an SSH step of the playbook. Requires the judge
                  verb on incidents.
                maxLength: 4096
                type: string
                x-kubernetes-validations:
                - message: 'A line cannot begin like the status in kubectl describe
                    (Status:, Phase: or Events:); put such a name in quotes. Control
                    characters are not allowed either.'
                  rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                - message: 'A line cannot begin like the status in kubectl describe
                    (Status:, Phase: or Events:); put such a name in quotes. Control
                    characters are not allowed either.'
                  rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
              signals:
                description: The alerts that reported the problem, oldest first.
                items:
                  description: One alert, as a monitoring system sent it.
                  properties:
                    endsAt:
                      description: When the alert stopped firing.
                      format: date-time
                      type: string
                    labels:
                      additionalProperties:
                        maxLength: 1024
                        type: string
                        x-kubernetes-validations:
                        - message: A line cannot begin like a field of kubectl describe
                            (Status:); put such a name in quotes. Control characters
                            are not allowed either.
                          rule: '!self.matches(''[^\\n\\t\\P{Cc}]'')'
                        - message: A line cannot begin like a field of kubectl describe
                            (Status:); put such a name in quotes. Control characters
                            are not allowed either.
                          rule: '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')'
                      description: Labels of the alert. The alertname label is its
                        name.
                      maxProperties: 64
                      type: object
                    startsAt:
                      description: When the alert started firing.
                      format: date-time
                      type: string
                    summary:
                      description: Summary of the alert.
                      maxLength: 1024
                      type: string
                      x-kubernetes-validations:
                      - message: 'A line cannot begin like the status in kubectl describe
                          (Status:, Phase: or Events:); put such a name in quotes.
                          Control characters are not allowed either.'
                        rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                      - message: 'A line cannot begin like the status in kubectl describe
                          (Status:, Phase: or Events:); put such a name in quotes.
                          Control characters are not allowed either.'
                        rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
                  type: object
                maxItems: 32
                type: array
              summary:
                description: One-sentence summary of the problem.
                maxLength: 1024
                type: string
                x-kubernetes-validations:
                - message: 'A line cannot begin like the status in kubectl describe
                    (Status:, Phase: or Events:); put such a name in quotes. Control
                    characters are not allowed either.'
                  rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                - message: 'A line cannot begin like the status in kubectl describe
                    (Status:, Phase: or Events:); put such a name in quotes. Control
                    characters are not allowed either.'
                  rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
            type: object
          status:
            description: The state of an incident, written by the operator.
            properties:
              anomaly:
                description: How often this problem occurs.
                properties:
                  autoExecuted:
                    default: 0
                    description: Number of repairs that were approved automatically.
                    minimum: 0
                    type: integer
                  countedAt:
                    description: When these numbers were calculated.
                    format: date-time
                    type: string
                  humanApproved:
                    default: 0
                    description: Number of repairs that users approved.
                    minimum: 0
                    type: integer
                  key:
                    description: The alert name and a hash of the identifying labels.
                      Recurrences of a problem have the same key.
                    maxLength: 128
                    type: string
                  lastDay:
                    description: Incidents with this key in the last 24 hours.
                    minimum: 0
                    type: integer
                  lastHour:
                    description: Incidents with this key in the last hour.
                    minimum: 0
                    type: integer
                  lastWeek:
                    description: Incidents with this key in the last seven days.
                    minimum: 0
                    type: integer
                required:
                - key
                - lastHour
                - lastDay
                - lastWeek
                - countedAt
                type: object
              dispositions:
                description: The repairs that succeeded, oldest first.
                items:
                  description: A repair that was executed, with or without human approval.
                  properties:
                    at:
                      description: When the repair finished.
                      format: date-time
                      type: string
                    disposition:
                      description: Whether the request was approved by users or automatically.
                      enum:
                      - human_approved
                      - auto_executed
                      type: string
                    namespace:
                      description: Namespace of the request, if it differs from the
                        incident's.
                      maxLength: 63
                      type: string
                    request:
                      description: Name of the ApprovalRequest.
                      maxLength: 253
                      type: string
                    uid:
                      description: UID of the request.
                      maxLength: 64
                      type: string
                  required:
                  - request
                  - uid
                  - disposition
                  - at
                  type: object
                maxItems: 64
                type: array
                x-kubernetes-list-map-keys:
                - uid
                x-kubernetes-list-type: map
              knowledge:
                description: The incident's entry in the knowledge base.
                properties:
                  entry:
                    description: Identifier of the entry.
                    maxLength: 253
                    type: string
                  location:
                    description: Human-readable location of the entry in the store.
                    maxLength: 512
                    type: string
                  store:
                    description: Type of the store, for example configmap.
                    maxLength: 63
                    type: string
                required:
                - store
                - entry
                - location
                type: object
              outcome:
                description: Outcome of the repair.
                properties:
                  effectivenessScore:
                    description: How well the repair worked, from 1 to 5.
                    maximum: 5
                    minimum: 1
                    type: integer
                  executionSuccess:
                    description: Whether a repair ran and remained effective.
                    type: boolean
                  learningNotes:
                    description: What fixed the problem.
                    maxLength: 4096
                    type: string
                required:
                - executionSuccess
                - effectivenessScore
                - learningNotes
                type: object
              phase:
                description: Current phase of the incident.
                enum:
                - Open
                - Resolved
                - Closed
                type: string
              resolvedAt:
                description: When the incident was resolved.
                format: date-time
                type: string
              response:
                description: What the operator proposed, if the namespace has the
                  service account countersign-responder.
                properties:
                  message:
                    description: Why no playbook was proposed.
                    maxLength: 1024
                    type: string
                  request:
                    description: Name of the ApprovalRequest that proposes a playbook.
                    maxLength: 253
                    type: string
                type: object
              scoreAtRepair:
                description: spec.effectivenessScore when a repair resolved the incident;
                  0 if it had none. Only a later low score reopens the incident.
                maximum: 5
                minimum: 0
                type: integer
              uid:
                description: UID of the incident that this status belongs to.
                maxLength: 64
                type: string
            type: object
            x-kubernetes-map-type: atomic
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: A closed incident stays closed, and a resolved one reopens only
            if its repair failed. Create a new Incident.
          rule: '!(has(oldSelf.status) && has(oldSelf.status.phase) && oldSelf.status.phase
            != ''Open'') || (has(self.status) && has(self.status.phase) && self.status.phase
            == oldSelf.status.phase) || (oldSelf.status.phase == ''Resolved'' && has(self.status)
            && has(self.status.phase) && self.status.phase in [''Open'', ''Closed'']
            && has(self.status.outcome) && !self.status.outcome.executionSuccess)'
    selectableFields:
    - jsonPath: .status.phase
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    helm.sh/resource-policy: keep
  labels:
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
    app.kubernetes.io/version: 0.13.0
  name: playbooks.countersign.dev
spec:
  group: countersign.dev
  names:
    categories:
    - countersign
    kind: Playbook
    listKind: PlaybookList
    plural: playbooks
    singular: playbook
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - description: Draft, Approved or Retired.
      jsonPath: .spec.state
      name: State
      type: string
    - description: 0 to 1, as of when it was last used.
      jsonPath: .status.trust
      name: Trust
      type: number
    - description: Number of executions.
      jsonPath: .status.executions
      name: Executions
      type: integer
    - description: Number of successful executions.
      jsonPath: .status.successes
      name: Successes
      type: integer
    - description: When it last ran.
      jsonPath: .status.lastUsed
      name: Last-Used
      type: date
    - description: Summary of the repair.
      jsonPath: .spec.title
      name: Title
      priority: 1
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: A reusable repair that can be proposed for incidents with the
          same symptoms.
        properties:
          apiVersion:
            description: countersign.dev/v1alpha1.
            type: string
          kind:
            description: Playbook.
            type: string
          metadata:
            type: object
          spec:
            description: The repair, and the alerts that it is for.
            properties:
              category:
                description: The alert category that the playbook applies to, for
                  example network.
                maxLength: 128
                type: string
                x-kubernetes-validations:
                - message: 'A line cannot begin like the status in kubectl describe
                    (Status:, Phase: or Events:); put such a name in quotes. Control
                    characters are not allowed either.'
                  rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                - message: 'A line cannot begin like the status in kubectl describe
                    (Status:, Phase: or Events:); put such a name in quotes. Control
                    characters are not allowed either.'
                  rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
              description:
                description: Notes for users, such as when to use the playbook and
                  why it works.
                maxLength: 4096
                type: string
                x-kubernetes-validations:
                - message: 'A line cannot begin like the status in kubectl describe
                    (Status:, Phase: or Events:); put such a name in quotes. Control
                    characters are not allowed either.'
                  rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                - message: 'A line cannot begin like the status in kubectl describe
                    (Status:, Phase: or Events:); put such a name in quotes. Control
                    characters are not allowed either.'
                  rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
              sourceIncidents:
                description: 'The Incidents that the playbook was learned from, oldest
                  first: NAME, or NAMESPACE/NAME for another namespace.'
                items:
                  maxLength: 253
                  type: string
                maxItems: 64
                type: array
                x-kubernetes-list-type: atomic
              state:
                default: Draft
                description: Review state of the playbook. Policies trust only Approved
                  playbooks. Approving a playbook, or changing one that is Approved
                  or Retired, requires the approve verb on playbooks.
                enum:
                - Draft
                - Approved
                - Retired
                type: string
              steps:
                description: The steps of the repair, in order. They are immutable,
                  because the playbook's trust is based on them.
                items:
                  description: 'A step: either an operation, or a repair over ssh.'
                  properties:
                    operation:
                      description: The operation to propose. A target's name can be
                        a placeholder for a label of the alert, such as $(deployment).
                        Set exactly one of operation and ssh.
                      properties:
                        annotate:
                          description: Parameters of Annotate.
                          properties:
                            overwrite:
                              default: false
                              description: Allow overwriting an annotation that already
                                has a different value.
                              type: boolean
                            remove:
                              description: Keys of the annotations to remove.
                              items:
                                maxLength: 317
                                pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                type: string
                              maxItems: 32
                              type: array
                            set:
                              additionalProperties:
                                maxLength: 4096
                                type: string
                                x-kubernetes-validations:
                                - message: A line cannot begin like a field of kubectl
                                    describe (Status:); put such a name in quotes.
                                    Control characters are not allowed either.
                                  rule: '!self.matches(''[^\\n\\t\\P{Cc}]'')'
                                - message: A line cannot begin like a field of kubectl
                                    describe (Status:); put such a name in quotes.
                                    Control characters are not allowed either.
                                  rule: '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')'
                              description: Annotations to set, with their new values.
                              maxProperties: 32
                              type: object
                          type: object
                        apply:
                          description: Parameters of Apply.
                          properties:
                            clientSide:
                              description: 'Apply like kubectl apply: remove the fields
                                that the previously applied manifest had and this
                                one lacks. Has no effect on Secrets.'
                              type: boolean
                            createOnly:
                              description: 'Like kubectl create: reject the request
                                if an object exists.'
                              type: boolean
                            forceConflicts:
                              default: false
                              description: Take ownership of fields that are owned
                                by other field managers. Those of kubectl, Helm, Argo
                                CD and Flux are taken without it.
                              type: boolean
                            manifest:
                              description: The objects to apply, as YAML or JSON.
                                Separate multiple documents with ---.
                              maxLength: 65536
                              minLength: 2
                              type: string
                              x-kubernetes-validations:
                              - message: 'A line cannot begin like the status in kubectl
                                  describe (Status:, Phase: or Events:); put such
                                  a name in quotes. Control characters are not allowed
                                  either.'
                                rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                              - message: 'A line cannot begin like the status in kubectl
                                  describe (Status:, Phase: or Events:); put such
                                  a name in quotes. Control characters are not allowed
                                  either.'
                                rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
                            release:
                              description: With clientSide, label the objects as those
                                of this release. An object that has no such label
                                yet loses what only Helm owns.
                              maxLength: 63
                              pattern: ^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$
                              type: string
                            replacesHelm:
                              description: With clientSide, also remove what only
                                Helm owns in spec and data.
                              type: boolean
                          required:
                          - manifest
                          type: object
                        deletePod:
                          description: Parameters of DeletePod.
                          properties:
                            force:
                              default: false
                              description: Remove the pod from the API immediately,
                                without waiting for the kubelet to confirm that it
                                has terminated.
                              type: boolean
                            gracePeriodSeconds:
                              description: Time in seconds that each pod is given
                                to terminate gracefully. Defaults to the pod's own
                                grace period.
                              maximum: 86400
                              minimum: 0
                              type: integer
                          type: object
                        deleteResource:
                          description: Parameters of DeleteResource.
                          properties:
                            cascade:
                              default: background
                              description: 'How to handle the object''s dependents:
                                delete them in the background or foreground, or orphan
                                them.'
                              enum:
                              - background
                              - foreground
                              - orphan
                              type: string
                            force:
                              default: false
                              description: Delete the object immediately, bypassing
                                graceful deletion.
                              type: boolean
                            gracePeriodSeconds:
                              description: Time in seconds that each pod is given
                                to terminate gracefully. Defaults to the pod's own
                                grace period.
                              maximum: 86400
                              minimum: 0
                              type: integer
                            release:
                              description: Delete the object only while it belongs
                                to this release.
                              maxLength: 63
                              pattern: ^[a-z0-9]([-a-z0-9.]{0,61}[a-z0-9])?$
                              type: string
                          type: object
                        drainNode:
                          description: Parameters of DrainNode.
                          properties:
                            deleteEmptyDirData:
                              default: false
                              description: Evict pods that use emptyDir volumes, whose
                                data is lost. If false, such a pod prevents the drain.
                              type: boolean
                            force:
                              default: false
                              description: Evict pods that have no controller to recreate
                                them. If false, such a pod prevents the drain.
                              type: boolean
                            gracePeriodSeconds:
                              description: Time in seconds that each pod is given
                                to terminate gracefully. Defaults to the pod's own
                                grace period.
                              maximum: 86400
                              minimum: 0
                              type: integer
                            ignoreDaemonSets:
                              default: false
                              description: Skip pods that are managed by a DaemonSet.
                                If false, such a pod prevents the drain.
                              type: boolean
                            podSelector:
                              description: Label selector that limits which pods are
                                evicted.
                              maxLength: 1024
                              type: string
                          type: object
                        evictPod:
                          description: Parameters of EvictPod.
                          properties:
                            gracePeriodSeconds:
                              description: Time in seconds that each pod is given
                                to terminate gracefully. Defaults to the pod's own
                                grace period.
                              maximum: 86400
                              minimum: 0
                              type: integer
                          type: object
                        exec:
                          description: Parameters of Exec.
                          properties:
                            command:
                              description: The command and its arguments. It is not
                                run in a shell.
                              items:
                                maxLength: 4096
                                type: string
                                x-kubernetes-validations:
                                - message: A line cannot begin like a field of kubectl
                                    describe (Status:); put such a name in quotes.
                                    Control characters are not allowed either.
                                  rule: '!self.matches(''[^\\n\\t\\P{Cc}]'')'
                                - message: A line cannot begin like a field of kubectl
                                    describe (Status:); put such a name in quotes.
                                    Control characters are not allowed either.
                                  rule: '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')'
                              maxItems: 64
                              minItems: 1
                              type: array
                            container:
                              description: Name of the container. Defaults to the
                                pod's default container.
                              maxLength: 63
                              pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                              type: string
                          required:
                          - command
                          type: object
                        label:
                          description: Parameters of Label.
                          properties:
                            overwrite:
                              default: false
                              description: Allow overwriting a label that already
                                has a different value.
                              type: boolean
                            remove:
                              description: Keys of the labels to remove.
                              items:
                                maxLength: 317
                                pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                type: string
                              maxItems: 32
                              type: array
                            set:
                              additionalProperties:
                                maxLength: 63
                                pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                type: string
                              description: Labels to set, with their new values.
                              maxProperties: 32
                              type: object
                          type: object
                        patch:
                          description: Parameters of Patch.
                          properties:
                            patch:
                              description: The patch as JSON or YAML text.
                              maxLength: 65536
                              minLength: 2
                              type: string
                              x-kubernetes-validations:
                              - message: 'A line cannot begin like the status in kubectl
                                  describe (Status:, Phase: or Events:); put such
                                  a name in quotes. Control characters are not allowed
                                  either.'
                                rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                              - message: 'A line cannot begin like the status in kubectl
                                  describe (Status:, Phase: or Events:); put such
                                  a name in quotes. Control characters are not allowed
                                  either.'
                                rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
                            type:
                              default: strategic
                              description: 'The patch type: strategic (built-in kinds
                                only), merge (RFC 7386) or json (RFC 6902).'
                              enum:
                              - strategic
                              - merge
                              - json
                              type: string
                            valuesFrom:
                              description: 'Only for an undo: where the old values
                                are that the patch restores.'
                              properties:
                                name:
                                  description: Name of the ConfigMap.
                                  maxLength: 253
                                  pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                                  type: string
                                revision:
                                  description: If true, name is a workload, and uid
                                    identifies its revision.
                                  type: boolean
                                uid:
                                  description: Its UID. Absent until the step has
                                    run.
                                  maxLength: 64
                                  type: string
                              required:
                              - name
                              type: object
                          required:
                          - patch
                          type: object
                        promoteArgoRollout:
                          description: Parameters of PromoteArgoRollout.
                          properties:
                            full:
                              default: false
                              description: Skip all remaining steps, pauses and analyses.
                              type: boolean
                          type: object
                        reconcileFlux:
                          description: Parameters of ReconcileFlux.
                          properties:
                            force:
                              default: false
                              description: Install or upgrade the HelmRelease even
                                if nothing has changed.
                              type: boolean
                            reset:
                              default: false
                              description: Reset the failure counts of the HelmRelease.
                              type: boolean
                            withSource:
                              default: false
                              description: First reconcile the source of the Kustomization,
                                HelmRelease or HelmChart.
                              type: boolean
                          type: object
                        rollbackApplication:
                          description: Parameters of RollbackApplication.
                          properties:
                            historyId:
                              description: ID of the sync to return to, as argocd
                                app history lists it. Defaults to the one before the
                                last.
                              maximum: 999999999
                              minimum: 0
                              type: integer
                            prune:
                              default: false
                              description: Delete the objects of the Application that
                                the revision does not contain.
                              type: boolean
                          type: object
                        rollbackRollout:
                          description: Parameters of RollbackRollout.
                          properties:
                            revision:
                              description: The revision to roll back to, as listed
                                by kubectl rollout history. Defaults to the previous
                                revision.
                              minimum: 1
                              type: integer
                          type: object
                        runJob:
                          description: Parameters of RunJob.
                          properties:
                            name:
                              description: Name of the Job. Defaults to a name derived
                                from the CronJob's name and the request's UID.
                              maxLength: 63
                              minLength: 1
                              pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                              type: string
                          type: object
                        scale:
                          description: Parameters of Scale.
                          properties:
                            currentReplicas:
                              description: Precondition for the current number of
                                replicas, as in kubectl scale --current-replicas.
                                If it does not match, planning fails.
                              maximum: 10000
                              minimum: 0
                              type: integer
                            replicas:
                              description: The desired number of replicas.
                              maximum: 10000
                              minimum: 0
                              type: integer
                          required:
                          - replicas
                          type: object
                        setBounds:
                          description: Parameters of SetBounds.
                          properties:
                            maxReplicas:
                              description: The maximum number of replicas. Must be
                                at least minReplicas.
                              maximum: 10000
                              minimum: 1
                              type: integer
                            minReplicas:
                              description: The minimum number of replicas. Zero requires
                                Kubernetes 1.37 and an Object or External metric.
                              maximum: 10000
                              minimum: 0
                              type: integer
                          required:
                          - minReplicas
                          - maxReplicas
                          type: object
                        setEnv:
                          description: Parameters of SetEnv.
                          properties:
                            container:
                              description: Name of the container to change. Defaults
                                to all containers.
                              maxLength: 63
                              pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                              type: string
                            remove:
                              description: Names of the environment variables to remove.
                              items:
                                maxLength: 253
                                pattern: ^[-._a-zA-Z][-._a-zA-Z0-9]*$
                                type: string
                              maxItems: 32
                              type: array
                            set:
                              additionalProperties:
                                maxLength: 4096
                                type: string
                                x-kubernetes-validations:
                                - message: A line cannot begin like a field of kubectl
                                    describe (Status:); put such a name in quotes.
                                    Control characters are not allowed either.
                                  rule: '!self.matches(''[^\\n\\t\\P{Cc}]'')'
                                - message: A line cannot begin like a field of kubectl
                                    describe (Status:); put such a name in quotes.
                                    Control characters are not allowed either.
                                  rule: '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')'
                              description: Environment variables to set, with their
                                new values.
                              maxProperties: 32
                              type: object
                          type: object
                        setImage:
                          description: Parameters of SetImage.
                          properties:
                            images:
                              description: The new images, one per container.
                              items:
                                description: The new image of one container.
                                properties:
                                  container:
                                    description: Name of the container or init container,
                                      or * for all.
                                    maxLength: 63
                                    minLength: 1
                                    pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                                    type: string
                                  image:
                                    description: The new image reference.
                                    maxLength: 512
                                    minLength: 1
                                    pattern: ^[!-~]+$
                                    type: string
                                required:
                                - container
                                - image
                                type: object
                              maxItems: 32
                              minItems: 1
                              type: array
                          required:
                          - images
                          type: object
                        setResources:
                          description: Parameters of SetResources.
                          properties:
                            container:
                              description: Name of the container to change. Defaults
                                to all containers.
                              maxLength: 63
                              pattern: ^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$
                              type: string
                            limits:
                              additionalProperties:
                                maxLength: 32
                                pattern: ^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$
                                type: string
                              description: 'Resource limits to set, for example {cpu:
                                500m, memory: 1Gi}. An empty string removes a limit.'
                              maxProperties: 32
                              type: object
                            requests:
                              additionalProperties:
                                maxLength: 32
                                pattern: ^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$
                                type: string
                              description: 'Resource requests to set, for example
                                {cpu: 250m, memory: 512Mi}. An empty string removes
                                a request.'
                              maxProperties: 32
                              type: object
                          type: object
                        syncApplication:
                          description: Parameters of SyncApplication.
                          properties:
                            prune:
                              default: false
                              description: Delete the objects of the Application that
                                the revision does not contain.
                              type: boolean
                            revision:
                              description: Full ID of the commit to sync. Defaults
                                to the tracked revision, as Argo CD last saw it when
                                the plan was made.
                              maxLength: 40
                              pattern: ^[0-9a-f]{40}$
                              type: string
                          type: object
                        taintNode:
                          description: Parameters of TaintNode.
                          properties:
                            add:
                              description: Taints to add to the node.
                              items:
                                description: A taint to add to a node.
                                properties:
                                  effect:
                                    description: The taint effect.
                                    enum:
                                    - NoSchedule
                                    - PreferNoSchedule
                                    - NoExecute
                                    type: string
                                  key:
                                    description: The taint key.
                                    maxLength: 317
                                    minLength: 1
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                    type: string
                                  value:
                                    description: The taint value.
                                    maxLength: 63
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                    type: string
                                required:
                                - key
                                - effect
                                type: object
                              maxItems: 32
                              type: array
                            overwrite:
                              default: false
                              description: Allow overwriting a taint that already
                                has a different value.
                              type: boolean
                            remove:
                              description: Taints to remove from the node.
                              items:
                                description: Selects taints to remove from a node.
                                properties:
                                  effect:
                                    description: Remove only the taint with this effect.
                                      Defaults to all effects.
                                    enum:
                                    - NoSchedule
                                    - PreferNoSchedule
                                    - NoExecute
                                    type: string
                                  key:
                                    description: The key of the taints to remove.
                                    maxLength: 317
                                    minLength: 1
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$
                                    type: string
                                  value:
                                    description: The value that the taint is expected
                                      to have. If it has another value, planning fails.
                                    maxLength: 63
                                    pattern: ^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$
                                    type: string
                                required:
                                - key
                                type: object
                              maxItems: 32
                              type: array
                          type: object
                        target:
                          description: The object to operate on.
                          properties:
                            apiVersion:
                              description: API version of the object, for example
                                apps/v1. Required for kinds that are not built into
                                Kubernetes.
                              maxLength: 128
                              pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                              type: string
                            kind:
                              description: Kind of the object, for example Deployment.
                              maxLength: 63
                              minLength: 1
                              pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                              type: string
                            name:
                              description: Name of the object. In a playbook, $(LABEL)
                                is replaced by the value of that alert label.
                              maxLength: 253
                              minLength: 1
                              pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                              type: string
                            namespace:
                              description: Namespace of the object. Defaults to the
                                namespace of the request.
                              maxLength: 63
                              minLength: 1
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                              type: string
                            selector:
                              description: Label selector, for example app=web,tier!=db.
                                Selects the objects that match when the plan is made.
                                Mutually exclusive with name.
                              maxLength: 1024
                              minLength: 1
                              type: string
                          required:
                          - kind
                          type: object
                          x-kubernetes-validations:
                          - message: Specify exactly one of name and selector.
                            rule: has(self.name) != has(self.selector)
                          - message: A name must consist of lowercase letters, digits,
                              hyphens and dots.
                            rule: '!has(self.name) || self.kind in [''Role'', ''RoleBinding'',
                              ''ClusterRole'', ''ClusterRoleBinding''] || self.name.startsWith(''$'')
                              || self.name.matches(''^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'')'
                        targets:
                          description: Multiple objects to operate on, in order. Mutually
                            exclusive with target.
                          items:
                            description: The object to operate on, identified by name,
                              or the objects that match a label selector.
                            properties:
                              apiVersion:
                                description: API version of the object, for example
                                  apps/v1. Required for kinds that are not built into
                                  Kubernetes.
                                maxLength: 128
                                pattern: ^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$
                                type: string
                              kind:
                                description: Kind of the object, for example Deployment.
                                maxLength: 63
                                minLength: 1
                                pattern: ^[A-Z][A-Za-z0-9]{0,62}$
                                type: string
                              name:
                                description: Name of the object. In a playbook, $(LABEL)
                                  is replaced by the value of that alert label.
                                maxLength: 253
                                minLength: 1
                                pattern: ^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$
                                type: string
                              namespace:
                                description: Namespace of the object. Defaults to
                                  the namespace of the request.
                                maxLength: 63
                                minLength: 1
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                                type: string
                              selector:
                                description: Label selector, for example app=web,tier!=db.
                                  Selects the objects that match when the plan is
                                  made. Mutually exclusive with name.
                                maxLength: 1024
                                minLength: 1
                                type: string
                            required:
                            - kind
                            type: object
                            x-kubernetes-validations:
                            - message: Specify exactly one of name and selector.
                              rule: has(self.name) != has(self.selector)
                            - message: A name must consist of lowercase letters, digits,
                                hyphens and dots.
                              rule: '!has(self.name) || self.kind in [''Role'', ''RoleBinding'',
                                ''ClusterRole'', ''ClusterRoleBinding''] || self.name.startsWith(''$'')
                                || self.name.matches(''^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'')'
                          maxItems: 16
                          type: array
                        type:
                          description: The type of operation.
                          enum:
                          - AbortArgoRollout
                          - Annotate
                          - Apply
                          - CordonNode
                          - DeletePod
                          - DeleteResource
                          - DrainNode
                          - EvictPod
                          - Exec
                          - Label
                          - Patch
                          - PauseRollout
                          - PromoteArgoRollout
                          - ReconcileFlux
                          - RestartArgoRollout
                          - RestartRollout
                          - ResumeFlux
                          - ResumeRollout
                          - RetryArgoRollout
                          - RollbackApplication
                          - RollbackRollout
                          - RunJob
                          - Scale
                          - SetBounds
                          - SetEnv
                          - SetImage
                          - SetResources
                          - SuspendFlux
                          - SyncApplication
                          - TaintNode
                          - UncordonNode
                          type: string
                      required:
                      - type
                      type: object
                      x-kubernetes-validations:
                      - message: Specify exactly one of target and targets (neither
                          for Apply, whose manifest names its objects).
                        rule: 'self.type in [''Apply''] ? !has(self.target) && !has(self.targets)
                          : has(self.target) != has(self.targets)'
                      - message: 'apply is only valid with type Apply: {type: Apply,
                          …, apply: {manifest: ''{apiVersion: v1, kind: ConfigMap,
                          metadata: {name: web}, data: {color: blue}}''}}.'
                        rule: (self.type == 'Apply') == has(self.apply)
                      - message: syncApplication is only valid with type SyncApplication.
                        rule: '!has(self.syncApplication) || self.type == ''SyncApplication'''
                      - message: rollbackApplication is only valid with type RollbackApplication.
                        rule: '!has(self.rollbackApplication) || self.type == ''RollbackApplication'''
                      - message: promoteArgoRollout is only valid with type PromoteArgoRollout.
                        rule: '!has(self.promoteArgoRollout) || self.type == ''PromoteArgoRollout'''
                      - message: deletePod is only valid with type DeletePod.
                        rule: '!has(self.deletePod) || self.type == ''DeletePod'''
                      - message: deleteResource is only valid with type DeleteResource.
                        rule: '!has(self.deleteResource) || self.type == ''DeleteResource'''
                      - message: drainNode is only valid with type DrainNode.
                        rule: '!has(self.drainNode) || self.type == ''DrainNode'''
                      - message: evictPod is only valid with type EvictPod.
                        rule: '!has(self.evictPod) || self.type == ''EvictPod'''
                      - message: 'exec is only valid with type Exec: {type: Exec,
                          …, exec: {command: [date]}}.'
                        rule: (self.type == 'Exec') == has(self.exec)
                      - message: reconcileFlux is only valid with type ReconcileFlux.
                        rule: '!has(self.reconcileFlux) || self.type == ''ReconcileFlux'''
                      - message: 'label is only valid with type Label: {type: Label,
                          …, label: {set: {tier: web}}}.'
                        rule: (self.type == 'Label') == has(self.label)
                      - message: 'annotate is only valid with type Annotate: {type:
                          Annotate, …, annotate: {set: {note: text}}}.'
                        rule: (self.type == 'Annotate') == has(self.annotate)
                      - message: 'patch is only valid with type Patch: {type: Patch,
                          …, patch: {patch: ''{"data": {"color": "blue"}}''}}.'
                        rule: (self.type == 'Patch') == has(self.patch)
                      - message: rollbackRollout is only valid with type RollbackRollout.
                        rule: '!has(self.rollbackRollout) || self.type == ''RollbackRollout'''
                      - message: runJob is only valid with type RunJob.
                        rule: '!has(self.runJob) || self.type == ''RunJob'''
                      - message: 'scale is only valid with type Scale: {type: Scale,
                          …, scale: {replicas: 3}}.'
                        rule: (self.type == 'Scale') == has(self.scale)
                      - message: 'setBounds is only valid with type SetBounds: {type:
                          SetBounds, …, setBounds: {minReplicas: 2, maxReplicas: 10}}.'
                        rule: (self.type == 'SetBounds') == has(self.setBounds)
                      - message: 'setEnv is only valid with type SetEnv: {type: SetEnv,
                          …, setEnv: {set: {NAME: value}}}.'
                        rule: (self.type == 'SetEnv') == has(self.setEnv)
                      - message: 'setImage is only valid with type SetImage: {type:
                          SetImage, …, setImage: {images: [{container: web, image:
                          ''web:2''}]}}.'
                        rule: (self.type == 'SetImage') == has(self.setImage)
                      - message: 'setResources is only valid with type SetResources:
                          {type: SetResources, …, setResources: {limits: {memory:
                          1Gi}}}.'
                        rule: (self.type == 'SetResources') == has(self.setResources)
                      - message: 'taintNode is only valid with type TaintNode: {type:
                          TaintNode, …, taintNode: {add: [{key: dedicated, effect:
                          NoSchedule}]}}.'
                        rule: (self.type == 'TaintNode') == has(self.taintNode)
                      - message: AbortArgoRollout and PromoteArgoRollout and RestartArgoRollout
                          and RetryArgoRollout work on Rollout.argoproj.io only.
                        rule: '!(self.type in [''AbortArgoRollout'', ''PromoteArgoRollout'',
                          ''RestartArgoRollout'', ''RetryArgoRollout'']) || ((!has(self.target)
                          || (has(self.target.apiVersion) && self.target.kind + ''.''
                          + self.target.apiVersion.split(''/'')[0] in [''Rollout.argoproj.io'']))
                          && (!has(self.targets) || self.targets.all(each, (has(each.apiVersion)
                          && each.kind + ''.'' + each.apiVersion.split(''/'')[0] in
                          [''Rollout.argoproj.io'']))))'
                      - message: CordonNode and DrainNode and TaintNode and UncordonNode
                          work on Node only.
                        rule: '!(self.type in [''CordonNode'', ''DrainNode'', ''TaintNode'',
                          ''UncordonNode'']) || ((!has(self.target) || (self.target.kind
                          in [''Node''] && (!has(self.target.apiVersion) || self.target.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))
                          && (!has(self.targets) || self.targets.all(each, (each.kind
                          in [''Node''] && (!has(each.apiVersion) || each.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))'
                      - message: DeletePod and EvictPod and Exec work on Pod only.
                        rule: '!(self.type in [''DeletePod'', ''EvictPod'', ''Exec''])
                          || ((!has(self.target) || (self.target.kind in [''Pod'']
                          && (!has(self.target.apiVersion) || self.target.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))
                          && (!has(self.targets) || self.targets.all(each, (each.kind
                          in [''Pod''] && (!has(each.apiVersion) || each.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))'
                      - message: PauseRollout and ResumeRollout work on Deployment
                          only.
                        rule: '!(self.type in [''PauseRollout'', ''ResumeRollout''])
                          || ((!has(self.target) || (self.target.kind in [''Deployment'']
                          && (!has(self.target.apiVersion) || self.target.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))
                          && (!has(self.targets) || self.targets.all(each, (each.kind
                          in [''Deployment''] && (!has(each.apiVersion) || each.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))'
                      - message: ReconcileFlux and ResumeFlux and SuspendFlux work
                          on Kustomization.kustomize.toolkit.fluxcd.io, HelmRelease.helm.toolkit.fluxcd.io,
                          GitRepository.source.toolkit.fluxcd.io, OCIRepository.source.toolkit.fluxcd.io,
                          HelmRepository.source.toolkit.fluxcd.io, HelmChart.source.toolkit.fluxcd.io,
                          Bucket.source.toolkit.fluxcd.io, ImageRepository.image.toolkit.fluxcd.io,
                          ImageUpdateAutomation.image.toolkit.fluxcd.io only.
                        rule: '!(self.type in [''ReconcileFlux'', ''ResumeFlux'',
                          ''SuspendFlux'']) || ((!has(self.target) || (has(self.target.apiVersion)
                          && self.target.kind + ''.'' + self.target.apiVersion.split(''/'')[0]
                          in [''Kustomization.kustomize.toolkit.fluxcd.io'', ''HelmRelease.helm.toolkit.fluxcd.io'',
                          ''GitRepository.source.toolkit.fluxcd.io'', ''OCIRepository.source.toolkit.fluxcd.io'',
                          ''HelmRepository.source.toolkit.fluxcd.io'', ''HelmChart.source.toolkit.fluxcd.io'',
                          ''Bucket.source.toolkit.fluxcd.io'', ''ImageRepository.image.toolkit.fluxcd.io'',
                          ''ImageUpdateAutomation.image.toolkit.fluxcd.io''])) &&
                          (!has(self.targets) || self.targets.all(each, (has(each.apiVersion)
                          && each.kind + ''.'' + each.apiVersion.split(''/'')[0] in
                          [''Kustomization.kustomize.toolkit.fluxcd.io'', ''HelmRelease.helm.toolkit.fluxcd.io'',
                          ''GitRepository.source.toolkit.fluxcd.io'', ''OCIRepository.source.toolkit.fluxcd.io'',
                          ''HelmRepository.source.toolkit.fluxcd.io'', ''HelmChart.source.toolkit.fluxcd.io'',
                          ''Bucket.source.toolkit.fluxcd.io'', ''ImageRepository.image.toolkit.fluxcd.io'',
                          ''ImageUpdateAutomation.image.toolkit.fluxcd.io'']))))'
                      - message: RestartRollout and RollbackRollout work on Deployment,
                          StatefulSet, DaemonSet only.
                        rule: '!(self.type in [''RestartRollout'', ''RollbackRollout''])
                          || ((!has(self.target) || (self.target.kind in [''Deployment'',
                          ''StatefulSet'', ''DaemonSet''] && (!has(self.target.apiVersion)
                          || self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                          ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each,
                          (each.kind in [''Deployment'', ''StatefulSet'', ''DaemonSet'']
                          && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'',
                          ''autoscaling/v2'', ''batch/v1'', ''v1''])))))'
                      - message: RollbackApplication and SyncApplication work on Application.argoproj.io
                          only.
                        rule: '!(self.type in [''RollbackApplication'', ''SyncApplication''])
                          || ((!has(self.target) || (has(self.target.apiVersion) &&
                          self.target.kind + ''.'' + self.target.apiVersion.split(''/'')[0]
                          in [''Application.argoproj.io''])) && (!has(self.targets)
                          || self.targets.all(each, (has(each.apiVersion) && each.kind
                          + ''.'' + each.apiVersion.split(''/'')[0] in [''Application.argoproj.io'']))))'
                      - message: RunJob works on CronJob only.
                        rule: '!(self.type in [''RunJob'']) || ((!has(self.target)
                          || (self.target.kind in [''CronJob''] && (!has(self.target.apiVersion)
                          || self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                          ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each,
                          (each.kind in [''CronJob''] && (!has(each.apiVersion) ||
                          each.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'',
                          ''v1''])))))'
                      - message: Scale works on Deployment, StatefulSet, ReplicaSet
                          and custom kinds (with their apiVersion) only.
                        rule: '!(self.type in [''Scale'']) || ((!has(self.target)
                          || (self.target.kind in [''Deployment'', ''StatefulSet'',
                          ''ReplicaSet''] || !(!has(self.target.apiVersion) || self.target.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))
                          && (!has(self.targets) || self.targets.all(each, (each.kind
                          in [''Deployment'', ''StatefulSet'', ''ReplicaSet''] ||
                          !(!has(each.apiVersion) || each.apiVersion in [''apps/v1'',
                          ''autoscaling/v2'', ''batch/v1'', ''v1''])))))'
                      - message: SetBounds works on HorizontalPodAutoscaler only.
                        rule: '!(self.type in [''SetBounds'']) || ((!has(self.target)
                          || (self.target.kind in [''HorizontalPodAutoscaler''] &&
                          (!has(self.target.apiVersion) || self.target.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))
                          && (!has(self.targets) || self.targets.all(each, (each.kind
                          in [''HorizontalPodAutoscaler''] && (!has(each.apiVersion)
                          || each.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                          ''batch/v1'', ''v1''])))))'
                      - message: SetEnv and SetResources work on Deployment, StatefulSet,
                          DaemonSet, ReplicaSet, CronJob only.
                        rule: '!(self.type in [''SetEnv'', ''SetResources'']) || ((!has(self.target)
                          || (self.target.kind in [''Deployment'', ''StatefulSet'',
                          ''DaemonSet'', ''ReplicaSet'', ''CronJob''] && (!has(self.target.apiVersion)
                          || self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                          ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each,
                          (each.kind in [''Deployment'', ''StatefulSet'', ''DaemonSet'',
                          ''ReplicaSet'', ''CronJob''] && (!has(each.apiVersion) ||
                          each.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'',
                          ''v1''])))))'
                      - message: SetImage works on Deployment, StatefulSet, DaemonSet,
                          ReplicaSet, Pod, CronJob only.
                        rule: '!(self.type in [''SetImage'']) || ((!has(self.target)
                          || (self.target.kind in [''Deployment'', ''StatefulSet'',
                          ''DaemonSet'', ''ReplicaSet'', ''Pod'', ''CronJob''] &&
                          (!has(self.target.apiVersion) || self.target.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))
                          && (!has(self.targets) || self.targets.all(each, (each.kind
                          in [''Deployment'', ''StatefulSet'', ''DaemonSet'', ''ReplicaSet'',
                          ''Pod'', ''CronJob''] && (!has(each.apiVersion) || each.apiVersion
                          in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))'
                    ssh:
                      description: An ssh command, which you can propose through a
                        bastion, or instructions to follow manually. The operator
                        never runs or proposes it.
                      maxLength: 4096
                      type: string
                      x-kubernetes-validations:
                      - message: 'A line cannot begin like the status in kubectl describe
                          (Status:, Phase: or Events:); put such a name in quotes.
                          Control characters are not allowed either.'
                        rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                      - message: 'A line cannot begin like the status in kubectl describe
                          (Status:, Phase: or Events:); put such a name in quotes.
                          Control characters are not allowed either.'
                        rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
                  type: object
                  x-kubernetes-validations:
                  - message: Set exactly one of operation and ssh.
                    rule: has(self.operation) != has(self.ssh)
                maxItems: 8
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              symptoms:
                additionalProperties:
                  maxLength: 1024
                  type: string
                  x-kubernetes-validations:
                  - message: A line cannot begin like a field of kubectl describe
                      (Status:); put such a name in quotes. Control characters are
                      not allowed either.
                    rule: '!self.matches(''[^\\n\\t\\P{Cc}]'')'
                  - message: A line cannot begin like a field of kubectl describe
                      (Status:); put such a name in quotes. Control characters are
                      not allowed either.
                    rule: '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')'
                description: The labels that identify the alert that the playbook
                  applies to, such as alertname and namespace.
                maxProperties: 64
                type: object
              title:
                description: One-line summary of the repair.
                maxLength: 256
                type: string
                x-kubernetes-validations:
                - message: 'A line cannot begin like the status in kubectl describe
                    (Status:, Phase: or Events:); put such a name in quotes. Control
                    characters are not allowed either.'
                  rule: '!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')'
                - message: 'A line cannot begin like the status in kubectl describe
                    (Status:, Phase: or Events:); put such a name in quotes. Control
                    characters are not allowed either.'
                  rule: '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')'
            required:
            - steps
            type: object
          status:
            description: How well the playbook has worked, written by the operator.
            properties:
              executions:
                default: 0
                description: Number of executions.
                minimum: 0
                type: integer
              lastUsed:
                description: When the playbook last ran.
                format: date-time
                type: string
              outcomes:
                description: The most recent executions, oldest first. Trust is calculated
                  from them.
                items:
                  description: An execution of the playbook.
                  properties:
                    allSteps:
                      description: 'For a playbook with several steps: true if the
                        execution covered all of them. Other executions do not count
                        toward trust.'
                      type: boolean
                    at:
                      description: When the execution ended.
                      format: date-time
                      type: string
                    success:
                      description: Whether the execution succeeded.
                      type: boolean
                    uid:
                      description: UID of the ApprovalRequest.
                      maxLength: 64
                      type: string
                  required:
                  - uid
                  - at
                  - success
                  type: object
                maxItems: 50
                type: array
              successes:
                default: 0
                description: Number of successful executions.
                minimum: 0
                type: integer
              trust:
                default: 0
                description: 'Trust as of lastUsed: a lower bound of the success rate,
                  in which older executions have less weight.'
                maximum: 1
                minimum: 0
                type: number
              uid:
                description: UID of the playbook that this status belongs to.
                maxLength: 64
                type: string
            type: object
            x-kubernetes-map-type: atomic
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: The steps of a playbook cannot be changed; create a new one.
          rule: self.spec.steps == oldSelf.spec.steps
    served: true
    storage: true
    subresources:
      status: {}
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
kind: ValidatingAdmissionPolicy
metadata:
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
  annotations:
    helm.sh/resource-policy: keep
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
