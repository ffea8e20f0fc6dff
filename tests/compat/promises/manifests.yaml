ConfigMap argocd-cm:
  namespace: argocd
  labels: {app.kubernetes.io/part-of: argocd}
manifests/argocd: {}
manifests/before-1.36/cluster: {}
manifests/before-1.36: {}
manifests/cluster/admission: {}
MutatingAdmissionPolicy countersign-defaults:
  labels: {app.kubernetes.io/component: admission}
MutatingAdmissionPolicyBinding countersign-defaults:
  labels: {app.kubernetes.io/component: admission}
MutatingAdmissionPolicy countersign-hold:
  labels: {app.kubernetes.io/component: admission}
MutatingAdmissionPolicyBinding countersign-hold:
  labels: {app.kubernetes.io/component: admission}
MutatingAdmissionPolicy countersign-hold-copies:
  labels: {app.kubernetes.io/component: admission}
MutatingAdmissionPolicyBinding countersign-hold-copies:
  labels: {app.kubernetes.io/component: admission}
MutatingAdmissionPolicyBinding countersign-hold-copies-deployments:
  labels: {app.kubernetes.io/component: admission}
manifests/cluster/admission/mutating: {}
ValidatingAdmissionPolicy countersign-chat-links:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicyBinding countersign-chat-links:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicy countersign-deletion:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicyBinding countersign-deletion:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicy countersign-hints:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicyBinding countersign-hints:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicy countersign-hold-marks:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicyBinding countersign-hold-marks:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicy countersign-hold-end:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicyBinding countersign-hold-end:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicy countersign-incident-links:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicyBinding countersign-incident-links:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicy countersign-incidents:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicyBinding countersign-incidents:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicy countersign-keeping:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicyBinding countersign-keeping:
  labels: {app.kubernetes.io/component: admission}
manifests/cluster/admission/validating: {}
ValidatingAdmissionPolicy countersign-passwords:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicyBinding countersign-passwords:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicy countersign-playbooks:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicyBinding countersign-playbooks:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicy countersign-policies:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicyBinding countersign-policies:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicy countersign-protection:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicyBinding countersign-protection-refuse:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicyBinding countersign-protection-warn:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicyBinding countersign-protection-audit:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicy countersign-protection-label:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicyBinding countersign-protection-label:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicy countersign-review:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicyBinding countersign-review:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicy countersign-signatures:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicyBinding countersign-signatures:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicy countersign-status:
  labels: {app.kubernetes.io/component: admission}
ValidatingAdmissionPolicyBinding countersign-status:
  labels: {app.kubernetes.io/component: admission}
ClusterRole countersign-can-argo-rollouts:
  labels: {app.kubernetes.io/component: executor}
  rights:
    events: [list]
    pods: [list]
    services: [list]
    horizontalpodautoscalers.autoscaling: [list]
    poddisruptionbudgets.policy: [list]
    rollouts.argoproj.io: [get, list, patch, watch]
    rollouts/status.argoproj.io: [patch]
ClusterRole countersign-can-objects:
  labels: {app.kubernetes.io/component: executor}
  rights:
    configmaps: [create, delete, get, list, patch, watch]
    pods: [create, delete, get, list, patch, watch]
    services: [create, delete, get, list, patch, watch]
    cronjobs.batch: [create, delete, get, list, patch, watch]
    jobs.batch: [create, delete, get, list, patch, watch]
    daemonsets.apps: [create, delete, get, list, patch, watch]
    deployments.apps: [create, delete, get, list, patch, watch]
    replicasets.apps: [create, delete, get, list, patch, watch]
    statefulsets.apps: [create, delete, get, list, patch, watch]
    events: [list]
    horizontalpodautoscalers.autoscaling: [create, delete, get, list, patch, watch]
    ingresses.networking.k8s.io: [create, delete, get, list, patch, watch]
    networkpolicies.networking.k8s.io: [create, delete, get, list, patch, watch]
    poddisruptionbudgets.policy: [create, delete, get, list, patch, watch]
