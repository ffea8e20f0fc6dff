{{- $notifications := .Values.operator.notifications | default dict }}
{{- $listens := false }}
{{- range $name, $bot := $notifications.bots }}
{{- if $bot.approvals }}
{{- $listens = true }}
{{- if and (not $.Values.relay.enabled) (dig "enabled" true $notifications) }}
{{- fail (printf "The bot %s has approvals: true, but no relay would answer its buttons. Set relay.enabled, or remove approvals." $name) }}
{{- end }}
{{- end }}
{{- end }}
{{- with .Values.relay }}
{{- if .enabled }}
{{- if not $listens }}{{ fail "relay.enabled requires a bot with approvals: true in operator.notifications.bots" }}{{ end }}
{{- $operatorEnv := $.Values.operator.env | default dict }}
{{- $env := pick $operatorEnv "COUNTERSIGN_LOCALE" "COUNTERSIGN_TIME_ZONE" "COUNTERSIGN_CLUSTER_NAME" "HTTPS_PROXY" "HTTP_PROXY" "NO_PROXY" "https_proxy" "http_proxy" "no_proxy" }}
{{- /* An empty host selects all addresses, of IPv4 and IPv6. */}}
{{- $_ := set $env "COUNTERSIGN_PROBE_HOST" "" }}
{{- $_ := set $env "COUNTERSIGN_NOTIFICATIONS" "/etc/countersign/notifications/notifications.yaml" }}
{{- $volumes := .volumes | default list }}
{{- $mounts := .volumeMounts | default list }}
{{- /* The relay gets the operator's certificate authorities only from a ConfigMap, because a Secret can have other keys. */}}
{{- $ca := $operatorEnv.SSL_CERT_FILE }}
{{- if and (kindIs "string" $ca) (not (hasKey (.env | default dict) "SSL_CERT_FILE")) }}
{{- range $mount := $.Values.operator.volumeMounts }}
{{- range $volume := $.Values.operator.volumes }}
{{- if and $volume.configMap (eq $volume.name $mount.name) (hasPrefix (print (clean $mount.mountPath) "/") (print $ca "/")) }}
{{- $_ := set $env "SSL_CERT_FILE" $ca }}
{{- $volumes = append $volumes $volume | uniq }}
{{- $mounts = append $mounts $mount | uniq }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- range $name, $value := .env }}{{ $_ := set $env $name $value }}{{ end }}
{{- with $.Values.clusterName }}{{ $env = merge $env (dict "COUNTERSIGN_CLUSTER_NAME" .) }}{{ end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: countersign-relay
  namespace: countersign-system
  labels: {{ include "countersign.labels" (list $ "relay") }}
spec:
  # Only one process may poll a Telegram bot.
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      {{- include "countersign.selector" "relay" | nindent 6 }}
  template:
    metadata:
      labels: {{ include "countersign.pod-labels" (list $ "relay") }}
      annotations:
        checksum/notifications: {{ toJson $notifications | sha256sum }}
        {{- with $.Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: countersign-relay
      enableServiceLinks: false
      {{- include "countersign.pod" $ | nindent 6 }}
      containers:
      - name: relay
        {{- include "countersign.container" $ | nindent 8 }}
        args: [relay]
        env:
        {{- include "countersign.env" $env | trim | nindent 8 }}
        ports:
        - name: probes
          containerPort: 8080
        startupProbe:
          httpGet:
            path: /healthz
            port: probes
          periodSeconds: 2
          failureThreshold: 60
        livenessProbe:
          httpGet:
            path: /healthz
            port: probes
        # Ready while every bot can receive clicks.
        readinessProbe:
          httpGet:
            path: /readyz
            port: probes
        volumeMounts:
        - name: notifications
          mountPath: /etc/countersign/notifications
          readOnly: true
        - name: tokens
          mountPath: /etc/countersign/secrets
          readOnly: true
        {{- with $mounts }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        resources:
          {{- toYaml .resources | nindent 10 }}
      volumes:
      - name: notifications
        configMap:
          name: countersign-notifications
      # Not the operator's Secret, which has the URLs and keys of other channels.
      - name: tokens
        secret:
          secretName: countersign-relay
      {{- with $volumes }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
{{ include "countersign.file" (list $ "relay.yaml" dict) }}
{{- if .allowFrom }}
---
{{ include "countersign.network-policy" (list "relay" "probes" .allowFrom $) }}
{{- end }}
{{- range $group := uniq (.groups | default list) }}
  {{- $subject := dict "apiGroup" "rbac.authorization.k8s.io" "kind" "Group" "name" $group }}
  {{- $name := printf "countersign-chat-user:%s" (sha256sum $group | trunc 8) }}
  {{- include "countersign.binding" (list $ "" $name "relay" "countersign-chat-user" $subject) }}
{{- end }}
{{- $account := dict "kind" "ServiceAccount" "name" "countersign-relay" "namespace" "countersign-system" }}
{{- range $namespace, $upTo := .namespaces }}
  {{- range list "low" "medium" }}
    {{- $role := print "countersign-relay-" . }}
    {{- include "countersign.binding" (list $ $namespace $role "relay" $role $account) }}
    {{- if eq . $upTo }}{{ break }}{{ end }}
  {{- end }}
{{- end }}
{{- end }}
{{- end }}
