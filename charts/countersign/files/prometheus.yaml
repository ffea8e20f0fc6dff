# For the Prometheus Operator: kubectl apply -f manifests/samples/prometheus.yaml
# Add the labels by which your Prometheus selects its monitors and rules.
#
# Without the Prometheus Operator, read /metrics of all pods (port 8080 of the headless Services
# countersign-operator and countersign-relay), and use `spec` of the PrometheusRule as a file of rules.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: countersign
  namespace: countersign-system
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: countersign
    matchExpressions:
    - {key: app.kubernetes.io/component, operator: In, values: [operator, relay]}
  endpoints:
  - port: metrics
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: countersign
  namespace: countersign-system
spec:
  groups:
  - name: countersign
    rules:
    - alert: CountersignDown
      expr: absent(countersign_leading == 1)
      for: 5m
      labels: {severity: critical}
      annotations:
        summary: No operator is working, so nothing is planned, approved or executed.
    - alert: CountersignStopped
      expr: max by (reason) (countersign_blocking_policies) > 0
      for: 30m
      labels: {severity: warning}
      annotations:
        summary: "A policy lets nothing start ({{ $labels.reason }}): kubectl get approvalpolicies"
    - alert: CountersignRequestWaits
      expr: max(countersign_oldest_pending_seconds) > 4 * 3600
      labels: {severity: warning}
      annotations:
        summary: "A request has waited for more than four hours: kubectl get approvals -A"
    - alert: CountersignFollowUpFails
      expr: sum by (effect) (increase(countersign_failed_effects_total[30m])) > 3
      labels: {severity: warning}
      annotations:
        summary: "Knowledge entries, Events or messages fail again and again ({{ $labels.effect }})."
    # Also match the first occurrence, which `increase` misses because the counter does not exist before it.
    - alert: CountersignMessageLost
      expr: |-
        sum by (channel) (
          (countersign_notifications_total{result=~"dead|overflow"} unless countersign_notifications_total offset 1h)
          or increase(countersign_notifications_total{result=~"dead|overflow"}[1h])
        ) > 0
      labels: {severity: warning}
      annotations:
        summary: "Messages to {{ $labels.channel }} were given up. The operator's log says why."
    - alert: CountersignChannelFails
      expr: max by (channel) (countersign_notification_channel_failing) == 1
      for: 5m
      labels: {severity: warning}
      annotations:
        summary: "Messages to {{ $labels.channel }} fail, so requests can go unnoticed: kubectl countersign status"
    # The operator names the bots, so that this also fires if there is no relay.
    - alert: CountersignRelayDown
      expr: max by (bot) (countersign_chat_approvals) unless on (bot) countersign_relay_connected == 1
      for: 5m
      labels: {severity: warning}
      annotations:
        summary: "No relay answers the buttons of {{ $labels.bot }}: kubectl countersign status"
