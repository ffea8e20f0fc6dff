countersign.client:
  Client: &id007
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
        parameters: {self: 0, namespace: 1, wanted: 2, phases: by name, newest: by name, order: by name}
        restrictions:
          required: [self, namespace]
      awaiting_users:
        parameters: {self: 0, namespace: 1, wanted: 2}
        restrictions:
          required: [self, namespace]
      pages:
        parameters: {self: 0, namespace: 1, fields: 2, narrowed: by name}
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
  Decision: &id015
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
  Person: &id006
    parameters: {name: 0, groups: 1}
    members:
      groups_to_sign_with: {}
    restrictions:
      required: [name, groups]
  UnreachableError:
    parameters: {problem: 0, hint: by name}
  WaitTimeoutError:
    parameters: {problem: 0, hint: by name}
  cancel: &id013
    parameters: {client: 0, name: 1, comment: 2, roll_back: by name, keep: by name}
    restrictions:
      required: [client, name]
  connect: &id008
    parameters: {kubeconfig: 0, context: 1, namespace: 2, user: by name, groups: by name}
  digest_to_sign: &id016
    parameters: {request: 0, person: 1, expected: 2, decision: 3}
    restrictions:
      required: [request, person, expected]
  propose: &id012
    parameters: {client: 0, body: 1}
    restrictions:
      required: [client, body]
  read: &id009
    parameters: {item: 0}
    restrictions:
      required: [item]
  sign: &id017
    parameters: {client: 0, request: 1, person: 2, decision: 3, digest: 4, comment: 5}
    restrictions:
      required: [client, request, person, decision, digest, comment]
  split_steps: &id005
    parameters: {text: 0}
    restrictions:
      required: [text]
  undo: &id014
    parameters: {client: 0, request: 1, reason: 2, name: 3}
    restrictions:
      required: [client, request, reason]
  wait: &id022
    parameters: {client: 0, request: 1, goal: 2, seconds: 3, show: 4, until_trouble: by name}
    restrictions:
      required: [client, request, goal, seconds]
  withdraw: &id020
    parameters: {client: 0, name: 1}
    restrictions:
      required: [client, name]
countersign.client.actions:
  from_text: *id005
  from_parts:
    parameters: {type_: 0, targets: 1, parameters: 2}
    restrictions:
      required: [type_, targets, parameters]
  from_json:
    parameters: {body: 0, hint: 1}
    restrictions:
      required: [body]
  from_file:
    parameters: {text: 0, force_conflicts: by name}
    restrictions:
      required: [text]
countersign.client.api:
  MANAGER: {}
  connection_options: {}
  Person: *id006
  Tier:
    parameters: {risk: 0, namespace: 1}
    restrictions:
      required: [risk, namespace]
  Client: *id007
  connect: *id008
  read: *id009
  read_or_none: *id009
  command_name: &id010
    parameters: {request: 0}
    restrictions:
      required: [request]
  gather:
    parameters: {calls: 0}
countersign.client.approvers:
  TARGET_DELETED: {}
  OwnSignature:
    parameters: {user: 0, objection: 1, breaks_glass: 2, may_cancel: 3, notice: 4, may_keep: 5, may_review: 6, why_not_alone: 7}
    members:
      breaks_glass: {}
      may_cancel: {}
      notice: {}
      may_keep: {}
      may_review: {}
      why_not_alone: {}
      approves_own: {}
      explanation: {}
      permissions:
        parameters: {self: 0, may_propose: by name}
        restrictions:
          required: [self]
    restrictions:
      required: [user, objection]
  own_signature:
    parameters: {client: 0, request: 1, break_glass_groups: 2, person: 3}
    restrictions:
      required: [client, request]
  to_sign:
    parameters: {client: 0, items: 1, person: 2}
    restrictions:
      required: [client, items, person]
  objection: &id019
    parameters: {request: 0, person: 1}
    restrictions:
      required: [request, person]
  is_target_deleted: &id011
    parameters: {client: 0, request: 1}
    restrictions:
      required: [client, request]
  tier_of: *id010
