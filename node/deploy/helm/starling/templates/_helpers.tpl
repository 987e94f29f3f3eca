{{/* The release's name is that of the StatefulSet and of the clients' Service. */}}
{{- define "starling.selector" -}}
app.kubernetes.io/name: {{ .Release.Name }}
{{- end }}

{{- define "starling.secretName" -}}
{{ .Values.existingSecret | default .Release.Name }}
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
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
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