ClusterRole countersign-can-nodes:
  labels: {app.kubernetes.io/component: executor}
  rights:
    events: [list]
    services: [list]
    horizontalpodautoscalers.autoscaling: [list]
    nodes: [get, list, patch, watch]
    poddisruptionbudgets.policy: [list]
    pods: [get, list]
    pods/eviction: [create]
ClusterRole countersign-can-pods:
  labels: {app.kubernetes.io/component: executor}
  rights:
    events: [list]
    services: [list]
    horizontalpodautoscalers.autoscaling: [list]
    poddisruptionbudgets.policy: [list]
    pods: [delete, get, list, watch]
    pods/eviction: [create]
ClusterRole countersign-can-exec:
  labels: {app.kubernetes.io/component: executor}
  rights:
    daemonsets.apps: [get]
    deployments.apps: [get]
    replicasets.apps: [get]
    statefulsets.apps: [get]
    events: [list]
    horizontalpodautoscalers.autoscaling: [list]
    jobs.batch: [get]
    poddisruptionbudgets.policy: [list]
    pods: [get, list, watch]
    pods/exec: [create, get]
    services: [get, list]
ClusterRole countersign-can-rollouts:
  labels: {app.kubernetes.io/component: executor}
  rights:
    controllerrevisions.apps: [list]
    cronjobs.batch: [get, list, patch, watch]
    daemonsets.apps: [get, list, patch, watch]
    deployments.apps: [get, list, patch, watch]
    replicasets.apps: [get, list, patch, watch]
    statefulsets.apps: [get, list, patch, watch]
    events: [list]
    services: [list]
    horizontalpodautoscalers.autoscaling: [list]
    poddisruptionbudgets.policy: [list]
    pods: [get, list, patch, watch]
ClusterRole countersign-can-flux:
  labels: {app.kubernetes.io/component: executor}
  rights:
    buckets.source.toolkit.fluxcd.io: [get, list, patch, watch]
    gitrepositories.source.toolkit.fluxcd.io: [get, list, patch, watch]
    helmcharts.source.toolkit.fluxcd.io: [get, list, patch, watch]
    helmrepositories.source.toolkit.fluxcd.io: [get, list, patch, watch]
    ocirepositories.source.toolkit.fluxcd.io: [get, list, patch, watch]
    events: [list]
    pods: [list]
    services: [list]
    helmreleases.helm.toolkit.fluxcd.io: [get, list, patch, watch]
    horizontalpodautoscalers.autoscaling: [list]
    imagerepositories.image.toolkit.fluxcd.io: [get, list, patch, watch]
    imageupdateautomations.image.toolkit.fluxcd.io: [get, list, patch, watch]
    kustomizations.kustomize.toolkit.fluxcd.io: [get, list, patch, watch]
    poddisruptionbudgets.policy: [list]
ClusterRole countersign-can-restart-and-scale:
  labels: {app.kubernetes.io/component: executor}
  rights:
    daemonsets.apps: [get, list, patch, watch]
    deployments.apps: [get, list, patch, watch]
    replicasets.apps: [get, list, patch, watch]
    statefulsets.apps: [get, list, patch, watch]
    events: [list]
    pods: [list]
    services: [list]
    horizontalpodautoscalers.autoscaling: [list]
    poddisruptionbudgets.policy: [list]
ClusterRole countersign-can-argo-cd:
  labels: {app.kubernetes.io/component: executor}
  rights:
    applications.argoproj.io: [get, list, patch, watch]
    events: [list]
    pods: [list]
    services: [list]
    horizontalpodautoscalers.autoscaling: [list]
    poddisruptionbudgets.policy: [list]
