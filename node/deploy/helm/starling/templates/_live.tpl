{{/* What the chart reads from the cluster. With `helm template`, every lookup is empty. */}}

{{/*
A selector cannot change, so a release keeps the one that it has. The peers' Service still has it while the StatefulSet is being replaced.
A new release selects by chart and instance, with two exceptions that select by name, as the chart of 0.4.0 did:
- The chart cannot read the cluster, so the release may not be new.
- Another StatefulSet selects by the chart's name alone, and its Services would take the new pods for their own.
*/}}
{{- define "starling.selector" -}}
{{- $name := include "starling.name" . }}
{{- $byName := dict "app.kubernetes.io/name" $name }}
{{- $byInstance := dict "app.kubernetes.io/name" .Chart.Name "app.kubernetes.io/instance" .Release.Name }}
{{- $sets := lookup "apps/v1" "StatefulSet" .Release.Namespace "" }}
{{- $new := ternary $byName $byInstance (empty $sets) }}
{{- $kept := dig "spec" "selector" dict (lookup "v1" "Service" .Release.Namespace (print $name "-peers")) }}
{{- range $sets.items }}
{{- if eq .metadata.name $name }}
{{- $kept = .spec.selector.matchLabels }}
{{- else if deepEqual .spec.selector.matchLabels (dict "app.kubernetes.io/name" $.Chart.Name) }}
{{- $new = $byName }}
{{- end }}
{{- end }}
{{- $chosen := get (dict "name" $byName "instance" $byInstance) (.Values.selector | default "auto") }}
{{- $kept | default $chosen | default $new | toYaml }}
{{- end }}

{{/* The highest ordinal of the existing pods plus one; 0 without pods. Pods can outlive their StatefulSet. */}}
{{- define "starling.livePods" -}}
{{- $name := include "starling.name" . }}
{{- $count := 0 }}
{{- range (lookup "v1" "Pod" .Release.Namespace "").items }}
{{- if eq (dig "spec" "subdomain" "" .) (print $name "-peers") }}
{{- $count = trimPrefix (print $name "-") .metadata.name | atoi | add1 | max $count }}
{{- end }}
{{- end }}
{{- $count }}
{{- end }}

{{/* The size and class of new volumes, as JSON. A StatefulSet's claim template cannot change, so an existing one is kept. */}}
{{- define "starling.storage" -}}
{{- $storage := .Values.storage }}
{{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (include "starling.name" .) }}
{{- $claim := (first .spec.volumeClaimTemplates).spec }}
{{- $storage = dict "size" $claim.resources.requests.storage "className" ($claim.storageClassName | default "") }}
{{- end }}
{{- toJson $storage }}
{{- end }}
