# Who may propose, approve and cancel, and as which service account. The operator trusts spec.signatures, and
# only these rules protect them.
#
# The CRD's own rules ensure that nothing else in the spec changes, and nothing at all after the decision.
#
# The operator is no exception. Writes that do not change signatures, cancelled or requestedBy (labels,
# finalizers, garbage collection) pass for anyone whom RBAC allows to make them.
#
# These RBAC verbs allow exceptions: `request-as` (propose for others) and `sign-as` (record signatures of
# others), both meant for a GitOps controller, and `use` on a service account (have actions run as it).
# `relay` on a risk level allows the chat relay to record entries that are marked with chatLink.
# `break-glass-own` on a risk level allows a requester's own break-glass approval, and nothing else.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: countersign-signatures
  labels:
    app.kubernetes.io/component: admission
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups: [countersign.dev]
      apiVersions: [v1alpha1]
      operations: [CREATE, UPDATE]
      resources: [approvalrequests]
      scope: Namespaced
  variables:
  - name: caller
    expression: request.userInfo.username
  - name: callerGroups
    expression: "has(request.userInfo.groups) ? request.userInfo.groups : []"
  - name: requester
    expression: "has(object.spec.requestedBy) ? object.spec.requestedBy : ''"
  # The account that created it; with request-as it differs from requestedBy.
  - name: submitter
    expression: "has(object.spec.submittedBy) ? object.spec.submittedBy : dyn(variables).requester"
  - name: account
    expression: >-
      has(object.spec.serviceAccountName) ? object.spec.serviceAccountName : 'countersign-executor'
  # Only the stored status counts, not one that is sent along with the spec.
  - name: planned
    expression: >-
      oldObject != null && has(oldObject.status) && has(oldObject.status.riskLevel)
  # Requests without a plan count as critical.
  - name: risk
    expression: "dyn(variables).planned ? oldObject.status.riskLevel : 'critical'"
  - name: digest
    expression: >-
      oldObject != null && has(oldObject.status) && has(oldObject.status.plan)
      ? oldObject.status.plan.digest : ''
  - name: before
    expression: >-
      oldObject != null && has(oldObject.spec.signatures) ? oldObject.spec.signatures : []
  - name: after
    expression: "has(object.spec.signatures) ? object.spec.signatures : []"
  # A changed entry is in both lists: the new and the old version.
  - name: written
    expression: >-
      dyn(variables).after.filter(s, !dyn(variables).before.exists(b, b.signer == s.signer && b == s))
  - name: lost
    expression: >-
      dyn(variables).before.filter(s, !dyn(variables).after.exists(a, a.signer == s.signer && a == s))
  # Signatures that approvers wrote themselves, including removed entries recorded in the caller's name.
  - name: signsOrWithdraws
    expression: >-
      dyn(variables).written.exists(s, s.signer == dyn(variables).caller && !has(s.recordedBy)) ||
      dyn(variables).lost.exists(s, s.signer == dyn(variables).caller &&
      (!has(s.recordedBy) || s.recordedBy != dyn(variables).caller))
  # Entries that the caller records, or recorded before, for others.
  - name: records
    expression: >-
      (dyn(variables).written + dyn(variables).lost).exists(s,
      has(s.recordedBy) && s.recordedBy == dyn(variables).caller && !has(s.chatLink))
  # The same for entries from chat, which the operator checks further.
  - name: relays
    expression: >-
      (dyn(variables).written + dyn(variables).lost).exists(s,
      has(s.recordedBy) && s.recordedBy == dyn(variables).caller && has(s.chatLink))
  # Approvers to name in messages: those whose approvals counted or are missing.
  - name: whoCan
    expression: >-
      oldObject == null || !has(oldObject.status) ? '' :
      has(oldObject.status.approval) && has(oldObject.status.approval.signers)
      ? oldObject.status.approval.signers.join(', ') :
      has(oldObject.status.approvers) && has(oldObject.status.approvers.names)
      ? oldObject.status.approvers.names : ''
  - name: cancels
    expression: >-
      has(object.spec.cancelled) && object.spec.cancelled &&
      !(oldObject != null && has(oldObject.spec.cancelled) && oldObject.spec.cancelled)
  # Who cancelled it, and why.
  - name: cancellation
    expression: >-
      [has(object.spec.cancelledBy) ? object.spec.cancelledBy : '',
      has(object.spec.cancelComment) ? object.spec.cancelComment : '']
  - name: cancellationBefore
    expression: >-
      [oldObject != null && has(oldObject.spec.cancelledBy) ? oldObject.spec.cancelledBy : '',
      oldObject != null && has(oldObject.spec.cancelComment) ? oldObject.spec.cancelComment : '']
  - name: rollsBack
    expression: has(object.spec.rollBack) && object.spec.rollBack
  - name: rolledBackBefore
    expression: oldObject != null && has(oldObject.spec.rollBack) && oldObject.spec.rollBack
  - name: owners
    expression: >-
      has(object.metadata.ownerReferences) ? object.metadata.ownerReferences : []
  - name: ownersBefore
    expression: >-
      oldObject != null && has(oldObject.metadata.ownerReferences)
      ? oldObject.metadata.ownerReferences : []
  # Unchanged entries of others, as the keys that managedFields use for them.
  - name: leftAlone
    expression: >-
      dyn(variables).before.filter(b, b.signer != dyn(variables).caller &&
      !(has(b.recordedBy) && b.recordedBy == dyn(variables).caller) &&
      dyn(variables).after.exists(a, a.signer == b.signer && a == b))
      .map(b, 'k:{"signer":"' + b.signer + '"}')
  - name: appliers
    expression: >-
      oldObject != null && has(oldObject.metadata.managedFields)
      ? oldObject.metadata.managedFields.filter(m, m.operation == 'Apply' && has(m.fieldsV1) &&
      'f:spec' in m.fieldsV1 && 'f:signatures' in m.fieldsV1['f:spec']) : []
  - name: appliersAfter
    expression: >-
      has(object.metadata.managedFields)
      ? object.metadata.managedFields.filter(m, m.operation == 'Apply' && has(m.fieldsV1) &&
      'f:spec' in m.fieldsV1 && 'f:signatures' in m.fieldsV1['f:spec']) : []
  # Whether the old and the new object show that a program would create the request again, as is_managed in
  # client/records/retention.py decides it.
  - name: managed
    expression: >-
      [oldObject, object].map(o, has(o.metadata.annotations) &&
      ('meta.helm.sh/release-name' in o.metadata.annotations || !has(o.metadata.generateName) &&
      'kubectl.kubernetes.io/last-applied-configuration' in o.metadata.annotations) ||
      has(o.metadata.managedFields) && o.metadata.managedFields.exists(m,
      has(m.fieldsV1) && 'f:spec' in m.fieldsV1 &&
      ['f:action', 'f:operation', 'f:steps'].exists(f, f in m.fieldsV1['f:spec']) &&
      (m.operation == 'Apply' || !has(o.metadata.generateName) && has(m.manager) &&
      m.manager in ['argocd-controller', 'helm', 'helm-controller', 'kustomize-controller'])))
  # A break-glass approval.
  - name: breaksGlass
    expression: "dyn(variables).written.exists(s, has(s.breakGlass) && s.breakGlass)"
  # The caller has created the request in their own name, and writes only their own break-glass approval.
  - name: approvesOwn
    expression: >-
      dyn(variables).caller == dyn(variables).requester && !has(object.spec.submittedBy) &&
      dyn(variables).written.size() == 1 && dyn(variables).written.all(s, s.signer == dyn(variables).caller &&
      has(s.breakGlass) && s.breakGlass && s.decision == 'Approve' && !has(s.recordedBy))
  # RBAC checks, each made at most once and only if needed: one takes a third of the cost limit of an
  # expression.
  - name: mayApprove
    expression: >-
      authorizer.group('countersign.dev').resource('approvalrequests').subresource(dyn(variables).risk)
      .namespace(object.metadata.namespace).name(object.metadata.name).check('approve').allowed()
  # Any approver in the namespace may stop a running request, because stopping is safer than continuing.
  - name: runs
    expression: >-
      oldObject != null && has(oldObject.status) && has(oldObject.status.phase) &&
      oldObject.status.phase in ['Approved', 'Executing']
  # After a plain cancellation, a user can still ask for the rollback, or keep the changes. Keeping is final.
  - name: decidesLater
    expression: >-
      dyn(variables).runs && oldObject.spec.?cancelled.orValue(false) && !oldObject.spec.?keep.orValue(false) &&
      (object.spec.?keep.orValue(false) || dyn(variables).rollsBack && !dyn(variables).rolledBackBefore)
  - name: mayApproveLow
    expression: >-
      authorizer.group('countersign.dev').resource('approvalrequests').subresource('low')
      .namespace(object.metadata.namespace).name(object.metadata.name).check('approve').allowed()
  - name: mayApproveMedium
    expression: >-
      authorizer.group('countersign.dev').resource('approvalrequests').subresource('medium')
      .namespace(object.metadata.namespace).name(object.metadata.name).check('approve').allowed()
  - name: mayApproveHigh
    expression: >-
      authorizer.group('countersign.dev').resource('approvalrequests').subresource('high')
      .namespace(object.metadata.namespace).name(object.metadata.name).check('approve').allowed()
  - name: mayApproveCritical
    expression: >-
      authorizer.group('countersign.dev').resource('approvalrequests').subresource('critical')
      .namespace(object.metadata.namespace).name(object.metadata.name).check('approve').allowed()
  - name: mayRequestAs
    expression: >-
      authorizer.group('countersign.dev').resource('approvalrequests')
      .namespace(object.metadata.namespace).name(object.metadata.name).check('request-as').allowed()
  - name: maySignAs
    expression: >-
      authorizer.group('countersign.dev').resource('approvalrequests')
      .namespace(object.metadata.namespace).name(object.metadata.name).check('sign-as').allowed()
  - name: hasAllVerbs
    expression: >-
      authorizer.group('countersign.dev').resource('approvalrequests')
      .namespace(object.metadata.namespace).name(object.metadata.name).check('*').allowed()
  - name: mayRelay
    expression: >-
      authorizer.group('countersign.dev').resource('approvalrequests').subresource(dyn(variables).risk)
      .namespace(object.metadata.namespace).name(object.metadata.name).check('relay').allowed()
  - name: mayUse
    expression: >-
      authorizer.group('').resource('serviceaccounts').namespace(object.metadata.namespace)
      .name(dyn(variables).account).check('use').allowed()
  # The operator has `operate` and `delete`, which together must not allow what they allow an administrator.
  - name: isOperator
    expression: >-
      request.userInfo.username.startsWith('system:serviceaccount:') &&
      authorizer.group('countersign.dev').resource('approvalrequests').subresource('status')
      .namespace(object.metadata.namespace).name(object.metadata.name).check('operate').allowed() &&
      !authorizer.group('countersign.dev').resource('approvalrequests')
      .namespace(object.metadata.namespace).name(object.metadata.name).check('*').allowed()
  - name: hasDeleteVerb
    expression: >-
      authorizer.group('countersign.dev').resource('approvalrequests')
      .namespace(object.metadata.namespace).name(object.metadata.name).check('delete').allowed()
  - name: mayDelete
    expression: dyn(variables).hasDeleteVerb && !dyn(variables).isOperator
  - name: mayBreakGlass
    expression: >-
      authorizer.group('countersign.dev').resource('approvalrequests').subresource(dyn(variables).risk)
      .namespace(object.metadata.namespace).name(object.metadata.name).check('break-glass').allowed()
  # The verb must be named: a role with all verbs also has the verb `*`.
  - name: mayApproveOwn
    expression: >-
      authorizer.group('countersign.dev').resource('approvalrequests').subresource(dyn(variables).risk)
      .namespace(object.metadata.namespace).name(object.metadata.name).check('break-glass-own').allowed() &&
      !authorizer.group('countersign.dev').resource('approvalrequests').subresource(dyn(variables).risk)
      .namespace(object.metadata.namespace).name(object.metadata.name).check('*').allowed()
  validations:

  # Who proposes.
  - expression: oldObject != null || dyn(variables).requester != ''
    # Only where countersign-defaults is not installed. The clients look for the first sentence.
    messageExpression: >-
      'spec.requestedBy is empty. Set it to your user name: "requestedBy: ' + dyn(variables).caller + '".'
  - expression: >-
      oldObject != null || dyn(variables).requester == dyn(variables).caller || dyn(variables).mayRequestAs
    reason: Forbidden
    messageExpression: >-
      'spec.requestedBy is ' + dyn(variables).requester + ', and you are ' + dyn(variables).caller +
      '. Set it to your own user name. Proposing for another user requires the request-as verb on approvalrequests.'
  - expression: oldObject != null || dyn(variables).submitter == dyn(variables).caller
    reason: Forbidden
    messageExpression: >-
      'spec.submittedBy says who created a request for ' + dyn(variables).requester + ', so here it can only be '
      + dyn(variables).caller + '. Set it to that name.'
  # The operator judges an undo by these groups. No policy approves a request with submittedBy, so a copy from
  # a backup can keep the groups of its original.
  - expression: >-
      oldObject != null || !has(object.spec.requesterGroups) || has(object.spec.submittedBy) ||
      object.spec.requesterGroups.all(g, g in dyn(variables).callerGroups)
    reason: Forbidden
    messageExpression: >-
      'You are not in ' + object.spec.requesterGroups.filter(g, !(g in dyn(variables).callerGroups))[0] +
      '. In spec.requesterGroups, list only groups that kubectl auth whoami shows.'
  # Requesters may not choose a more powerful account.
  - expression: >-
      oldObject != null || dyn(variables).account == 'countersign-executor' || dyn(variables).mayUse
    reason: Forbidden
    messageExpression: >-
      'Running an action as service account ' + dyn(variables).account + ' requires the use verb on it. User "'
      + dyn(variables).caller + '" cannot use resource "serviceaccounts" in API group "" in the namespace "'
      + object.metadata.namespace + '". Omit spec.serviceAccountName to use countersign-executor.'

  # Whose entries change.
  - expression: >-
      dyn(variables).lost.all(s, s.signer == dyn(variables).caller ||
      has(s.recordedBy) && s.recordedBy == dyn(variables).caller)
    reason: Forbidden
    messageExpression: >-
      'This would change or remove the signature of ' + dyn(variables).lost.filter(s,
      s.signer != dyn(variables).caller && !(has(s.recordedBy) && s.recordedBy == dyn(variables).caller))
      .map(s, s.signer).join(', ') + ', and you are ' + dyn(variables).caller +
      '. Send only your own entry: use kubectl apply --server-side with your own --field-manager '
      + '(in Argo CD: ServerSideApply=true).'
  - expression: dyn(variables).written.all(s, has(s.recordedBy) || s.signer == dyn(variables).caller)
    reason: Forbidden
    messageExpression: >-
      'You are ' + dyn(variables).caller + ' and cannot approve or deny for ' + dyn(variables).written.filter(s,
      !has(s.recordedBy) && s.signer != dyn(variables).caller).map(s, s.signer).join(', ') +
      '. Approvers add their own entries. An account with the sign-as verb on approvalrequests can record '
      + 'entries for them by setting recordedBy to its own name.'
  - expression: >-
      dyn(variables).written.all(s, !has(s.recordedBy) || s.recordedBy == dyn(variables).caller)
    reason: Forbidden
    messageExpression: >-
      'recordedBy is the account that records an entry for an approver, so it must be ' +
      dyn(variables).caller + '. Omit it in your own entry.'
  - expression: "!dyn(variables).records || dyn(variables).maySignAs"
    reason: Forbidden
    messageExpression: >-
      'Recording approvals for other users requires the sign-as verb on approvalrequests, which ' +
      dyn(variables).caller + ' does not have. Omit recordedBy in your own entry.'
  # A default Argo CD or Flux has sign-as although no one has decided that.
  - expression: >-
      !dyn(variables).written.exists(s, has(s.recordedBy) && s.decision == 'Approve') ||
      namespaceObject.metadata.?labels[?'countersign.dev/git-approvals'].orValue('') == 'true' ||
      !dyn(variables).hasAllVerbs
    reason: Forbidden
    messageExpression: >-
      dyn(variables).caller + ' has all verbs, so it can record approvals only in a namespace that allows it. If a '
      + 'merge should count as an approval, run: kubectl countersign setup -n ' + object.metadata.namespace +
      ' --git-approvals. Otherwise, remove the entries with recordedBy, and approve directly.'
  - expression: dyn(variables).written.all(s, !has(s.chatLink) || has(s.recordedBy) && has(s.plan))
    message: An entry with chatLink requires recordedBy and plan. Omit chatLink in your own entry.
  - expression: "!dyn(variables).relays || dyn(variables).mayRelay"
    reason: Forbidden
    messageExpression: >-
      'Recording a decision from chat requires the relay verb on approvalrequests/' + dyn(variables).risk +
      ', which ' + dyn(variables).caller + ' does not have in namespace ' + object.metadata.namespace + '.'
  # Only an impersonated service account has no UID. The server impersonates agents (manifests/server/callers).
  # Argo CD can impersonate too, but it records signatures and has none of its own.
  - expression: >-
      !dyn(variables).signsOrWithdraws || has(request.userInfo.uid) ||
      !dyn(variables).caller.startsWith('system:serviceaccount:')
    reason: Forbidden
    messageExpression: >-
      'Service accounts can approve only with their own tokens, and ' + dyn(variables).caller +
      ' is being impersonated. Agents cannot approve: ask an approver.'

  # Contents of an entry.
  - expression: >-
      dyn(variables).written.all(s, has(s.recordedBy) || !has(s.groups) ||
      s.groups.all(g, g in dyn(variables).callerGroups))
    reason: Forbidden
    messageExpression: >-
      'You are not in ' + dyn(variables).written.filter(s, !has(s.recordedBy) && has(s.groups))
      .map(s, s.groups.filter(g, !(g in dyn(variables).callerGroups)).join(', ')).join(', ') +
      '. Omit groups, or list only groups that kubectl auth whoami shows.'
  - expression: >-
      dyn(variables).written.all(s, !has(s.plan) || s.plan == dyn(variables).digest)
    messageExpression: >-
      dyn(variables).digest == ''
      ? 'The request has no plan yet. Omit plan from your entry, or wait for status.plan.'
      : 'Your entry is for a different plan. The current plan is ' + dyn(variables).digest +
      '. Review status.plan, and then approve that plan.'

  # No one approves their own request, except with break-glass. The operator then checks the policies and the plan.
  - expression: >-
      !dyn(variables).approvesOwn || dyn(variables).risk != 'critical' &&
      !dyn(variables).caller.startsWith('system:serviceaccount:') && dyn(variables).mayApproveOwn
    reason: Forbidden
    messageExpression: >-
      dyn(variables).requester + ' proposed this request and cannot approve or deny it. Ask another approver. '
      + 'To break the glass for your own request, you need the role countersign-break-glass-own and a plan that is '
      + 'not critical. It does not work for service accounts, or for users with all verbs.'
  - expression: >-
      dyn(variables).approvesOwn || dyn(variables).written.all(s, s.signer != dyn(variables).requester)
    reason: Forbidden
    messageExpression: >-
      dyn(variables).requester + ' proposed this request and cannot approve or deny it. Ask another approver.'
  # Otherwise request-as would allow approving one's own proposal under an invented name.
  - expression: >-
      dyn(variables).approvesOwn || dyn(variables).written.all(s, s.signer != dyn(variables).submitter)
    reason: Forbidden
    messageExpression: >-
      dyn(variables).submitter + ' created this request for ' + dyn(variables).requester +
      ' and cannot approve or deny it. Ask another approver.'
  - expression: >-
      dyn(variables).approvesOwn || dyn(variables).written.size() == 0 ||
      dyn(variables).caller != dyn(variables).requester
    reason: Forbidden
    messageExpression: >-
      'You (' + dyn(variables).caller + ') proposed this request and cannot record approvals on it. '
      + 'Create the request with the name of its author in spec.requestedBy.'

  - expression: >-
      !has(object.spec.author) ||
      dyn(variables).written.all(s,
        s.signer.lowerAscii() != object.spec.author.lowerAscii() || s.decision == 'Deny')
    reason: Forbidden
    messageExpression: >-
      object.spec.author + ' is the author of this request and cannot approve it. Ask another approver.'

  # RBAC. The rules above decide what a requester can write, and they can always withdraw that.
  - expression: >-
      !dyn(variables).signsOrWithdraws || dyn(variables).caller == dyn(variables).requester ||
      dyn(variables).mayApprove
    reason: Forbidden
    messageExpression: >-
      dyn(variables).planned
      ? 'This request is ' + dyn(variables).risk + ' risk. User "' + dyn(variables).caller
      + '" cannot approve resource "approvalrequests/' + dyn(variables).risk + '" in API group "countersign.dev" '
      + 'in the namespace "' + object.metadata.namespace + '". To approve, deny or withdraw, ask for the role '
      + 'countersign-approver-' + dyn(variables).risk + '.'
      : 'This request has not been planned yet, so its risk is unknown. Wait for the plan (kubectl '
      + 'wait --for=condition=Planned). Approving earlier requires the approve verb on '
      + 'approvalrequests/critical.'
  - expression: >-
      dyn(variables).written.all(s, !has(s.breakGlass) || !s.breakGlass ||
      !has(s.recordedBy) && has(s.comment) && s.comment.trim() != '')
    message: >-
      breakGlass requires a comment with the reason, and cannot be combined with recordedBy.
  - expression: "!dyn(variables).breaksGlass || dyn(variables).approvesOwn || dyn(variables).mayBreakGlass"
    reason: Forbidden
    messageExpression: >-
      'A break-glass approval requires the break-glass verb. User "' + dyn(variables).caller
      + '" cannot break-glass resource "approvalrequests/' + dyn(variables).risk + '" in API group "countersign.dev" '
      + 'in the namespace "' + object.metadata.namespace + '". Omit breakGlass to give a regular approval.'
  - expression: >-
      !(dyn(variables).cancels || dyn(variables).decidesLater) ||
      dyn(variables).caller in [dyn(variables).requester, dyn(variables).submitter] ||
      dyn(variables).mayApprove || dyn(variables).runs && (dyn(variables).mayApproveLow ||
      dyn(variables).mayApproveMedium || dyn(variables).mayApproveHigh || dyn(variables).mayApproveCritical)
    reason: Forbidden
    messageExpression: >-
      'Only ' + dyn(variables).requester + ', who proposed this request, and ' + (dyn(variables).runs
      ? 'users who may approve requests in namespace ' + object.metadata.namespace + ' can stop it'
      : 'users who may approve ' + dyn(variables).risk + ' risk there can cancel it') +
      (dyn(variables).whoCan == '' ? '' : ': ' + dyn(variables).whoCan) + '.'
  - expression: >-
      dyn(variables).cancellation == dyn(variables).cancellationBefore || dyn(variables).decidesLater ||
      dyn(variables).cancels && dyn(variables).cancellation[0] in ['', string(dyn(variables).caller)]
    reason: Forbidden
    message: >-
      spec.cancelledBy and spec.cancelComment can be set only together with spec.cancelled, and cannot be changed.
      Omit spec.cancelledBy, or set it to your own user name.
  - expression: "!dyn(variables).decidesLater || dyn(variables).cancellation[0] == dyn(variables).caller"
    reason: Forbidden
    messageExpression: >-
      'The request is canceled already. To decide on its changes, add "cancelledBy: ' + dyn(variables).caller + '".'
  - expression: >-
      dyn(variables).rollsBack == dyn(variables).rolledBackBefore ||
      dyn(variables).cancels || dyn(variables).rollsBack && dyn(variables).decidesLater
    reason: Forbidden
    message: >-
      spec.rollBack can be set only with spec.cancelled, or after it while the request runs and is not kept. It
      cannot be changed.
  - expression: >-
      !dyn(variables).rollsBack || dyn(variables).rolledBackBefore || oldObject == null ||
      has(oldObject.status) && has(oldObject.status.plan) &&
      oldObject.status.plan.steps.exists(step, has(step.rollback) && step.rollback)
    reason: Forbidden
    message: The plan of this request has no rollback. Cancel it without spec.rollBack.

  # Metadata.
  # The garbage collector deletes objects without their owner, so setting an owner is like deleting.
  - expression: dyn(variables).owners == dyn(variables).ownersBefore || dyn(variables).mayDelete
    reason: Forbidden
    messageExpression: >-
      'A request is deleted together with its owners, so changing metadata.ownerReferences requires the '
      + 'delete verb on approvalrequests, which ' + dyn(variables).caller + ' does not have.'
  # Server-side apply removes a signature only if managedFields has its manager. Anyone who may label the
  # request could otherwise clear that.
  - expression: >-
      dyn(variables).leftAlone.all(key, dyn(variables).appliers.all(b,
      !(key in b.fieldsV1['f:spec']['f:signatures']) || dyn(variables).appliersAfter.exists(a,
      a.manager == b.manager && key in a.fieldsV1['f:spec']['f:signatures'])))
    reason: Forbidden
    messageExpression: >-
      'This would remove the field managers of other approvals from metadata.managedFields, so '
      + 'server-side apply could no longer withdraw them. Omit that field.'
  # The archive deletes old requests unless a program manages them. That program would create a deleted request
  # again, and it would run again. So hiding the program is like deleting.
  - expression: >-
      oldObject == null ||
      (has(object.metadata.generateName) ? object.metadata.generateName : '') ==
      (has(oldObject.metadata.generateName) ? oldObject.metadata.generateName : '') || dyn(variables).mayDelete
    reason: Forbidden
    message: metadata.generateName cannot be changed without the delete verb on approvalrequests.
  - expression: >-
      oldObject == null || !dyn(variables).managed[0] || dyn(variables).managed[1] || dyn(variables).mayDelete
    reason: Forbidden
    message: >-
      A program such as Argo CD, Flux, Helm or kubectl apply manages this request. Removing its annotation or
      its entry in metadata.managedFields requires the delete verb on approvalrequests. Leave both unchanged.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: countersign-signatures
  labels:
    app.kubernetes.io/component: admission
spec:
  policyName: countersign-signatures
  validationActions: [Deny]
