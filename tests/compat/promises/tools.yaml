propose_action:
  takes:
    type: object
    fields:
      action: {type: string or object or array}
      reason: {type: string}
      links: &id004
        type: array
        items:
          type: object
          fields:
            name:
              type: string
              restrictions: {maxLength: 63}
            url:
              type: string
              restrictions: {maxLength: 1024, pattern: '^https?://[-.:\[\]A-Za-z0-9]+([/?#][!#-;=?-\[\]^_a-~]*)?$'}
          restrictions:
            required: [name, url]
      incident: {type: string}
      confidence:
        type: number or null
        restrictions: {minimum: 0, maximum: 1}
      namespace: {type: string}
      rollback_on_failure: {type: boolean or null}
      observe_seconds: &id005
        type: integer or null
        restrictions: {minimum: 0, maximum: 3600}
      verify_timeout_seconds: &id006
        type: integer or null
        restrictions: {minimum: 1, maximum: 86400}
      hold_minutes: &id007
        type: integer or null
        restrictions: {minimum: 1, maximum: 10080}
      not_passwords:
        type: array
        items: {type: string}
      dry_run: {type: boolean}
      brief: {type: boolean}
    restrictions:
      required: [action, reason]
  answers: &id008
    type: object
    always: [name, phase, finished, changeState, message, createdAt, reason]
    fields:
      name: {type: string}
      cluster: {type: string}
      phase: &id009 {type: string, choices: Pending Approved Executing Succeeded Failed Denied Expired Cancelled}
      finished: {type: boolean}
      health: {type: string or null}
      changeState: {type: string}
      state: {type: string}
      outcome: {type: string}
      action: {type: string}
      message: {type: string}
      requestedBy: {type: string}
      createdAt: {type: string}
      note: {type: string}
      trouble: {type: string}
      helped:
        type: object or null
        always: [answer, message]
        fields:
          answer: {type: string, choices: Pending Yes No Unknown}
          message: {type: string}
      review: {type: string}
      risk: &id010 {type: string or null, choices: low medium high critical}
      plan:
        type: object or null
        always: [summary]
        fields:
          summary: {type: string}
          netChange:
            type: array
            items: {type: string}
          effect: {type: string}
          undo: {type: string}
          state:
            type: array
            items: {type: string}
          changes: &id001
            type: array
            items:
              type: object
              always: [field]
              fields:
                field: {type: string}
                before: {type: string or null}
                after: {type: string or null}
          moreChanges: {type: integer or null}
          affected:
            type: array
            items: {type: string}
          warnings:
            type: array
            items: {type: string}
          marks:
            type: array
            items: {type: string}
          unknown:
            type: array
            items: {type: string}
          riskReasons:
            type: array
            items: {type: string}
          steps:
            type: array
            items:
              type: object
              always: [number, title, target, hasRollback]
              fields:
                number: {type: integer}
                title: {type: string}
                target: {type: string}
                changes: *id001
                moreChanges: {type: integer or null}
                hasRollback: {type: boolean}
                state: {type: string or null, choices: Waiting NotRun Running Verifying Unverified Succeeded Failed RollingBack
                    RolledBack RollbackFailed Undone}
                status: {type: string}
                errors:
                  type: array
                  items: {type: string}
          checks:
            type: array
            items:
              type: object
              always: [name, query, initialDelaySeconds, durationSeconds, intervalSeconds]
              fields:
                name: {type: string}
                target: {type: string or null}
                query: {type: string}
                atLeast: {type: number or null}
                atMost: {type: number or null}
                initialDelaySeconds: {type: integer}
                durationSeconds: {type: integer}
                intervalSeconds: {type: integer}
                progress:
                  type: object or null
                  always: [state]
                  fields:
                    state: {type: string, choices: Running Passed Failed Unknown}
                    passed: {type: integer or null}
                    missing: {type: integer or null}
                    improved: {type: integer or null}
                    failedBefore: {type: integer or null}
                    worse: {type: integer or null}
                    worseSeries:
                      type: object or null
                      additionalProperties: {type: integer}
                    baseline: {type: string or null}
                    noBaseline: {type: boolean or null}
                    value: {type: string or null}
                    measuredAt: {type: string or null}
                    lowest: {type: string or null}
                    highest: {type: string or null}
                    problem: {type: string or null}
          sections:
            type: object
            additionalProperties:
              type: array
              items: {type: string}
      inGit:
        type: array
        items:
          type: object
          always: [origin, changes]
          fields:
            origin:
              type: object
              always: [target, owners]
              fields:
                target: {type: string}
                owners:
                  type: array
                  items:
                    type: object
                    always: [name]
                    fields:
                      name: {type: string}
                      sources:
                        type: array
                        items:
                          type: object
                          fields:
                            repository: {type: string}
                            path: {type: string}
                            chart: {type: string}
                            revision: {type: string}
                            resolvedRevision: {type: string}
                            ref: {type: string}
                            valuesFiles:
                              type: array
                              items: {type: string}
                      overrides:
                        type: array
                        items: {type: string}
                      unread: {type: string}
            changes: *id001
      missing:
        type: array
        items: {type: string}
      tellTheHuman: {type: string}
      reason: &id002
        type: object
        always: [writtenBy]
        fields: &id003
          writtenBy: {type: string}
          text: {type: string}
      comments:
        type: array
        items: *id002
      output:
        type: object or null
        always: [writtenBy]
        fields: *id003
      exitCode: {type: integer or null}
propose_playbook:
  takes:
    type: object
    fields:
      playbook: {type: string}
      incident: {type: string}
      reason: {type: string}
      step:
        type: integer or null
        restrictions: {minimum: 1}
      namespace: {type: string}
      links: *id004
      rollback_on_failure: {type: boolean or null}
      observe_seconds: *id005
      verify_timeout_seconds: *id006
      hold_minutes: *id007
      brief: {type: boolean}
    restrictions:
      required: [playbook, incident, reason]
  answers: *id008
