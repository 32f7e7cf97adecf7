# Installs the CRD and the operator. Name the registry of its image first: docs/install.md
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../crds
  - namespace.yaml
  - rbac.yaml
  - deployment.yaml
labels:
  - pairs: {app.kubernetes.io/name: time-operator}
    includeSelectors: false
