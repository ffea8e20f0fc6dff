{{- range $name, $own := .Values.workloads }}
{{- if not (has $name $.Values.disabled) }}
---
apiVersion: apps/v1
kind: {{ $own.kind }}
metadata:
  name: {{ default $name $own.name }}
  labels: {{ include "labels" $ }}
spec:
  {{- if not (and (eq $name "web") $.Values.autoscaling) }}
  replicas: 1
  {{- end }}
  {{- if eq $name "web" }}
  # A hook that does not wait for this rollout starts before its end.
  minReadySeconds: 1
  {{- end }}
  selector:
    matchLabels: {app: {{ default $name $own.name }}, kind: {{ $own.kind }}}
  template:
    metadata:
      labels: {app: {{ default $name $own.name }}, kind: {{ $own.kind }}, part: {{ $name }}}
    spec:
      containers:
      - name: main
        image: example/{{ $name }}:{{ $own.tag }}
        env:
        {{- range $own.variables }}
        - {name: {{ . }}, value: "1"}
        {{- end }}
        {{- range $own.reads }}
        - {{ include "variable" . }}
        {{- end }}
        - {name: PORT, value: "8080"}
      {{- with $own.mounts }}
        volumeMounts:
        - {name: settings, mountPath: /etc/settings}
      volumes:
      - name: settings
        configMap:
          name: settings
          items:
          {{- range . }}
          - {key: {{ . }}, path: {{ . }}}
          {{- end }}
      {{- end }}
{{- end }}
{{- end }}
