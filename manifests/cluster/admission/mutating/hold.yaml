# Generated from hold.yaml.j2 by `make generate`: read and change that file.
#
# Keeps approved values when Argo CD or Flux writes the previous ones again (docs/contributing/decisions/0021-holds.md).
#
# The annotation countersign.dev/hold has lines of two kinds, whose columns are separated by tabs:
#   field:    path, value in Git, approved value, deadline, UID of the request
#   partner:  path, path of the held fields that depend on it, UID of the request
# operations/holds writes them.
#
# If Argo CD applies client-side, the object also has a marker: an annotation that last-applied-configuration lists
# and Git does not have. Argo CD therefore sees a difference even when Git agrees, and its patch removes the marker.
# Each write of a request replaces the marker, so only a patch that was computed after that write can remove it.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: countersign-hold
  labels:
    app.kubernetes.io/component: admission
spec:
  failurePolicy: Ignore  # A broken hold must not block a release.
  reinvocationPolicy: Never
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchExpressions:
      - {key: countersign.dev/held, operator: Exists}
    resourceRules:
    - apiGroups: ['*']
      apiVersions: ['*']
      operations: [UPDATE]
      resources: ['*']
      scope: Namespaced
  matchConditions:
  - name: probe-or-sync-of-held-object
    expression: >-
      object.metadata.?labels[?'countersign.dev/held'].orValue('') == 'probe' && has(request.dryRun) && request.dryRun ||
      oldObject.metadata.?labels[?'countersign.dev/held'].orValue('') == oldObject.metadata.uid &&
      oldObject.metadata.?annotations[?'countersign.dev/hold'].hasValue() && has(request.options.fieldManager) &&
      request.options.fieldManager in ['argocd-controller', 'kustomize-controller', 'helm-controller']
  variables:
  - name: isDryRun
    expression: has(request.dryRun) && request.dryRun
  # The operator asks at planning whether this policy is in effect.
  - name: isProbe
    expression: variables.isDryRun && object.metadata.?labels[?'countersign.dev/held'].orValue('') == 'probe'

  # --- The marker ---
  - name: markers
    expression: >-
      [object, oldObject].map(o, o.metadata.?annotations.orValue({}).filter(k, k.startsWith('countersign.dev/hold-marker.')))
  # 0.3.0 and 0.4.0 used the annotation with the lines.
  - name: storedMarker
    expression: variables.markers[1][?0].orValue('countersign.dev/hold')
  - name: marker
    expression: >-
      size(variables.markers[1]) == 0 || false
      ? 'countersign.dev/hold-marker.' + '0' + oldObject.metadata.resourceVersion.find('[0-9]{1,40}') : variables.storedMarker
  - name: lastApplied
    expression: >-
      [object, oldObject].map(o, o.metadata.?annotations[?'kubectl.kubernetes.io/last-applied-configuration'].orValue(''))
  - name: unmarked
    expression: >-
      ['"' + variables.storedMarker + '":""'].map(member, variables.lastApplied.map(text,
      text.replace(member + ',', '').replace(',' + member, '').replace(member, '')))[0]
  # kubectl sorts the keys. Within a string, the quotation marks would be escaped.
  - name: annotationsStart
    expression: >-
      '"kind":"' + request.kind.kind + '","metadata":{"annotations":{'

  # --- The lines, and their values in the written [0] and in the stored [1] object ---
  - name: lines
    expression: oldObject.metadata.annotations['countersign.dev/hold'].split('\n').map(l, l.split('\t'))
  - name: fields
    expression: variables.lines.filter(f, size(f) == 5)
  - name: partners
    expression: variables.lines.filter(p, size(p) == 3)
  - name: indexes
    expression: lists.range(size(variables.fields))
  - name: values
    expression: >-
      [dyn(object), dyn(oldObject)].map(root, (variables.fields + variables.partners)
      .map(f, {'keys': dyn(f[0].split('/')), 'at': root, 'pointer': dyn('')})
      .map(s, size(s.keys) <= 0 || s.at == null ? s : type(s.at) == list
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
  # A map, or a list of objects, is written as its keys. What they contain has lines of its own.
  - name: texts
    expression: >-
      variables.values.map(side, variables.indexes.map(i, side[i].at).map(v, v == null ? 'none'
      : type(v) == string ? strings.quote(v)
      : type(v) == map ? '{' + v.map(k, strings.quote(k)).sort().join(',') + '}'
      : type(v) != list ? string(v)
      : v.all(e, type(e) == string) ? '[' + v.map(e, strings.quote(e)).join(',') + ']'
      : '{' + v.map(e, type(e) == map && 'name' in e ? strings.quote(string(e.name)) : '').sort().join(',') + '}'))
  # A lower and an upper bound are no obstacle to each other while they are in order.
  - name: changedPartners
    expression: >-
      lists.range(size(variables.partners)).filter(i, [variables.partners[i]].all(p,
      [variables.values[0][size(variables.fields) + i].at].all(partner,
      partner != variables.values[1][size(variables.fields) + i].at &&
      !(p[0].matches('/((requests|limits)/(cpu|memory|ephemeral-storage)|(min|max)Replica(s|Count))$') &&
      variables.indexes.exists(j, variables.fields[j][0] == p[1] && [variables.values[1][j].at].all(held,
      held == null || partner == null ||
      [held, partner].all(v, (type(v) == int || type(v) == string) && isQuantity(string(v))) &&
      quantity(string(partner)).compareTo(quantity(string(held))) != (p[0].matches('/(requests/|min)[^/]+$') ? 1 : -1)))))))
      .map(i, variables.partners[i])

  # --- What the sync means for each field ---
  # A line rests while a later one holds the present value of its field.
  - name: active
    expression: >-
      variables.indexes.filter(i, !variables.indexes.exists(j, j > i &&
      variables.fields[j][0] == variables.fields[i][0] && variables.fields[j][2] == variables.texts[1][j]))
  - name: reverted
    expression: variables.active.filter(i, variables.texts[0][i] != variables.fields[i][2])
  - name: setsValues
    expression: >-
      ['spec', 'data'].exists(k, dyn(object)[?k] != dyn(oldObject)[?k]) ||
      ['labels', 'annotations'].exists(m, m in dyn(object.metadata) &&
      dyn(object.metadata)[m].exists(k, dyn(object.metadata)[?m][?k] != dyn(oldObject.metadata)[?m][?k]))
  - name: applyTimes
    expression: >-
      object.metadata.managedFields.filter(e, e.manager == request.options.fieldManager && e.operation == 'Apply')
      .map(e, string(e.?time.orValue('')))
  - name: isClientSide
    expression: size(variables.applyTimes) == 0 || !(variables.lastApplied[0] in ['', variables.lastApplied[1]])
  # Whether the write has Git's value of every held field. A client-side patch has only those that differed when the
  # object was read. Flux also sends patches that are not from Git: those have an entry of their own in
  # managedFields, or tidy up the entries of others and set no values. Argo CD sends one when it switches to server-side
  # apply, which removes an entry.
  - name: showsGit
    expression: >-
      variables.isClientSide
      ? variables.unmarked[1] != variables.lastApplied[1] && !object.metadata.?annotations[?variables.storedMarker].hasValue()
      : !object.metadata.managedFields.exists(e, e.manager == request.options.fieldManager && e.operation != 'Apply' &&
      !(e in oldObject.metadata.managedFields) && string(e.?time.orValue('')) >= variables.applyTimes[0]) &&
      (variables.setsValues || size(variables.reverted) > 0 || request.options.fieldManager == 'argocd-controller' &&
      oldObject.metadata.managedFields.all(old,
      object.metadata.managedFields.exists(e, e.manager == old.manager && e.operation == old.operation)) ||
      [[dyn(object), dyn(oldObject)].map(o,
      o.metadata.managedFields.filter(e, e.manager != request.options.fieldManager || e.operation != 'Apply'))]
      .all(m, m[0] == m[1]))
  # A late client-side patch can bring back part of a map that a later step has removed, which is no new value from Git.
  - name: isLateSelfHeal
    expression: >-
      variables.isClientSide && !variables.showsGit && request.options.fieldManager == 'argocd-controller' &&
      variables.unmarked[0] != '' && variables.unmarked[0] == variables.unmarked[1]
  - name: persisted
    expression: "variables.showsGit ? variables.active.filter(i, !(i in variables.reverted)) : []"

  # --- The lines that end, by their indexes ---
  - name: edited
    expression: variables.active.filter(i, variables.texts[1][i] != variables.fields[i][2])
  # Git has a third value. 0.3.0 wrote any map as "present".
  - name: committed
    expression: >-
      variables.reverted.filter(i, variables.texts[0][i] != variables.fields[i][1] && !variables.isLateSelfHeal &&
      !(variables.fields[i][1] == 'present' && type(variables.values[0][i].at) == map))
  # The lines of a removed map end together, because a part of it may not be valid.
  - name: overwritten
    expression: >-
      [variables.edited + variables.committed].map(direct, [variables.fields.filter(m, m[2] == 'none' &&
      direct.exists(i, variables.fields[i][4] == m[4] && (variables.fields[i][0] + '/').startsWith(m[0] + '/')))]
      .map(maps, variables.indexes.filter(i, i in direct ||
      maps.exists(m, variables.fields[i][4] == m[4] && (variables.fields[i][0] + '/').startsWith(m[0] + '/'))))[0])[0]
  # CEL has no clock, but the API server has just put the time of this write into managedFields, unless it changes nothing.
  - name: expired
    expression: >-
      [object.metadata.managedFields.filter(e, e.manager == request.options.fieldManager && has(e.time))
      .map(e, timestamp(e.time))].map(times, variables.indexes.filter(i,
      size(times) == 0 ? size(variables.reverted) > 0 : times.exists(t, t >= timestamp(variables.fields[i][3]))))[0]
  - name: endedDirectly
    expression: variables.overwritten + variables.expired
  - name: conflicts
    expression: >-
      [variables.reverted.filter(i, !(i in variables.endedDirectly)).map(i, variables.fields[i])].map(restored,
      variables.changedPartners.filter(p,
      restored.exists(f, f[4] == p[2] && (f[0] + '/').startsWith(p[1] + '/')) &&
      !restored.exists(f, (p[0] + '/').startsWith(f[0] + '/'))))[0]
  - name: ended
    expression: >-
      variables.endedDirectly + variables.indexes.filter(i, variables.conflicts.exists(p,
      variables.fields[i][4] == p[2] && (variables.fields[i][0] + '/').startsWith(p[1] + '/')))
  - name: furtherConflicts
    expression: >-
      [variables.reverted.filter(i, !(i in variables.ended)).map(i, variables.fields[i])].map(restored,
      variables.changedPartners.filter(p,
      restored.exists(f, f[4] == p[2] && (f[0] + '/').startsWith(p[1] + '/')) &&
      !restored.exists(f, (p[0] + '/').startsWith(f[0] + '/'))))[0]
  # Annotations are limited to 256 KiB. The last 3 KiB are for the marker and the record of the outcomes.
  - name: isTooLarge
    expression: >-
      has(object.metadata.annotations) && object.metadata.annotations.filter(k, k != 'countersign.dev/hold')
      .map(k, size(k) + size(bytes(object.metadata.annotations[k]))).sum() +
      size(bytes(oldObject.metadata.annotations['countersign.dev/hold'])) > 253 * 1024
  # If the conflicts go on, all holds end: Git's version as a whole is valid. A resting line ends with the active one.
  - name: kept
    expression: >-
      variables.isTooLarge || size(variables.furtherConflicts) > 0 ? [] :
      [variables.active.filter(i, !(i in variables.persisted) && !(i in variables.ended)).map(i, variables.fields[i][0])]
      .map(paths, variables.indexes.filter(i, !(i in variables.ended) && variables.fields[i][0] in paths))[0]
  - name: superseded
    expression: >-
      variables.indexes.filter(i, i in variables.overwritten ||
      !(i in variables.kept || i in variables.persisted || i in variables.expired))

  # --- The record for each request ---
  - name: holding
    expression: variables.kept.map(i, variables.fields[i][4])
  - name: losing
    expression: variables.superseded.map(i, variables.fields[i][4])
  # Why lines are superseded, the most direct cause first: the UID of the request, a reason and a path.
  - name: causes
    expression: >-
      variables.edited.map(i, variables.fields[i]).map(f, [string(f[4]), 'FieldEdited', string(f[0])]) +
      variables.committed.map(i, variables.fields[i]).map(f, [string(f[4]), 'FieldSynced', string(f[0])]) +
      variables.fields.filter(f, variables.isTooLarge).map(f, [string(f[4]), 'TooLarge', '']) +
      variables.superseded.filter(i, !(i in variables.active)).map(i, variables.fields[i])
      .map(f, [string(f[4]), 'TakenOver', string(f[0])]) +
      (variables.conflicts + variables.furtherConflicts).map(p, [string(p[2]), 'PartnerSynced', string(p[0])])
  # A request that loses only some lines stays Held. The cause is a second entry, because 0.3.0 and 0.4.0 read the first.
  - name: outcomes
    expression: >-
      variables.fields.map(f, string(f[4])).distinct().filter(uid, uid in variables.losing || !(uid in variables.holding))
      .map(uid, uid + (uid in variables.losing
      ? (uid in variables.holding ? '=Held' : '=Superseded') + variables.causes.filter(c, c[0] == uid)
      .map(c, ',' + uid + '=' + c[1] + ':' + c[2].find('^[-A-Za-z0-9_./~]{1,200}$'))[?0].orValue('')
      : variables.indexes.all(i, variables.fields[i][4] != uid || i in variables.persisted) ? '=Persisted' : '=Expired'))

  # --- What is written ---
  - name: annotation
    expression: >-
      (variables.kept.map(i, variables.fields[i]) + variables.partners.filter(p, p[2] in variables.holding))
      .map(l, l.join('\t')).join('\n')
  # Last and deepest first, so that a removal does not shift the index of a later patch.
  - name: restored
    expression: >-
      variables.reverted.filter(i, i in variables.kept)
      .sortBy(i, string(variables.values[0][i].pointer).split('/').map(k, string(1000 + size(k)) + k).join('/')).reverse()
  # Argo CD writes only if it sees a difference, so it would not when Git agrees. With server-side apply, the annotation
  # is therefore moved into its entry of managedFields.
  - name: entry
    expression: >-
      object.metadata.managedFields.map(e, e.manager == 'argocd-controller' && e.operation == 'Apply' &&
      request.options.fieldManager == e.manager && has(e.fieldsV1)).indexOf(true)
  - name: showsEnd
    expression: size(variables.kept) == 0 && variables.entry >= 0 && variables.isDryRun
  - name: keepsMarks
    expression: size(variables.kept) > 0 || variables.showsEnd
  mutations:
  - patchType: JSONPatch
    jsonPatch:
      # The marks are added first, because an apply may have dropped them and only what exists can be removed.
      expression: >-
        variables.isProbe ? [JSONPatch{op: 'add', path: '/metadata/labels/countersign.dev~1held', value: 'ready'}] :
        (has(object.metadata.labels) ? [] : [JSONPatch{op: 'add', path: '/metadata/labels', value: {}}]) +
        (has(object.metadata.annotations) ? [] : [JSONPatch{op: 'add', path: '/metadata/annotations', value: {}}]) +
        [JSONPatch{op: 'add', path: '/metadata/labels/countersign.dev~1held', value: oldObject.metadata.uid},
        JSONPatch{op: 'add', path: '/metadata/annotations/countersign.dev~1hold',
        value: variables.showsEnd ? 'ends' : variables.annotation}] +
        (size(variables.kept) > 0 ? [] : [JSONPatch{op: 'remove', path: '/metadata/labels/countersign.dev~1held'}]) +
        (variables.keepsMarks ? [] : [JSONPatch{op: 'remove', path: '/metadata/annotations/countersign.dev~1hold'}]) +

        (size(variables.outcomes) == 0 ? [] : [variables.outcomes.join(',').split(',') +
        oldObject.metadata.annotations[?'countersign.dev/hold-ended'].orValue('').split(',').filter(o, o != '')]
        .map(all, JSONPatch{op: 'add', path: '/metadata/annotations/countersign.dev~1hold-ended',
        value: all.slice(0, size(all) < 16 ? size(all) : 16).join(',')})) +

        variables.restored.map(i, variables.values[1][i].at == null
        ? JSONPatch{op: 'remove', path: variables.values[0][i].pointer}
        : JSONPatch{op: 'add', path: variables.values[0][i].pointer, value: type(variables.values[1][i].at) == list
        ? dyn(variables.values[1][i].at.map(e, string(e))) : variables.values[1][i].at}) +

        (has(request.dryRun) && request.dryRun ? [] :
        variables.markers[0].map(k, JSONPatch{op: 'remove', path: '/metadata/annotations/' + jsonpatch.escapeKey(k)}) +
        [variables.unmarked[0].split(variables.annotationsStart, 2)].map(parts,
        [size(variables.kept) > 0 && size(parts) == 2 && (size(variables.markers[1]) > 0 || [object, oldObject].exists(o,
        o.metadata.?managedFields.orValue([]).exists(e, e.manager == 'argocd-controller' && e.operation == 'Update')))]
        .map(isMarked,
        (isMarked ? [JSONPatch{op: 'add', path: '/metadata/annotations/' + jsonpatch.escapeKey(variables.marker), value: ''}] : []) +
        (variables.lastApplied[0] == '' ? [] :
        [JSONPatch{op: 'add', path: '/metadata/annotations/kubectl.kubernetes.io~1last-applied-configuration',
        value: !isMarked || parts[1].startsWith('"' + variables.marker + '"') ? variables.unmarked[0]
        : parts[0] + variables.annotationsStart + '"' + variables.marker + '":""' +
        (parts[1].startsWith('}') ? '' : ',') + parts[1]}]))[0])[0]) +

        (variables.entry < 0 || !variables.keepsMarks ? [] :
        lists.range(size(object.metadata.managedFields)).map(i,
        [dyn(object.metadata.managedFields[i]).?fieldsV1[?'f:metadata']].map(own,
        ['/metadata/managedFields/' + string(i) + '/fieldsV1/f:metadata'].map(path, i != variables.entry
        ? (own[?'f:annotations'][?'f:countersign.dev/hold'].hasValue()
          ? [JSONPatch{op: 'remove', path: path + '/f:annotations/f:countersign.dev~1hold'}] : [])
        : (own.hasValue() ? [] : [JSONPatch{op: 'add', path: path, value: {}}]) +
          (own[?'f:annotations'].hasValue() ? [] : [JSONPatch{op: 'add', path: path + '/f:annotations', value: {}}]) +
          [JSONPatch{op: 'add', path: path + '/f:annotations/f:countersign.dev~1hold', value: {}}])[0])[0]).flatten())
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: countersign-hold
  labels:
    app.kubernetes.io/component: admission
spec:
  policyName: countersign-hold
---
# Drops marks that a client writes and the stored object lacks. kubectl rollout undo copies the annotations of an old
# ReplicaSet back, and the validating policy countersign-hold-marks would reject that. It remains the backstop.
# This policy also maintains the marker in all writes that are not syncs.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: countersign-hold-copies
  labels:
    app.kubernetes.io/component: admission
spec:
  failurePolicy: Ignore
  reinvocationPolicy: Never
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}  # The bindings select the objects.
    resourceRules:
    - apiGroups: ['*']
      apiVersions: ['*']
      operations: [UPDATE]
      resources: ['*']
      scope: Namespaced
  matchConditions:
  # The marks of a copy have no effect, and are left as they are.
  - name: has-marks-that-are-not-of-another-object
    expression: >-
      [object.metadata.?labels[?'countersign.dev/held']].all(label, label.hasValue()
      ? label.value() in ['', string(oldObject.metadata.uid)] : [object, oldObject].exists(o,
      o.metadata.?annotations.orValue({}).exists(k, k == 'countersign.dev/hold' || k.startsWith('countersign.dev/hold-marker.'))))
  - name: no-sync-of-held-object
    expression: >-
      !(
      oldObject.metadata.?labels[?'countersign.dev/held'].orValue('') == oldObject.metadata.uid &&
      oldObject.metadata.?annotations[?'countersign.dev/hold'].hasValue() && has(request.options.fieldManager) &&
      request.options.fieldManager in ['argocd-controller', 'kustomize-controller', 'helm-controller'])
  variables:
  - name: isRequest
    expression: >-
      request.userInfo.username.startsWith('system:serviceaccount:') &&
      has(request.userInfo.extra) && 'countersign.dev/request' in request.userInfo.extra
  - name: lines
    expression: >-
      [object, oldObject].map(o,
      o.metadata.?labels[?'countersign.dev/held'].orValue('') == oldObject.metadata.uid
      ? o.metadata.?annotations[?'countersign.dev/hold'].orValue('').split('\n') : [])
  # A write that changes the spec, as a rollback does, is not about the hold. It ends only the holds on the fields that it changes.
  - name: kept
    expression: >-
      variables.isRequest ? variables.lines[0] : variables.lines[1].filter(l, l in variables.lines[0] ||
      size(variables.lines[0]) > 0 && dyn(object).?spec != dyn(oldObject).?spec)
  - name: isHeld
    expression: variables.kept.exists(l, size(l.split('\t')) == 5)

  # --- The marker ---
  - name: markers
    expression: >-
      [object, oldObject].map(o, o.metadata.?annotations.orValue({}).filter(k, k.startsWith('countersign.dev/hold-marker.')))
  # 0.3.0 and 0.4.0 used the annotation with the lines.
  - name: storedMarker
    expression: variables.markers[1][?0].orValue('countersign.dev/hold')
  - name: marker
    expression: >-
      size(variables.markers[1]) == 0 || variables.isRequest
      ? 'countersign.dev/hold-marker.' + '0' + oldObject.metadata.resourceVersion.find('[0-9]{1,40}') : variables.storedMarker
  - name: lastApplied
    expression: >-
      [object, oldObject].map(o, o.metadata.?annotations[?'kubectl.kubernetes.io/last-applied-configuration'].orValue(''))
  - name: unmarked
    expression: >-
      ['"' + variables.storedMarker + '":""'].map(member, variables.lastApplied.map(text,
      text.replace(member + ',', '').replace(',' + member, '').replace(member, '')))[0]
  # kubectl sorts the keys. Within a string, the quotation marks would be escaped.
  - name: annotationsStart
    expression: >-
      '"kind":"' + request.kind.kind + '","metadata":{"annotations":{'
  mutations:
  - patchType: JSONPatch
    jsonPatch:
      expression: >-
        (has(object.metadata.annotations) ? [] : [JSONPatch{op: 'add', path: '/metadata/annotations', value: {}}]) +
        (has(request.dryRun) && request.dryRun ? [] :
        variables.markers[0].map(k, JSONPatch{op: 'remove', path: '/metadata/annotations/' + jsonpatch.escapeKey(k)}) +
        [variables.unmarked[0].split(variables.annotationsStart, 2)].map(parts,
        [variables.isHeld && size(parts) == 2 && (size(variables.markers[1]) > 0 || [object, oldObject].exists(o,
        o.metadata.?managedFields.orValue([]).exists(e, e.manager == 'argocd-controller' && e.operation == 'Update')))]
        .map(isMarked,
        (isMarked ? [JSONPatch{op: 'add', path: '/metadata/annotations/' + jsonpatch.escapeKey(variables.marker), value: ''}] : []) +
        (variables.lastApplied[0] == '' ? [] :
        [JSONPatch{op: 'add', path: '/metadata/annotations/kubectl.kubernetes.io~1last-applied-configuration',
        value: !isMarked || parts[1].startsWith('"' + variables.marker + '"') ? variables.unmarked[0]
        : parts[0] + variables.annotationsStart + '"' + variables.marker + '":""' +
        (parts[1].startsWith('}') ? '' : ',') + parts[1]}]))[0])[0]) +

        (variables.isRequest ? [] :
        [JSONPatch{op: 'add', path: '/metadata/annotations/countersign.dev~1hold', value: variables.kept.join('\n')}] +
        (variables.isHeld ? [] :
        [JSONPatch{op: 'remove', path: '/metadata/annotations/countersign.dev~1hold'}] +
        (object.metadata.?labels[?'countersign.dev/held'].hasValue()
        ? [JSONPatch{op: 'remove', path: '/metadata/labels/countersign.dev~1held'}] : [])))
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: countersign-hold-copies
  labels:
    app.kubernetes.io/component: admission
spec:
  policyName: countersign-hold-copies
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector:
      matchExpressions:
      - {key: countersign.dev/held, operator: Exists}
---
# A rollback also brings the annotation back to a Deployment that is no longer held.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: countersign-hold-copies-deployments
  labels:
    app.kubernetes.io/component: admission
spec:
  policyName: countersign-hold-copies
  matchResources:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups: [apps]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [deployments]
      scope: Namespaced
