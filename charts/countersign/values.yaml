# docs/reference/chart-values.md describes every value. Object names are fixed: a cluster has one installation.

# For a parent chart's `condition: countersign.enabled`. This chart does not read it.
enabled: true

# Create the namespace countersign-system, for a parent chart that is installed in another namespace.
createNamespace: false

crds:
  # Install and upgrade the CustomResourceDefinitions.
  enabled: true

# Shown in notifications and in the web UI that this chart runs, for example prod-eu.
clusterName: ""

image:
  # The repository that you pushed the image to: REGISTRY/countersign.
  repository: countersign
  # Defaults to the chart's version. To pin a digest, use VERSION@sha256:DIGEST.
  tag: ""
  pullPolicy: ""

# Labels for all objects and pods.
commonLabels: {}

# These values apply to the pods of the operator, the server, the relay and the archive.
imagePullSecrets: []
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
podAnnotations: {}
podLabels: {}
# Each field is added to the built-in security context or replaces its field, for example {fsGroup: 65532}.
podSecurityContext: {}
securityContext: {}

operator:
  # One replica is the leader, and the others are on standby.
  replicas: 2
  # Environment variables (docs/reference/settings.md). A value is a string, a number, a list, or a reference:
  #   COUNTERSIGN_STORE_URL: {secretKeyRef: {name: countersign-store, key: url}}
  env: {}
  # Channels and routes (docs/reference/notifications.md). The keys of the Secret countersign-notifications are
  # mounted as files in /etc/countersign/secrets.
  notifications: {}
  # There is no CPU limit, because a throttled leader can lose its Lease. With a lower CPU request, a busy node delays
  # the operator too much to check URLs.
  resources:
    requests: {cpu: 200m, memory: 96Mi}
    limits: {memory: 512Mi}
  serviceAccount:
    annotations: {}
  volumes: []
  volumeMounts: []
  # The `from` list of a NetworkPolicy, for example your Prometheus. If it is empty, no NetworkPolicy is created.
  allowFrom: []

# The server of the web UI (docs/guides/web-ui.md). It requires the Secret countersign-server.
server:
  enabled: false
  replicas: 2
  # Environment variables in addition to those in the Secret, in the format of operator.env.
  env: {}
  # Serve /mcp for agents (docs/guides/agents.md).
  mcp: false
  # Serve /alerts for Alertmanager (docs/guides/incidents.md).
  alerts: false
  # Enable this only if the API server does not accept your identity provider's tokens.
  impersonation: false
  resources:
    requests: {cpu: 20m, memory: 96Mi}
    limits: {memory: 256Mi}
  serviceAccount:
    annotations: {}
  volumes: []
  volumeMounts: []
  # The `from` list of a NetworkPolicy, for example your ingress controller.
  allowFrom: []
  service:
    type: ClusterIP
    annotations: {}
  # The server speaks plain HTTP. Terminate TLS at the Ingress or the Gateway.
  ingress:
    enabled: false
    className: ""
    host: ""
    tlsSecretName: ""
    annotations:
      # Logging in sets cookies of up to 8 KB, which exceed nginx's default buffer.
      nginx.ingress.kubernetes.io/proxy-buffer-size: 16k
  httpRoute:
    enabled: false
    parentRefs: []
    hostnames: []
    annotations: {}

# The Prometheus that the operator queries for metric checks (docs/guides/policies.md).
checks:
  # For example http://prometheus-operated.monitoring:9090.
  prometheusUrl: ""
  # A Secret with the keys username and password, or one with the key token.
  basicAuthSecret: ""
  bearerTokenSecret: ""
  # A ConfigMap with the key ca.crt.
  caConfigMap: ""

# Approval in Slack and Telegram (docs/guides/chat.md). It requires the Secret countersign-relay.
relay:
  enabled: false
  # The highest risk that can be approved in chat, by namespace, for example {shop: medium}.
  namespaces: {}
  # Groups whose members can link their chat accounts.
  groups: []
  # Environment variables, in the format of operator.env. The operator's proxy, language and time zone are inherited.
  env: {}
  resources:
    requests: {cpu: 20m, memory: 96Mi}
    limits: {memory: 256Mi}
  volumes: []
  volumeMounts: []
  # The `from` list of a NetworkPolicy, for example your Prometheus. If it is empty, no NetworkPolicy is created.
  allowFrom: []

# A CronJob that moves old requests out of etcd (docs/guides/operating.md). Without it, executed requests stay.
archive:
  enabled: false
  # database (PostgreSQL), volume, or discard, which deletes listed commands without a copy and leaves all others.
  to: database
  commandsAfterDays: 7
  othersAfterDays: 90
  schedule: "17 3 * * *"
  # The PersistentVolumeClaim for `to: volume`. The chart creates one unless you name an existing one.
  claim:
    existing: ""
    size: 10Gi
    storageClassName: ""
  # Environment variables, in the format of operator.env. The operator's COUNTERSIGN_STORE_URL is inherited.
  env: {}
  resources:
    requests: {cpu: 50m, memory: 128Mi}
    limits: {memory: 512Mi}
  volumes: []
  volumeMounts: []

# A ServiceMonitor and a PrometheusRule for the Prometheus Operator.
prometheus:
  enabled: false
  # The labels that your Prometheus selects them by.
  labels: {}

# A ConfigMap with a dashboard. The `searchNamespace` of Grafana's sidecar must include countersign-system.
grafana:
  enabled: false
  labels: {grafana_dashboard: "1"}

# Teams, by namespace (docs/guides/teams.md). For example:
#   shop:
#     allow: [restart, scale]
#     allowKinds: [certificates.cert-manager.io]
#     view: [shop-developers]
#     shells: [on-call]
#     proposers: [shop-developers]
#     approvers: [{group: sre, upTo: high}]
#     agents: [{name: claude, view: true}]
#     protection: {mode: warn, writers: [argocd/argocd-application-controller]}
teams: {}

# The groups that can read which namespaces have requests, so that the inbox and `list -A` find a team's namespaces.
# The groups and agents of `teams` always can. If this is not set, no one else can.
# namespaceReaders: [auditors]

# Additional objects, such as ApprovalPolicies. They are not evaluated as templates.
extraObjects: []
