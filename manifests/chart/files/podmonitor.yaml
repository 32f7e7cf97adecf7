# Both replicas of the operator; what they say of networks keeps its own labels namespace and network.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: time-operator
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: time-operator}
  podMetricsEndpoints:
    - {port: http, path: /metrics, honorLabels: true}
