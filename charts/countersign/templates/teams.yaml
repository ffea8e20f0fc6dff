{{- /*
The objects that `kubectl countersign setup` and `protect` create. tests/chart/test_teams.py compares the two.
docs/guides/teams.md lists the permissions that each value grants.
*/}}
{{- $known := .Files.Get "files/operations.yaml" | fromYaml }}
{{- $index := "countersign-namespace-reader" }}
{{- range $namespace, $team := .Values.teams }}

{{- /* The namespace and its protection. */}}
{{- $labels := deepCopy ($team.labels | default dict) }}
{{- $annotations := deepCopy ($team.annotations | default dict) }}
{{- with $team.protection }}
  {{- if eq $namespace "kube-system" }}{{ fail "teams.kube-system: this namespace cannot be protected" }}{{ end }}
  {{- $_ := set $labels "countersign.dev/protection" .mode }}
  {{- with .writers }}{{ $_ := set $annotations "countersign.dev/writers" (uniq . | join ",") }}{{ end }}
{{- end }}
{{- if $team.gitApprovals }}{{ $_ := set $labels "countersign.dev/git-approvals" "true" }}{{ end }}
{{- if dig "manageNamespace" true $team }}
  {{- include "countersign.namespace" (list $ $namespace $labels $annotations) }}
{{- else if or $labels $annotations }}
  {{- fail (printf "teams.%s: protection, gitApprovals, labels and annotations require manageNamespace: true" $namespace) }}
{{- end }}

{{- /* The executor service account. */}}
{{- $operations := list }}
{{- $roles := list }}
{{- range $team.allow }}
  {{- if not (hasKey $known.names (lower .)) }}
    {{- $names := keys $known.names | sortAlpha | join ", " }}
    {{- fail (printf "teams.%s.allow: unknown operation %q. Use one of: %s" $namespace . $names) }}
  {{- end }}
  {{- $meaning := get $known.names (lower .) }}
  {{- $operations = concat $operations $meaning.operations | uniq }}
  {{- $roles = concat $roles $meaning.roles | uniq }}
{{- end }}
{{- $resources := list }}
{{- range $key := list "allowKinds" "allowObjects" }}
  {{- range get $team $key | default list }}
    {{- $resources = append $resources (include "countersign.grant" (list $known $namespace $key .) | fromJson) | uniq }}
    {{- $operations = concat $operations $known.onAnyKind | uniq }}
  {{- end }}
{{- end }}
{{- if $operations }}
  {{- $subject := dict "kind" "ServiceAccount" "name" "countersign-executor" "namespace" $namespace }}
  {{- $metadata := include "countersign.team-metadata" (list $namespace $subject.name "executor") | fromJson }}
  {{- $_ := set $metadata "annotations" (dict "countersign.dev/operations" (join ", " $operations)) }}
  {{- /* Errors then name values instead of a command. Under Argo CD, Helm does not add this label. */}}
  {{- $_ := set $metadata.labels "app.kubernetes.io/managed-by" "Helm" }}
  {{- $account := dict "apiVersion" "v1" "kind" "ServiceAccount" "metadata" $metadata }}
  {{- include "countersign.object" (list $ (set $account "automountServiceAccountToken" false)) }}
  {{- range $resources }}{{ include "countersign.grant-objects" (list $ $known . $subject) }}{{ end }}
  {{- range $roles }}
    {{- if has . $known.clusterWide }}
      {{- include "countersign.binding" (list $ "" (printf "%s.%s" . $namespace) "executor" . $subject) }}
    {{- else }}
      {{- include "countersign.binding" (list $ $namespace . "executor" . $subject) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- /* Groups. Each approver role covers exactly one risk level. */}}
{{- $grants := list }}
{{- range $team.viewers }}{{ $grants = append $grants (list "countersign-viewer" .) }}{{ end }}
{{- range $team.proposers }}{{ $grants = append $grants (list "countersign-proposer" .) }}{{ end }}
{{- range $team.view }}{{ $grants = append $grants (list "view" .) }}{{ end }}
{{- range $team.ownRequests }}{{ $grants = append $grants (list "countersign-break-glass-own" .) }}{{ end }}
{{- range $team.shells }}{{ $grants = append $grants (list "countersign-shell" .) }}{{ end }}
{{- range $team.portForward }}{{ $grants = append $grants (list "countersign-port-forward" .) }}{{ end }}
{{- range $team.knowledgeReaders }}{{ $grants = append $grants (list "countersign-knowledge-reader" .) }}{{ end }}
{{- range $team.incidentJudges }}{{ $grants = append $grants (list "countersign-incident-judge" .) }}{{ end }}
{{- range $team.playbookApprovers }}{{ $grants = append $grants (list "countersign-playbook-approver" .) }}{{ end }}
{{- range $approver := $team.approvers }}
  {{- range list "low" "medium" "high" "critical" }}
    {{- $grants = append $grants (list (print "countersign-approver-" .) $approver.group) }}
    {{- if eq . ($approver.upTo | default "medium") }}{{ break }}{{ end }}
  {{- end }}
{{- end }}
{{- $readers := list }}
{{- $members := list }}
{{- range uniq $grants }}
  {{- $role := first . }}
  {{- $group := last . }}
  {{- $name := regexReplaceAll "[^A-Za-z0-9.:@_-]" $group "-" | trunc 128 }}
  {{- /* Groups such as /sre and -sre must not share a binding. */}}
  {{- if ne $name $group }}{{ $name = printf "%s-%s" $name (sha256sum $group | trunc 8) }}{{ end }}
  {{- $subject := dict "apiGroup" "rbac.authorization.k8s.io" "kind" "Group" "name" $group }}
  {{- $binding := printf "countersign-%s:%s" (trimPrefix "countersign-" $role) $name }}
  {{- if eq $role "countersign-knowledge-reader" }}
    {{- include "countersign.system-binding" (list $ (print $namespace ":" $name) "group" $role $subject) }}
  {{- else }}
    {{- include "countersign.binding" (list $ $namespace $binding "group" $role $subject) }}
  {{- end }}
  {{- if not (has $group $readers) }}
    {{- $readers = append $readers $group }}
    {{- $members = append $members $subject }}
    {{- include "countersign.system-binding" (list $ (print $namespace ":" $name) "group" $index $subject) }}
  {{- end }}
{{- end }}

