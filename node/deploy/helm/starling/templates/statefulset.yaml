{{- $name := include "starling.name" . }}
{{- $tls := .Values.tls.existingSecret }}
{{- $scheme := ternary "HTTP" "HTTPS" (empty $tls) }}
{{- $live := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- if and .Values.keda.enabled .Values.replicas }}
{{- fail "KEDA sets the number of pods: unset replicas, and use keda.minReplicas" }}
{{- end }}
{{- $fork := .Values.fork | default "" }}
{{- $forks := and $fork (ne $fork (dig "spec" "template" "metadata" "annotations" "starling/fork" "" $live)) }}
{{- $pods := 0 }}
{{- if or $forks (not $live) }}
{{- $pods = include "starling.livePods" . | atoi }}
{{- end }}
{{- if and $forks $pods (ne $fork (dig "metadata" "annotations" "starling/fork" "" (lookup "v1" "Pod" .Release.Namespace (print $name "-0")))) }}
{{- fail (printf "fork would split a cluster whose pods exist: run `kubectl delete statefulset %s`, which keeps the volumes, and wait until the pods are gone" $name) }}
{{- end }}
{{- /* Taking the field out of a manifest resets it to 1, so a StatefulSet that has had it keeps it. */}}
{{- $omitsReplicas := and .Values.keda.enabled (or (not (or $live $pods)) (dig "metadata" "annotations" "starling/replicas" "" $live)) -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  {{- if $omitsReplicas }}
  annotations:
    starling/replicas: set by KEDA
  {{- end }}
spec:
  serviceName: {{ $name }}-peers
  {{- if not $omitsReplicas }}
  replicas: {{ .Values.replicas | default (dig "spec" "replicas" (max 3 $pods) $live) }}
  {{- end }}
  # No pod becomes ready alone, at the first start or after all have stopped. Updates still go one pod at a time.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  minReadySeconds: 15
  selector:
    matchLabels:
      {{- include "starling.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "starling.selector" . | nindent 8 }}
      {{- with merge (ternary (dict "starling/fork" $fork) dict (ne $fork "")) (.Values.podAnnotations | default dict) }}
      annotations: {{ toJson . }}
      {{- end }}
    spec:
      {{- include "starling.podSecurity" . | nindent 6 }}
      # Longer than the preStop hook plus stop-timeout.
      terminationGracePeriodSeconds: {{ ternary 1700 (add .Values.stopTimeoutSeconds 25) .Values.keda.enabled }}
      # A volume ties its pod to its first zone.
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: {{ ternary "DoNotSchedule" "ScheduleAnyway" .Values.zones.required }}
          labelSelector:
            matchLabels:
              {{- include "starling.selector" . | nindent 14 }}
      # Two pods on one machine fail together.
      affinity:
        podAntiAffinity:
          {{- if .Values.zones.separateMachines }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  {{- include "starling.selector" . | nindent 18 }}
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    {{- include "starling.selector" . | nindent 20 }}
          {{- end }}
      {{- if $fork }}
      initContainers:
        - name: fork
          image: {{ quote .Values.image }}
          args: [fork, --allow-empty, {{ include "starling.text" (print "--name=" $fork) }}, {{ include "starling.text" (.Values.settings.data | default "/data/node") }}]
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          {{- include "starling.containerSecurity" . | nindent 10 }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            - {name: shm, mountPath: /dev/shm}
      {{- end }}
      containers:
        - name: starling
          image: {{ quote .Values.image }}
          args: [node]
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            {{- if $tls }}
            # Clients and commands check the certificate against this host.
            # One certificate can name all pods with a wildcard, but cannot know their addresses.
            - name: STARLING_ADVERTISE
              value: $(POD_NAME).{{ $name }}-peers.$(POD_NAMESPACE).svc
            - {name: STARLING_TLS_CERT, value: /etc/starling-tls/tls.crt}
            - {name: STARLING_TLS_KEY, value: /etc/starling-tls/tls.key}
            - {name: STARLING_PEER_TLS_CERT, value: /etc/starling-tls/tls.crt}
            - {name: STARLING_PEER_TLS_KEY, value: /etc/starling-tls/tls.key}
            - {name: STARLING_PEER_TLS_CA, value: /etc/starling-tls/ca.crt}
            - {name: STARLING_ADMIN_TLS_CERT, value: /etc/starling-tls/tls.crt}
            - {name: STARLING_ADMIN_TLS_KEY, value: /etc/starling-tls/tls.key}
            # For commands and hooks that run in the pod.
            - name: STARLING_ADMIN
              value: $(STARLING_ADVERTISE):9379
            - {name: STARLING_ADMIN_CA, value: /etc/starling-tls/ca.crt}
            {{- else }}
            # An address, because DNS caches keep a replaced pod's old one for a while.
            - name: STARLING_ADVERTISE
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            {{- end }}
            # One name per pod: a missing pod then prevents empty pods from founding a second cluster.
            # The seeds and the count stay as they are when pods are added.
            - name: STARLING_SEED
              value: {{ $name }}-0.{{ $name }}-peers:7946,{{ $name }}-1.{{ $name }}-peers:7946,{{ $name }}-2.{{ $name }}-peers:7946
            - name: STARLING_BOOTSTRAP_EXPECT
              value: "3"
            {{- if not .Values.settings.zone }}
            # Kubernetes 1.35 and later copy this label from the machine to the pod. Without it, the zone is "default".
            - name: STARLING_ZONE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['topology.kubernetes.io/zone']
            {{- end }}
            # Without a CPU limit the node sees all cores of the machine, but can rely only on its request.
            - name: CPU_MILLICORES
              valueFrom:
                resourceFieldRef: {resource: requests.cpu, divisor: 1m}
            - name: STARLING_CPU_REQUEST
              value: $(CPU_MILLICORES)m
            - name: STARLING_SECRET_FILE
              value: /etc/starling/secret
            - name: STARLING_PASSWORD_FILE
              value: /etc/starling/password
            # A sidecar can make another pod's request look local.
            - name: STARLING_ADMIN_AUTH
              value: always
            - name: STARLING_ADMIN_HOSTS
              value: {{ $name }}-admin,{{ $name }}-admin.$(POD_NAMESPACE).svc,{{ $name }}-peers,{{ $name }}-peers.$(POD_NAMESPACE).svc,$(POD_NAME).{{ $name }}-peers,$(POD_NAME).{{ $name }}-peers.$(POD_NAMESPACE).svc
              {{- with index .Values.settings "admin-hosts" }},{{ regexReplaceAll "[^A-Za-z0-9.,-]" . "" }}{{ end }}
            {{- $own := dict "maxmemory" .Values.maxmemory "stop-timeout" (printf "%vs" .Values.stopTimeoutSeconds) }}
            {{- if .Values.sentinel.enabled }}
            {{- $own = merge $own (dict "sentinel-port" 26379 "replica-port" 6380 "sentinel-names" (join "," .Values.sentinel.names)) }}
            {{- end }}
            {{- if .Values.keda.enabled }}
            {{- /* A pod that returns to its volume has drained in its preStop hook. */}}
            {{- $own = set $own "keep-drain" "no" }}
            {{- end }}
            {{- range $setting, $value := merge (omit .Values.settings "admin-hosts") $own }}
            - name: STARLING_{{ $setting | upper | replace "-" "_" }}
              value: {{ include "starling.text" $value }}
            {{- end }}
          ports:
            - {name: redis, containerPort: 6379}
            - {name: redis-cluster, containerPort: 7379}
            {{- if .Values.sentinel.enabled }}
            - {name: sentinel, containerPort: 26379}
            - {name: redis-replica, containerPort: 6380}
            {{- end }}
            - {name: peer, containerPort: 7946}
            - {name: admin, containerPort: 9379}
          # /healthz answers during recovery and while a node waits for its seeds, so neither causes a restart.
          startupProbe:
            httpGet: {path: /healthz, port: admin, scheme: {{ $scheme }}}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /healthz, port: admin, scheme: {{ $scheme }}}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # All pods can fail /readyz during a failover. The threshold keeps them in the Service meanwhile.
          readinessProbe:
            httpGet: {path: /readyz, port: admin, scheme: {{ $scheme }}}
            periodSeconds: 3
            timeoutSeconds: 3
            failureThreshold: 5
          lifecycle:
            {{- if .Values.keda.enabled }}
            {{- include "starling.drainHook" . | nindent 12 }}
            {{- else }}
            # Keeps serving until the Service has stopped sending new connections.
            preStop:
              exec:
                command: [sleep, "5"]
            {{- end }}
          # Change the memory together with STARLING_MAXMEMORY.
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
          {{- include "starling.containerSecurity" . | nindent 10 }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: secret, mountPath: /etc/starling, readOnly: true}
            {{- if $tls }}
            - {name: tls, mountPath: /etc/starling-tls, readOnly: true}
            {{- end }}
            - {name: tmp, mountPath: /tmp}
            - {name: shm, mountPath: /dev/shm}
      volumes:
        - name: secret
          secret:
            secretName: {{ include "starling.secretName" . | quote }}
        {{- if $tls }}
        - name: tls
          secret:
            secretName: {{ quote $tls }}
        {{- end }}
        - name: tmp
          emptyDir: {}
        # Outlives a container restart. With a new /dev/shm, a node treats its crash as a power loss.
        - name: shm
          emptyDir: {medium: Memory, sizeLimit: 1Mi}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        {{- include "starling.claim" (include "starling.storage" . | fromJson) | nindent 8 }}
