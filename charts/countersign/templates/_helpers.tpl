{{- define "countersign.selector" -}}
app.kubernetes.io/name: countersign
app.kubernetes.io/component: {{ . }}
{{- end }}

{{/*
Merges a list of maps into JSON. Later keys replace earlier ones, even with false or 0, and null removes a key.
*/}}
{{- define "countersign.overlay" }}
{{- $result := dict }}
{{- range . }}
{{- range $key, $value := . }}
{{- if kindIs "invalid" $value }}{{ $_ := unset $result $key }}{{ else }}{{ $_ := set $result $key $value }}{{ end }}
{{- end }}
{{- end }}
{{- toJson $result }}
{{- end }}

{{/* The labels of a component's objects. Arguments: root, component. */}}
{{- define "countersign.labels" }}
{{- $selector := include "countersign.selector" (last .) | fromYaml }}
{{- $own := dict "app.kubernetes.io/part-of" "countersign" }}
{{- include "countersign.overlay" (list (first .).Values.commonLabels $own $selector) }}
{{- end }}

{{/* The labels of a component's pods. Arguments: root, component. */}}
{{- define "countersign.pod-labels" }}
{{- $selector := include "countersign.selector" (last .) | fromYaml }}
{{- include "countersign.overlay" (list (first .).Values.commonLabels (first .).Values.podLabels $selector) }}
{{- end }}

{{- define "countersign.image" -}}
{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end }}

{{/* Environment variables: strings are unchanged, references become `valueFrom`, and other values become JSON. */}}
{{- define "countersign.env" -}}
{{- range $name, $value := . }}
- name: {{ $name }}
  {{- if kindIs "map" $value }}
  valueFrom: {{ toJson $value }}
  {{- else if kindIs "string" $value }}
  {{- /* The API server drops an empty value, which tools would then report as a difference. */}}
  {{- with $value }}
  value: {{ quote . }}
  {{- end }}
  {{- else }}
  value: {{ toJson $value | quote }}
  {{- end }}
{{- end }}
{{- end }}

{{/*
The fields that all pods share. The default security contexts are here and not in values.yaml, because
`helm upgrade --reuse-values` ignores new defaults. They set no user ID, because OpenShift assigns its own.
*/}}
{{- define "countersign.pod" -}}
{{- $default := dict "runAsNonRoot" true "seccompProfile" (dict "type" "RuntimeDefault") -}}
securityContext: {{ include "countersign.overlay" (list $default .Values.podSecurityContext) }}
{{- range $field := list "imagePullSecrets" "nodeSelector" "tolerations" "affinity" "priorityClassName" }}
{{- with index $.Values $field }}
{{ $field }}: {{ toJson . }}
{{- end }}
{{- end }}
{{- end }}

{{- define "countersign.spread" -}}
topologySpreadConstraints:
- topologyKey: kubernetes.io/hostname
  maxSkew: 1
  whenUnsatisfiable: ScheduleAnyway
  # During a rollout, do not count the old pods, which are about to be deleted.
  matchLabelKeys: [pod-template-hash]
  labelSelector:
    matchLabels:
      {{- include "countersign.selector" . | nindent 6 }}
{{- end }}

{{/* The fields that all containers share. */}}
{{- define "countersign.container" -}}
image: {{ include "countersign.image" . | quote }}
{{- with .Values.image.pullPolicy }}
imagePullPolicy: {{ . }}
{{- end }}
{{- $default := dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true }}
{{- $_ := set $default "capabilities" (dict "drop" (list "ALL")) }}
securityContext: {{ include "countersign.overlay" (list $default .Values.securityContext) }}
{{- end }}

{{/* A NetworkPolicy. Arguments: component, port, allowed peers, root. */}}
{{- define "countersign.network-policy" -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: countersign-{{ index . 0 }}
  namespace: countersign-system
  labels: {{ include "countersign.labels" (list (last .) (first .)) }}
spec:
  podSelector:
    matchLabels:
      {{- include "countersign.selector" (index . 0) | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
  - from: {{ toJson (index . 2) }}
    ports:
    - port: {{ index . 1 }}
{{- end }}
