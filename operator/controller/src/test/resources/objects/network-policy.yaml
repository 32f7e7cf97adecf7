---
apiVersion: "networking.k8s.io/v1"
kind: "NetworkPolicy"
metadata:
  labels:
    app.kubernetes.io/managed-by: "time-operator"
    app.kubernetes.io/name: "time-node"
    time-coin.io/network: "testnet"
  name: "testnet"
  namespace: "chain"
  ownerReferences:
  - apiVersion: "time-coin.io/v1alpha1"
    kind: "TimeNetwork"
    blockOwnerDeletion: true
    controller: true
    name: "testnet"
    uid: "1f1e"
spec:
  ingress:
  - ports:
    - port: 24100
      protocol: "TCP"
  - from:
    - namespaceSelector: {}
    ports:
    - port: 24101
      protocol: "TCP"
  podSelector:
    matchLabels:
      time-coin.io/network: "testnet"
  policyTypes:
  - "Ingress"
