# Generated from the operations by `make generate`; do not edit.
clusterWide: [countersign-can-nodes]
exceptions: [roles.rbac.authorization.k8s.io, rolebindings.rbac.authorization.k8s.io, validatingwebhookconfigurations.admissionregistration.k8s.io,
  mutatingwebhookconfigurations.admissionregistration.k8s.io, namespaces]
forbiddenGroups: [countersign.dev, admissionregistration.k8s.io, apiextensions.k8s.io, apiregistration.k8s.io, authentication.k8s.io,
  authorization.k8s.io, certificates.k8s.io, authorization.openshift.io, gatekeeper.sh, kyverno.io]
forbiddenResources: [secrets, serviceaccounts]
kinds:
  apiservice: {resource: apiservices.apiregistration.k8s.io, scope: Cluster}
  apiservice.apiregistration.k8s.io: {resource: apiservices.apiregistration.k8s.io, scope: Cluster}
  apiservices: {resource: apiservices.apiregistration.k8s.io, scope: Cluster}
  apiservices.apiregistration.k8s.io: {resource: apiservices.apiregistration.k8s.io, scope: Cluster}
  certificatesigningrequest: {resource: certificatesigningrequests.certificates.k8s.io, scope: Cluster}
  certificatesigningrequest.certificates.k8s.io: {resource: certificatesigningrequests.certificates.k8s.io, scope: Cluster}
  certificatesigningrequests: {resource: certificatesigningrequests.certificates.k8s.io, scope: Cluster}
  certificatesigningrequests.certificates.k8s.io: {resource: certificatesigningrequests.certificates.k8s.io, scope: Cluster}
  cj: {resource: cronjobs.batch, scope: Namespaced}
  cj.batch: {resource: cronjobs.batch, scope: Namespaced}
  clusterrole: {resource: clusterroles.rbac.authorization.k8s.io, scope: Cluster}
  clusterrole.rbac.authorization.k8s.io: {resource: clusterroles.rbac.authorization.k8s.io, scope: Cluster}
  clusterrolebinding: {resource: clusterrolebindings.rbac.authorization.k8s.io, scope: Cluster}
  clusterrolebinding.rbac.authorization.k8s.io: {resource: clusterrolebindings.rbac.authorization.k8s.io, scope: Cluster}
  clusterrolebindings: {resource: clusterrolebindings.rbac.authorization.k8s.io, scope: Cluster}
  clusterrolebindings.rbac.authorization.k8s.io: {resource: clusterrolebindings.rbac.authorization.k8s.io, scope: Cluster}
  clusterroles: {resource: clusterroles.rbac.authorization.k8s.io, scope: Cluster}
  clusterroles.rbac.authorization.k8s.io: {resource: clusterroles.rbac.authorization.k8s.io, scope: Cluster}
  cm: {resource: configmaps, scope: Namespaced}
  configmap: {resource: configmaps, scope: Namespaced}
  configmaps: {resource: configmaps, scope: Namespaced}
  controllerrevision: {resource: controllerrevisions.apps, scope: Namespaced}
  controllerrevision.apps: {resource: controllerrevisions.apps, scope: Namespaced}
  controllerrevisions: {resource: controllerrevisions.apps, scope: Namespaced}
  controllerrevisions.apps: {resource: controllerrevisions.apps, scope: Namespaced}
  crd: {resource: customresourcedefinitions.apiextensions.k8s.io, scope: Cluster}
  crd.apiextensions.k8s.io: {resource: customresourcedefinitions.apiextensions.k8s.io, scope: Cluster}
  crds: {resource: customresourcedefinitions.apiextensions.k8s.io, scope: Cluster}
  crds.apiextensions.k8s.io: {resource: customresourcedefinitions.apiextensions.k8s.io, scope: Cluster}
  cronjob: {resource: cronjobs.batch, scope: Namespaced}
  cronjob.batch: {resource: cronjobs.batch, scope: Namespaced}
  cronjobs: {resource: cronjobs.batch, scope: Namespaced}
  cronjobs.batch: {resource: cronjobs.batch, scope: Namespaced}
  csidriver: {resource: csidrivers.storage.k8s.io, scope: Cluster}
  csidriver.storage.k8s.io: {resource: csidrivers.storage.k8s.io, scope: Cluster}
  csidrivers: {resource: csidrivers.storage.k8s.io, scope: Cluster}
  csidrivers.storage.k8s.io: {resource: csidrivers.storage.k8s.io, scope: Cluster}
  csinode: {resource: csinodes.storage.k8s.io, scope: Cluster}
  csinode.storage.k8s.io: {resource: csinodes.storage.k8s.io, scope: Cluster}
  csinodes: {resource: csinodes.storage.k8s.io, scope: Cluster}
  csinodes.storage.k8s.io: {resource: csinodes.storage.k8s.io, scope: Cluster}
  csr: {resource: certificatesigningrequests.certificates.k8s.io, scope: Cluster}
  csr.certificates.k8s.io: {resource: certificatesigningrequests.certificates.k8s.io, scope: Cluster}
  customresourcedefinition: {resource: customresourcedefinitions.apiextensions.k8s.io, scope: Cluster}
  customresourcedefinition.apiextensions.k8s.io: {resource: customresourcedefinitions.apiextensions.k8s.io, scope: Cluster}
  customresourcedefinitions: {resource: customresourcedefinitions.apiextensions.k8s.io, scope: Cluster}
  customresourcedefinitions.apiextensions.k8s.io: {resource: customresourcedefinitions.apiextensions.k8s.io, scope: Cluster}
  daemonset: {resource: daemonsets.apps, scope: Namespaced}
  daemonset.apps: {resource: daemonsets.apps, scope: Namespaced}
  daemonsets: {resource: daemonsets.apps, scope: Namespaced}
  daemonsets.apps: {resource: daemonsets.apps, scope: Namespaced}
  deploy: {resource: deployments.apps, scope: Namespaced}
  deploy.apps: {resource: deployments.apps, scope: Namespaced}
  deployment: {resource: deployments.apps, scope: Namespaced}
  deployment.apps: {resource: deployments.apps, scope: Namespaced}
  deployments: {resource: deployments.apps, scope: Namespaced}
  deployments.apps: {resource: deployments.apps, scope: Namespaced}
  ds: {resource: daemonsets.apps, scope: Namespaced}
  ds.apps: {resource: daemonsets.apps, scope: Namespaced}
  endpoints: {resource: endpoints, scope: Namespaced}
  endpointslice: {resource: endpointslices.discovery.k8s.io, scope: Namespaced}
  endpointslice.discovery.k8s.io: {resource: endpointslices.discovery.k8s.io, scope: Namespaced}
  endpointslices: {resource: endpointslices.discovery.k8s.io, scope: Namespaced}
  endpointslices.discovery.k8s.io: {resource: endpointslices.discovery.k8s.io, scope: Namespaced}
  ep: {resource: endpoints, scope: Namespaced}
  ev: {resource: events, scope: Namespaced}
  event: {resource: events, scope: Namespaced}
  events: {resource: events, scope: Namespaced}
  horizontalpodautoscaler: {resource: horizontalpodautoscalers.autoscaling, scope: Namespaced}
  horizontalpodautoscaler.autoscaling: {resource: horizontalpodautoscalers.autoscaling, scope: Namespaced}
  horizontalpodautoscalers: {resource: horizontalpodautoscalers.autoscaling, scope: Namespaced}
  horizontalpodautoscalers.autoscaling: {resource: horizontalpodautoscalers.autoscaling, scope: Namespaced}
  hpa: {resource: horizontalpodautoscalers.autoscaling, scope: Namespaced}
  hpa.autoscaling: {resource: horizontalpodautoscalers.autoscaling, scope: Namespaced}
  ing: {resource: ingresses.networking.k8s.io, scope: Namespaced}
  ing.networking.k8s.io: {resource: ingresses.networking.k8s.io, scope: Namespaced}
  ingress: {resource: ingresses.networking.k8s.io, scope: Namespaced}
  ingress.networking.k8s.io: {resource: ingresses.networking.k8s.io, scope: Namespaced}
  ingressclass: {resource: ingressclasses.networking.k8s.io, scope: Cluster}
  ingressclass.networking.k8s.io: {resource: ingressclasses.networking.k8s.io, scope: Cluster}
  ingressclasses: {resource: ingressclasses.networking.k8s.io, scope: Cluster}
  ingressclasses.networking.k8s.io: {resource: ingressclasses.networking.k8s.io, scope: Cluster}
  ingresses: {resource: ingresses.networking.k8s.io, scope: Namespaced}
  ingresses.networking.k8s.io: {resource: ingresses.networking.k8s.io, scope: Namespaced}
  job: {resource: jobs.batch, scope: Namespaced}
  job.batch: {resource: jobs.batch, scope: Namespaced}
  jobs: {resource: jobs.batch, scope: Namespaced}
  jobs.batch: {resource: jobs.batch, scope: Namespaced}
  lease: {resource: leases.coordination.k8s.io, scope: Namespaced}
  lease.coordination.k8s.io: {resource: leases.coordination.k8s.io, scope: Namespaced}
  leases: {resource: leases.coordination.k8s.io, scope: Namespaced}
  leases.coordination.k8s.io: {resource: leases.coordination.k8s.io, scope: Namespaced}
  limitrange: {resource: limitranges, scope: Namespaced}
  limitranges: {resource: limitranges, scope: Namespaced}
  limits: {resource: limitranges, scope: Namespaced}
  mutatingwebhookconfiguration: {resource: mutatingwebhookconfigurations.admissionregistration.k8s.io, scope: Cluster}
  mutatingwebhookconfiguration.admissionregistration.k8s.io: {resource: mutatingwebhookconfigurations.admissionregistration.k8s.io,
    scope: Cluster}
  mutatingwebhookconfigurations: {resource: mutatingwebhookconfigurations.admissionregistration.k8s.io, scope: Cluster}
  mutatingwebhookconfigurations.admissionregistration.k8s.io: {resource: mutatingwebhookconfigurations.admissionregistration.k8s.io,
    scope: Cluster}
  namespace: {resource: namespaces, scope: Cluster}
  namespaces: {resource: namespaces, scope: Cluster}
  netpol: {resource: networkpolicies.networking.k8s.io, scope: Namespaced}
  netpol.networking.k8s.io: {resource: networkpolicies.networking.k8s.io, scope: Namespaced}
  netpols: {resource: networkpolicies.networking.k8s.io, scope: Namespaced}
  netpols.networking.k8s.io: {resource: networkpolicies.networking.k8s.io, scope: Namespaced}
  networkpolicies: {resource: networkpolicies.networking.k8s.io, scope: Namespaced}
  networkpolicies.networking.k8s.io: {resource: networkpolicies.networking.k8s.io, scope: Namespaced}
  networkpolicy: {resource: networkpolicies.networking.k8s.io, scope: Namespaced}
  networkpolicy.networking.k8s.io: {resource: networkpolicies.networking.k8s.io, scope: Namespaced}
  'no': {resource: nodes, scope: Cluster}
  node: {resource: nodes, scope: Cluster}
  nodes: {resource: nodes, scope: Cluster}
  ns: {resource: namespaces, scope: Cluster}
  pc: {resource: priorityclasses.scheduling.k8s.io, scope: Cluster}
  pc.scheduling.k8s.io: {resource: priorityclasses.scheduling.k8s.io, scope: Cluster}
  pdb: {resource: poddisruptionbudgets.policy, scope: Namespaced}
  pdb.policy: {resource: poddisruptionbudgets.policy, scope: Namespaced}
  pdbs: {resource: poddisruptionbudgets.policy, scope: Namespaced}
  pdbs.policy: {resource: poddisruptionbudgets.policy, scope: Namespaced}
  persistentvolume: {resource: persistentvolumes, scope: Cluster}
  persistentvolumeclaim: {resource: persistentvolumeclaims, scope: Namespaced}
  persistentvolumeclaims: {resource: persistentvolumeclaims, scope: Namespaced}
  persistentvolumes: {resource: persistentvolumes, scope: Cluster}
  po: {resource: pods, scope: Namespaced}
  pod: {resource: pods, scope: Namespaced}
  poddisruptionbudget: {resource: poddisruptionbudgets.policy, scope: Namespaced}
  poddisruptionbudget.policy: {resource: poddisruptionbudgets.policy, scope: Namespaced}
  poddisruptionbudgets: {resource: poddisruptionbudgets.policy, scope: Namespaced}
  poddisruptionbudgets.policy: {resource: poddisruptionbudgets.policy, scope: Namespaced}
  pods: {resource: pods, scope: Namespaced}
  podtemplate: {resource: podtemplates, scope: Namespaced}
  podtemplates: {resource: podtemplates, scope: Namespaced}
  priorityclass: {resource: priorityclasses.scheduling.k8s.io, scope: Cluster}
  priorityclass.scheduling.k8s.io: {resource: priorityclasses.scheduling.k8s.io, scope: Cluster}
  priorityclasses: {resource: priorityclasses.scheduling.k8s.io, scope: Cluster}
  priorityclasses.scheduling.k8s.io: {resource: priorityclasses.scheduling.k8s.io, scope: Cluster}
  pv: {resource: persistentvolumes, scope: Cluster}
  pvc: {resource: persistentvolumeclaims, scope: Namespaced}
  pvcs: {resource: persistentvolumeclaims, scope: Namespaced}
  pvs: {resource: persistentvolumes, scope: Cluster}
  quota: {resource: resourcequotas, scope: Namespaced}
  rc: {resource: replicationcontrollers, scope: Namespaced}
  replicaset: {resource: replicasets.apps, scope: Namespaced}
  replicaset.apps: {resource: replicasets.apps, scope: Namespaced}
  replicasets: {resource: replicasets.apps, scope: Namespaced}
  replicasets.apps: {resource: replicasets.apps, scope: Namespaced}
  replicationcontroller: {resource: replicationcontrollers, scope: Namespaced}
  replicationcontrollers: {resource: replicationcontrollers, scope: Namespaced}
  resourcequota: {resource: resourcequotas, scope: Namespaced}
  resourcequotas: {resource: resourcequotas, scope: Namespaced}
  role: {resource: roles.rbac.authorization.k8s.io, scope: Namespaced}
  role.rbac.authorization.k8s.io: {resource: roles.rbac.authorization.k8s.io, scope: Namespaced}
  rolebinding: {resource: rolebindings.rbac.authorization.k8s.io, scope: Namespaced}
  rolebinding.rbac.authorization.k8s.io: {resource: rolebindings.rbac.authorization.k8s.io, scope: Namespaced}
  rolebindings: {resource: rolebindings.rbac.authorization.k8s.io, scope: Namespaced}
  rolebindings.rbac.authorization.k8s.io: {resource: rolebindings.rbac.authorization.k8s.io, scope: Namespaced}
  roles: {resource: roles.rbac.authorization.k8s.io, scope: Namespaced}
  roles.rbac.authorization.k8s.io: {resource: roles.rbac.authorization.k8s.io, scope: Namespaced}
  rs: {resource: replicasets.apps, scope: Namespaced}
  rs.apps: {resource: replicasets.apps, scope: Namespaced}
  sa: {resource: serviceaccounts, scope: Namespaced}
  sc: {resource: storageclasses.storage.k8s.io, scope: Cluster}
  sc.storage.k8s.io: {resource: storageclasses.storage.k8s.io, scope: Cluster}
  secret: {resource: secrets, scope: Namespaced}
  secrets: {resource: secrets, scope: Namespaced}
  service: {resource: services, scope: Namespaced}
  serviceaccount: {resource: serviceaccounts, scope: Namespaced}
  serviceaccounts: {resource: serviceaccounts, scope: Namespaced}
  services: {resource: services, scope: Namespaced}
  statefulset: {resource: statefulsets.apps, scope: Namespaced}
  statefulset.apps: {resource: statefulsets.apps, scope: Namespaced}
  statefulsets: {resource: statefulsets.apps, scope: Namespaced}
  statefulsets.apps: {resource: statefulsets.apps, scope: Namespaced}
  storageclass: {resource: storageclasses.storage.k8s.io, scope: Cluster}
  storageclass.storage.k8s.io: {resource: storageclasses.storage.k8s.io, scope: Cluster}
  storageclasses: {resource: storageclasses.storage.k8s.io, scope: Cluster}
  storageclasses.storage.k8s.io: {resource: storageclasses.storage.k8s.io, scope: Cluster}
  sts: {resource: statefulsets.apps, scope: Namespaced}
  sts.apps: {resource: statefulsets.apps, scope: Namespaced}
  svc: {resource: services, scope: Namespaced}
  validatingadmissionpolicies: {resource: validatingadmissionpolicies.admissionregistration.k8s.io, scope: Cluster}
  validatingadmissionpolicies.admissionregistration.k8s.io: {resource: validatingadmissionpolicies.admissionregistration.k8s.io,
    scope: Cluster}
  validatingadmissionpolicy: {resource: validatingadmissionpolicies.admissionregistration.k8s.io, scope: Cluster}
  validatingadmissionpolicy.admissionregistration.k8s.io: {resource: validatingadmissionpolicies.admissionregistration.k8s.io,
    scope: Cluster}
  validatingadmissionpolicybinding: {resource: validatingadmissionpolicybindings.admissionregistration.k8s.io, scope: Cluster}
  validatingadmissionpolicybinding.admissionregistration.k8s.io: {resource: validatingadmissionpolicybindings.admissionregistration.k8s.io,
    scope: Cluster}
  validatingadmissionpolicybindings: {resource: validatingadmissionpolicybindings.admissionregistration.k8s.io, scope: Cluster}
  validatingadmissionpolicybindings.admissionregistration.k8s.io: {resource: validatingadmissionpolicybindings.admissionregistration.k8s.io,
    scope: Cluster}
  validatingwebhookconfiguration: {resource: validatingwebhookconfigurations.admissionregistration.k8s.io, scope: Cluster}
  validatingwebhookconfiguration.admissionregistration.k8s.io: {resource: validatingwebhookconfigurations.admissionregistration.k8s.io,
    scope: Cluster}
  validatingwebhookconfigurations: {resource: validatingwebhookconfigurations.admissionregistration.k8s.io, scope: Cluster}
  validatingwebhookconfigurations.admissionregistration.k8s.io: {resource: validatingwebhookconfigurations.admissionregistration.k8s.io,
    scope: Cluster}
  volumeattachment: {resource: volumeattachments.storage.k8s.io, scope: Cluster}
  volumeattachment.storage.k8s.io: {resource: volumeattachments.storage.k8s.io, scope: Cluster}
  volumeattachments: {resource: volumeattachments.storage.k8s.io, scope: Cluster}
  volumeattachments.storage.k8s.io: {resource: volumeattachments.storage.k8s.io, scope: Cluster}
