apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
  labels: {{ include "labels" . }}
data: {{ toJson .Values.settings }}
{{- if not (has "service" .Values.disabled) }}
---
apiVersion: v1
kind: Service
metadata:
  name: service
  labels: {{ include "labels" . }}
spec:
  selector: {part: web}
  ports: [{name: http, port: 80, targetPort: 8080}]
{{- end }}
{{- if not (has "kept" .Values.disabled) }}
---
apiVersion: v1
kind: Service
metadata:
  name: kept
  labels: {{ include "labels" . }}
  annotations: {helm.sh/resource-policy: keep}
spec:
  selector: {part: web}
  ports: [{name: metrics, port: 9090}]
{{- end }}
{{- if not (has "ingress" .Values.disabled) }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: ingress
  labels: {{ include "labels" . }}
  {{- with .Values.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  defaultBackend:
    service: {name: service, port: {number: 80}}
{{- end }}
{{- if not (has "dashboard" .Values.disabled) }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: dashboard
  labels: {{ include "labels" . }}
data: {title: Web}
{{- end }}
{{- if not (has "report" .Values.disabled) }}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: report
  labels: {{ include "labels" . }}
spec:
  schedule: "0 0 29 2 *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: main
            image: example/report:{{ .Values.workloads.web.tag }}
            env:
            - {{ include "variable" "format" }}
{{- end }}
{{- if .Values.autoscaling }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: autoscaler
  labels: {{ include "labels" . }}
spec:
  minReplicas: 2
  maxReplicas: 3
  scaleTargetRef:
    apiVersion: apps/v1
    kind: {{ .Values.workloads.web.kind }}
    name: {{ default "web" .Values.workloads.web.name }}
{{- end }}
