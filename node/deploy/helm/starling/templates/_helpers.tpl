{{/* After `helm upgrade --reuse-values`, values that an earlier chart lacked are absent, so each has a default here too. */}}

{{/* The name of the StatefulSet and of the clients' Service, and the prefix of all other names. */}}
{{- define "starling.name" -}}
{{ .Values.fullnameOverride | default .Release.Name }}
{{- end }}

{{- define "starling.secretName" -}}
{{ .Values.existingSecret | default (include "starling.name" .) }}
{{- end }}

{{/* The value of a variable. The kubelet would expand $(NAME) in it, and Helm reads numbers as floats. */}}
{{- define "starling.text" -}}
{{- if kindIs "bool" . }}{{ ternary "yes" "no" . | quote }}
{{- else if kindIs "string" . }}{{ replace "$" "$$" . | quote }}
{{- else }}{{ toJson . | quote }}
{{- end }}
{{- end }}

{{- define "starling.podSecurity" -}}
# A Service named "starling" would otherwise set STARLING_PORT.
enableServiceLinks: false
automountServiceAccountToken: false
securityContext:
  runAsNonRoot: true
  {{- $ids := .Values.runAs | default dict }}
  {{- if not $ids.assignedByPlatform }}
  runAsUser: {{ dig "user" 10001 $ids | int64 }}
  runAsGroup: {{ dig "group" 10001 $ids | int64 }}
  fsGroup: {{ dig "fsGroup" 10001 $ids | int64 }}
  {{- end }}
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
{{- with .Values.imagePullSecrets }}
imagePullSecrets: {{ toJson . }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector: {{ toJson . }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{ toJson . }}
{{- end }}
{{- end }}

{{- define "starling.containerSecurity" -}}
securityContext:
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities:
    drop: [ALL]
{{- end }}

{{- define "starling.claim" -}}
accessModes: [ReadWriteOnce]
{{- with .className }}
storageClassName: {{ quote . }}
{{- end }}
resources:
  requests: {storage: {{ quote .size }}}
{{- end }}
