---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    time-coin.io/strict-defaults: "true"
  labels:
    app.kubernetes.io/managed-by: "time-operator"
    app.kubernetes.io/name: "time-node"
    time-coin.io/network: "testnet"
  name: "testnet-genesis"
  namespace: "chain"
  ownerReferences:
  - apiVersion: "time-coin.io/v1alpha1"
    kind: "TimeNetwork"
    blockOwnerDeletion: true
    controller: true
    name: "testnet"
    uid: "1f1e"
data:
  genesis.json: "{}"
immutable: true