undo_request:
  takes:
    type: object
    fields:
      name: {type: string}
      reason: {type: string}
      links: *id004
      brief: {type: boolean}
    restrictions:
      required: [name, reason]
  answers: *id008
wait_for_request:
  takes:
    type: object
    fields:
      name: {type: string}
      seconds:
        type: integer
        default: 50
        restrictions: {minimum: 1, maximum: 600}
      until:
        type: string
        default: finished
        choices: [finished, helped, trouble]
      brief: {type: boolean}
    restrictions:
      required: [name]
  answers: *id008
show_request:
  takes:
    type: object
    fields:
      name: {type: string}
      brief: {type: boolean}
    restrictions:
      required: [name]
  answers: *id008
explain_request:
  takes:
    type: object
    fields:
      name: {type: string}
    restrictions:
      required: [name]
  answers:
    type: object
    always: [request, phase, nextStep, message]
    fields:
      request: {type: string}
      phase: *id009
      nextStep: {type: string}
      message: {type: string}
      policies:
        type: array
        items:
          type: object
          always: [name, digest]
          fields:
            name: {type: string}
            digest: {type: string}
            problem: {type: string or null}
      risk: *id010
      signed: {type: string or null}
      signers:
        type: array
        items: {type: string}
      met:
        type: array
        items: {type: string}
      missing:
        type: array
        items:
          type: object
          always: [count, what]
          fields:
            count: {type: integer}
            what: {type: string}
            policy: {type: string or null}
            users:
              type: array
              items: {type: string}
            groups:
              type: array
              items: {type: string}
            comment: {type: boolean or null}
      approvers:
        type: object or null
        fields:
          groups:
            type: array
            items: {type: string}
          users:
            type: array
            items: {type: string}
          withoutRight:
            type: array
            items: {type: string}
          names: {type: string}
      ignored:
        type: array
        items:
          type: object
          always: [signer, why]
          fields:
            signer: {type: string}
            why: {type: string}
      obstructions:
        type: array
        items:
          type: object
          always: [reason, message]
          fields:
            reason: {type: string}
            message: {type: string}
            until: {type: string or null}
      rights:
        type: object or null
        always: [subresource, namespace]
        fields:
          verb: {type: string, default: approve}
          resource: {type: string, default: approvalrequests}
          subresource: {type: string, choices: low medium high critical}
          namespace: {type: string}
      commentDemanded: {type: boolean}
      signaturesNeed:
        type: array
        items: {type: string}
      notAutomatic:
        type: array
        items: {type: string}
      breakGlassGroups:
        type: array
        items: {type: string}
      safeguards:
        type: array
        items: {type: string}
      expiresAt: {type: string or null}
      freezeStarts: {type: string or null}
      nextChange: {type: string or null}
      unseen:
        type: array
        items: {type: string}
list_requests:
  takes:
    type: object
    fields:
      finished: {type: boolean}
      namespace: {type: string}
      text: {type: string}
  answers:
    type: object
    always: [result]
    fields:
      result:
        type: array
        items:
          type: object
          always: [name, phase, finished, changeState, message, createdAt]
          fields:
            name: {type: string}
            cluster: {type: string}
            phase: *id009
            finished: {type: boolean}
            health: {type: string or null}
            changeState: {type: string}
            state: {type: string}
            outcome: {type: string}
            action: {type: string}
            message: {type: string}
            requestedBy: {type: string}
            createdAt: {type: string}
            omitted: {type: string}
cancel_request:
  takes:
    type: object
    fields:
      name: {type: string}
      roll_back: {type: boolean}
      brief: {type: boolean}
    restrictions:
      required: [name]
  answers: *id008
list_operations:
  takes:
    type: object
    fields:
      namespace: {type: string}
  answers:
    type: object
    always: [message]
    fields:
      operations:
        type: array or null
        items: {type: string}
      required:
        type: array or null
        items:
          type: object
          always: [policy]
          fields:
            policy: {type: string}
            reason: {type: boolean or null}
            links:
              type: array
              items:
                type: object
                always: [name, urlPrefix]
                fields:
                  name: {type: string}
                  urlPrefix: {type: string}
            onlyIf: {type: object or null}
      approvedCommands:
        type: array
        items:
          type: object
          always: [policy, commands]
          fields:
            policy: {type: string}
            commands:
              type: array
              items: {type: string}
            onlyIf: {type: object or null}
      message: {type: string}
search_knowledge:
  takes:
    type: object
    fields:
      text: {type: string}
    restrictions:
      required: [text]
  answers:
    type: object
    always: [result]
    fields:
      result:
        type: array
        items:
          type: object
          always: [request, createdAt, content]
          fields:
            request: {type: string}
            createdAt: {type: string}
            content: *id002
list_incidents:
  takes:
    type: object
    fields:
      namespace: {type: string}
      text: {type: string}
  answers:
    type: object
    always: [result]
    fields:
      result:
        type: array
        items:
          type: object
          always: [name, createdAt, report]
          fields:
            name: {type: string}
            createdAt: {type: string}
            report: *id002
list_playbooks:
  takes:
    type: object
    fields:
      incident: {type: string}
      namespace: {type: string}
      text: {type: string}
  answers:
    type: object
    always: [result]
    fields:
      result:
        type: array
        items:
          type: object
          always: [name, state, executions, successes, content]
          fields:
            name: {type: string}
            state: {type: string, choices: Draft Approved Retired}
            executions: {type: integer}
            successes: {type: integer}
            content: *id002
