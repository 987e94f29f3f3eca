{{- if not .Values.existingSecret }}
{{- $live := (lookup "v1" "Secret" .Release.Namespace .Release.Name).data | default dict }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}
  annotations:
    # The volumes outlive the release, and the clients' password should too.
    helm.sh/resource-policy: keep
data:
  secret: {{ $live.secret | default (randAlphaNum 43 | b64enc) | quote }}
  password: {{ $live.password | default (randAlphaNum 32 | b64enc) | quote }}
{{- end }}
