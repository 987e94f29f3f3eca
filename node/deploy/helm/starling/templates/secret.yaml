{{- $name := include "starling.name" . }}
{{- /*
A hook, so that no revision holds the values and a rollback cannot undo a rotation. It also outlives the release, like the volumes.
The chart of 0.4.0 had the Secret in its manifest, with a resource policy that keeps Helm from deleting it.
*/}}
{{- if not (or .Values.existingSecret (lookup "v1" "Secret" .Release.Namespace $name)) }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
    # The default policy would delete an existing Secret first.
    helm.sh/hook-delete-policy: hook-failed
    helm.sh/resource-policy: keep
data:
  secret: {{ randAlphaNum 43 | b64enc | quote }}
  password: {{ randAlphaNum 32 | b64enc | quote }}
{{- end }}
