# Scrapes every replica of the operator. A network's metrics keep their own namespace and network labels.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: time-operator
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: time-operator}
  podMetricsEndpoints:
    - {port: http, path: /metrics, honorLabels: true}