ClusterRole countersign-can-jobs:
  labels: {app.kubernetes.io/component: executor}
  rights:
    cronjobs.batch: [get, list, watch]
    cronjobs/finalizers.batch: [update]
    events: [list]
    pods: [list]
    services: [list]
    horizontalpodautoscalers.autoscaling: [list]
    jobs.batch: [create, get, patch]
    poddisruptionbudgets.policy: [list]
    pods/log: [get]
ClusterRole countersign-can-storage:
  labels: {app.kubernetes.io/component: executor}
  rights:
    events: [list]
    pods: [list]
    services: [list]
    horizontalpodautoscalers.autoscaling: [list]
    persistentvolumeclaims: [create, delete, get, list, patch, watch]
    poddisruptionbudgets.policy: [list]
ClusterRole countersign-can-quotas:
  labels: {app.kubernetes.io/component: executor}
  rights:
    events: [list]
    pods: [list]
    services: [list]
    horizontalpodautoscalers.autoscaling: [list]
    limitranges: [create, delete, get, list, patch, watch]
    resourcequotas: [create, delete, get, list, patch, watch]
    poddisruptionbudgets.policy: [list]
manifests/cluster: {}
FlowSchema countersign-lease: {}
Namespace countersign-system:
  labels: {pod-security.kubernetes.io/enforce: restricted, pod-security.kubernetes.io/audit: restricted, pod-security.kubernetes.io/warn: restricted}
ClusterRole countersign-approver-low:
  labels: {app.kubernetes.io/component: rbac}
  rights:
    approvalrequests.countersign.dev: [get, list, watch, patch, update, approve]
    incidents.countersign.dev: [get, list, watch]
    playbooks.countersign.dev: [get, list, watch]
    configmaps: [get]
    approvalrequests/low.countersign.dev: [approve]
ClusterRole countersign-approver-medium:
  labels: {app.kubernetes.io/component: rbac}
  rights:
    approvalrequests.countersign.dev: [get, list, watch, patch, update, approve]
    incidents.countersign.dev: [get, list, watch]
    playbooks.countersign.dev: [get, list, watch]
    configmaps: [get]
    approvalrequests/medium.countersign.dev: [approve]
ClusterRole countersign-approver-high:
  labels: {app.kubernetes.io/component: rbac}
  rights:
    approvalrequests.countersign.dev: [get, list, watch, patch, update, approve]
    incidents.countersign.dev: [get, list, watch]
    playbooks.countersign.dev: [get, list, watch]
    configmaps: [get]
    approvalrequests/high.countersign.dev: [approve]
ClusterRole countersign-approver-critical:
  labels: {app.kubernetes.io/component: rbac}
  rights:
    approvalrequests.countersign.dev: [get, list, watch, patch, update, approve]
    incidents.countersign.dev: [get, list, watch]
    playbooks.countersign.dev: [get, list, watch]
    configmaps: [get]
    approvalrequests/critical.countersign.dev: [approve]
ClusterRole countersign-break-glass:
  labels: {app.kubernetes.io/component: rbac}
  rights:
    approvalrequests/low.countersign.dev: [break-glass]
    approvalrequests/medium.countersign.dev: [break-glass]
    approvalrequests/high.countersign.dev: [break-glass]
    approvalrequests/critical.countersign.dev: [break-glass]
ClusterRole countersign-break-glass-own:
  labels: {app.kubernetes.io/component: rbac}
  rights:
    approvalrequests/low.countersign.dev: [break-glass-own]
    approvalrequests/medium.countersign.dev: [break-glass-own]
    approvalrequests/high.countersign.dev: [break-glass-own]
ClusterRole countersign-gitops-signer:
  labels: {app.kubernetes.io/component: rbac}
  rights:
    approvalrequests.countersign.dev: [create, get, list, watch, patch, update, request-as, sign-as]
ClusterRole countersign-incident-judge:
  labels: {app.kubernetes.io/component: rbac}
  rights:
    incidents.countersign.dev: [get, list, watch, patch, update, judge]
