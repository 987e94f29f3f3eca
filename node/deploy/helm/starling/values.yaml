# See docs/operate/kubernetes.md.

# No image is published. Build node/deploy/docker/Dockerfile and push it to your registry.
image: localhost/starling:dev
imagePullSecrets: []

# The name of the StatefulSet, the Secret and the clients' Service. If empty, the release's name. Set it in an umbrella chart.
# It also names the volumes, so changing it later starts an empty cluster.
fullnameOverride: ""

# The labels that select the pods of a new release: `instance` (chart and release) or `name` (the name above alone).
# With `auto` it is `instance`, but `name` under `helm template` and Argo CD, which cannot tell whether a release is new.
selector: auto

# The number of pods, at least 3. Scale with this value. Unset, a new cluster has 3, and an upgrade keeps those that there are.
replicas: null

# A name that turns copied volumes into a cluster of their own, as `starling fork` does. It can stay set. Use each name once.
fork: ""

# A Secret with the keys `secret` and `password`. If empty, the chart creates one, and keeps it on uninstall.
# Set it with `helm template` and Argo CD: they cannot read the cluster, and would make new values each time.
existingSecret: ""

# Memory covers maxmemory, the 2 GiB heap, and 1 GiB for incoming copies, file overhead and the JVM.
# A CPU limit could stall a primary beyond its lease.
maxmemory: 1gb
resources:
  requests: {cpu: "1", memory: 4Gi}
  limits: {memory: 4Gi}
# An upgrade cannot change these. It prints the commands that do.
storage:
  size: 10Gi
  className: ""

# The longest that a stop may take. It takes long only when pods stop together and have to hand over copies.
stopTimeoutSeconds: 300

# Further settings of the nodes by name, such as `maxmemory-policy: allkeys-lru`.
settings:
  # node-redis and ioredis would never return from a pod's address to the Service's.
  maint-notifications: returning

zones:
  # Whether pods must spread evenly over zones, and use separate machines. Set both in production.
  required: false
  separateMachines: false
nodeSelector: {}
tolerations: []
podAnnotations: {}

runAs:
  user: 10001
  group: 10001
  fsGroup: 10001
  # Leaves all three to the platform, as OpenShift's restricted-v2 requires.
  assignedByPlatform: false

sentinel:
  enabled: true
  names: [mymaster]

tls:
  # A Secret with tls.crt, tls.key and ca.crt. It turns on TLS for clients, peers and the admin port.
  existingSecret: ""

# A PodMonitor and a PrometheusRule for the Prometheus Operator.
monitoring:
  enabled: false
  labels: {}

# Predictive scaling. KEDA must be installed.
keda:
  enabled: false
  minReplicas: 3
  maxReplicas: 9

backup:
  enabled: false
  schedule: "0 3 * * *"
  # By default, backups go to a volume, which keeps the newest ones.
  keep: 7
  storage:
    size: 20Gi
    className: ""
  # Or to this shell command's standard input, such as: rclone rcat "s3:backups/$BACKUP_NAME"
  pipeTo: ""
  # Starling's image with that program added, and its credentials.
  image: ""
  envFrom: []
  resources:
    requests: {cpu: 250m, memory: 1Gi}
    limits: {memory: 4Gi}
