# kubectl apply -k manifests/monitoring: for clusters with the Prometheus operator and Grafana's dashboard sidecar.
# Set spec.monitoring.serviceMonitor in a TimeNetwork to scrape its masternodes.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: time-system
resources:
  - alerts.yaml
  - operator.yaml
configMapGenerator:
  - name: time-masternodes-dashboard
    files:
      - dashboard.json
    options:
      disableNameSuffixHash: true
      labels:
        grafana_dashboard: "1"
