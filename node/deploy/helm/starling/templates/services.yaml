{{- $name := include "starling.name" . -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-peers
spec:
  clusterIP: None
  # Nodes must resolve each other before they can become ready.
  publishNotReadyAddresses: true
  selector:
    {{- include "starling.selector" . | nindent 4 }}
  ports:
    - {name: peer, port: 7946, targetPort: peer}
    - {name: admin, port: 9379, targetPort: admin}
---
# For clients: ready pods only.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
spec:
  selector:
    {{- include "starling.selector" . | nindent 4 }}
  ports:
    - {name: redis, port: 6379, targetPort: redis}
    - {name: redis-cluster, port: 7379, targetPort: redis-cluster}
{{- if .Values.sentinel.enabled }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-sentinel
spec:
  selector:
    {{- include "starling.selector" . | nindent 4 }}
  ports:
    - {name: sentinel, port: 26379, targetPort: sentinel}
{{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
spec:
  # In a cluster of any size, two pods may hold two of a segment's three copies.
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "starling.selector" . | nindent 6 }}
