# A daily backup to a volume, with TLS. See docs/operate/kubernetes.md.
# Generated from the Helm chart by .ci/render-manifests.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: starling-backups
  annotations:
    helm.sh/resource-policy: keep
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: "20Gi"}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: starling-backup
spec:
  schedule: "0 3 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      # A job that hangs would otherwise keep all later ones from starting.
      activeDeadlineSeconds: 43200
      template:
        metadata:
          labels:
            app.kubernetes.io/name: starling-backup
        spec:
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
          restartPolicy: Never
          containers:
            - name: backup
              image: "localhost/starling:dev"
              command:
                - bash
                - -c
                - |
                  set -euo pipefail
                  BACKUP_NAME=starling-`date -u +%Y%m%dT%H%M%SZ`.lz4
                  export BACKUP_NAME
                  backup() {
                    starling backup "$@" --host "$BACKUP_HOST" --password-file /etc/starling/password --tls-ca /etc/starling-tls/ca.crt
                  }
                  cd "$BACKUP_DIRECTORY"
                  backup "$BACKUP_NAME"
                  printf '%s\n' starling-*.lz4 | head -n -7 | xargs -r rm --
              env:
                - {name: BACKUP_HOST, value: starling}
                - {name: BACKUP_DIRECTORY, value: /backups}
              resources:
                limits:
                  memory: 4Gi
                requests:
                  cpu: 250m
                  memory: 1Gi
              securityContext:
                readOnlyRootFilesystem: true
                allowPrivilegeEscalation: false
                capabilities:
                  drop: [ALL]
              volumeMounts:
                - {name: secret, mountPath: /etc/starling, readOnly: true}
                - {name: tls, mountPath: /etc/starling-tls, readOnly: true}
                - {name: backups, mountPath: /backups}
                - {name: tmp, mountPath: /tmp}
          # The job gets neither the cluster's secret nor the private key.
          volumes:
            - name: secret
              secret:
                secretName: "starling"
                items: [{key: password, path: password}]
            - name: tls
              secret:
                secretName: "starling-tls"
                items: [{key: ca.crt, path: ca.crt}]
            - name: backups
              persistentVolumeClaim:
                claimName: starling-backups
            - name: tmp
              emptyDir: {}
