{{- with .Values.server }}
{{- if .enabled }}
{{- /* An empty host selects all addresses, of IPv4 and IPv6. */}}
{{- $env := dict "COUNTERSIGN_SERVER_HOST" "" }}
{{- if .mcp }}{{ $_ := set $env "COUNTERSIGN_SERVER_MCP" "true" }}{{ end }}
{{- if .alerts }}{{ $_ := set $env "COUNTERSIGN_SERVER_ALERTS" "true" }}{{ end }}
{{- if .impersonation }}{{ $_ := set $env "COUNTERSIGN_SERVER_IDENTITY" "impersonation" }}{{ end }}
{{- with $.Values.clusterName }}{{ $_ := set $env "COUNTERSIGN_CLUSTER_NAME" . }}{{ end }}
{{- $env = merge (dict) .env $env }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: countersign-server
  namespace: countersign-system
  labels: {{ include "countersign.labels" (list $ "server") }}
spec:
  replicas: {{ .replicas }}
  selector:
    matchLabels:
      {{- include "countersign.selector" "server" | nindent 6 }}
  template:
    metadata:
      labels: {{ include "countersign.pod-labels" (list $ "server") }}
      {{- with $.Values.podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: countersign-server
      # With service links, Kubernetes would set COUNTERSIGN_SERVER_PORT to the URL of the Service.
      enableServiceLinks: false
      {{- include "countersign.pod" $ | nindent 6 }}
      {{- include "countersign.spread" "server" | nindent 6 }}
      containers:
      - name: server
        {{- include "countersign.container" $ | nindent 8 }}
        args: [server]
        env:
        {{- include "countersign.env" $env | trim | nindent 8 }}
        envFrom:
        # COUNTERSIGN_SERVER_URL, _ISSUER, _CLIENT_ID, _CLIENT_SECRET and _SESSION_KEY: docs/guides/web-ui.md.
        - secretRef:
            name: countersign-server
        volumeMounts:
        - name: ca
          mountPath: /etc/countersign
          readOnly: true
        {{- with .volumeMounts }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        ports:
        - name: http
          containerPort: {{ $env.COUNTERSIGN_SERVER_PORT | default 8080 }}
        lifecycle:
          # Keep serving until the nodes have removed this pod from the Service.
          preStop:
            sleep:
              seconds: 5
        # With little CPU, starting can take longer than the liveness probe allows.
        startupProbe:
          httpGet:
            path: /healthz
            port: http
          periodSeconds: 2
          failureThreshold: 60
        livenessProbe:
          httpGet:
            path: /healthz
            port: http
        readinessProbe:
          httpGet:
            path: /healthz
            port: http
        resources:
          {{- toYaml .resources | nindent 10 }}
      volumes:
      # The identity provider's CA certificate, if it uses a private CA (docs/guides/web-ui.md).
      - name: ca
        secret:
          secretName: countersign-server
          optional: true
          items:
          - key: ca.crt
            path: ca.crt
      {{- with .volumes }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
{{- $service := dict "metadata" (pick (.service | default dict) "annotations") }}
{{- if ne ((.service).type | default "ClusterIP") "ClusterIP" }}
{{- $_ := set $service "spec" (dict "type" .service.type) }}
{{- end }}
{{- $account := dict "metadata" (.serviceAccount | default dict) }}
{{ include "countersign.file" (list $ "server.yaml" (dict "Service" $service "ServiceAccount" $account)) }}
{{- if or .mcp .alerts }}
{{ include "countersign.file" (list $ "callers.yaml" dict) }}
{{- end }}
{{- if .impersonation }}
{{ include "countersign.file" (list $ "impersonation.yaml" dict) }}
{{- end }}
{{- if .allowFrom }}
---
{{ include "countersign.network-policy" (list "server" "http" .allowFrom $) }}
{{- end }}
{{- end }}
{{- end }}
