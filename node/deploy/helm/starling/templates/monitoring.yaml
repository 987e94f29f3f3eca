{{- if .Values.monitoring.enabled }}
{{- $name := include "starling.name" . }}
{{- $job := printf "starling-%s-%s" .Release.Namespace $name -}}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $name }}
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  selector:
    matchLabels:
      {{- include "starling.selector" . | nindent 6 }}
  podMetricsEndpoints:
    - port: admin
      interval: 15s
      {{- with .Values.tls.existingSecret }}
      scheme: https
      tlsConfig:
        serverName: {{ $name }}-admin.{{ $.Release.Namespace }}.svc
        ca:
          secret: {name: {{ quote . }}, key: ca.crt}
      {{- end }}
      # The rules expect one job for each cluster, with a name that starts with "starling".
      relabelings:
        - {targetLabel: job, replacement: {{ $job }}}
        - {targetLabel: instance, sourceLabels: [__meta_kubernetes_pod_name]}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  {{- .Files.Get "files/alerts.yml" | trim | nindent 2 }}
  {{- if .Values.backup.enabled }}
    - name: {{ $job }}-backup
      rules:
        - alert: StarlingNoBackup
          expr: min by (job) (starling_backup_age_seconds{job="{{ $job }}"}) == +Inf
          for: 26h
          labels: {severity: warning}
          annotations:
            summary: "No scheduled backup of {{ $job }} has succeeded."
  {{- end }}
{{- end }}
