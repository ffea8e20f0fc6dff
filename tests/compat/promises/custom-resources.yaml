ApprovalRequest v1alpha1:
  names:
    kind: ApprovalRequest
    listKind: ApprovalRequestList
    plural: approvalrequests
    singular: approvalrequest
    shortNames: [approvals, approval]
    categories: [countersign]
  scope: Namespaced
  columns: [Phase, Operation, Target, Risk, Signed, Requested-By, Age, Approvers, Expires, Helped, Hold, Message, Health,
    Change]
  selectable: [.status.phase, .status.completedOn, .status.oldValues.state, .status.approval.listedCommand, .status.memory.state,
    .status.observedGeneration, .status.temporary]
  type: object
  fields:
    apiVersion: {type: string}
    kind: {type: string}
    metadata: {type: object}
    spec:
      type: object
      fields:
        action:
          type: string
          restrictions:
            maxLength: 4096
            rules: ['oldSelf.hasValue() || (!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]''))',
              'oldSelf.hasValue() || (!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]''))',
              self == oldSelf]
        operation:
          type: object
          fields:
            type: &id013
              type: string
              choices: [AbortArgoRollout, Annotate, Apply, CordonNode, DeletePod, DeleteResource, DrainNode, EvictPod, Exec,
                Label, Patch, PauseRollout, PromoteArgoRollout, ReconcileFlux, RestartArgoRollout, RestartRollout, ResumeFlux,
                ResumeRollout, RetryArgoRollout, RollbackApplication, RollbackRollout, RunJob, Scale, SetBounds, SetEnv, SetImage,
                SetResources, SuspendFlux, SyncApplication, TaintNode, UncordonNode]
            target:
              type: object
              fields: &id001
                apiVersion:
                  type: string
                  restrictions: {maxLength: 128, pattern: '^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?v[0-9][a-z0-9]*$'}
                kind:
                  type: string
                  restrictions: {minLength: 1, maxLength: 63, pattern: '^[A-Z][A-Za-z0-9]{0,62}$'}
                name:
                  type: string
                  restrictions: {minLength: 1, maxLength: 253, pattern: '^([A-Za-z0-9]([-A-Za-z0-9.:]*[A-Za-z0-9])?|\$\([A-Za-z_][A-Za-z0-9_]*\))$'}
                selector:
                  type: string
                  restrictions: {minLength: 1, maxLength: 1024}
                namespace:
                  type: string
                  restrictions: {minLength: 1, maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'}
              restrictions:
                required: [kind]
                rules: [oldSelf.hasValue() || (has(self.name) != has(self.selector)), 'oldSelf.hasValue() || (!has(self.name)
                    || self.kind in [''Role'', ''RoleBinding'', ''ClusterRole'', ''ClusterRoleBinding''] || self.name.startsWith(''$'')
                    || self.name.matches(''^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$''))']
            targets: &id015
              type: array
              items: &id014
                type: object
                fields: *id001
                restrictions:
                  required: [kind]
                  rules: [has(self.name) != has(self.selector), '!has(self.name) || self.kind in [''Role'', ''RoleBinding'',
                      ''ClusterRole'', ''ClusterRoleBinding''] || self.name.startsWith(''$'') || self.name.matches(''^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'')']
              restrictions: {maxItems: 16}
            annotate: &id016
              type: object
              fields:
                set: &id007
                  type: object
                  additionalProperties: &id003
                    type: string
                    restrictions:
                      maxLength: 4096
                      rules: &id100 ['!self.matches(''[^\\n\\t\\P{Cc}]'')', '!self.matches(''\\n\\W*\\p{Lu}[^\\n!-@_]*[:：∶꞉]'')']
                  restrictions: {maxProperties: 32}
                remove: &id004
                  type: array
                  items: &id077
                    type: string
                    restrictions: {maxLength: 317, pattern: '^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$'}
                  restrictions: {maxItems: 32}
                overwrite: {type: boolean}
            apply:
              type: object
              fields:
                manifest: &id005
                  type: string
                  restrictions:
                    minLength: 2
                    maxLength: 65536
                    rules: ['oldSelf.hasValue() || (!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]''))',
                      'oldSelf.hasValue() || (!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]''))']
                forceConflicts: {type: boolean}
                clientSide: {type: boolean}
                replacesHelm: {type: boolean}
                createOnly: {type: boolean}
              restrictions:
                required: [manifest]
            deletePod: &id018
              type: object
              fields:
                gracePeriodSeconds: &id002
                  type: integer
                  restrictions: {minimum: 0, maximum: 86400}
                force: {type: boolean}
            deleteResource: &id019
              type: object
              fields:
                cascade: {type: string, default: background, choices: background foreground orphan}
                gracePeriodSeconds: *id002
                force: {type: boolean}
            drainNode: &id020
              type: object
              fields:
                ignoreDaemonSets: {type: boolean}
                deleteEmptyDirData: {type: boolean}
                force: {type: boolean}
                gracePeriodSeconds: *id002
                podSelector:
                  type: string
                  restrictions: {maxLength: 1024}
            evictPod: &id021
              type: object
              fields:
                gracePeriodSeconds: *id002
            exec: &id022
              type: object
              fields:
                command:
                  type: array
                  items: *id003
                  restrictions: {minItems: 1, maxItems: 64}
                container: &id008
                  type: string
                  restrictions: {maxLength: 63, pattern: '^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$'}
              restrictions:
                required: [command]
            label: &id023
              type: object
              fields:
                set: &id076
                  type: object
                  additionalProperties: &id010
                    type: string
                    restrictions: {maxLength: 63, pattern: '^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?)?$'}
                  restrictions: {maxProperties: 32}
                remove: *id004
                overwrite: {type: boolean}
            patch:
              type: object
              fields:
                type: &id024 {type: string, default: strategic, choices: strategic merge json}
                patch: *id005
                valuesFrom: &id026
                  type: object
                  fields:
                    name: &id045
                      type: string
                      restrictions: {maxLength: 253, pattern: '^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'}
                    uid:
                      type: string
                      restrictions: {maxLength: 64}
                    revision: {type: boolean}
                  restrictions:
                    required: [name]
              restrictions:
                required: [patch]
            promoteArgoRollout:
              type: object
              fields:
                full: {type: boolean}
            reconcileFlux: &id027
              type: object
              fields:
                withSource: {type: boolean}
                force: {type: boolean}
                reset: {type: boolean}
            rollbackApplication: &id028
              type: object
              fields:
                historyId:
                  type: integer
                  restrictions: {minimum: 0, maximum: 999999999}
                prune: {type: boolean}
            rollbackRollout: &id029
              type: object
              fields:
                revision:
                  type: integer
                  restrictions: {minimum: 1}
            runJob: &id030
              type: object
              fields:
                name:
                  type: string
                  restrictions: {minLength: 1, maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'}
            scale: &id031
              type: object
              fields:
                replicas: &id006
                  type: integer
                  restrictions: {minimum: 0, maximum: 10000}
                currentReplicas: *id006
              restrictions:
                required: [replicas]
            setBounds: &id032
              type: object
              fields:
                minReplicas: *id006
                maxReplicas:
                  type: integer
                  restrictions: {minimum: 1, maximum: 10000}
              restrictions:
                required: [minReplicas, maxReplicas]
            setEnv: &id033
              type: object
              fields:
                set: *id007
                remove: &id053
                  type: array
                  items:
                    type: string
                    restrictions: {maxLength: 253, pattern: '^[-._a-zA-Z][-._a-zA-Z0-9]*$'}
                  restrictions: {maxItems: 32}
                container: *id008
            setImage: &id034
              type: object
              fields:
                images:
                  type: array
                  items:
                    type: object
                    fields:
                      container:
                        type: string
                        restrictions: {minLength: 1, maxLength: 63, pattern: '^(\*|[a-z0-9]([-a-z0-9]*[a-z0-9])?)$'}
                      image:
                        type: string
                        restrictions: {minLength: 1, maxLength: 512, pattern: '^[!-~]+$'}
                    restrictions:
                      required: [container, image]
                  restrictions: {minItems: 1, maxItems: 32}
              restrictions:
                required: [images]
            setResources: &id035
              type: object
              fields:
                limits: &id009
                  type: object
                  additionalProperties:
                    type: string
                    restrictions: {maxLength: 32, pattern: '^([0-9]+(\.[0-9]+)?([eE][0-9]+|[EPTGMkmun]|[KMGTPE]i)?)?$'}
                  restrictions: {maxProperties: 32}
                requests: *id009
                container: *id008
            syncApplication: &id036
              type: object
              fields:
                revision:
                  type: string
                  restrictions: {maxLength: 40, pattern: '^[0-9a-f]{40}$'}
                prune: {type: boolean}
            taintNode: &id037
              type: object
              fields:
                add:
                  type: array
                  items:
                    type: object
                    fields:
                      key: &id011
                        type: string
                        restrictions: {minLength: 1, maxLength: 317, pattern: '^([a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?/)?[a-z0-9A-Z]([-._a-z0-9A-Z]*[a-z0-9A-Z])?$'}
                      value: *id010
                      effect: &id012 {type: string, choices: NoSchedule PreferNoSchedule NoExecute}
                    restrictions:
                      required: [key, effect]
                  restrictions: {maxItems: 32}
                remove:
                  type: array
                  items:
                    type: object
                    fields:
                      key: *id011
                      effect: *id012
                      value: *id010
                    restrictions:
                      required: [key]
                  restrictions: {maxItems: 32}
                overwrite: {type: boolean}
          restrictions:
            required: [type]
            rules: ['oldSelf.hasValue() || (self.type in [''Apply''] ? !has(self.target) && !has(self.targets) : has(self.target)
                != has(self.targets))', oldSelf.hasValue() || ((self.type == 'Apply') == has(self.apply)), oldSelf.hasValue()
                || (!has(self.syncApplication) || self.type == 'SyncApplication'), oldSelf.hasValue() || (!has(self.rollbackApplication)
                || self.type == 'RollbackApplication'), oldSelf.hasValue() || (!has(self.promoteArgoRollout) || self.type
                == 'PromoteArgoRollout'), oldSelf.hasValue() || (!has(self.deletePod) || self.type == 'DeletePod'), oldSelf.hasValue()
                || (!has(self.deleteResource) || self.type == 'DeleteResource'), oldSelf.hasValue() || (!has(self.drainNode)
                || self.type == 'DrainNode'), oldSelf.hasValue() || (!has(self.evictPod) || self.type == 'EvictPod'), oldSelf.hasValue()
                || ((self.type == 'Exec') == has(self.exec)), oldSelf.hasValue() || (!has(self.reconcileFlux) || self.type
                == 'ReconcileFlux'), oldSelf.hasValue() || ((self.type == 'Label') == has(self.label)), oldSelf.hasValue()
                || ((self.type == 'Annotate') == has(self.annotate)), oldSelf.hasValue() || ((self.type == 'Patch') == has(self.patch)),
              oldSelf.hasValue() || (!has(self.rollbackRollout) || self.type == 'RollbackRollout'), oldSelf.hasValue() ||
                (!has(self.runJob) || self.type == 'RunJob'), oldSelf.hasValue() || ((self.type == 'Scale') == has(self.scale)),
              oldSelf.hasValue() || ((self.type == 'SetBounds') == has(self.setBounds)), oldSelf.hasValue() || ((self.type
                == 'SetEnv') == has(self.setEnv)), oldSelf.hasValue() || ((self.type == 'SetImage') == has(self.setImage)),
              oldSelf.hasValue() || ((self.type == 'SetResources') == has(self.setResources)), oldSelf.hasValue() || ((self.type
                == 'TaintNode') == has(self.taintNode)), 'oldSelf.hasValue() || (!(self.type in [''AbortArgoRollout'', ''PromoteArgoRollout'',
                ''RestartArgoRollout'', ''RetryArgoRollout'']) || ((!has(self.target) || (has(self.target.apiVersion) && self.target.kind
                + ''.'' + self.target.apiVersion.split(''/'')[0] in [''Rollout.argoproj.io''])) && (!has(self.targets) ||
                self.targets.all(each, (has(each.apiVersion) && each.kind + ''.'' + each.apiVersion.split(''/'')[0] in [''Rollout.argoproj.io''])))))',
              'oldSelf.hasValue() || (!(self.type in [''CordonNode'', ''DrainNode'', ''TaintNode'', ''UncordonNode'']) ||
                ((!has(self.target) || (self.target.kind in [''Node''] && (!has(self.target.apiVersion) || self.target.apiVersion
                in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each,
                (each.kind in [''Node''] && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                ''batch/v1'', ''v1'']))))))', 'oldSelf.hasValue() || (!(self.type in [''DeletePod'', ''EvictPod'', ''Exec''])
                || ((!has(self.target) || (self.target.kind in [''Pod''] && (!has(self.target.apiVersion) || self.target.apiVersion
                in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each,
                (each.kind in [''Pod''] && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                ''batch/v1'', ''v1'']))))))', 'oldSelf.hasValue() || (!(self.type in [''PauseRollout'', ''ResumeRollout''])
                || ((!has(self.target) || (self.target.kind in [''Deployment''] && (!has(self.target.apiVersion) || self.target.apiVersion
                in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each,
                (each.kind in [''Deployment''] && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                ''batch/v1'', ''v1'']))))))', 'oldSelf.hasValue() || (!(self.type in [''ReconcileFlux'', ''ResumeFlux'', ''SuspendFlux''])
                || ((!has(self.target) || (has(self.target.apiVersion) && self.target.kind + ''.'' + self.target.apiVersion.split(''/'')[0]
                in [''Kustomization.kustomize.toolkit.fluxcd.io'', ''HelmRelease.helm.toolkit.fluxcd.io'', ''GitRepository.source.toolkit.fluxcd.io'',
                ''OCIRepository.source.toolkit.fluxcd.io'', ''HelmRepository.source.toolkit.fluxcd.io'', ''HelmChart.source.toolkit.fluxcd.io'',
                ''Bucket.source.toolkit.fluxcd.io'', ''ImageRepository.image.toolkit.fluxcd.io'', ''ImageUpdateAutomation.image.toolkit.fluxcd.io'']))
                && (!has(self.targets) || self.targets.all(each, (has(each.apiVersion) && each.kind + ''.'' + each.apiVersion.split(''/'')[0]
                in [''Kustomization.kustomize.toolkit.fluxcd.io'', ''HelmRelease.helm.toolkit.fluxcd.io'', ''GitRepository.source.toolkit.fluxcd.io'',
                ''OCIRepository.source.toolkit.fluxcd.io'', ''HelmRepository.source.toolkit.fluxcd.io'', ''HelmChart.source.toolkit.fluxcd.io'',
                ''Bucket.source.toolkit.fluxcd.io'', ''ImageRepository.image.toolkit.fluxcd.io'', ''ImageUpdateAutomation.image.toolkit.fluxcd.io''])))))',
              'oldSelf.hasValue() || (!(self.type in [''RestartRollout'', ''RollbackRollout'']) || ((!has(self.target) ||
                (self.target.kind in [''Deployment'', ''StatefulSet'', ''DaemonSet''] && (!has(self.target.apiVersion) ||
                self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets)
                || self.targets.all(each, (each.kind in [''Deployment'', ''StatefulSet'', ''DaemonSet''] && (!has(each.apiVersion)
                || each.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1'']))))))', 'oldSelf.hasValue()
                || (!(self.type in [''RollbackApplication'', ''SyncApplication'']) || ((!has(self.target) || (has(self.target.apiVersion)
                && self.target.kind + ''.'' + self.target.apiVersion.split(''/'')[0] in [''Application.argoproj.io''])) &&
                (!has(self.targets) || self.targets.all(each, (has(each.apiVersion) && each.kind + ''.'' + each.apiVersion.split(''/'')[0]
                in [''Application.argoproj.io''])))))', 'oldSelf.hasValue() || (!(self.type in [''RunJob'']) || ((!has(self.target)
                || (self.target.kind in [''CronJob''] && (!has(self.target.apiVersion) || self.target.apiVersion in [''apps/v1'',
                ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each, (each.kind in
                [''CronJob''] && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'',
                ''v1'']))))))', 'oldSelf.hasValue() || (!(self.type in [''Scale'']) || ((!has(self.target) || (self.target.kind
                in [''Deployment'', ''StatefulSet'', ''ReplicaSet''] || !(!has(self.target.apiVersion) || self.target.apiVersion
                in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each,
                (each.kind in [''Deployment'', ''StatefulSet'', ''ReplicaSet''] || !(!has(each.apiVersion) || each.apiVersion
                in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1'']))))))', 'oldSelf.hasValue() || (!(self.type in
                [''SetBounds'']) || ((!has(self.target) || (self.target.kind in [''HorizontalPodAutoscaler''] && (!has(self.target.apiVersion)
                || self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets)
                || self.targets.all(each, (each.kind in [''HorizontalPodAutoscaler''] && (!has(each.apiVersion) || each.apiVersion
                in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1'']))))))', 'oldSelf.hasValue() || (!(self.type in
                [''SetEnv'', ''SetResources'']) || ((!has(self.target) || (self.target.kind in [''Deployment'', ''StatefulSet'',
                ''DaemonSet'', ''ReplicaSet'', ''CronJob''] && (!has(self.target.apiVersion) || self.target.apiVersion in
                [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each,
                (each.kind in [''Deployment'', ''StatefulSet'', ''DaemonSet'', ''ReplicaSet'', ''CronJob''] && (!has(each.apiVersion)
                || each.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1'']))))))', 'oldSelf.hasValue()
                || (!(self.type in [''SetImage'']) || ((!has(self.target) || (self.target.kind in [''Deployment'', ''StatefulSet'',
                ''DaemonSet'', ''ReplicaSet'', ''Pod'', ''CronJob''] && (!has(self.target.apiVersion) || self.target.apiVersion
                in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each,
                (each.kind in [''Deployment'', ''StatefulSet'', ''DaemonSet'', ''ReplicaSet'', ''Pod'', ''CronJob''] && (!has(each.apiVersion)
                || each.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1'']))))))', 'oldSelf.hasValue()
                || (!(has(self.target) && has(self.target.name) && self.target.name.startsWith(''$'')) && !(has(self.targets)
                && self.targets.exists(each, has(each.name) && each.name.startsWith(''$''))))', self == oldSelf]
        steps:
          type: array
          items:
            type: object
            fields:
              action: &id102
                type: string
                restrictions:
                  maxLength: 4096
                  rules: &id017 ['!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]'')', '!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]'')']
              operation:
                type: object
                fields: &id107
                  type: *id013
                  target: *id014
                  targets: *id015
                  annotate: *id016
                  apply:
                    type: object
                    fields:
                      manifest: &id025
                        type: string
                        restrictions:
                          minLength: 2
                          maxLength: 65536
                          rules: *id017
                      forceConflicts: {type: boolean}
                      clientSide: {type: boolean}
                      replacesHelm: {type: boolean}
                      createOnly: {type: boolean}
                    restrictions:
                      required: [manifest]
                  deletePod: *id018
                  deleteResource: *id019
                  drainNode: *id020
                  evictPod: *id021
                  exec: *id022
                  label: *id023
                  patch:
                    type: object
                    fields:
                      type: *id024
                      patch: *id025
                      valuesFrom: *id026
                    restrictions:
                      required: [patch]
                  promoteArgoRollout:
                    type: object
                    fields:
                      full: {type: boolean}
                  reconcileFlux: *id027
                  rollbackApplication: *id028
                  rollbackRollout: *id029
                  runJob: *id030
                  scale: *id031
                  setBounds: *id032
                  setEnv: *id033
                  setImage: *id034
                  setResources: *id035
                  syncApplication: *id036
                  taintNode: *id037
                restrictions:
                  required: [type]
                  rules: ['self.type in [''Apply''] ? !has(self.target) && !has(self.targets) : has(self.target) != has(self.targets)',
                    (self.type == 'Apply') == has(self.apply), '!has(self.syncApplication) || self.type == ''SyncApplication''',
                    '!has(self.rollbackApplication) || self.type == ''RollbackApplication''', '!has(self.promoteArgoRollout)
                      || self.type == ''PromoteArgoRollout''', '!has(self.deletePod) || self.type == ''DeletePod''', '!has(self.deleteResource)
                      || self.type == ''DeleteResource''', '!has(self.drainNode) || self.type == ''DrainNode''', '!has(self.evictPod)
                      || self.type == ''EvictPod''', (self.type == 'Exec') == has(self.exec), '!has(self.reconcileFlux) ||
                      self.type == ''ReconcileFlux''', (self.type == 'Label') == has(self.label), (self.type == 'Annotate')
                      == has(self.annotate), (self.type == 'Patch') == has(self.patch), '!has(self.rollbackRollout) || self.type
                      == ''RollbackRollout''', '!has(self.runJob) || self.type == ''RunJob''', (self.type == 'Scale') == has(self.scale),
                    (self.type == 'SetBounds') == has(self.setBounds), (self.type == 'SetEnv') == has(self.setEnv), (self.type
                      == 'SetImage') == has(self.setImage), (self.type == 'SetResources') == has(self.setResources), (self.type
                      == 'TaintNode') == has(self.taintNode), '!(self.type in [''AbortArgoRollout'', ''PromoteArgoRollout'',
                      ''RestartArgoRollout'', ''RetryArgoRollout'']) || ((!has(self.target) || (has(self.target.apiVersion)
                      && self.target.kind + ''.'' + self.target.apiVersion.split(''/'')[0] in [''Rollout.argoproj.io'']))
                      && (!has(self.targets) || self.targets.all(each, (has(each.apiVersion) && each.kind + ''.'' + each.apiVersion.split(''/'')[0]
                      in [''Rollout.argoproj.io'']))))', '!(self.type in [''CordonNode'', ''DrainNode'', ''TaintNode'', ''UncordonNode''])
                      || ((!has(self.target) || (self.target.kind in [''Node''] && (!has(self.target.apiVersion) || self.target.apiVersion
                      in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each,
                      (each.kind in [''Node''] && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                      ''batch/v1'', ''v1''])))))', '!(self.type in [''DeletePod'', ''EvictPod'', ''Exec'']) || ((!has(self.target)
                      || (self.target.kind in [''Pod''] && (!has(self.target.apiVersion) || self.target.apiVersion in [''apps/v1'',
                      ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each, (each.kind
                      in [''Pod''] && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'',
                      ''v1''])))))', '!(self.type in [''PauseRollout'', ''ResumeRollout'']) || ((!has(self.target) || (self.target.kind
                      in [''Deployment''] && (!has(self.target.apiVersion) || self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                      ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each, (each.kind in [''Deployment'']
                      && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))',
                    '!(self.type in [''ReconcileFlux'', ''ResumeFlux'', ''SuspendFlux'']) || ((!has(self.target) || (has(self.target.apiVersion)
                      && self.target.kind + ''.'' + self.target.apiVersion.split(''/'')[0] in [''Kustomization.kustomize.toolkit.fluxcd.io'',
                      ''HelmRelease.helm.toolkit.fluxcd.io'', ''GitRepository.source.toolkit.fluxcd.io'', ''OCIRepository.source.toolkit.fluxcd.io'',
                      ''HelmRepository.source.toolkit.fluxcd.io'', ''HelmChart.source.toolkit.fluxcd.io'', ''Bucket.source.toolkit.fluxcd.io'',
                      ''ImageRepository.image.toolkit.fluxcd.io'', ''ImageUpdateAutomation.image.toolkit.fluxcd.io''])) &&
                      (!has(self.targets) || self.targets.all(each, (has(each.apiVersion) && each.kind + ''.'' + each.apiVersion.split(''/'')[0]
                      in [''Kustomization.kustomize.toolkit.fluxcd.io'', ''HelmRelease.helm.toolkit.fluxcd.io'', ''GitRepository.source.toolkit.fluxcd.io'',
                      ''OCIRepository.source.toolkit.fluxcd.io'', ''HelmRepository.source.toolkit.fluxcd.io'', ''HelmChart.source.toolkit.fluxcd.io'',
                      ''Bucket.source.toolkit.fluxcd.io'', ''ImageRepository.image.toolkit.fluxcd.io'', ''ImageUpdateAutomation.image.toolkit.fluxcd.io'']))))',
                    '!(self.type in [''RestartRollout'', ''RollbackRollout'']) || ((!has(self.target) || (self.target.kind
                      in [''Deployment'', ''StatefulSet'', ''DaemonSet''] && (!has(self.target.apiVersion) || self.target.apiVersion
                      in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each,
                      (each.kind in [''Deployment'', ''StatefulSet'', ''DaemonSet''] && (!has(each.apiVersion) || each.apiVersion
                      in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))', '!(self.type in [''RollbackApplication'',
                      ''SyncApplication'']) || ((!has(self.target) || (has(self.target.apiVersion) && self.target.kind + ''.''
                      + self.target.apiVersion.split(''/'')[0] in [''Application.argoproj.io''])) && (!has(self.targets) ||
                      self.targets.all(each, (has(each.apiVersion) && each.kind + ''.'' + each.apiVersion.split(''/'')[0]
                      in [''Application.argoproj.io'']))))', '!(self.type in [''RunJob'']) || ((!has(self.target) || (self.target.kind
                      in [''CronJob''] && (!has(self.target.apiVersion) || self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                      ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each, (each.kind in [''CronJob'']
                      && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))',
                    '!(self.type in [''Scale'']) || ((!has(self.target) || (self.target.kind in [''Deployment'', ''StatefulSet'',
                      ''ReplicaSet''] || !(!has(self.target.apiVersion) || self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                      ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each, (each.kind in [''Deployment'',
                      ''StatefulSet'', ''ReplicaSet''] || !(!has(each.apiVersion) || each.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                      ''batch/v1'', ''v1''])))))', '!(self.type in [''SetBounds'']) || ((!has(self.target) || (self.target.kind
                      in [''HorizontalPodAutoscaler''] && (!has(self.target.apiVersion) || self.target.apiVersion in [''apps/v1'',
                      ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each, (each.kind
                      in [''HorizontalPodAutoscaler''] && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                      ''batch/v1'', ''v1''])))))', '!(self.type in [''SetEnv'', ''SetResources'']) || ((!has(self.target)
                      || (self.target.kind in [''Deployment'', ''StatefulSet'', ''DaemonSet'', ''ReplicaSet'', ''CronJob'']
                      && (!has(self.target.apiVersion) || self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'',
                      ''v1'']))) && (!has(self.targets) || self.targets.all(each, (each.kind in [''Deployment'', ''StatefulSet'',
                      ''DaemonSet'', ''ReplicaSet'', ''CronJob''] && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'',
                      ''autoscaling/v2'', ''batch/v1'', ''v1''])))))', '!(self.type in [''SetImage'']) || ((!has(self.target)
                      || (self.target.kind in [''Deployment'', ''StatefulSet'', ''DaemonSet'', ''ReplicaSet'', ''Pod'', ''CronJob'']
                      && (!has(self.target.apiVersion) || self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'',
                      ''v1'']))) && (!has(self.targets) || self.targets.all(each, (each.kind in [''Deployment'', ''StatefulSet'',
                      ''DaemonSet'', ''ReplicaSet'', ''Pod'', ''CronJob''] && (!has(each.apiVersion) || each.apiVersion in
                      [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))', '!(has(self.target) && has(self.target.name)
                      && self.target.name.startsWith(''$'')) && !(has(self.targets) && self.targets.exists(each, has(each.name)
                      && each.name.startsWith(''$'')))']
            restrictions:
              rules: [has(self.action) != has(self.operation)]
          x-kubernetes-list-type: atomic
          restrictions:
            minItems: 1
            maxItems: 10
            rules: [self == oldSelf]
        leftOut:
          type: array
          items:
            type: object
            fields:
              lines:
                type: string
                restrictions: {maxLength: 120, pattern: '^[-0-9, .]+$'}
              reason:
                type: string
                restrictions: {maxLength: 32, pattern: '^[A-Za-z]+$'}
              command:
                type: string
                restrictions:
                  maxLength: 120
                  rules: &id040 ['!self.matches(''[\\p{Cc}\\p{Zl}\\p{Zp}\\x{200b}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]'')']
            restrictions:
              required: [lines, reason]
          restrictions:
            maxItems: 24
            rules: [self == oldSelf]
        rollbackOnFailure: &id043
          type: boolean
          restrictions:
            rules: [self == oldSelf]
        observeFor:
          type: string
          restrictions:
            maxLength: 32
            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
            rules: [oldSelf.hasValue() || (duration(self) <= duration('1h')), self == oldSelf]
        hold:
          type: string
          restrictions:
            maxLength: 32
            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
            rules: [oldSelf.hasValue() || (duration(self) >= duration('1s') && duration(self) <= duration('168h')), self ==
                oldSelf]
        holdEnded:
          type: boolean
          restrictions:
            rules: [oldSelf.hasValue() || (self)]
        holdEndedBy:
          type: string
          restrictions: {maxLength: 512}
        description:
          type: string
          restrictions:
            maxLength: 4096
            rules: ['oldSelf.hasValue() || (!self.matches(''[^\\n\\t\\P{Cc}]|\\n\\W*(?:Status|Phase|Events)[^\\n!-~]*[:：∶꞉]''))',
              'oldSelf.hasValue() || (!self.matches(''\\n\\W*(?:\\p{Lu}[^\\n!-@_]*(?:[A-Za-z][Ͱ-ԯ\\p{Cf}]|[Ͱ-ԯ\\p{Cf}][A-Za-z]|[ЅѕԱ-֏Ꭰ-᏿Ａ-ｚ])|[A-Z][Ͱ-ԯ\\p{Cf}]|[ЅՏᏚＳᏢＰᎬＥ]|[РΡЕΕ][A-Za-z])[^\\n!-@_]*[:：∶꞉]''))',
              'oldSelf.hasValue() || (!self.matches(''[\\p{Zl}\\p{Zp}\\x{200b}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]''))',
              self == oldSelf]
        links:
          type: array
          items:
            type: object
            fields:
              name: &id080
                type: string
                restrictions: {maxLength: 63, pattern: '^[A-Za-z0-9-]+$'}
              url:
                type: string
                restrictions: {maxLength: 1024, pattern: '^https?://[-.:\[\]A-Za-z0-9]+([/?#][!#-;=?-\[\]^_a-~]*)?$'}
            restrictions:
              required: [name, url]
          restrictions:
            maxItems: 8
            rules: [self == oldSelf]
        notPasswords:
          type: array
          items:
            type: string
            restrictions: {maxLength: 100, pattern: '^[-./_A-Za-z0-9]+$'}
          restrictions:
            maxItems: 32
            rules: [self == oldSelf]
        incident:
          type: string
          restrictions:
            maxLength: 253
            rules: ['oldSelf.hasValue() || (!self.matches(''[\\p{Cc}\\p{Zl}\\p{Zp}\\x{200b}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]''))',
              self == oldSelf]
        playbook: &id038
          type: string
          restrictions:
            maxLength: 253
            pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
            rules: [self == oldSelf]
        undoes: *id038
        requestedBy: &id039
          type: string
          restrictions:
            maxLength: 512
            rules: [self == oldSelf]
        author:
          type: string
          restrictions:
            maxLength: 512
            pattern: ^\S(.*\S)?$
            rules: [self == oldSelf]
        requesterGroups:
          type: array
          items:
            type: string
            restrictions: {maxLength: 256}
          restrictions:
            maxItems: 64
            rules: [self == oldSelf]
        submittedBy: *id039
        riskLevel:
          type: string
          choices: low medium high critical
          restrictions:
            rules: [self == oldSelf]
        confidence:
          type: number
          restrictions:
            minimum: 0
            maximum: 1
            rules: [self == oldSelf]
        requiredSignatures:
          type: integer
          restrictions:
            minimum: 1
            maximum: 32
            rules: [self == oldSelf]
        blastRadius:
          type: object
          fields:
            affectedPods:
              type: integer
              default: 0
              restrictions: {minimum: 0, maximum: 1000000}
            estimatedDowntime:
              type: string
              default: N/A
              restrictions: &id041
                maxLength: 64
                rules: &id044 ['oldSelf.hasValue() || (!self.matches(''[\\p{Cc}\\p{Zl}\\p{Zp}\\x{200b}\\x{200e}\\x{200f}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]''))']
            relatedServices:
              type: array
              items:
                type: string
                restrictions:
                  maxLength: 253
                  rules: *id040
              restrictions: {maxItems: 64}
            dataImpact:
              type: string
              default: none
              restrictions: *id041
          restrictions:
            rules: [self == oldSelf]
        expiresAfter:
          type: string
          restrictions:
            maxLength: 32
            pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
            rules: [self == oldSelf]
        notBefore:
          type: string
          restrictions:
            rules: [self == oldSelf]
        retry:
          type: object
          default: {limit: 2, delay: 30s}
          fields:
            limit:
              type: integer
              default: 2
              restrictions: {minimum: 0, maximum: 10}
            delay:
              type: string
              default: 30s
              restrictions: &id042 {maxLength: 32, pattern: '^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$'}
          restrictions:
            rules: [self == oldSelf]
        verify:
          type: object
          default: {enabled: true, timeout: 5m}
          fields:
            enabled: {type: boolean, default: true}
            timeout:
              type: string
              default: 5m
              restrictions: *id042
          restrictions:
            rules: [self == oldSelf]
        serviceAccountName:
          type: string
          default: countersign-executor
          restrictions:
            minLength: 1
            maxLength: 253
            pattern: ^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
            rules: [self == oldSelf]
        dryRun: *id043
        cancelled:
          type: boolean
          restrictions:
            rules: [self || !oldSelf]
        cancelledBy:
          type: string
          restrictions: {maxLength: 512}
        cancelComment: &id047
          type: string
          restrictions:
            maxLength: 1024
            rules: *id044
        rollBack: {type: boolean}
        keep: {type: boolean}
        signatures:
          type: array
          items:
            type: object
            fields:
              signer: &id046
                type: string
                restrictions: {minLength: 1, maxLength: 512}
              groups:
                type: array
                items:
                  type: string
                  restrictions: {maxLength: 256}
                restrictions: {maxItems: 64}
              decision: {type: string, default: Approve, choices: Approve Deny}
              comment:
                type: string
                restrictions:
                  maxLength: 1024
                  rules: *id040
              plan: &id049
                type: string
                restrictions: {maxLength: 80, pattern: '^sha256:[0-9a-f]{64}$'}
              breakGlass: {type: boolean}
              recordedBy:
                type: string
                restrictions: {maxLength: 512}
              date:
                type: string
                restrictions: {maxLength: 40, pattern: '^[0-9]{4}-[0-9]{2}-[0-9]{2}(T[-+:.0-9]+Z?)?$'}
              chatLink: *id045
            restrictions:
              required: [signer]
          x-kubernetes-list-map-keys: [signer]
          x-kubernetes-list-type: map
          restrictions: {maxItems: 32}
        review:
          type: object
          fields:
            reviewer: *id046
            verdict: {type: string, choices: Accept Object}
            comment: *id047
          restrictions:
            required: [reviewer, verdict]
            rules: [oldSelf.hasValue() || (self.verdict != 'Object' || (has(self.comment) && self.comment.trim() != '')),
              self == oldSelf]
      restrictions:
        rules: ['oldSelf.hasValue() || ([has(self.action), has(self.operation), has(self.steps)].exists_one(each, each))',
          '!has(oldSelf.holdEnded) || has(self.holdEnded)', '!has(oldSelf.review) || has(self.review)', '!(has(self.action)
            != has(oldSelf.action) || has(self.operation) != has(oldSelf.operation) || has(self.steps) != has(oldSelf.steps)
            || has(self.leftOut) != has(oldSelf.leftOut) || has(self.rollbackOnFailure) != has(oldSelf.rollbackOnFailure)
            || has(self.observeFor) != has(oldSelf.observeFor) || has(self.hold) != has(oldSelf.hold) || has(self.description)
            != has(oldSelf.description) || has(self.links) != has(oldSelf.links) || has(self.notPasswords) != has(oldSelf.notPasswords)
            || has(self.incident) != has(oldSelf.incident) || has(self.playbook) != has(oldSelf.playbook) || has(self.undoes)
            != has(oldSelf.undoes) || has(self.requestedBy) != has(oldSelf.requestedBy) || has(self.author) != has(oldSelf.author)
            || has(self.requesterGroups) != has(oldSelf.requesterGroups) || has(self.submittedBy) != has(oldSelf.submittedBy)
            || has(self.riskLevel) != has(oldSelf.riskLevel) || has(self.confidence) != has(oldSelf.confidence) || has(self.requiredSignatures)
            != has(oldSelf.requiredSignatures) || has(self.blastRadius) != has(oldSelf.blastRadius) || has(self.expiresAfter)
            != has(oldSelf.expiresAfter) || has(self.notBefore) != has(oldSelf.notBefore))']
    status:
      type: object
      default: {observedGeneration: -1}
      fields:
        uid:
          type: string
          restrictions: {maxLength: 64}
        observedGeneration: {type: integer}
        phase:
          type: string
          choices: Pending Approved Executing Succeeded Failed Denied Expired Cancelled
          restrictions:
            rules: ['self == oldSelf || (oldSelf == ''Pending'' && self in [''Approved'', ''Denied'', ''Expired'', ''Cancelled'',
                ''Failed'', ''Succeeded'']) || (oldSelf == ''Approved'' && self in [''Executing'', ''Succeeded'', ''Failed'',
                ''Pending'']) || (oldSelf == ''Executing'' && self in [''Succeeded'', ''Failed''])']
        message:
          type: string
          restrictions: {maxLength: 1024}
        outcome:
          type: object
          fields:
            health:
              type: string
              restrictions: {maxLength: 63}
            change:
              type: string
              restrictions: {maxLength: 63}
            by:
              type: string
              restrictions: {maxLength: 253}
            notARepair: {type: boolean}
            observedAt: {type: string}
          restrictions:
            required: [change]
        conditions:
          type: array
          items:
            type: object
            fields:
              status: {type: string, choices: True False Unknown}
              reason: &id098
                type: string
                restrictions: {maxLength: 64, pattern: '^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$'}
              message:
                type: string
                restrictions: {maxLength: 1024}
              lastTransitionTime: {type: string}
              observedGeneration:
                type: integer
                restrictions: {minimum: 0}
              type: {type: string, choices: Planned Approved Executed Verified Reverted Finished Recorded Ready Reconciling
                  Stalled}
            restrictions: &id099
              required: [status, reason, lastTransitionTime, type]
          restrictions: {maxItems: 16}
        operation:
          type: string
          restrictions: {maxLength: 63}
        target:
          type: string
          restrictions: {maxLength: 512}
        riskLevel: {type: string, choices: low medium high critical}
        requiredSignatures:
          type: integer
          restrictions: {minimum: 0, maximum: 32}
        signed:
          type: string
          restrictions: {maxLength: 16}
        missingSignatures:
          type: array
          items:
            type: object
            fields:
              count: &id078
                type: integer
                restrictions: {minimum: 1, maximum: 32}
              what:
                type: string
                restrictions: {maxLength: 63}
              policy:
                type: string
                restrictions: {maxLength: 253}
              users: &id064
                type: array
                items:
                  type: string
                  restrictions: {maxLength: 512}
                restrictions: {maxItems: 32}
              groups: &id048
                type: array
                items:
                  type: string
                  restrictions: {maxLength: 256}
                restrictions: {maxItems: 16}
              comment: {type: boolean}
            restrictions:
              required: [count, what]
          restrictions: {maxItems: 16}
        ignoredSignatures:
          type: array
          items:
            type: object
            fields:
              signer:
                type: string
                restrictions: {maxLength: 512}
              why:
                type: string
                restrictions: {maxLength: 1024}
            restrictions:
              required: [signer, why]
          restrictions: {maxItems: 32}
        signatureChecks:
          type: array
          items:
            type: object
            fields:
              signer:
                type: string
                restrictions: {maxLength: 512}
              entry:
                type: string
                restrictions: {maxLength: 16}
              result: {type: string, choices: Permitted Revoked Unconfirmed Remembered Used MemoryFull}
            restrictions:
              required: [signer, entry, result]
          restrictions: {maxItems: 32}
        approvers:
          type: object
          fields:
            groups:
              type: array
              items:
                type: string
                restrictions: {maxLength: 256}
              restrictions: {maxItems: 8}
            users:
              type: array
              items:
                type: string
                restrictions: {maxLength: 512}
              restrictions: {maxItems: 8}
            withoutRight:
              type: array
              items:
                type: string
                restrictions: {maxLength: 520}
              restrictions: {maxItems: 8}
            names:
              type: string
              restrictions: {maxLength: 256}
        ownApproval:
          type: object
          fields:
            groups: *id048
            whyNot:
              type: string
              restrictions: {maxLength: 1024}
        policyGroups:
          type: array
          items:
            type: string
            restrictions: {maxLength: 256}
          restrictions: {maxItems: 256}
        blocks:
          type: array
          items:
            type: object
            fields:
              reason:
                type: string
                restrictions: {maxLength: 63}
              policy:
                type: string
                restrictions: {maxLength: 253}
              message:
                type: string
                restrictions: {maxLength: 512}
              window:
                type: string
                restrictions: {maxLength: 63}
              timeZone:
                type: string
                restrictions: {maxLength: 64}
              until: {type: string}
              upcoming: {type: boolean}
              overridden: {type: boolean}
              overrideGroups: *id048
            restrictions:
              required: [reason, policy]
          restrictions: {maxItems: 16}
        denials:
          type: array
          items:
            type: object
            fields:
              policy:
                type: string
                restrictions: {maxLength: 253}
              message:
                type: string
                restrictions: {maxLength: 1024}
              missingDescription: {type: boolean}
              missingLink:
                type: string
                restrictions: {maxLength: 63}
            restrictions:
              required: [policy, message]
          restrictions: {maxItems: 16}
        policies:
          type: array
          items:
            type: object
            fields:
              name:
                type: string
                restrictions: {maxLength: 253}
              digest:
                type: string
                restrictions: {maxLength: 80}
            restrictions:
              required: [name, digest]
          restrictions: {maxItems: 64}
        plan:
          type: object
          fields:
            digest: *id049
            revision:
              type: integer
              restrictions: {minimum: 1}
            summary:
              type: string
              restrictions: {maxLength: 1024}
            steps:
              type: array
              items:
                type: object
                fields:
                  operation: &id055
                    type: object
                    fields:
                      type: *id013
                      target: &id050
                        type: object
                        fields: *id001
                        restrictions:
                          required: [kind]
                      targets: &id058
                        type: array
                        items: *id050
                        restrictions: {maxItems: 16}
                      annotate:
                        type: object
                        fields:
                          set: &id052
                            type: object
                            additionalProperties:
                              type: string
                              restrictions: {maxLength: 4096}
                            restrictions: {maxProperties: 32}
                          remove: *id004
                          overwrite: {type: boolean}
                      apply:
                        type: object
                        fields:
                          manifest: &id051
                            type: string
                            restrictions: {minLength: 2, maxLength: 65536}
                          forceConflicts: {type: boolean}
                          clientSide: {type: boolean}
                          replacesHelm: {type: boolean}
                          createOnly: {type: boolean}
                        restrictions:
                          required: [manifest]
                      deletePod: *id018
                      deleteResource: *id019
                      drainNode: *id020
                      evictPod: *id021
                      exec:
                        type: object
                        fields:
                          command:
                            type: array
                            items:
                              type: string
                              restrictions: {maxLength: 4096}
                            restrictions: {minItems: 1, maxItems: 64}
                          container: *id008
                        restrictions:
                          required: [command]
                      label: *id023
                      patch:
                        type: object
                        fields:
                          type: *id024
                          patch: *id051
                          valuesFrom: *id026
                        restrictions:
                          required: [patch]
                      promoteArgoRollout:
                        type: object
                        fields:
                          full: {type: boolean}
                      reconcileFlux: *id027
                      rollbackApplication: *id028
                      rollbackRollout: *id029
                      runJob: *id030
                      scale: *id031
                      setBounds: *id032
                      setEnv:
                        type: object
                        fields:
                          set: *id052
                          remove: *id053
                          container: *id008
                      setImage: *id034
                      setResources: *id035
                      syncApplication: *id036
                      taintNode: *id037
                    restrictions:
                      required: [type]
                  target: &id065
                    type: object
                    fields:
                      apiVersion:
                        type: string
                        restrictions: {maxLength: 128}
                      kind:
                        type: string
                        restrictions: {maxLength: 63}
                      namespace:
                        type: string
                        restrictions: {maxLength: 63}
                      name:
                        type: string
                        restrictions: {maxLength: 253}
                      uid:
                        type: string
                        restrictions: {maxLength: 64}
                      resourceVersion:
                        type: string
                        restrictions: {maxLength: 64}
                      executed:
                        type: string
                        restrictions: {maxLength: 512}
                    restrictions:
                      required: [apiVersion, kind, name]
                  summary:
                    type: string
                    restrictions: {maxLength: 1024}
                  format:
                    type: integer
                    restrictions: {minimum: 1}
                  changes: &id056
                    type: array
                    items: &id054
                      type: object
                      fields:
                        field:
                          type: string
                          restrictions: {maxLength: 524288}
                        before:
                          type: string
                          restrictions: {maxLength: 524288}
                        after:
                          type: string
                          restrictions: {maxLength: 524288}
                      restrictions:
                        required: [field]
                    restrictions: {maxItems: 64}
                  allChanges:
                    type: array
                    items: *id054
                    restrictions: {maxItems: 16384}
                  effect:
                    type: string
                    restrictions: {maxLength: 80}
                  undo: *id055
                  serverWarnings:
                    type: array
                    items:
                      type: string
                      restrictions: {maxLength: 4096}
                    restrictions: {maxItems: 128}
                  state:
                    type: string
                    restrictions: {maxLength: 1024}
                  deletes: &id061
                    type: array
                    items:
                      type: string
                      restrictions: {maxLength: 400}
                    restrictions: {maxItems: 32}
                  revision:
                    type: integer
                    restrictions: {minimum: 1}
                  templateVersion:
                    type: object
                    fields:
                      generation: &id060
                        type: integer
                        default: 0
                        restrictions: {minimum: 0}
                      revision:
                        type: string
                        restrictions: {maxLength: 253}
                  shown:
                    type: object
                    fields:
                      changes: *id056
                      lists:
                        type: array
                        items:
                          type: string
                          restrictions: {maxLength: 524288}
                        restrictions: {maxItems: 64}
                      replaces:
                        type: string
                        restrictions: {maxLength: 253}
                      again: {type: string, choices: Created Run}
                      replacesUid:
                        type: string
                        restrictions: {maxLength: 64}
                      like:
                        type: string
                        restrictions: {maxLength: 253}
                      differsIn:
                        type: array
                        items:
                          type: string
                          restrictions: {maxLength: 63}
                        restrictions: {maxItems: 8}
                      sharesSecrets: {type: boolean}
                      sharesPrivileges: {type: boolean}
                  dangers:
                    type: array
                    items:
                      type: object
                      fields:
                        reason:
                          type: string
                          restrictions: {maxLength: 63}
                        variant:
                          type: string
                          restrictions: {maxLength: 63}
                        field:
                          type: string
                          restrictions: {maxLength: 1024}
                      restrictions:
                        required: [reason, field]
                    restrictions: {maxItems: 16384}
                  reachesNode: {type: boolean}
                  risk: {type: string, choices: low medium high critical}
                  pods:
                    type: integer
                    restrictions: {minimum: 0}
                  rollingUpdate: {type: boolean}
                  rollback: {type: boolean}
                  undoneOperation:
                    type: string
                    restrictions: {maxLength: 63}
                  verifiedAfter:
                    type: integer
                    restrictions: {minimum: 1}
                  workload:
                    type: string
                    restrictions: {maxLength: 400}
                  restartAfter: &id066
                    type: array
                    items: {type: integer}
                    restrictions: {maxItems: 32}
                  deletesStuckPods: {type: boolean}
                  replacesStuckPods: &id057
                    type: array
                    items:
                      type: string
                      restrictions: {maxLength: 253}
                    restrictions: {maxItems: 32}
                  affects:
                    type: array
                    items:
                      type: object
                      fields:
                        name:
                          type: string
                          restrictions: {maxLength: 400}
                        how: {type: string, choices: Spec Configuration Unblocking Deletion Eviction Traffic}
                        unobserved: {type: string, choices: Unreadable TooMany}
                        podLabels:
                          type: string
                          restrictions: {maxLength: 1024}
                        unreadyPods: *id057
                        endpoints:
                          type: object
                          fields:
                            before:
                              type: integer
                              restrictions: {minimum: 0}
                            after:
                              type: integer
                              restrictions: {minimum: 0}
                            dependsOn:
                              type: integer
                              restrictions: {minimum: 0}
                            requiredPorts: *id057
                            undeclaredPorts: *id057
                            removedPorts: *id057
                      restrictions:
                        required: [name, how]
                    restrictions: {maxItems: 64}
                  ownerStep:
                    type: integer
                    restrictions: {minimum: 1}
                  held: {type: boolean}
                  notHeld: *id057
                  waits: &id059
                    type: array
                    items:
                      type: object
                      fields:
                        until: {type: string, choices: time condition deleted rolledOut exists}
                        seconds:
                          type: integer
                          restrictions: {minimum: 0}
                        objects: *id058
                        condition:
                          type: string
                          restrictions: {maxLength: 400}
                        exists: {type: boolean}
                        jsonPath:
                          type: string
                          restrictions: {maxLength: 256}
                        value:
                          type: string
                          restrictions: {maxLength: 128}
                      restrictions:
                        required: [until, seconds]
                    restrictions: {maxItems: 32}
                  waitsBefore: *id059
                  timeoutSeconds:
                    type: integer
                    restrictions: {minimum: 1}
                  allowedSeconds:
                    type: integer
                    restrictions: {minimum: 1}
                  hook: {type: string, choices: Before Together After}
                  removesPassword: {type: boolean}
                  needsEarlierStep: {type: boolean}
                restrictions:
                  required: [operation, target, summary]
              restrictions: {minItems: 1, maxItems: 32}
            blastRadius:
              type: object
              fields:
                pods: *id060
                workloads: *id061
                affected:
                  type: array
                  items:
                    type: object
                    fields:
                      name:
                        type: string
                        restrictions: {maxLength: 400}
                      pods: *id060
                      allReplicas: {type: boolean}
                      needsRestart: {type: boolean}
                    restrictions:
                      required: [name]
                  restrictions: {maxItems: 32}
                allReplicas: {type: boolean}
                services: &id062
                  type: array
                  items:
                    type: string
                    restrictions: {maxLength: 320}
                  restrictions: {maxItems: 32}
                disruptionBudgets: *id062
                unknown:
                  type: string
                  restrictions: {maxLength: 1024}
            unhealthy:
              type: array
              items:
                type: object
                fields:
                  name:
                    type: string
                    restrictions: {maxLength: 400}
                  ready:
                    type: integer
                    restrictions: {minimum: 0}
                  desired:
                    type: integer
                    restrictions: {minimum: 0}
                  fault:
                    type: string
                    restrictions: {maxLength: 128}
                restrictions:
                  required: [name, ready, desired]
              restrictions: {maxItems: 32}
            presentHealth:
              type: object
              fields:
                health:
                  type: string
                  restrictions: {maxLength: 63}
                message:
                  type: string
                  restrictions: {maxLength: 1024}
              restrictions:
                required: [health, message]
            configMapUsers:
              type: array
              items:
                type: object
                fields:
                  name:
                    type: string
                    restrictions: {maxLength: 400}
                  oldestPodAt: {type: string}
                  mounts: *id057
                  restartable: {type: boolean}
                  restart: {type: string, choices: Changed Overdue Unasked}
                restrictions:
                  required: [name, oldestPodAt]
              restrictions: {maxItems: 32}
            flapping:
              type: string
              restrictions: {maxLength: 1024}
            setback:
              type: object
              fields:
                reason:
                  type: string
                  restrictions: {maxLength: 63}
                request:
                  type: string
                  restrictions: {maxLength: 253}
                at: {type: string}
                target:
                  type: string
                  restrictions: {maxLength: 400}
                change: *id054
                cause:
                  type: string
                  restrictions: {maxLength: 63}
                subject:
                  type: string
                  restrictions: {maxLength: 400}
                undoneBy:
                  type: string
                  restrictions: {maxLength: 253}
                comment:
                  type: string
                  restrictions: {maxLength: 256}
                otherRevision:
                  type: object
                  fields:
                    number:
                      type: integer
                      restrictions: {minimum: 1}
                    image: *id054
                  restrictions:
                    required: [number]
              restrictions:
                required: [reason, request, at, target, change]
            triesAgain: {type: boolean}
            warnings: &id063
              type: array
              items:
                type: string
                restrictions: {maxLength: 1024}
              restrictions: {maxItems: 8}
            notices:
              type: array
              items: &id067
                type: object
                fields:
                  reason:
                    type: string
                    restrictions: {maxLength: 63}
                  target:
                    type: string
                    restrictions: {maxLength: 400}
                  text:
                    type: string
                    restrictions: {maxLength: 1024}
                  command:
                    type: string
                    restrictions: {maxLength: 1024}
                restrictions:
                  required: [reason, text]
              restrictions: {maxItems: 16}
            moreNotices:
              type: integer
              restrictions: {minimum: 1}
            keepsOldValuesSeconds:
              type: integer
              restrictions: {minimum: 1}
            managedBy: *id063
            notes:
              type: array
              items:
                type: string
                restrictions: {maxLength: 1024}
              restrictions: {maxItems: 32}
            riskReasons: *id063
            criticalForReadingFiles: {type: boolean}
            noRollback:
              type: object
              fields:
                reason:
                  type: string
                  restrictions: {maxLength: 63}
                step:
                  type: integer
                  restrictions: {minimum: 0}
                detail:
                  type: string
                  restrictions: {maxLength: 256}
              restrictions:
                required: [reason]
            oneAction: {type: boolean}
            plannedAt: {type: string}
            safeguards:
              type: object
              fields:
                holdSeconds:
                  type: integer
                  restrictions: {minimum: 1}
                rollback: {type: boolean}
                rollbackRequired: {type: boolean}
                rollbackByDefault: {type: boolean}
                verify: {type: boolean}
                observeSeconds:
                  type: integer
                  restrictions: {minimum: 0}
                checks:
                  type: array
                  items:
                    type: object
                    fields:
                      name:
                        type: string
                        restrictions: {maxLength: 63}
                      target:
                        type: string
                        restrictions: {maxLength: 400}
                      query:
                        type: string
                        restrictions: {maxLength: 8192}
                      atLeast: {type: number}
                      atMost: {type: number}
                      initialDelaySeconds:
                        type: integer
                        restrictions: {minimum: 0}
                      durationSeconds:
                        type: integer
                        restrictions: {minimum: 1}
                      intervalSeconds:
                        type: integer
                        restrictions: {minimum: 1}
                    restrictions:
                      required: [name, query, initialDelaySeconds, durationSeconds, intervalSeconds]
                  restrictions: {maxItems: 64}
                urlChecks:
                  type: array
                  items:
                    type: object
                    fields:
                      name:
                        type: string
                        restrictions: {maxLength: 63}
                      url:
                        type: string
                        restrictions: {maxLength: 512}
                      timeoutSeconds:
                        type: integer
                        restrictions: {minimum: 1, maximum: 10}
                      initialDelaySeconds:
                        type: integer
                        restrictions: {minimum: 0}
                      httpHeaders:
                        type: array
                        items: &id087
                          type: object
                          fields:
                            name: {type: string, choices: Host X-Forwarded-Proto}
                            value:
                              type: string
                              restrictions: {maxLength: 261, pattern: '^[A-Za-z0-9._:\[\]-]+$'}
                          restrictions:
                            required: [name, value]
                        restrictions: {maxItems: 2}
                      expectStatus: {type: integer}
                    restrictions:
                      required: [name, url, timeoutSeconds, initialDelaySeconds]
                  restrictions: {maxItems: 8}
          restrictions:
            required: [digest, revision, summary, steps, plannedAt]
        approval:
          type: object
          fields:
            mode: {type: string, choices: Signatures Automatic BreakGlass}
            signers: *id064
            reason:
              type: string
              restrictions: {maxLength: 1024}
            listedCommand: {type: boolean}
            ownRequest: {type: boolean}
            reviewWithin: &id084
              type: string
              restrictions: *id042
          restrictions:
            required: [mode]
        approvedAt: {type: string}
        expiresAt: {type: string}
        lifetime:
          type: object
          fields:
            seconds:
              type: integer
              restrictions: {minimum: 0}
            since: {type: string}
          restrictions:
            required: [seconds]
        expiresBeforeStart: {type: boolean}
        quorumReachedAt: {type: string}
        attempts:
          type: array
          items:
            type: object
            fields:
              startedAt: {type: string}
              finishedAt: {type: string}
              error:
                type: string
                restrictions: {maxLength: 1024}
              transient: {type: boolean}
            restrictions:
              required: [startedAt]
          restrictions: {maxItems: 16}
        nextAttemptAt: {type: string}
        progress:
          type: object
          fields:
            writer:
              type: string
              restrictions: {maxLength: 64}
            steps: &id068
              type: array
              items:
                type: object
                fields:
                  step: &id069
                    type: integer
                    restrictions: {minimum: 0, maximum: 31}
                  state: {type: string, choices: Started Applied Succeeded Failed}
                  startedAt: {type: string}
                  changed: {type: boolean}
                  verified: {type: boolean}
                  overwritten: {type: boolean}
                  leftToLaterRequest: {type: boolean}
                  message:
                    type: string
                    restrictions: {maxLength: 1024}
                  retries:
                    type: integer
                    restrictions: {minimum: 0}
                  uid:
                    type: string
                    restrictions: {maxLength: 64}
                  copyUid:
                    type: string
                    restrictions: {maxLength: 64}
                  verifyingSince: {type: string}
                  updatedPods:
                    type: integer
                    restrictions: {minimum: 0}
                  reached:
                    type: object
                    fields:
                      updated:
                        type: integer
                        restrictions: {minimum: 0}
                      desired:
                        type: integer
                        restrictions: {minimum: 0}
                    restrictions:
                      required: [updated, desired]
                  waited:
                    type: integer
                    restrictions: {minimum: 0}
                  waitingSince: {type: string}
                  deletedPods: *id057
                  removed: {type: boolean}
                  jobEnded: {type: boolean}
                  reversal:
                    type: object
                    fields:
                      target: *id065
                      changes: *id056
                      effect:
                        type: string
                        restrictions: {maxLength: 80}
                    restrictions:
                      required: [target]
                restrictions:
                  required: [step, state, startedAt]
              restrictions: {maxItems: 32}
            podSpecs: &id074
              type: object
              additionalProperties:
                type: string
                restrictions: {maxLength: 64}
              restrictions: {maxProperties: 64}
            observedSince: {type: string}
            observedUntil: {type: string}
            observation:
              type: string
              restrictions: {maxLength: 1024}
            keptBy:
              type: string
              restrictions: {maxLength: 512}
            outages: *id057
            checks:
              type: array
              items:
                type: object
                fields:
                  state: {type: string, choices: Running Passed Failed Unknown}
                  passed:
                    type: integer
                    restrictions: {minimum: 0}
                  missing:
                    type: integer
                    restrictions: {minimum: 0}
                  improved:
                    type: integer
                    restrictions: {minimum: 0}
                  failedBefore:
                    type: integer
                    restrictions: {minimum: 0}
                  worse:
                    type: integer
                    restrictions: {minimum: 0}
                  worseSeries:
                    type: object
                    additionalProperties: {type: integer}
                    restrictions: {maxProperties: 16}
                  baseline:
                    type: string
                    restrictions: {maxLength: 32}
                  noBaseline: {type: boolean}
                  value:
                    type: string
                    restrictions: {maxLength: 32}
                  measuredAt: {type: string}
                  lowest:
                    type: string
                    restrictions: {maxLength: 32}
                  highest:
                    type: string
                    restrictions: {maxLength: 32}
                  problem:
                    type: string
                    restrictions: {maxLength: 256}
                restrictions:
                  required: [state]
              restrictions: {maxItems: 64}
            urlChecks:
              type: array
              items:
                type: object
                fields:
                  rounds:
                    type: array
                    items:
                      type: object
                      fields:
                        at: {type: string}
                        failures:
                          type: integer
                          restrictions: {minimum: 0}
                        requests:
                          type: integer
                          restrictions: {minimum: 0}
                        onlyServerErrors: {type: boolean}
                        until: {type: string}
                      restrictions:
                        required: [at, failures]
                    restrictions: {minItems: 1, maxItems: 32}
                  requestedAt: {type: string}
                  status: {type: integer}
                  error:
                    type: string
                    restrictions: {maxLength: 128}
                  baselineError:
                    type: string
                    restrictions: {maxLength: 128}
                  mayBeWrong: {type: boolean}
                  loginStatus: {type: integer}
                  noBaseline: {type: boolean}
                  rateLimitIsFailure: {type: boolean}
                  rateLimited: {type: boolean}
                  oftenLimited: {type: boolean}
                  unsteady: {type: boolean}
                  operatorDelayed: {type: boolean}
                  workedBeforeRollout: {type: boolean}
                  notBlamedOnNewPods: {type: boolean}
                  result: {type: string, choices: Worse StillFailing Better Same}
                  otherRequest:
                    type: string
                    restrictions: {maxLength: 320}
                  startedDuring:
                    type: string
                    restrictions: {maxLength: 320}
                restrictions:
                  required: [rounds]
              restrictions: {maxItems: 8}
            laterRequests:
              type: object
              fields:
                since: {type: string}
                running: *id057
                steps: *id066
                ended: *id057
              restrictions:
                required: [since]
            restoredRequest:
              type: string
              restrictions: {maxLength: 253}
            failure:
              type: object
              fields:
                reason:
                  type: string
                  restrictions: {maxLength: 64}
                cause:
                  type: string
                  restrictions: {maxLength: 63}
                message:
                  type: string
                  restrictions: {maxLength: 1024}
                diagnosis:
                  type: object
                  fields:
                    cause:
                      type: string
                      restrictions: {maxLength: 1024}
                    advice: &id070
                      type: array
                      items: *id067
                      restrictions: {maxItems: 4}
                  restrictions:
                    required: [cause]
                step:
                  type: integer
                  restrictions: {minimum: 0}
                rollBack: {type: boolean}
                observe: {type: boolean}
                harm:
                  type: string
                  restrictions: {maxLength: 1024}
                symptom: &id072
                  type: object
                  fields:
                    workload:
                      type: string
                      restrictions: {maxLength: 400}
                    urlCheck:
                      type: string
                      restrictions: {maxLength: 63}
                    fault:
                      type: string
                      restrictions: {maxLength: 128}
                    inNewPods: {type: boolean}
                    exitCode: {type: integer}
                    podsDeleted: {type: boolean}
                wait:
                  type: integer
                  restrictions: {minimum: 0}
              restrictions:
                required: [reason, message, rollBack]
            improved:
              type: array
              items:
                type: object
                fields:
                  workload:
                    type: string
                    restrictions: {maxLength: 400}
                  readyBefore:
                    type: integer
                    restrictions: {minimum: 0}
                  ready:
                    type: integer
                    restrictions: {minimum: 0}
                  mostReady:
                    type: integer
                    restrictions: {minimum: 0}
                  desired:
                    type: integer
                    restrictions: {minimum: 0}
                  keptSteps: *id066
                  urlCheck:
                    type: string
                    restrictions: {maxLength: 63}
                restrictions:
                  required: [workload, readyBefore, ready, desired]
              restrictions: {maxItems: 32}
            rollback: *id068
            restarts: *id068
            recoveringSince: {type: string}
            recovery:
              type: array
              items:
                type: object
                fields:
                  workload:
                    type: string
                    restrictions: {maxLength: 400}
                  recovered: {type: boolean}
                  asBefore: {type: boolean}
                  message:
                    type: string
                    restrictions: {maxLength: 1024}
                  changedPods:
                    type: integer
                    restrictions: {minimum: 1}
                  command:
                    type: string
                    restrictions: {maxLength: 1024}
                  deletedPods: *id057
                restrictions:
                  required: [workload]
              restrictions: {maxItems: 64}
            output:
              type: string
              restrictions: {maxLength: 8192}
            command: &id073
              type: object
              fields:
                exitCode: {type: integer}
                stdout:
                  type: string
                  restrictions: {maxLength: 8192}
                stderr:
                  type: string
                  restrictions: {maxLength: 8192}
                truncated: {type: boolean}
                altered: {type: boolean}
          restrictions:
            required: [writer]
        appliedSteps: *id066
        waitingSince: {type: string}
        observedUntil: {type: string}
        waitingForRequest:
          type: string
          restrictions: {maxLength: 320}
        workloads:
          type: array
          items:
            type: object
            fields:
              name:
                type: string
                restrictions: {maxLength: 400}
              ready:
                type: integer
                restrictions: {minimum: 0}
              desired:
                type: integer
                restrictions: {minimum: 0}
              fault:
                type: string
                restrictions: {maxLength: 128}
              crashedRecently:
                type: integer
                restrictions: {minimum: 0}
              updated:
                type: integer
                restrictions: {minimum: 0}
              trouble:
                type: string
                restrictions: {maxLength: 1024}
              faultOfNewPods:
                type: string
                restrictions: {maxLength: 128}
              starting:
                type: integer
                restrictions: {minimum: 0}
              untried: {type: boolean}
              baseline:
                type: object
                fields:
                  at: {type: string}
                  ready:
                    type: integer
                    restrictions: {minimum: 0}
                  desired:
                    type: integer
                    restrictions: {minimum: 0}
                  starting: *id060
                  crashedRecently:
                    type: integer
                    restrictions: {minimum: 0}
                  fault:
                    type: string
                    restrictions: {maxLength: 128}
                  failingPods:
                    type: array
                    items:
                      type: string
                      restrictions: {maxLength: 253}
                    restrictions: {maxItems: 10}
                  stayUpSeconds: *id060
                  startupSeconds: *id060
                  probes:
                    type: string
                    restrictions: {maxLength: 64}
                  idleNeighbors:
                    type: string
                    restrictions: {maxLength: 8192}
                  hasCanaries: {type: boolean}
                restrictions:
                  required: [at, ready, desired]
              shortSince: {type: string}
              shortSeconds:
                type: integer
                restrictions: {minimum: 0}
              missingPods: &id071
                type: object
                fields:
                  seconds: *id060
                  since: {type: string}
                  fewestReady:
                    type: integer
                    restrictions: {minimum: 0}
                restrictions:
                  required: [fewestReady]
              gain:
                type: object
                fields:
                  ready:
                    type: integer
                    restrictions: {minimum: 0}
                  earned: {type: boolean}
                  steps: *id066
                restrictions:
                  required: [ready, earned]
              interruptions:
                type: array
                items:
                  type: object
                  fields:
                    pod:
                      type: string
                      restrictions: {maxLength: 253}
                    since: {type: string}
                    ready: {type: boolean}
                    repeated: {type: boolean}
                  restrictions:
                    required: [pod, since, ready]
                restrictions: {maxItems: 10}
              readyChanges:
                type: array
                items:
                  type: object
                  fields:
                    at: {type: string}
                    ready:
                      type: integer
                      restrictions: {minimum: 0}
                  restrictions:
                    required: [at, ready]
                restrictions: {maxItems: 20}
            restrictions:
              required: [name, ready, desired]
          restrictions: {maxItems: 32}
        controllerReports:
          type: array
          items:
            type: object
            fields:
              step: *id069
              health:
                type: string
                restrictions: {maxLength: 63}
              message:
                type: string
                restrictions: {maxLength: 400}
              missingPermission:
                type: string
                restrictions: {maxLength: 400}
              afterRollback: {type: boolean}
              since: {type: string}
              changedAt: {type: string}
            restrictions:
              required: [step, health, message, since, changedAt]
          restrictions: {maxItems: 32}
        result:
          type: object
          fields:
            durationMilliseconds:
              type: integer
              restrictions: {minimum: 0}
            message:
              type: string
              restrictions: {maxLength: 1024}
            note:
              type: object
              fields:
                state:
                  type: string
                  restrictions: {maxLength: 1024}
                needsAttention: {type: boolean}
                happened:
                  type: string
                  restrictions: {maxLength: 1024}
                cause:
                  type: string
                  restrictions: {maxLength: 1024}
                advice: *id070
              restrictions:
                required: [state]
            cause:
              type: string
              restrictions: {maxLength: 63}
            health:
              type: string
              restrictions: {maxLength: 63}
            change:
              type: string
              restrictions: {maxLength: 63}
            workloads:
              type: array
              items:
                type: object
                fields:
                  name:
                    type: string
                    restrictions: {maxLength: 400}
                  ready:
                    type: integer
                    restrictions: {minimum: 0}
                  desired:
                    type: integer
                    restrictions: {minimum: 0}
                  fault:
                    type: string
                    restrictions: {maxLength: 128}
                  crashedRecently:
                    type: integer
                    restrictions: {minimum: 0}
                  updated:
                    type: integer
                    restrictions: {minimum: 0}
                  missingPods: *id071
                  untried: {type: boolean}
                restrictions:
                  required: [name, ready, desired]
              restrictions: {maxItems: 32}
            symptom: *id072
            observation:
              type: string
              restrictions: {maxLength: 1024}
            outages: *id057
            changed: {type: boolean}
            overwritten: {type: boolean}
            output:
              type: string
              restrictions: {maxLength: 8192}
            command: *id073
            steps:
              type: array
              items:
                type: object
                fields:
                  target:
                    type: string
                    restrictions: {maxLength: 512}
                  outcome: {type: string, choices: Succeeded Failed NotRun}
                  message:
                    type: string
                    restrictions: {maxLength: 1024}
                  changed: {type: boolean}
                  unknown: {type: boolean}
                  overwritten: {type: boolean}
                restrictions:
                  required: [target, outcome]
              restrictions: {maxItems: 32}
            podSpecs: *id074
          restrictions:
            required: [durationMilliseconds, message, changed]
        helped:
          type: object
          fields:
            answer: {type: string, choices: Yes No Unknown}
            reason:
              type: string
              restrictions: {maxLength: 63}
            proof: {type: string, choices: Pods Alerts Metrics}
            urlProof:
              type: string
              restrictions: {maxLength: 63}
            message:
              type: string
              restrictions: {maxLength: 1024}
            at: {type: string}
          restrictions:
            required: [answer, reason, message, at]
        hold:
          type: object
          fields:
            state: &id075 {type: string, choices: Held Persisted Superseded Expired Ended}
            message:
              type: string
              restrictions: {maxLength: 1024}
            until: {type: string}
            expiresSoon: {type: boolean}
            objects:
              type: array
              items:
                type: object
                fields:
                  step:
                    type: integer
                    restrictions: {minimum: 0}
                  state: *id075
                  reason:
                    type: string
                    restrictions: {maxLength: 63}
                  field:
                    type: string
                    restrictions: {maxLength: 1024}
                  fields:
                    type: array
                    items:
                      type: string
                      restrictions: {maxLength: 200}
                    restrictions: {maxItems: 30}
                  losses:
                    type: integer
                    restrictions: {minimum: 1}
                restrictions:
                  required: [step, state]
              restrictions: {maxItems: 32}
          restrictions:
            required: [state, message, until]
        review:
          type: object
          fields:
            state: {type: string, choices: Open Accepted Objected NotReviewed}
            dueAt: {type: string}
            overdue: {type: boolean}
            closedAt: {type: string}
          restrictions:
            required: [state, dueAt]
        timeline:
          type: array
          items:
            type: object
            fields:
              type: {type: string, choices: propose plan sign decide exec verify record}
              status: {type: string, choices: success warning error}
              title:
                type: string
                restrictions: {maxLength: 256}
              description:
                type: string
                restrictions: {maxLength: 1024}
              actor:
                type: string
                restrictions: {maxLength: 256}
              actorRole: {type: string, choices: executor planner signer requester policy}
              signers: *id064
              time: {type: string}
            restrictions:
              required: [type, status, title, actor, actorRole, time]
          restrictions: {maxItems: 20}
        knowledge: &id104
          type: object
          fields:
            store:
              type: string
              restrictions: {maxLength: 63}
            entry:
              type: string
              restrictions: {maxLength: 253}
            location:
              type: string
              restrictions: {maxLength: 512}
          restrictions:
            required: [store, entry, location]
        effects:
          type: object
          additionalProperties:
            type: object
            fields:
              state: {type: string, choices: Pending Done Skipped Dead}
              message:
                type: string
                restrictions: {maxLength: 1024}
              since: {type: string}
            restrictions:
              required: [state, since]
          restrictions: {maxProperties: 32}
        completedOn: {type: string}
        undo: *id055
        undoneOperation:
          type: string
          restrictions: {maxLength: 63}
        oldValues:
          type: object
          fields:
            state: {type: string, choices: Kept Deleted}
            until: {type: string}
            error:
              type: string
              restrictions: {maxLength: 1024}
          restrictions:
            required: [state, until]
        memory:
          type: object
          fields:
            state: {type: string, choices: Active Expired}
            until: {type: string}
          restrictions:
            required: [state, until]
        temporary: {type: string, choices: DryRun Password}
        undoneBy:
          type: string
          restrictions: {maxLength: 253}
        undoneSteps:
          type: array
          items:
            type: object
            fields:
              step: *id069
              by:
                type: string
                restrictions: {maxLength: 253}
              at: {type: string}
            restrictions:
              required: [step, by]
          restrictions: {maxItems: 32}
        overwrittenSteps:
          type: array
          items:
            type: object
            fields:
              step: *id069
              at: {type: string}
              request:
                type: string
                restrictions: {maxLength: 253}
              isUndo: {type: boolean}
              manager:
                type: string
                restrictions: {maxLength: 253}
              partly: {type: boolean}
            restrictions:
              required: [step, at]
          restrictions: {maxItems: 32}
      x-kubernetes-map-type: atomic
      restrictions:
        rules: ['!has(self.completedOn) || !has(self.effects) || self.effects.all(name, self.effects[name].state != ''Pending'')']
  restrictions:
    required: [spec]
    rules: ['(has(oldSelf.status) && has(oldSelf.status.phase) ? oldSelf.status.phase : ''Pending'') == ''Pending'' || (has(self.spec.signatures)
        ? self.spec.signatures : []) == (has(oldSelf.spec.signatures) ? oldSelf.spec.signatures : [])', '(has(oldSelf.status)
        && has(oldSelf.status.phase) ? oldSelf.status.phase : ''Pending'') in [''Pending'', ''Approved'', ''Executing''] ||
        self.spec.cancelled == oldSelf.spec.cancelled', '!((has(oldSelf.status) && has(oldSelf.status.phase) ? oldSelf.status.phase
        : ''Pending'') in [''Pending'', ''Approved'', ''Executing'']) || has(oldSelf.spec.review) || !has(self.spec.review)',
      '!(has(oldSelf.status) && has(oldSelf.status.phase)) || (has(self.status) && has(self.status.phase))']
ApprovalPolicy v1alpha1:
  names:
    kind: ApprovalPolicy
    listKind: ApprovalPolicyList
    plural: approvalpolicies
    singular: approvalpolicy
    shortNames: [apol]
    categories: [countersign]
  scope: Cluster
  columns: [Accepted, Signatures, Suspend, Age, Automatic, Namespaces, Problem, Message]
  selectable: []
  type: object
  fields:
    apiVersion: {type: string}
    kind: {type: string}
    metadata: {type: object}
    spec:
      type: object
      fields:
        match:
          type: object
          fields:
            operations: &id089
              type: array
              items: *id013
              x-kubernetes-list-type: set
              restrictions: {maxItems: 32}
            requesters: &id090
              type: object
              fields:
                users:
                  type: array
                  items: &id079
                    type: string
                    restrictions: {minLength: 1, maxLength: 256}
                  restrictions: {minItems: 1, maxItems: 32}
              restrictions:
                required: [users]
            namespaceSelector:
              type: object
              fields:
                matchLabels: *id076
                matchExpressions:
                  type: array
                  items:
                    type: object
                    fields:
                      key: *id077
                      operator: {type: string, choices: In NotIn Exists DoesNotExist}
                      values:
                        type: array
                        items: *id010
                        restrictions: {maxItems: 32}
                    restrictions:
                      required: [key, operator]
                      rules: ['self.operator in [''In'', ''NotIn''] ? has(self.values) && self.values.size() > 0 : !has(self.values)
                          || self.values.size() == 0']
                  restrictions: {maxItems: 32}
            targetKinds:
              type: array
              items:
                type: string
                restrictions: {maxLength: 63, pattern: '^[A-Z][A-Za-z0-9]{0,62}$'}
              restrictions: {maxItems: 32}
            targetNames:
              type: array
              items:
                type: string
                restrictions: {maxLength: 253, pattern: '^[A-Za-z0-9*]([-A-Za-z0-9.:*]*[A-Za-z0-9*])?$'}
              restrictions: {maxItems: 32}
            riskLevels:
              type: array
              items: {type: string, choices: low medium high critical}
              x-kubernetes-list-type: set
              restrictions: {maxItems: 4}
        require:
          type: object
          fields:
            signatures: *id078
            from:
              type: array
              items:
                type: object
                fields:
                  name: &id081
                    type: string
                    restrictions: {minLength: 1, maxLength: 63}
                  count:
                    type: integer
                    default: 1
                    restrictions: {minimum: 1, maximum: 32}
                  users:
                    type: array
                    items: *id046
                    restrictions: {maxItems: 32}
                  groups: &id083
                    type: array
                    items: *id079
                    restrictions: {maxItems: 16}
                restrictions:
                  required: [name]
                  rules: [(has(self.users) && self.users.size() > 0) || (has(self.groups) && self.groups.size() > 0)]
              x-kubernetes-list-map-keys: [name]
              x-kubernetes-list-type: map
              restrictions: {maxItems: 8}
            comment: {type: boolean}
            digest: {type: boolean}
            links:
              type: array
              items:
                type: object
                fields:
                  name: *id080
                  urlPrefix:
                    type: string
                    restrictions: {maxLength: 256, pattern: '^https?://[-.A-Za-z0-9]+(:[0-9]{1,5})?(/[-/._~%+:@A-Za-z0-9]*)?$'}
                restrictions:
                  required: [name, urlPrefix]
              x-kubernetes-list-map-keys: [name]
              x-kubernetes-list-type: map
              restrictions: {maxItems: 4}
            description: {type: boolean}
            expiresAfter:
              type: string
              restrictions:
                maxLength: 32
                pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                rules: [duration(self) > duration('0s') && duration(self) <= duration('8784h')]
            freezeWindows:
              type: array
              items:
                type: object
                fields:
                  name: *id081
                  timeZone: &id093
                    type: string
                    default: UTC
                    restrictions: {maxLength: 64, pattern: '^[A-Za-z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$'}
                  weekly: &id094
                    type: object
                    fields:
                      days:
                        type: array
                        items: {type: string, choices: Monday Tuesday Wednesday Thursday Friday Saturday Sunday}
                        x-kubernetes-list-type: set
                        restrictions: {minItems: 1, maxItems: 7}
                      from: &id082
                        type: string
                        restrictions: {maxLength: 5, pattern: '^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$'}
                      to: *id082
                    restrictions:
                      required: [days, from, to]
                      rules: [self.from != self.to, 'self.from != ''24:00''']
                  absolute: &id095
                    type: object
                    fields:
                      from: {type: string}
                      to: {type: string}
                    restrictions:
                      required: [from, to]
                      rules: [self.from < self.to]
                  overrideGroups: *id083
                restrictions: &id096
                  required: [name]
                  rules: [has(self.weekly) != has(self.absolute)]
              x-kubernetes-list-map-keys: [name]
              x-kubernetes-list-type: map
              restrictions: {maxItems: 16}
            cooldown: &id097
              type: string
              restrictions:
                maxLength: 32
                pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                rules: [duration(self) > duration('0s') && duration(self) <= duration('168h')]
            rateLimit:
              type: object
              fields:
                count: &id092
                  type: integer
                  restrictions: {minimum: 1, maximum: 1000}
                per: *id084
              restrictions:
                required: [count, per]
                rules: [duration(self.per) > duration('0s') && duration(self.per) <= duration('168h')]
            observeFor:
              type: string
              restrictions:
                maxLength: 32
                pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                rules: [duration(self) <= duration('1h')]
            rollbackOnFailure: {type: boolean}
            checks:
              type: array
              items:
                type: object
                fields:
                  name: &id086
                    type: string
                    restrictions: {maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'}
                  query:
                    type: string
                    restrictions: {minLength: 1, maxLength: 2048}
                  atLeast: {type: number}
                  atMost: {type: number}
                  initialDelay: &id088
                    type: string
                    restrictions:
                      maxLength: 32
                      pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                      rules: [duration(self) >= duration('0s') && duration(self) <= duration('1h')]
                  duration: &id085
                    type: string
                    restrictions:
                      maxLength: 32
                      pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                      rules: [duration(self) >= duration('1s') && duration(self) <= duration('1h')]
                  interval: *id085
                restrictions:
                  required: [name, query]
                  rules: [has(self.atLeast) || has(self.atMost), '!has(self.atLeast) || !has(self.atMost) || self.atLeast
                      <= self.atMost']
              x-kubernetes-list-map-keys: [name]
              x-kubernetes-list-type: map
              restrictions: {minItems: 1, maxItems: 8}
            urlChecks:
              type: array
              items:
                type: object
                fields:
                  name: *id086
                  url:
                    type: string
                    restrictions:
                      maxLength: 512
                      rules: ['!self.matches(r''(?i)^[^/]*//[^/?#]*@|[?&]((access_)?token|api[_-]?key|password|secret)='')',
                        '!self.matches(r''\$\('')', 'self.matches(r''(?i)^https?://([\w-]+(\.[\w-]+)*\.?|\[[0-9a-f:.]+\])(:([1-9]\d{0,3}|[1-5]\d{4}|6[0-4]\d{3}|65[0-4]\d\d|655[0-2]\d|6553[0-5]))?([/?#][^\x00-\x20\x7f]*)?$'')']
                  httpHeaders:
                    type: array
                    items: *id087
                    x-kubernetes-list-map-keys: [name]
                    x-kubernetes-list-type: map
                    restrictions: {maxItems: 2}
                  expectStatus:
                    type: integer
                    restrictions:
                      minimum: 200
                      maximum: 499
                      rules: [self != 429]
                  timeout:
                    type: string
                    restrictions:
                      maxLength: 32
                      pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                      rules: [duration(self) >= duration('1s') && duration(self) <= duration('10s')]
                  initialDelay: *id088
                restrictions:
                  required: [name, url]
              x-kubernetes-list-map-keys: [name]
              x-kubernetes-list-type: map
              restrictions: {minItems: 1, maxItems: 8}
            maxHold: *id084
            autoApprove:
              type: object
              fields:
                operations: *id089
                requesters: *id090
                riskAtMost: {type: string, choices: low medium high}
                confidenceAtLeast: &id091
                  type: number
                  restrictions: {minimum: 0, maximum: 1}
                trustAtLeast: *id091
                holdAtMost: *id084
                limitPerHour: *id092
                during:
                  type: array
                  items:
                    type: object
                    fields:
                      name: *id081
                      timeZone: *id093
                      weekly: *id094
                      absolute: *id095
                    restrictions: *id096
                  x-kubernetes-list-map-keys: [name]
                  x-kubernetes-list-type: map
                  restrictions: {minItems: 1, maxItems: 16}
              restrictions:
                required: [riskAtMost]
            approvedCommands:
              type: array
              items:
                type: array
                items:
                  type: string
                  restrictions: {maxLength: 1024}
                restrictions: {minItems: 1, maxItems: 64}
              restrictions: {minItems: 1, maxItems: 64}
            undoAlone:
              type: object
              fields:
                within: *id097
              restrictions:
                required: [within]
            deny:
              type: object
              fields:
                message: *id046
              restrictions:
                required: [message]
            suspendMessage:
              type: string
              restrictions: {maxLength: 512}
            suspend: {type: boolean}
            breakGlass:
              type: object
              fields:
                groups:
                  type: array
                  items: *id079
                  restrictions: {minItems: 1, maxItems: 16}
                ownRequests:
                  type: object
                  fields:
                    riskAtMost: {type: string, choices: low medium high}
                    also:
                      type: array
                      items:
                        type: object
                        fields:
                          kind:
                            type: string
                            restrictions:
                              maxLength: 317
                              rules: ['self.matches(r''^[A-Z][A-Za-z0-9]*(\.[a-z0-9.-]+)?$'')']
                          fields:
                            type: array
                            items:
                              type: string
                              restrictions:
                                maxLength: 256
                                rules: ['self.matches(r''^[A-Za-z0-9_-]+(\.[A-Za-z0-9_-]+|\[[^\]]+\])*(\.[A-Za-z0-9_-]+|\[[^\]*]+\])$'')']
                            restrictions: {minItems: 1, maxItems: 16}
                        restrictions:
                          required: [kind, fields]
                      restrictions: {maxItems: 16}
                  restrictions:
                    required: [riskAtMost]
                reviewWithin:
                  type: string
                  restrictions:
                    maxLength: 32
                    pattern: ^([0-9]+(\.[0-9]+)?(ms|s|m|h))+$
                    rules: [duration(self) > duration('0s') && duration(self) < duration('720h')]
              restrictions:
                required: [groups]
                rules: ['!has(self.ownRequests) || has(self.reviewWithin)']
            chatOperations:
              type: array
              items: *id081
              restrictions: {maxItems: 64}
          restrictions:
            rules: [has(self.signatures) || has(self.from) || has(self.comment) || has(self.digest) || has(self.links) ||
                has(self.description) || has(self.expiresAfter) || has(self.freezeWindows) || has(self.cooldown) || has(self.rateLimit)
                || has(self.observeFor) || has(self.rollbackOnFailure) || has(self.checks) || has(self.urlChecks) || has(self.maxHold)
                || has(self.autoApprove) || has(self.approvedCommands) || has(self.undoAlone) || has(self.deny) || has(self.suspendMessage)
                || has(self.suspend) || has(self.breakGlass) || has(self.chatOperations), '!(has(self.deny) && has(self.autoApprove))',
              '!has(self.observeFor) || (has(self.rollbackOnFailure) && self.rollbackOnFailure)', '!has(self.breakGlass) ||
                !has(self.breakGlass.ownRequests) || (has(self.rollbackOnFailure) && self.rollbackOnFailure)']
      restrictions:
        required: [require]
    status:
      type: object
      fields:
        conditions:
          type: array
          items:
            type: object
            fields:
              status: {type: string, choices: True False Unknown}
              reason: *id098
              message:
                type: string
                restrictions: {maxLength: 1024}
              lastTransitionTime: {type: string}
              observedGeneration:
                type: integer
                restrictions: {minimum: 0}
              type: {type: string, choices: Accepted}
            restrictions: *id099
          restrictions: {maxItems: 4}
        namespaces:
          type: string
          restrictions: {maxLength: 16}
        automatic:
          type: string
          restrictions: {maxLength: 256}
        safeguards:
          type: string
          restrictions: {maxLength: 1024}
      x-kubernetes-map-type: atomic
  restrictions:
    required: [spec]
    rules: [self.metadata.name != 'default']
Incident v1alpha1:
  names:
    kind: Incident
    listKind: IncidentList
    plural: incidents
    singular: incident
    shortNames: [inc]
    categories: [countersign]
  scope: Namespaced
  columns: [Phase, Category, Last-Day, Age, Summary]
  selectable: [.status.phase]
  type: object
  fields:
    apiVersion: {type: string}
    kind: {type: string}
    metadata: {type: object}
    spec:
      type: object
      fields:
        summary: &id101
          type: string
          restrictions:
            maxLength: 1024
            rules: *id017
        signals:
          type: array
          items:
            type: object
            fields:
              labels: &id106
                type: object
                additionalProperties:
                  type: string
                  restrictions:
                    maxLength: 1024
                    rules: *id100
                restrictions: {maxProperties: 64}
              summary: *id101
              startsAt: {type: string}
              endsAt: {type: string}
          restrictions: {maxItems: 32}
        alertCategory: &id105
          type: string
          restrictions:
            maxLength: 128
            rules: *id017
        affectedServices:
          type: array
          items:
            type: string
            restrictions:
              maxLength: 253
              rules: *id100
          restrictions: {maxItems: 64}
        effectivenessScore: &id103
          type: integer
          restrictions: {minimum: 1, maximum: 5}
        learningNotes: *id102
        closed: {type: boolean}
    status:
      type: object
      fields:
        uid:
          type: string
          restrictions: {maxLength: 64}
        phase: {type: string, choices: Open Resolved Closed}
        resolvedAt: {type: string}
        scoreAtRepair:
          type: integer
          restrictions: {minimum: 0, maximum: 5}
        response:
          type: object
          fields:
            request:
              type: string
              restrictions: {maxLength: 253}
            message:
              type: string
              restrictions: {maxLength: 1024}
        outcome:
          type: object
          fields:
            executionSuccess: {type: boolean}
            effectivenessScore: *id103
            learningNotes:
              type: string
              restrictions: {maxLength: 4096}
          restrictions:
            required: [executionSuccess, effectivenessScore, learningNotes]
        dispositions:
          type: array
          items:
            type: object
            fields:
              request:
                type: string
                restrictions: {maxLength: 253}
              namespace:
                type: string
                restrictions: {maxLength: 63}
              uid:
                type: string
                restrictions: {maxLength: 64}
              disposition: {type: string, choices: human_approved auto_executed}
              at: {type: string}
            restrictions:
              required: [request, uid, disposition, at]
          x-kubernetes-list-map-keys: [uid]
          x-kubernetes-list-type: map
          restrictions: {maxItems: 64}
        anomaly:
          type: object
          fields:
            key:
              type: string
              restrictions: {maxLength: 128}
            lastHour:
              type: integer
              restrictions: {minimum: 0}
            lastDay:
              type: integer
              restrictions: {minimum: 0}
            lastWeek:
              type: integer
              restrictions: {minimum: 0}
            humanApproved: *id060
            autoExecuted: *id060
            countedAt: {type: string}
          restrictions:
            required: [key, lastHour, lastDay, lastWeek, countedAt]
        knowledge: *id104
      x-kubernetes-map-type: atomic
  restrictions:
    required: [spec]
    rules: ['!(has(oldSelf.status) && has(oldSelf.status.phase) && oldSelf.status.phase != ''Open'') || (has(self.status)
        && has(self.status.phase) && self.status.phase == oldSelf.status.phase) || (oldSelf.status.phase == ''Resolved'' &&
        has(self.status) && has(self.status.phase) && self.status.phase in [''Open'', ''Closed''] && has(self.status.outcome)
        && !self.status.outcome.executionSuccess)']
Playbook v1alpha1:
  names:
    kind: Playbook
    listKind: PlaybookList
    plural: playbooks
    singular: playbook
    categories: [countersign]
  scope: Namespaced
  columns: [State, Trust, Executions, Successes, Last-Used, Title]
  selectable: []
  type: object
  fields:
    apiVersion: {type: string}
    kind: {type: string}
    metadata: {type: object}
    spec:
      type: object
      fields:
        title:
          type: string
          restrictions:
            maxLength: 256
            rules: *id017
        description: *id102
        state: {type: string, default: Draft, choices: Draft Approved Retired}
        category: *id105
        symptoms: *id106
        steps:
          type: array
          items:
            type: object
            fields:
              operation:
                type: object
                fields: *id107
                restrictions:
                  required: [type]
                  rules: ['self.type in [''Apply''] ? !has(self.target) && !has(self.targets) : has(self.target) != has(self.targets)',
                    (self.type == 'Apply') == has(self.apply), '!has(self.syncApplication) || self.type == ''SyncApplication''',
                    '!has(self.rollbackApplication) || self.type == ''RollbackApplication''', '!has(self.promoteArgoRollout)
                      || self.type == ''PromoteArgoRollout''', '!has(self.deletePod) || self.type == ''DeletePod''', '!has(self.deleteResource)
                      || self.type == ''DeleteResource''', '!has(self.drainNode) || self.type == ''DrainNode''', '!has(self.evictPod)
                      || self.type == ''EvictPod''', (self.type == 'Exec') == has(self.exec), '!has(self.reconcileFlux) ||
                      self.type == ''ReconcileFlux''', (self.type == 'Label') == has(self.label), (self.type == 'Annotate')
                      == has(self.annotate), (self.type == 'Patch') == has(self.patch), '!has(self.rollbackRollout) || self.type
                      == ''RollbackRollout''', '!has(self.runJob) || self.type == ''RunJob''', (self.type == 'Scale') == has(self.scale),
                    (self.type == 'SetBounds') == has(self.setBounds), (self.type == 'SetEnv') == has(self.setEnv), (self.type
                      == 'SetImage') == has(self.setImage), (self.type == 'SetResources') == has(self.setResources), (self.type
                      == 'TaintNode') == has(self.taintNode), '!(self.type in [''AbortArgoRollout'', ''PromoteArgoRollout'',
                      ''RestartArgoRollout'', ''RetryArgoRollout'']) || ((!has(self.target) || (has(self.target.apiVersion)
                      && self.target.kind + ''.'' + self.target.apiVersion.split(''/'')[0] in [''Rollout.argoproj.io'']))
                      && (!has(self.targets) || self.targets.all(each, (has(each.apiVersion) && each.kind + ''.'' + each.apiVersion.split(''/'')[0]
                      in [''Rollout.argoproj.io'']))))', '!(self.type in [''CordonNode'', ''DrainNode'', ''TaintNode'', ''UncordonNode''])
                      || ((!has(self.target) || (self.target.kind in [''Node''] && (!has(self.target.apiVersion) || self.target.apiVersion
                      in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each,
                      (each.kind in [''Node''] && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                      ''batch/v1'', ''v1''])))))', '!(self.type in [''DeletePod'', ''EvictPod'', ''Exec'']) || ((!has(self.target)
                      || (self.target.kind in [''Pod''] && (!has(self.target.apiVersion) || self.target.apiVersion in [''apps/v1'',
                      ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each, (each.kind
                      in [''Pod''] && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'',
                      ''v1''])))))', '!(self.type in [''PauseRollout'', ''ResumeRollout'']) || ((!has(self.target) || (self.target.kind
                      in [''Deployment''] && (!has(self.target.apiVersion) || self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                      ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each, (each.kind in [''Deployment'']
                      && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))',
                    '!(self.type in [''ReconcileFlux'', ''ResumeFlux'', ''SuspendFlux'']) || ((!has(self.target) || (has(self.target.apiVersion)
                      && self.target.kind + ''.'' + self.target.apiVersion.split(''/'')[0] in [''Kustomization.kustomize.toolkit.fluxcd.io'',
                      ''HelmRelease.helm.toolkit.fluxcd.io'', ''GitRepository.source.toolkit.fluxcd.io'', ''OCIRepository.source.toolkit.fluxcd.io'',
                      ''HelmRepository.source.toolkit.fluxcd.io'', ''HelmChart.source.toolkit.fluxcd.io'', ''Bucket.source.toolkit.fluxcd.io'',
                      ''ImageRepository.image.toolkit.fluxcd.io'', ''ImageUpdateAutomation.image.toolkit.fluxcd.io''])) &&
                      (!has(self.targets) || self.targets.all(each, (has(each.apiVersion) && each.kind + ''.'' + each.apiVersion.split(''/'')[0]
                      in [''Kustomization.kustomize.toolkit.fluxcd.io'', ''HelmRelease.helm.toolkit.fluxcd.io'', ''GitRepository.source.toolkit.fluxcd.io'',
                      ''OCIRepository.source.toolkit.fluxcd.io'', ''HelmRepository.source.toolkit.fluxcd.io'', ''HelmChart.source.toolkit.fluxcd.io'',
                      ''Bucket.source.toolkit.fluxcd.io'', ''ImageRepository.image.toolkit.fluxcd.io'', ''ImageUpdateAutomation.image.toolkit.fluxcd.io'']))))',
                    '!(self.type in [''RestartRollout'', ''RollbackRollout'']) || ((!has(self.target) || (self.target.kind
                      in [''Deployment'', ''StatefulSet'', ''DaemonSet''] && (!has(self.target.apiVersion) || self.target.apiVersion
                      in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each,
                      (each.kind in [''Deployment'', ''StatefulSet'', ''DaemonSet''] && (!has(each.apiVersion) || each.apiVersion
                      in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))', '!(self.type in [''RollbackApplication'',
                      ''SyncApplication'']) || ((!has(self.target) || (has(self.target.apiVersion) && self.target.kind + ''.''
                      + self.target.apiVersion.split(''/'')[0] in [''Application.argoproj.io''])) && (!has(self.targets) ||
                      self.targets.all(each, (has(each.apiVersion) && each.kind + ''.'' + each.apiVersion.split(''/'')[0]
                      in [''Application.argoproj.io'']))))', '!(self.type in [''RunJob'']) || ((!has(self.target) || (self.target.kind
                      in [''CronJob''] && (!has(self.target.apiVersion) || self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                      ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each, (each.kind in [''CronJob'']
                      && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))',
                    '!(self.type in [''Scale'']) || ((!has(self.target) || (self.target.kind in [''Deployment'', ''StatefulSet'',
                      ''ReplicaSet''] || !(!has(self.target.apiVersion) || self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                      ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each, (each.kind in [''Deployment'',
                      ''StatefulSet'', ''ReplicaSet''] || !(!has(each.apiVersion) || each.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                      ''batch/v1'', ''v1''])))))', '!(self.type in [''SetBounds'']) || ((!has(self.target) || (self.target.kind
                      in [''HorizontalPodAutoscaler''] && (!has(self.target.apiVersion) || self.target.apiVersion in [''apps/v1'',
                      ''autoscaling/v2'', ''batch/v1'', ''v1'']))) && (!has(self.targets) || self.targets.all(each, (each.kind
                      in [''HorizontalPodAutoscaler''] && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'', ''autoscaling/v2'',
                      ''batch/v1'', ''v1''])))))', '!(self.type in [''SetEnv'', ''SetResources'']) || ((!has(self.target)
                      || (self.target.kind in [''Deployment'', ''StatefulSet'', ''DaemonSet'', ''ReplicaSet'', ''CronJob'']
                      && (!has(self.target.apiVersion) || self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'',
                      ''v1'']))) && (!has(self.targets) || self.targets.all(each, (each.kind in [''Deployment'', ''StatefulSet'',
                      ''DaemonSet'', ''ReplicaSet'', ''CronJob''] && (!has(each.apiVersion) || each.apiVersion in [''apps/v1'',
                      ''autoscaling/v2'', ''batch/v1'', ''v1''])))))', '!(self.type in [''SetImage'']) || ((!has(self.target)
                      || (self.target.kind in [''Deployment'', ''StatefulSet'', ''DaemonSet'', ''ReplicaSet'', ''Pod'', ''CronJob'']
                      && (!has(self.target.apiVersion) || self.target.apiVersion in [''apps/v1'', ''autoscaling/v2'', ''batch/v1'',
                      ''v1'']))) && (!has(self.targets) || self.targets.all(each, (each.kind in [''Deployment'', ''StatefulSet'',
                      ''DaemonSet'', ''ReplicaSet'', ''Pod'', ''CronJob''] && (!has(each.apiVersion) || each.apiVersion in
                      [''apps/v1'', ''autoscaling/v2'', ''batch/v1'', ''v1''])))))']
              ssh: *id102
            restrictions:
              rules: [has(self.operation) != has(self.ssh)]
          x-kubernetes-list-type: atomic
          restrictions: {minItems: 1, maxItems: 8}
        sourceIncidents:
          type: array
          items:
            type: string
            restrictions: {maxLength: 253}
          x-kubernetes-list-type: atomic
          restrictions: {maxItems: 64}
      restrictions:
        required: [steps]
    status:
      type: object
      fields:
        uid:
          type: string
          restrictions: {maxLength: 64}
        executions: *id060
        successes: *id060
        lastUsed: {type: string}
        trust:
          type: number
          default: 0.0
          restrictions: {minimum: 0, maximum: 1}
        outcomes:
          type: array
          items:
            type: object
            fields:
              uid:
                type: string
                restrictions: {maxLength: 64}
              at: {type: string}
              success: {type: boolean}
              allSteps: {type: boolean}
            restrictions:
              required: [uid, at, success]
          restrictions: {maxItems: 50}
      x-kubernetes-map-type: atomic
  restrictions:
    required: [spec]
    rules: [self.spec.steps == oldSelf.spec.steps]
