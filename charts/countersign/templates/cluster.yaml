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
{{- range .Values.namespaceReaders }}
{{- $readers = append $readers (dict "apiGroup" "rbac.authorization.k8s.io" "kind" "Group" "name" .) }}
{{- end }}
{{- $patches := dict "ServiceAccount" $account }}
{{- if not (kindIs "invalid" .Values.namespaceReaders) }}
{{- $_ := set $patches "RoleBinding/countersign-namespace-reader" (dict "subjects" $readers) }}
{{- end }}
{{- /* The error of a protected namespace suggests commands, which name the cluster. */}}
{{- with .Values.clusterName | default "" | trim }}
{{- $word := regexMatch "^[A-Za-z0-9._/:@=,+-]+$" . | ternary . (replace "'" "'\\''" . | squote) }}
{{- range $.Files.Get "files/cluster.yaml" | splitList "\n---\n" }}
{{- if contains "name: inCluster" . }}
{{- $policy := fromYaml . }}
{{- range $policy.spec.variables }}
{{- if eq .name "inCluster" }}{{ $_ := set . "expression" (print " --cluster-name " $word | toJson) }}{{ end }}
{{- end }}
{{- $_ := set $patches (print $policy.kind "/" $policy.metadata.name) (dict "spec" (pick $policy.spec "variables")) }}
{{- end }}
{{- end }}
{{- end }}
{{ include "countersign.file" (list . "cluster.yaml" $patches) }}
{{- if semverCompare ">=1.36-0" .Capabilities.KubeVersion.Version }}
{{ include "countersign.file" (list . "since-1.36.yaml" dict) }}
{{- end }}
