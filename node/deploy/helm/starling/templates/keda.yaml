{{- if .Values.keda.enabled }}
{{- $name := include "starling.name" . }}
{{- $tls := .Values.tls.existingSecret -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-admin
spec:
  selector:
    {{- include "starling.selector" . | nindent 4 }}
  ports:
    - {name: admin, port: 9379, targetPort: admin}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: {{ $name }}
spec:
  scaleTargetRef:
    kind: StatefulSet
    name: {{ $name }}
  minReplicaCount: {{ .Values.keda.minReplicas }}
  maxReplicaCount: {{ .Values.keda.maxReplicas }}
  advanced:
    horizontalPodAutoscalerConfig:
      behavior:
        scaleDown:
          # Takes the highest of several answers, which come from different nodes.
          stabilizationWindowSeconds: 120
          # One drain at a time: the period is longer than the pods' grace period.
          policies:
            - {type: Pods, value: 1, periodSeconds: 1800}
  triggers:
    - type: metrics-api
      # With an average of 1 per pod, the number of pods equals the value.
      metricType: AverageValue
      metadata:
        # The host names the namespace.
        url: http{{ if $tls }}s{{ end }}://{{ $name }}-admin.{{ .Release.Namespace }}.svc:9379/api/scale
        valueLocation: wanted
        targetValue: "1"
        {{- if $tls }}
        authMode: tls
      authenticationRef:
        name: {{ $name }}
---
# KEDA takes an authority only together with a client certificate.
apiVersion: keda.sh/v1alpha1
kind: TriggerAuthentication
metadata:
  name: {{ $name }}
spec:
  secretTargetRef:
    - {parameter: ca, name: {{ quote $tls }}, key: ca.crt}
    - {parameter: cert, name: {{ quote $tls }}, key: tls.crt}
    - {parameter: key, name: {{ quote $tls }}, key: tls.key}
        {{- end }}
{{- end }}
