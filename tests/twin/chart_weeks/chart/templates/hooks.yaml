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
      containers:
      - name: main
        image: example/{{ ternary "fails" "passes" $own.broken }}
        {{- if $own.versioned }}
        args: ["--to={{ $.Values.workloads.web.tag }}"]
        {{- end }}
{{- end }}
