# Generated from manifests/ by `make generate`; do not edit.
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
