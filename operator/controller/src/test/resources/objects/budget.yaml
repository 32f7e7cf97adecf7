---
apiVersion: "policy/v1"
kind: "PodDisruptionBudget"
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
  minAvailable: 2
  selector:
    matchExpressions:
    - key: "time-coin.io/tier"
      operator: "NotIn"
      values:
      - "None"
    matchLabels:
      time-coin.io/network: "testnet"
  unhealthyPodEvictionPolicy: "IfHealthyBudget"
