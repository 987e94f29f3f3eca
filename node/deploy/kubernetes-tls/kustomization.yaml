# The manifest with TLS on all ports. Create the Secret "starling-tls" first: see docs/operate/install.md.
#   kubectl apply -k node/deploy/kubernetes-tls
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../kubernetes
patches:
  - path: tls-patch.yaml
