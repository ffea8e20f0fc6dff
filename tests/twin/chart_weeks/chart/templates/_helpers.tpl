{{- define "labels" -}}
{app.kubernetes.io/instance: {{ .Release.Name }}, app.kubernetes.io/managed-by: {{ .Release.Service }}}
{{- end }}

{{- define "variable" -}}
{name: {{ upper . }}, valueFrom: {configMapKeyRef: {name: settings, key: {{ . }}}}}
{{- end }}
