type: object
always: [id, step, status, phase, message, actionTitle, description, links, approvalId, request, requestNamespace, namespace,
  namespaces, operationType, target, signers, requiredSignatures, affectedPods, estimatedDowntime, relatedServices, dataImpact,
  durationMs, error, riskLevel, proposer, incident, automatic, breakGlass, plan, createdAt, expiresAt, time, health, changeState,
  view]
fields:
  id: {type: string}
  step: {type: string, choices: signature-wanted decided executed stale expiring-soon}
  status: {type: string or null, choices: SUCCESS FAILED DRY_RUN_BLOCKED}
  phase: {type: string, choices: Pending Approved Executing Succeeded Failed Denied Expired Cancelled}
  message: {type: string}
  actionTitle: {type: string}
  description: {type: string}
  links:
    type: array
    items:
      type: object
      always: [name, url]
      fields:
        name: {type: string}
        url: {type: string}
  url: {type: string or null}
  cluster: {type: string or null}
  approvalId: {type: string}
  request: {type: string}
  requestNamespace: {type: string}
  namespace: {type: string}
  namespaces:
    type: array
    items: {type: string}
  operationType: {type: string}
  target: {type: string}
  signers:
    type: array
    items:
      type: object
      always: [name]
      fields:
        name: {type: string}
        comment: {type: string or null}
  requiredSignatures: {type: integer}
  affectedPods: {type: integer}
  estimatedDowntime: {type: string}
  relatedServices:
    type: array
    items: {type: string}
  dataImpact: {type: string}
  durationMs: {type: integer}
  error: {type: string or null}
  riskLevel: {type: string}
  proposer: {type: string}
  author: {type: string or null}
  incident: {type: string or null}
  automatic: {type: boolean}
  breakGlass: {type: boolean}
  ownRequest: {type: boolean}
  reviewOverdue: {type: boolean}
  plan: {type: string or null}
  createdAt: {type: string}
  expiresAt: {type: string or null}
  time: {type: string}
  health: {type: string or null}
  changeState: {type: string}
  view:
    type: object
    always: [title, effect, checked, states, warnings, marks, unknown, riskReasons, impact, services, canUndo, undo, missing,
      diff, diffLinesOmitted, steps, checks, sections]
    fields:
      title: {type: string}
      effect: {type: string}
      checked: {type: string}
      states:
        type: array
        items: {type: string}
      warnings:
        type: array
        items: {type: string}
      marks:
        type: array
        items:
          type: object
          always: [field, message]
          fields:
            field: {type: string}
            message: {type: string}
      unknown:
        type: array
        items: {type: string}
      riskReasons:
        type: array
        items: {type: string}
      impact:
        type: array
        items:
          type: object
          always: [workload, pods, note]
          fields:
            workload: {type: string}
            pods: {type: integer or null}
            note: {type: string}
      services:
        type: array
        items: {type: string}
      canUndo: {type: boolean or null}
      undo: {type: string}
      missing:
        type: array
        items: {type: string}
      diff:
        type: array
        items: {type: string}
      diffLinesOmitted: {type: integer}
      steps:
        type: array
        items:
          type: object
          always: [number, title, target, hasRollback, state, applied, errors]
          fields:
            number: {type: integer}
            title: {type: string}
            target: {type: string}
            hasRollback: {type: boolean}
            state: {type: string or null, choices: Waiting NotRun Running Verifying Unverified Succeeded Failed RollingBack
                RolledBack RollbackFailed Undone}
            applied: {type: boolean or null}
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
        type: array
        items:
          type: object
          always: [title, lines]
          fields:
            title: {type: string}
            lines:
              type: array
              items: {type: string}
