{{- if not (include "time-operator.skipsShared" .) }}
{{- $crd := .Files.Get "files/crd.yaml" | fromYaml }}
# A template, because Helm never upgrades what is in a chart's crds/ folder.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: {{ $crd.metadata.name }}
  labels:
    app.kubernetes.io/name: time-operator
  annotations:
    # Deleting the CRD would delete every TimeNetwork.
    helm.sh/resource-policy: keep
spec: {{ toJson $crd.spec }}
{{- end }}
