---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    reloader.stakater.com/ignore: "true"
  labels:
    app.kubernetes.io/managed-by: "time-operator"
    app.kubernetes.io/name: "time-node"
    time-coin.io/network: "testnet"
  name: "testnet-peers"
  namespace: "chain"
  ownerReferences:
  - apiVersion: "time-coin.io/v1alpha1"
    kind: "TimeNetwork"
    blockOwnerDeletion: true
    controller: true
    name: "testnet"
    uid: "1f1e"
data:
  peers.yaml: |
    - id: "9a2db2e23f1504cd056606553ac049c5e718e8f9ce9233876df1a7a1821af885"
      address: "testnet-gold-0-0.testnet-p2p.chain.svc:24100"
      name: "gold-0"
    - address: "seed.example.org:24100"
  endorsed.yaml: |
    - id: "9a2db2e23f1504cd056606553ac049c5e718e8f9ce9233876df1a7a1821af885"
  verify-volume: |
    A voter in a new Pod signs once the operator has confirmed that its volume was not replaced.