ClusterRole countersign-incident-reporter:
  labels: {app.kubernetes.io/component: rbac}
  rights:
    incidents.countersign.dev: [create, list, patch]
Role countersign-knowledge-reader:
  namespace: countersign-system
  labels: {app.kubernetes.io/component: rbac}
  rights:
    configmaps: [get, list]
manifests/cluster/rbac: {}
Role countersign-namespace-reader:
  namespace: countersign-system
  labels: {app.kubernetes.io/component: rbac}
  rights:
    configmaps: [get, get]
RoleBinding countersign-namespace-reader:
  namespace: countersign-system
  labels: {app.kubernetes.io/component: rbac}
  role: countersign-namespace-reader
ClusterRole countersign-operator:
  labels: {app.kubernetes.io/component: operator}
ClusterRoleBinding countersign-operator:
  labels: {app.kubernetes.io/component: operator}
  role: countersign-operator
Role countersign-operator: &id001
  namespace: countersign-system
  labels: {app.kubernetes.io/component: operator}
RoleBinding countersign-operator:
  namespace: countersign-system
  labels: {app.kubernetes.io/component: operator}
  role: countersign-operator
ServiceAccount countersign-operator: *id001
ClusterRole countersign-playbook-approver:
  labels: {app.kubernetes.io/component: rbac}
  rights:
    playbooks.countersign.dev: [create, get, list, watch, patch, update, approve]
ClusterRole countersign-policy-admin:
  labels: {app.kubernetes.io/component: rbac}
  rights:
    approvalpolicies.countersign.dev: [create, delete, get, list, patch, update, watch]
ClusterRole countersign-policy-reader:
  labels: {app.kubernetes.io/component: rbac}
  rights:
    approvalpolicies.countersign.dev: [get, list, watch]
ClusterRole countersign-port-forward:
  labels: {app.kubernetes.io/component: rbac}
  rights:
    pods: [get]
    pods/portforward: [create, get]
ClusterRole countersign-proposer:
  labels: {app.kubernetes.io/component: rbac, rbac.authorization.k8s.io/aggregate-to-admin: 'true', rbac.authorization.k8s.io/aggregate-to-edit: 'true'}
  rights:
    approvalrequests.countersign.dev: [create, get, list, watch, patch, update]
    incidents.countersign.dev: [create, get, list, watch, patch, update]
    playbooks.countersign.dev: [create, get, list, watch, patch, update]
    configmaps: [get]
ClusterRole countersign-shell:
  labels: {app.kubernetes.io/component: rbac}
  rights:
    pods: [get]
    pods/exec: [create, get, open]
ClusterRole countersign-viewer:
  labels: {app.kubernetes.io/component: rbac, rbac.authorization.k8s.io/aggregate-to-view: 'true'}
  rights:
    approvalrequests.countersign.dev: [get, list, watch]
    approvalpolicies.countersign.dev: [get, list, watch]
    incidents.countersign.dev: [get, list, watch]
    playbooks.countersign.dev: [get, list, watch]
    configmaps: [get]
manifests: {}
Deployment countersign-operator:
  namespace: countersign-system
  labels: {app.kubernetes.io/component: operator}
  selector:
    matchLabels: {app.kubernetes.io/name: countersign, app.kubernetes.io/component: operator}
PodDisruptionBudget countersign-operator: *id001
manifests/operator: {}
Service countersign-operator:
  namespace: countersign-system
  labels: {app.kubernetes.io/component: operator}
  ports: {metrics: 8080}
Deployment countersign-relay:
  namespace: countersign-system
  labels: {app.kubernetes.io/component: relay}
  selector:
    matchLabels: {app.kubernetes.io/name: countersign, app.kubernetes.io/component: relay}
manifests/relay: {}
CustomResourceDefinition chatlinks.countersign.dev:
  labels: {app.kubernetes.io/component: relay}