countersign.client.errors:
  ClientError:
    parameters: {problem: 0, hint: by name}
  NotFoundError:
    parameters: {problem: 0, hint: by name}
  UnreachableError:
    parameters: {problem: 0, hint: by name}
  WaitTimeoutError:
    parameters: {problem: 0, hint: by name}
  UnsuccessfulError:
    parameters: {problem: 0, hint: by name}
  from_api_error:
    parameters: {error: 0, server: 1}
    restrictions:
      required: [error, server]
  not_installed: &id021
    parameters: {error: 0}
    restrictions:
      required: [error]
countersign.client.knowledge:
  DATABASE: {}
  NAMESPACE: {}
  DEFAULT_NAMESPACE: {}
  knowledge_store:
    parameters: {connect: 0, namespace: 1}
    restrictions:
      required: [connect]
countersign.client.playbooks:
  Repair:
    parameters: {playbook: 0, incident: 1, step: 2, anyway: 3}
    members:
      step: {}
      anyway: {}
    restrictions:
      required: [playbook, incident]
  repair_body:
    parameters: {client: 0, repair: 1, spec: 2, name: 3}
    restrictions:
      required: [client, repair, spec]
  step_operation:
    parameters: {playbook: 0, number: 1}
    restrictions:
      required: [playbook, number]
  fits:
    parameters: {playbook: 0, incident: 1}
    restrictions:
      required: [playbook, incident]
  Links:
    parameters: {incident_name: 0, incident: 1, playbook_name: 2, playbook: 3, draft: 4}
    members:
      incident_name: {}
      incident: {}
      playbook_name: {}
      playbook: {}
      draft: {}
      trust:
        parameters: {self: 0, request: 1, now: 2}
        restrictions:
          required: [self, request, now]
  links_of: *id010
  read_links: *id011
countersign.client.policies:
  RequestExplanation:
    parameters: {explanation: 0, unseen: 1}
    restrictions:
      required: [explanation, unseen]
  explain_request:
    parameters: {client: 0, request: 1, now: 2, trust: 3}
    restrictions:
      required: [client, request, now]
  comment_required:
    parameters: {client: 0, request: 1, now: 2}
    restrictions:
      required: [client, request, now]
countersign.client.proposals:
  propose: *id012
  find_same: *id012
  request_body:
    parameters: {operation: 0, spec: 1, name: 2}
    restrictions:
      required: [operation, spec]
  name_prefix:
    parameters: {operation: 0}
    restrictions:
      required: [operation]
  without_empty:
    parameters: {values: 0}
    restrictions:
      required: [values]
  cancel: *id013
  undo: *id014
  undo_operations: *id010
countersign.client.signing:
  ALONE: {}
  Decision: *id015
  digest_to_sign: *id016
  sign: *id017
  signature_body: &id018
    parameters: {request: 0, person: 1, decision: 2, digest: 3, comment: 4}
    restrictions:
      required: [request, person, decision, digest, comment]
  field_manager:
    parameters: {person: 0}
    restrictions:
      required: [person]
  is_signed: *id018
  outdated: *id019
  signature_of:
    parameters: {request: 0, name: 1}
    restrictions:
      required: [request, name]
  withdraw: *id020
  withdrawal: *id019
  has_moved: *id021
countersign.client.times:
  age:
    parameters: {moment: 0, now: 1}
    restrictions:
      required: [moment, now]
  timestamp:
    parameters: {moment: 0}
    restrictions:
      required: [moment]
countersign.client.waiting:
  NO_STATUS: {}
  wait: *id022
  reaction:
    parameters: {client: 0, signed: 1}
    restrictions:
      required: [client, signed]
  counted:
    parameters: {request: 0, signed: 1}
    restrictions:
      required: [request, signed]
  has_reached:
    parameters: {request: 0, goal: 1}
    restrictions:
      required: [request, goal]
  versions: *id011
  changes:
    parameters: {client: 0, namespace: 1, version: 2}
    restrictions:
      required: [client, namespace, version]
  how_to_stop: *id010
