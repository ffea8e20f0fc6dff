{{- /* A parent chart can be in any namespace, because every object names its own. */}}
{{- if and .Chart.IsRoot (ne .Release.Namespace "countersign-system") }}
{{- fail "Countersign requires its own namespace: add --namespace countersign-system --create-namespace" }}
{{- end }}
{{- if .Values.createNamespace }}
{{ include "countersign.namespace" (list . "countersign-system" dict dict) }}
{{- end }}
{{- /* The CRDs are not in crds/, because Helm does not upgrade that folder. */}}
{{- $account := dict "metadata" (.Values.operator.serviceAccount | default dict) }}
{{- $readers := list }}
{{- /* With --reuse-values, an older release can lack the value. An empty list means no one. */}}
{{- range kindIs "invalid" .Values.namespaceReaders | ternary (list "system:authenticated") .Values.namespaceReaders }}
{{- $readers = append $readers (dict "apiGroup" "rbac.authorization.k8s.io" "kind" "Group" "name" .) }}
{{- end }}
{{- $patches := dict "ServiceAccount" $account "RoleBinding/countersign-namespace-reader" (dict "subjects" $readers) }}
{{ include "countersign.file" (list . "cluster.yaml" $patches) }}
{{- if semverCompare ">=1.36-0" .Capabilities.KubeVersion.Version }}
{{ include "countersign.file" (list . "since-1.36.yaml" dict) }}
{{- end }}