ServiceAccount countersign-relay:
  namespace: countersign-system
  labels: {app.kubernetes.io/component: relay}
ClusterRole countersign-relay-reader:
  labels: {app.kubernetes.io/component: relay}
  rights:
    approvalrequests.countersign.dev: [list]
    approvalpolicies.countersign.dev: [list]
    chatlinks.countersign.dev: [list]
    chatlinks/status.countersign.dev: [patch, operate]
    namespaces: [get]
    subjectaccessreviews.authorization.k8s.io: [create]
ClusterRoleBinding countersign-relay-reader:
  labels: {app.kubernetes.io/component: relay}
  role: countersign-relay-reader
ClusterRole countersign-chat-link-reader:
  labels: {app.kubernetes.io/component: relay}
  rights:
    chatlinks.countersign.dev: [get]
ClusterRoleBinding countersign-chat-link-reader:
  labels: {app.kubernetes.io/component: relay}
  role: countersign-chat-link-reader
ClusterRole countersign-relay-low:
  labels: {app.kubernetes.io/component: relay}
  rights:
    approvalrequests.countersign.dev: [patch]
    approvalrequests/low.countersign.dev: [relay]
ClusterRole countersign-relay-medium:
  labels: {app.kubernetes.io/component: relay}
  rights:
    approvalrequests.countersign.dev: [patch]
    approvalrequests/medium.countersign.dev: [relay]
ClusterRole countersign-chat-user:
  labels: {app.kubernetes.io/component: relay}
  rights:
    chatlinks.countersign.dev: [create, get, list, delete]
Service countersign-relay:
  namespace: countersign-system
  labels: {app.kubernetes.io/component: relay}
  ports: {metrics: 8080}
manifests/restricted-index: {}
manifests/server/callers: {}
ClusterRole countersign-server: {}
ClusterRoleBinding countersign-server: {role: countersign-server}
ClusterRole countersign-server-callers:
  rights:
    serviceaccounts.authentication.k8s.io: ['impersonate:serviceaccount']
Role countersign-server: {namespace: countersign-system}
RoleBinding countersign-server: {namespace: countersign-system, role: countersign-server}
Deployment countersign-server:
  namespace: countersign-system
  labels: {app.kubernetes.io/component: server}
  selector:
    matchLabels: {app.kubernetes.io/name: countersign, app.kubernetes.io/component: server}
PodDisruptionBudget countersign-server:
  namespace: countersign-system
  labels: {app.kubernetes.io/component: server}
ClusterRole countersign-server-impersonation:
  rights:
    users.authentication.k8s.io: ['impersonate:user-info']
    groups.authentication.k8s.io: ['impersonate:user-info']
    userextras/countersign.dev/via.authentication.k8s.io: ['impersonate:user-info']
    approvalrequests.countersign.dev: ['impersonate-on:user-info:get', 'impersonate-on:user-info:list', 'impersonate-on:user-info:watch',
      'impersonate-on:user-info:create', 'impersonate-on:user-info:patch']
    approvalpolicies.countersign.dev: &id002 ['impersonate-on:user-info:get', 'impersonate-on:user-info:list']
    incidents.countersign.dev: *id002
    playbooks.countersign.dev: *id002
    namespaces: ['impersonate-on:user-info:get']
    configmaps: ['impersonate-on:user-info:get']
    selfsubjectaccessreviews.authorization.k8s.io: ['impersonate-on:user-info:create']
    selfsubjectreviews.authentication.k8s.io: ['impersonate-on:user-info:create']
ClusterRoleBinding countersign-server-impersonation: {role: countersign-server-impersonation}
manifests/server/impersonation: {}
manifests/server: {}
ServiceAccount countersign-server: {namespace: countersign-system}
Service countersign-server:
  namespace: countersign-system
  labels: {app.kubernetes.io/component: server}
  ports: {http: 80}
