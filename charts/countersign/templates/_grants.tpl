{{/*
Resolves an entry of allowKinds or allowObjects, and fails if it cannot be granted, as `kubectl countersign setup` does.
Returns JSON with the fields plural, group, resource (both, as in depots.example.org), custom and name.
Arguments: files/operations.yaml, namespace, key in the values, entry.
*/}}
{{- define "countersign.grant" }}
{{- $known := index . 0 }}
{{- $namespace := index . 1 }}
{{- $where := printf "teams.%s.%s: %q" $namespace (index . 2) (last .) }}
{{- $parts := splitList "/" (last .) }}
{{- $name := rest $parts | join "/" }}
{{- $builtIn := get $known.kinds (first $parts | lower) }}
{{- $resource := $builtIn | default dict | dig "resource" (first $parts) }}
{{- $plural := splitList "." $resource | first }}
{{- $group := splitList "." $resource | rest | join "." }}

{{- $forbidden := has $resource $known.forbiddenResources }}
{{- range $known.forbiddenGroups }}
  {{- if hasSuffix (print "." .) (print "." $group | lower) }}{{ $forbidden = true }}{{ end }}
{{- end }}
{{- if and $forbidden (not (has $resource $known.exceptions)) }}
  {{- fail (printf "%s cannot be granted, because a requester could use it to bypass approvals" $where) }}
{{- end }}
{{- if hasPrefix $known.ownPrefix $name }}
  {{- fail (printf "%s cannot be granted, because it belongs to Countersign" $where) }}
{{- end }}
{{- if not (or $builtIn (and $group (eq $resource (lower $resource)))) }}
  {{- fail (printf "%s is not a built-in kind. Write a custom kind as PLURAL.GROUP, in lowercase" $where) }}
{{- end }}

{{- /* A ClusterRoleBinding for a namespaced kind would grant the objects of that name in every namespace. */}}
{{- $scope := $builtIn | default dict | dig "scope" "" }}
{{- if and (not $builtIn) (hasKey $known.otherClusterScoped $group) }}
  {{- $scope = get $known.otherClusterScoped $group | has $plural | ternary "Cluster" "Namespaced" }}
{{- else if not $builtIn }}
  {{- $scope = lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" $resource | dig "spec" "scope" "" }}
{{- end }}
{{- if and $name (eq $scope "Namespaced") }}{{ fail (printf "%s is namespaced. Use allowKinds" $where) }}{{ end }}
{{- if and (not $name) (eq $scope "Cluster") }}{{ fail (printf "%s is cluster-scoped. Use allowObjects" $where) }}{{ end }}
{{- toJson (dict "plural" $plural "group" $group "resource" $resource "custom" (not $builtIn) "name" $name) }}
{{- end }}

{{/* Writes the ClusterRole and the binding of a grant. Arguments: root, files/operations.yaml, grant, subject. */}}
{{- define "countersign.grant-objects" }}
{{- $root := index . 0 }}
{{- $known := index . 1 }}
{{- $grant := index . 2 }}
{{- $subject := index . 3 }}
{{- $namespace := $subject.namespace }}
{{- $role := printf "countersign-kind:%s:%s" $namespace $grant.resource }}
{{- $verbs := $known.verbs.kind }}
{{- $rule := dict "apiGroups" (list $grant.group) }}
{{- if $grant.name }}
  {{- $role = printf "countersign-object:%s:%s:%s" $namespace $grant.resource $grant.name }}
  {{- $isNamespace := eq $grant.resource "namespaces" }}
  {{- $verbs = ternary $known.verbs.namespace $known.verbs.object $isNamespace }}
  {{- $_ := set $rule "resourceNames" (list $grant.name) }}
  {{- if not (and $isNamespace (eq $grant.name $namespace)) }}{{ $namespace = "" }}{{ end }}
{{- end }}
{{- $rules := list (merge (dict "resources" (list $grant.plural) "verbs" $verbs) $rule) }}
{{- if $grant.custom }}
  {{- $rules = append $rules (merge (dict "resources" (list (print $grant.plural "/scale")) "verbs" $known.verbs.scale) $rule) }}
{{- end }}
{{- if not $grant.name }}{{ $rules = concat $rules $known.rulesOfEveryKind }}{{ end }}
{{- $metadata := include "countersign.team-metadata" (list "" $role "grant") | fromJson }}
{{- $object := dict "apiVersion" "rbac.authorization.k8s.io/v1" "kind" "ClusterRole" "metadata" $metadata "rules" $rules }}
{{- include "countersign.object" (list $root $object) }}
{{- include "countersign.binding" (list $root $namespace $role "grant" $role $subject) }}
{{- end }}
