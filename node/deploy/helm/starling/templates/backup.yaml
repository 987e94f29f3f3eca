{{- if .Values.backup.enabled }}
{{- $name := include "starling.name" . }}
{{- $tls := .Values.tls.existingSecret }}
{{- $backup := .Values.backup -}}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}-backup
spec:
  schedule: {{ quote $backup.schedule }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      # A job that hangs would otherwise keep all later ones from starting.
      activeDeadlineSeconds: 43200
      template:
        metadata:
          labels:
            app.kubernetes.io/name: {{ $name }}-backup
        spec:
          {{- include "starling.podSecurity" . | nindent 10 }}
          restartPolicy: Never
          containers:
            - name: backup
              image: {{ $backup.image | default .Values.image | quote }}
              command:
                - bash
                - -c
                - |
                  set -euo pipefail
                  BACKUP_NAME={{ $name }}-`date -u +%Y%m%dT%H%M%SZ`.lz4
                  export BACKUP_NAME
                  backup() {
                    starling backup "$@" --host "$BACKUP_HOST" --password-file /etc/starling/password{{ if $tls }} --tls-ca /etc/starling-tls/ca.crt{{ end }}
                  }
                  {{- if $backup.pipeTo }}
                  backup - --no-record | sh -c "$BACKUP_PIPE"
                  backup --record-only
                  {{- else }}
                  cd "$BACKUP_DIRECTORY"
                  backup "$BACKUP_NAME"
                  printf '%s\n' {{ $name }}-*.lz4 | head -n -{{ $backup.keep }} | xargs -r rm --
                  {{- end }}
              env:
                - {name: BACKUP_HOST, value: {{ $name }}}
                {{- if $backup.pipeTo }}
                - {name: BACKUP_PIPE, value: {{ include "starling.text" $backup.pipeTo }}}
                {{- else }}
                - {name: BACKUP_DIRECTORY, value: /backups}
                {{- end }}
              {{- with $backup.envFrom }}
              envFrom: {{ toJson . }}
              {{- end }}
              resources:
                {{- toYaml $backup.resources | nindent 16 }}
              {{- include "starling.containerSecurity" . | nindent 14 }}
              volumeMounts:
                - {name: secret, mountPath: /etc/starling, readOnly: true}
                {{- if $tls }}
                - {name: tls, mountPath: /etc/starling-tls, readOnly: true}
                {{- end }}
                {{- if not $backup.pipeTo }}
                - {name: backups, mountPath: /backups}
                {{- end }}
                - {name: tmp, mountPath: /tmp}
          # The job gets neither the cluster's secret nor the private key.
          volumes:
            - name: secret
              secret:
                secretName: {{ include "starling.secretName" . | quote }}
                items: [{key: password, path: password}]
            {{- if $tls }}
            - name: tls
              secret:
                secretName: {{ quote $tls }}
                items: [{key: ca.crt, path: ca.crt}]
            {{- end }}
            {{- if not $backup.pipeTo }}
            - name: backups
              persistentVolumeClaim:
                claimName: {{ $name }}-backups
            {{- end }}
            - name: tmp
              emptyDir: {}
{{- if not $backup.pipeTo }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $name }}-backups
  annotations:
    helm.sh/resource-policy: keep
spec:
  {{- include "starling.claim" $backup.storage | nindent 2 }}
{{- end }}
{{- end }}
