# As many nodes as KEDA sets. Put your namespace into its URL. See docs/operate/kubernetes.md.
# Generated from the Helm chart by .ci/render-manifests.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: starling
spec:
  # In a cluster of any size, two pods may hold two of a segment's three copies.
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: starling
---
apiVersion: v1
kind: Service
metadata:
  name: starling-admin
spec:
  selector:
    app.kubernetes.io/name: starling
  ports:
    - {name: admin, port: 9379, targetPort: admin}
---
apiVersion: v1
kind: Service
metadata:
  name: starling-peers
spec:
  clusterIP: None
  # Nodes must resolve each other before they can become ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: starling
  ports:
    - {name: peer, port: 7946, targetPort: peer}
    - {name: admin, port: 9379, targetPort: admin}
---
# For clients: ready pods only.
apiVersion: v1
kind: Service
metadata:
  name: starling
spec:
  selector:
    app.kubernetes.io/name: starling
  ports:
    - {name: redis, port: 6379, targetPort: redis}
    - {name: redis-cluster, port: 7379, targetPort: redis-cluster}
---
apiVersion: v1
kind: Service
metadata:
  name: starling-sentinel
spec:
  selector:
    app.kubernetes.io/name: starling
  ports:
    - {name: sentinel, port: 26379, targetPort: sentinel}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: starling
  annotations:
    starling/replicas: set by KEDA
spec:
  serviceName: starling-peers
  # No pod becomes ready alone, at the first start or after all have stopped. Updates still go one pod at a time.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  minReadySeconds: 15
  selector:
    matchLabels:
      app.kubernetes.io/name: starling
  template:
    metadata:
      labels:
        app.kubernetes.io/name: starling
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
      # Longer than the preStop hook plus stop-timeout.
      terminationGracePeriodSeconds: 1700
      # A volume ties its pod to its first zone.
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: starling
      # Two pods on one machine fail together.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: starling
      containers:
        - name: starling
          image: "localhost/starling:dev"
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
            # An address, because DNS caches keep a replaced pod's old one for a while.
            - name: STARLING_ADVERTISE
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            # One name per pod: a missing pod then prevents empty pods from founding a second cluster.
            # The seeds and the count stay as they are when pods are added.
            - name: STARLING_SEED
              value: starling-0.starling-peers:7946,starling-1.starling-peers:7946,starling-2.starling-peers:7946
            - name: STARLING_BOOTSTRAP_EXPECT
              value: "3"
            # Kubernetes 1.35 and later copy this label from the machine to the pod. Without it, the zone is "default".
            - name: STARLING_ZONE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['topology.kubernetes.io/zone']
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
              value: starling-admin,starling-admin.$(POD_NAMESPACE).svc,starling-peers,starling-peers.$(POD_NAMESPACE).svc,$(POD_NAME).starling-peers,$(POD_NAME).starling-peers.$(POD_NAMESPACE).svc
            - name: STARLING_KEEP_DRAIN
              value: "no"
            - name: STARLING_MAINT_NOTIFICATIONS
              value: "returning"
            - name: STARLING_MAXMEMORY
              value: "1gb"
            - name: STARLING_REPLICA_PORT
              value: "6380"
            - name: STARLING_SENTINEL_NAMES
              value: "mymaster"
            - name: STARLING_SENTINEL_PORT
              value: "26379"
            - name: STARLING_STOP_TIMEOUT
              value: "300s"
          ports:
            - {name: redis, containerPort: 6379}
            - {name: redis-cluster, containerPort: 7379}
            - {name: sentinel, containerPort: 26379}
            - {name: redis-replica, containerPort: 6380}
            - {name: peer, containerPort: 7946}
            - {name: admin, containerPort: 9379}
          # /healthz answers during recovery and while a node waits for its seeds, so neither causes a restart.
          startupProbe:
            httpGet: {path: /healthz, port: admin, scheme: HTTP}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /healthz, port: admin, scheme: HTTP}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # All pods can fail /readyz during a failover. The threshold keeps them in the Service meanwhile.
          readinessProbe:
            httpGet: {path: /readyz, port: admin, scheme: HTTP}
            periodSeconds: 3
            timeoutSeconds: 3
            failureThreshold: 5
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - |
                    # The first three pods are never scaled away.
                    [ "${HOSTNAME##*-}" -ge 3 ] || exec sleep 5
                    admin=${STARLING_ADMIN:-127.0.0.1:${STARLING_ADMIN_PORT:-9379}}
                    id=$(curl -fsS -m 10 --noproxy '*' ${STARLING_ADMIN_CA:+--cacert "$STARLING_ADMIN_CA"} \
                      "http${STARLING_ADMIN_CA:+s}://$admin/api/status" | sed 's/.*"nodeId":"\([0-9a-f]*\)".*/\1/')
                    # The command finds the secret and the authority in the environment.
                    starling drain "$id" --admin "$admin" --timeout 1360 && sleep 5
          # Change the memory together with STARLING_MAXMEMORY.
          resources:
            limits:
              memory: 4Gi
            requests:
              cpu: "1"
              memory: 4Gi
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: secret, mountPath: /etc/starling, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            - {name: shm, mountPath: /dev/shm}
      volumes:
        - name: secret
          secret:
            secretName: "starling"
        - name: tmp
          emptyDir: {}
        # Outlives a container restart. With a new /dev/shm, a node treats its crash as a power loss.
        - name: shm
          emptyDir: {medium: Memory, sizeLimit: 1Mi}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: "10Gi"}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: starling
spec:
  scaleTargetRef:
    kind: StatefulSet
    name: starling
  minReplicaCount: 3
  maxReplicaCount: 9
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
        url: http://starling-admin.default.svc:9379/api/scale
        valueLocation: wanted
        targetValue: "1"
