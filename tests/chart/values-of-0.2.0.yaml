# The default values of the chart of 0.2.0, which Helm has stored with a release of that time.
image:
  repository: countersign
  tag: ''
  pullPolicy: ''
imagePullSecrets: []
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ''
podAnnotations: {}
podLabels: {}
operator:
  replicas: 2
  env: {}
  notifications: {}
  resources:
    requests:
      cpu: 50m
      memory: 96Mi
    limits:
      memory: 256Mi
  volumes: []
  volumeMounts: []
  allowFrom: []
server:
  enabled: false
  replicas: 2
  env: {}
  mcp: false
  alerts: false
  impersonation: false
  resources:
    requests:
      cpu: 20m
      memory: 96Mi
    limits:
      memory: 256Mi
  allowFrom: []
prometheus:
  enabled: false
  labels: {}
grafana:
  enabled: false
  labels:
    grafana_dashboard: '1'
