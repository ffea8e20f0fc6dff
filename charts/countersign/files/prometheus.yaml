# For the Prometheus Operator: kubectl apply -f manifests/samples/prometheus.yaml
# Add the labels by which your Prometheus selects its monitors and rules.
#
# Without the Prometheus Operator, read /metrics of all pods (port 8080 of the headless Services
# countersign-operator and countersign-relay), and use `spec` of the PrometheusRule as a file of rules.
# If your scrape configuration adds the label `namespace`, set `honor_labels: true`.
#
# If the rules are evaluated centrally for several clusters, each cluster's series need the label `cluster`.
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
    # Otherwise, the operator's own namespace replaces that of a request in the label `namespace`.
    honorLabels: true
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
    # A cluster whose pods are gone has no series, so it is known by those of the last day.
    - alert: CountersignDown
      expr: |-
        (group by (cluster) (last_over_time(countersign_leading[1d])) unless on (cluster) countersign_leading == 1)
        or absent_over_time(countersign_leading[1d])
      for: 5m
      labels: {severity: critical}
      annotations:
        summary: No operator is working, so nothing is planned, approved or executed.
    - alert: CountersignStopped
      expr: max by (cluster, reason) (countersign_blocking_policies) > 0
      for: 30m
      labels: {severity: warning}
      annotations:
        summary: "A policy lets nothing start ({{ $labels.reason }}): kubectl get approvalpolicies"
    # Only the leader has the series of the next three alerts. They look back two minutes, so that a change of the
    # leader does not end an alert and page again.
    - alert: CountersignRepairWaits
      expr: |-
        max by (cluster, namespace, risk) (max_over_time(countersign_approval_wait_seconds{unhealthy="true"}[2m])) > 15 * 60
      labels: {severity: critical}
      annotations:
        summary: "A request for an unhealthy workload has lacked approvals for 15 minutes: kubectl get approvals -n {{ $labels.namespace }}"
    # This leaves half of the time to answer a request that expires after an hour.
    - alert: CountersignRequestWaits
      expr: |-
        max by (cluster, namespace, risk) (max_over_time(countersign_approval_wait_seconds{unhealthy="false"}[2m])) > 30 * 60
      labels: {severity: warning}
      annotations:
        summary: "A request has lacked approvals for 30 minutes: kubectl get approvals -n {{ $labels.namespace }}"
    - alert: CountersignReviewOverdue
      expr: max by (cluster, namespace) (max_over_time(countersign_overdue_reviews[2m])) > 0
      labels: {severity: warning}
      annotations:
        summary: "The review of a break-glass approval is overdue: kubectl countersign list --to-sign -n {{ $labels.namespace }}"
    - alert: CountersignFollowUpFails
      expr: sum by (cluster, effect) (increase(countersign_failed_effects_total[30m])) > 3
      labels: {severity: warning}
      annotations:
        summary: "Knowledge entries, Events or messages fail again and again ({{ $labels.effect }})."
    # Also match the first occurrence, which `increase` misses because the counter does not exist before it.
    - alert: CountersignMessageLost
      expr: |-
        sum by (cluster, channel) (
          (countersign_notifications_total{result=~"dead|overflow"} unless countersign_notifications_total offset 1h)
          or increase(countersign_notifications_total{result=~"dead|overflow"}[1h])
        ) > 0
      labels: {severity: warning}
      annotations:
        summary: "Messages to {{ $labels.channel }} were given up. The operator's log says why."
    - alert: CountersignChannelFails
      expr: max by (cluster, channel) (countersign_notification_channel_failing) == 1
      for: 5m
      labels: {severity: warning}
      annotations:
        summary: "Messages to {{ $labels.channel }} fail, so requests can go unnoticed: kubectl countersign status"
    # The operator names the bots, so that this also fires if there is no relay.
    - alert: CountersignRelayDown
      expr: max by (cluster, bot) (countersign_chat_approvals) unless on (cluster, bot) countersign_relay_connected == 1
      for: 5m
      labels: {severity: warning}
      annotations:
        summary: "No relay answers the buttons of {{ $labels.bot }}: kubectl countersign status"
    # Only the leader measures them. The other replicas report NaN, which no comparison keeps.
    - alert: CountersignManyRequests
      expr: max by (cluster) (countersign_stored_requests_bytes > 400 * 1024 * 1024)
      for: 1h
      labels: {severity: warning}
      annotations:
        summary: "etcd holds more than 400 MiB of requests. For the cause, run: kubectl countersign status"
