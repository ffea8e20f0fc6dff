countersign.client:
  Client:
    parameters: {connection: 0, default: 1, namespace: 2, clock: 3, read_context: 4}
    members:
      within: &id003
        parameters: {self: 0, namespace: 1}
        restrictions:
          required: [self, namespace]
      without_chosen_namespace: &id001
        parameters: {self: 0}
        restrictions:
          required: [self]
      now: *id001
      locate: &id002
        parameters: {self: 0, name: 1}
        restrictions:
          required: [self, name]
      get: *id002
      request: *id002
      patch:
        parameters: {self: 0, name: 1, body: 2, form: 3, manager: by name}
        restrictions:
          required: [self, name, body, form]
      create:
        parameters: {self: 0, namespace: 1, body: 2}
        restrictions:
          required: [self, namespace, body]
      requests:
        parameters: {self: 0, namespace: 1, wanted: 2, phases: by name, newest: by name, order: by name, matches: by name}
        restrictions:
          required: [self, namespace]
      awaiting_users:
        parameters: {self: 0, namespace: 1, wanted: 2}
        restrictions:
          required: [self, namespace]
      pages:
        parameters: {self: 0, namespace: 1, fields: 2}
        restrictions:
          required: [self, namespace]
      version: *id003
      watch:
        parameters: {self: 0, namespace: 1, version: 2, name: 3}
        restrictions:
          required: [self, namespace, version]
      names:
        parameters: {self: 0, plural: 1}
        restrictions:
          required: [self]
      playbook: &id004
        parameters: {self: 0, namespace: 1, name: 2}
        restrictions:
          required: [self, namespace, name]
      incident: *id004
      playbooks: *id003
      open_incidents:
        parameters: {self: 0, namespace: 1, newest: 2}
        restrictions:
          required: [self, namespace]
      who: *id001
      may_sign:
        parameters: {self: 0, tiers: 1}
        restrictions:
          required: [self, tiers]
      may_break_glass:
        parameters: {self: 0, tier: 1}
        restrictions:
          required: [self, tier]
    restrictions:
      required: [connection, default]
  ClientError:
    parameters: {problem: 0, hint: by name}
  Decision:
    members:
      field_value: {}
      APPROVE: {}
      DENY: {}
      BREAK_GLASS: {}
  Goal:
    members:
      PLANNED: {}
      APPROVED: {}
      EXECUTED: {}
      END: {}
      HEALTHY: {}
  NotFoundError:
    parameters: {problem: 0, hint: by name}
  Person:
    parameters: {name: 0, groups: 1}
    members:
      groups_to_sign_with: {}
      has_too_many_groups: {}
      within:
        parameters: {self: 0, wanted: 1}
        restrictions:
          required: [self, wanted]
    restrictions:
      required: [name, groups]
  UnreachableError:
    parameters: {problem: 0, hint: by name}
  WaitTimeoutError:
    parameters: {problem: 0, hint: by name}
  cancel:
    parameters: {client: 0, name: 1, comment: 2, roll_back: by name, keep: by name, shown: by name}
    restrictions:
      required: [client, name]
  connect:
    parameters: {kubeconfig: 0, context: 1, namespace: 2, user: by name, groups: by name}
  digest_to_sign:
    parameters: {request: 0, person: 1, expected: 2, decision: 3}
    restrictions:
      required: [request, person, expected]
  propose:
    parameters: {client: 0, body: 1}
    restrictions:
      required: [client, body]
  read:
    parameters: {item: 0}
    restrictions:
      required: [item]
  sign:
    parameters: {client: 0, request: 1, person: 2, decision: 3, digest: 4, comment: 5}
    restrictions:
      required: [client, request, person, decision, digest, comment]
  split_steps:
    parameters: {text: 0}
    restrictions:
      required: [text]
  undo:
    parameters: {client: 0, request: 1, reason: 2, name: 3}
    restrictions:
      required: [client, request, reason]
  wait:
    parameters: {client: 0, request: 1, goal: 2, seconds: 3, show: 4, until_trouble: by name, until: by name, is_patient: by
        name}
    restrictions:
      required: [client, request, goal, seconds]
  withdraw:
    parameters: {client: 0, name: 1}
    restrictions:
      required: [client, name]
