{{- range $name, $own := .Values.hooks }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}
  labels: {{ include "labels" $ }}
  annotations:
    helm.sh/hook: {{ $own.phases }}
    {{- with $own.weight }}
    helm.sh/hook-weight: {{ quote . }}
    {{- end }}
    {{- with $own.deletion }}
    helm.sh/hook-delete-policy: {{ . }}
    {{- end }}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      {{- if eq $own.broken "cannot start" }}
      # Simulated nodes have every image, so this stands for a wrong one.
      nodeSelector: {pool: missing}
      {{- end }}
      containers:
      - name: main
        image: example/{{ ternary "fails" "passes" (eq $own.broken "fails") }}
        {{- if $own.versioned }}
        args: ["--to={{ $.Values.workloads.web.tag }}"]
        {{- end }}
{{- end }}
{{- if .Values.temporary }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: temporary
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-weight: "-20"
    helm.sh/hook-delete-policy: hook-succeeded
spec:
  podSelector: {matchLabels: {part: database}}
{{- end }}
