{{- with .Values.operator }}
{{- $env := dict "POD_NAME" (dict "fieldRef" (dict "apiVersion" "v1" "fieldPath" "metadata.name")) }}
{{- $_ := set $env "POD_NAMESPACE" (dict "fieldRef" (dict "apiVersion" "v1" "fieldPath" "metadata.namespace")) }}
{{- /* An empty host selects all addresses, of IPv4 and IPv6. */}}
{{- $_ := set $env "COUNTERSIGN_PROBE_HOST" "" }}
{{- $_ := set $env "COUNTERSIGN_PROBE_PORT" "8080" }}
{{- if .notifications }}
{{- $_ := set $env "COUNTERSIGN_NOTIFICATIONS" "/etc/countersign/notifications/notifications.yaml" }}
{{- end }}
{{- with $.Values.clusterName }}{{ $_ := set $env "COUNTERSIGN_CLUSTER_NAME" . }}{{ end }}
{{- $approvers := dict }}
{{- range $namespace, $team := $.Values.teams }}
{{- $groups := list }}
{{- range $team.approvers }}{{ $groups = append $groups .group }}{{ end }}
{{- with $groups }}{{ $_ := set $approvers $namespace (uniq .) }}{{ end }}
{{- end }}
{{- with $approvers }}{{ $_ := set $env "COUNTERSIGN_TEAM_APPROVER_GROUPS" (toJson .) }}{{ end }}
{{- $checks := $.Values.checks | default dict }}
{{- if and $checks.basicAuthSecret $checks.bearerTokenSecret }}
{{- fail "Set checks.basicAuthSecret or checks.bearerTokenSecret, not both." }}
{{- end }}
{{- with $checks.prometheusUrl }}{{ $_ := set $env "COUNTERSIGN_PROMETHEUS_URL" . }}{{ end }}
{{- with $checks.basicAuthSecret }}
{{- $_ := set $env "COUNTERSIGN_PROMETHEUS_USERNAME" (dict "secretKeyRef" (dict "name" . "key" "username")) }}
{{- $_ := set $env "COUNTERSIGN_PROMETHEUS_PASSWORD" (dict "secretKeyRef" (dict "name" . "key" "password")) }}
{{- end }}
{{- $prometheusFiles := list }}
{{- with $checks.bearerTokenSecret }}
{{- $_ := set $env "COUNTERSIGN_PROMETHEUS_TOKEN_FILE" "/etc/countersign/prometheus/token" }}
{{- $prometheusFiles = append $prometheusFiles (dict "secret" (dict "name" . "items" (list (dict "key" "token" "path" "token")))) }}
{{- end }}
{{- with $checks.caConfigMap }}
{{- $_ := set $env "COUNTERSIGN_PROMETHEUS_CA_FILE" "/etc/countersign/prometheus/ca.crt" }}
{{- $prometheusFiles = append $prometheusFiles (dict "configMap" (dict "name" . "items" (list (dict "key" "ca.crt" "path" "ca.crt")))) }}
{{- end }}
{{- $env = merge (dict) .env $env }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: countersign-operator
  namespace: countersign-system
  labels: {{ include "countersign.labels" (list $ "operator") }}
spec:
  # One replica holds the leader Lease, and the others are on standby.
  replicas: {{ .replicas }}
  selector:
    matchLabels:
      {{- include "countersign.selector" "operator" | nindent 6 }}
  template:
    metadata:
      labels: {{ include "countersign.pod-labels" (list $ "operator") }}
      {{- if or .notifications $.Values.podAnnotations }}
      annotations:
        {{- with .notifications }}
        # Restarts the pods after a change, because the operator reads the configuration only at startup.
        checksum/notifications: {{ toJson . | sha256sum }}
        {{- end }}
        {{- with $.Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- end }}
    spec:
      serviceAccountName: countersign-operator
      # Time to finish running executions and release the Lease.
      terminationGracePeriodSeconds: 45
      {{- include "countersign.pod" $ | nindent 6 }}
      {{- include "countersign.spread" "operator" | nindent 6 }}
      containers:
      - name: operator
        {{- include "countersign.container" $ | nindent 8 }}
        args: [run]
        env:
        {{- include "countersign.env" $env | trim | nindent 8 }}
        ports:
        # /healthz, /readyz and /metrics, on every replica.
        - name: probes
          containerPort: {{ $env.COUNTERSIGN_PROBE_PORT }}
        # The probes are patient, because a restart on a starved node only adds to its load.
        startupProbe:
          httpGet:
            path: /healthz
            port: probes
          periodSeconds: 2
          timeoutSeconds: 10
          failureThreshold: 150
        livenessProbe:
          httpGet:
            path: /healthz
            port: probes
          timeoutSeconds: 10
          failureThreshold: 6
        readinessProbe:
          httpGet:
            path: /readyz
            port: probes
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          {{- toYaml .resources | nindent 10 }}
        {{- if or .notifications .volumeMounts $prometheusFiles }}
        volumeMounts:
        {{- if $prometheusFiles }}
        - name: checks-prometheus
          mountPath: /etc/countersign/prometheus
          readOnly: true
        {{- end }}
        {{- if .notifications }}
        - name: notifications
          mountPath: /etc/countersign/notifications
          readOnly: true
        - name: notification-secrets
          mountPath: /etc/countersign/secrets
          readOnly: true
        {{- end }}
        {{- with .volumeMounts }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        {{- end }}
      {{- if or .notifications .volumes $prometheusFiles }}
      volumes:
      {{- with $prometheusFiles }}
      - name: checks-prometheus
        projected:
          sources: {{ toJson . }}
      {{- end }}
      {{- if .notifications }}
      - name: notifications
        configMap:
          name: countersign-notifications
      - name: notification-secrets
        secret:
          secretName: countersign-notifications
          optional: true
      {{- end }}
      {{- with .volumes }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
      {{- end }}
{{- if .notifications }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: countersign-notifications
  namespace: countersign-system
  labels: {{ include "countersign.labels" (list $ "operator") }}
data:
  notifications.yaml: |
    {{- toYaml .notifications | nindent 4 }}
{{- end }}
{{ include "countersign.file" (list $ "operator.yaml" dict) }}
{{- if .allowFrom }}
---
{{ include "countersign.network-policy" (list "operator" "probes" .allowFrom $) }}
{{- end }}
{{- end }}