{{- /* Agents. */}}
{{- $seen := list }}
{{- range $team.agents }}
  {{- if has .name $seen }}{{ fail (printf "teams.%s.agents: %s is listed twice" $namespace .name) }}{{ end }}
  {{- $seen = append $seen .name }}
  {{- $metadata := include "countersign.team-metadata" (list $namespace .name "agent") | fromJson }}
  {{- include "countersign.object" (list $ (dict "apiVersion" "v1" "kind" "ServiceAccount" "metadata" $metadata)) }}
  {{- $subject := dict "kind" "ServiceAccount" "name" .name "namespace" $namespace }}
  {{- $members = append $members $subject }}
  {{- $role := "countersign-proposer" }}
  {{- include "countersign.binding" (list $ $namespace (printf "%s.%s" $role .name) "agent" $role $subject) }}
  {{- include "countersign.system-binding" (list $ (print $namespace "." .name) "agent" $index $subject) }}
  {{- if .view }}
    {{- include "countersign.binding" (list $ $namespace (print "countersign-view." .name) "agent" "view" $subject) }}
  {{- end }}
{{- end }}

{{- /* Policies. */}}
{{- if and $team.readPolicies $members }}
  {{- $role := "countersign-policy-reader" }}
  {{- $binding := include "countersign.binding" (list $ "" (print $role ":" $namespace) "group" $role dict) | fromYaml }}
  {{- include "countersign.object" (list $ (set $binding "subjects" $members)) }}
{{- end }}
{{- with $team.policy }}
  {{- $metadata := include "countersign.team-metadata" (list "" (print "team-" $namespace) "policy") | fromJson }}
  {{- $selector := dict "matchLabels" (dict "kubernetes.io/metadata.name" $namespace) }}
  {{- $spec := dict "match" (dict "namespaceSelector" $selector) "require" . }}
  {{- $policy := dict "apiVersion" "countersign.dev/v1alpha1" "kind" "ApprovalPolicy" "metadata" $metadata "spec" $spec }}
  {{- include "countersign.object" (list $ $policy) }}
{{- end }}
{{- end }}
