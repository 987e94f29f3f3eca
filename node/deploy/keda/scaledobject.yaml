# Scales ../kubernetes/starling.yaml by /api/scale. Apply drain-patch.yaml first: see docs/balance/autoscaling.md.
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
        # Replace "default" with the namespace of the cluster.
        url: http://starling-admin.default.svc:9379/api/scale
        valueLocation: wanted
        targetValue: "1"