names:
  abortargorollout:
    operations: [AbortArgoRollout]
    roles: [countersign-can-argo-rollouts]
  annotate:
    operations: [Annotate]
    roles: [countersign-can-objects]
  apply:
    operations: [Apply]
    roles: [countersign-can-objects]
  argo-cd:
    operations: [SyncApplication, RollbackApplication]
    roles: [countersign-can-argo-cd]
  argo-rollouts:
    operations: [AbortArgoRollout, RetryArgoRollout, PromoteArgoRollout, RestartArgoRollout]
    roles: [countersign-can-argo-rollouts]
  bounds:
    operations: [SetBounds]
    roles: [countersign-can-objects]
  cordon:
    operations: [CordonNode]
    roles: [countersign-can-nodes]
  cordonnode:
    operations: [CordonNode]
    roles: [countersign-can-nodes]
  delete:
    operations: [DeletePod, DeleteResource]
    roles: [countersign-can-pods, countersign-can-objects]
  deletepod:
    operations: [DeletePod]
    roles: [countersign-can-pods]
  deleteresource:
    operations: [DeleteResource]
    roles: [countersign-can-objects]
  drain:
    operations: [DrainNode]
    roles: [countersign-can-nodes]
  drainnode:
    operations: [DrainNode]
    roles: [countersign-can-nodes]
  env:
    operations: [SetEnv]
    roles: [countersign-can-rollouts]
  evict:
    operations: [EvictPod]
    roles: [countersign-can-pods]
  evictpod:
    operations: [EvictPod]
    roles: [countersign-can-pods]
  exec:
    operations: [Exec]
    roles: [countersign-can-exec]
  flux:
    operations: [SuspendFlux, ResumeFlux, ReconcileFlux]
    roles: [countersign-can-flux]
  image:
    operations: [SetImage]
    roles: [countersign-can-rollouts]
  job:
    operations: [RunJob]
    roles: [countersign-can-jobs]
  jobs:
    operations: [RunJob]
    roles: [countersign-can-jobs]
  label:
    operations: [Label]
    roles: [countersign-can-objects]
  nodes:
    operations: [CordonNode, UncordonNode, DrainNode, TaintNode]
    roles: [countersign-can-nodes]
  objects:
    operations: [Apply, DeleteResource, Label, Annotate, Patch, SetBounds]
    roles: [countersign-can-objects]
  patch:
    operations: [Patch]
    roles: [countersign-can-objects]
  pause:
    operations: [PauseRollout]
    roles: [countersign-can-rollouts]
  pauserollout:
    operations: [PauseRollout]
    roles: [countersign-can-rollouts]
  pods:
    operations: [DeletePod, EvictPod]
    roles: [countersign-can-pods]
  promoteargorollout:
    operations: [PromoteArgoRollout]
    roles: [countersign-can-argo-rollouts]
  quotas:
    operations: [Apply, DeleteResource, Label, Annotate, Patch]
    roles: [countersign-can-quotas]
  reconcileflux:
    operations: [ReconcileFlux]
    roles: [countersign-can-flux]
  resources:
    operations: [SetResources]
    roles: [countersign-can-rollouts]
  restart:
    operations: [RestartRollout]
    roles: [countersign-can-restart-and-scale]
  restart-and-scale:
    operations: [RestartRollout, Scale]
    roles: [countersign-can-restart-and-scale]
  restartargorollout:
    operations: [RestartArgoRollout]
    roles: [countersign-can-argo-rollouts]
  restartrollout:
    operations: [RestartRollout]
    roles: [countersign-can-restart-and-scale]
  resume:
    operations: [ResumeRollout]
    roles: [countersign-can-rollouts]
  resumeflux:
    operations: [ResumeFlux]
    roles: [countersign-can-flux]
  resumerollout:
    operations: [ResumeRollout]
    roles: [countersign-can-rollouts]
  retryargorollout:
    operations: [RetryArgoRollout]
    roles: [countersign-can-argo-rollouts]
  rollbackapplication:
    operations: [RollbackApplication]
    roles: [countersign-can-argo-cd]
  rollbackrollout:
    operations: [RollbackRollout]
    roles: [countersign-can-rollouts]
  rollouts:
    operations: [PauseRollout, ResumeRollout, RollbackRollout, SetEnv, SetImage, SetResources]
    roles: [countersign-can-rollouts]
  runjob:
    operations: [RunJob]
    roles: [countersign-can-jobs]
  scale:
    operations: [Scale]
    roles: [countersign-can-restart-and-scale]
  setbounds:
    operations: [SetBounds]
    roles: [countersign-can-objects]
  setenv:
    operations: [SetEnv]
    roles: [countersign-can-rollouts]
  setimage:
    operations: [SetImage]
    roles: [countersign-can-rollouts]
  setresources:
    operations: [SetResources]
    roles: [countersign-can-rollouts]
  storage:
    operations: [Apply, DeleteResource, Label, Annotate, Patch]
    roles: [countersign-can-storage]
  suspendflux:
    operations: [SuspendFlux]
    roles: [countersign-can-flux]
  syncapplication:
    operations: [SyncApplication]
    roles: [countersign-can-argo-cd]
  taint:
    operations: [TaintNode]
    roles: [countersign-can-nodes]
  taintnode:
    operations: [TaintNode]
    roles: [countersign-can-nodes]
  uncordon:
    operations: [UncordonNode]
    roles: [countersign-can-nodes]
  uncordonnode:
    operations: [UncordonNode]
    roles: [countersign-can-nodes]
  undo:
    operations: [RollbackRollout]
    roles: [countersign-can-rollouts]
onAnyKind: [Apply, DeleteResource, Label, Annotate, Patch]
otherClusterScoped:
  apps: []
  autoscaling: []
  batch: []
  coordination.k8s.io: []
  discovery.k8s.io: []
  events.k8s.io: []
  flowcontrol.apiserver.k8s.io: [flowschemas, prioritylevelconfigurations]
  networking.k8s.io: [ipaddresses, servicecidrs]
  node.k8s.io: [runtimeclasses]
  policy: []
  resource.k8s.io: [deviceclasses, devicetaintrules, resourceslices]
  scheduling.k8s.io: []
  storage.k8s.io: [volumeattributesclasses]
  storagemigration.k8s.io: [storageversionmigrations]
ownPrefix: countersign-
rulesOfEveryKind:
- apiGroups: ['']
  resources: [events, pods, services]
  verbs: [list]
- apiGroups: [autoscaling]
  resources: [horizontalpodautoscalers]
  verbs: [list]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [list]
verbs:
  kind: [create, delete, get, list, patch, watch]
  namespace: [get, list, patch, watch]
  object: [delete, get, list, patch, watch]
  scale: [get, patch]
