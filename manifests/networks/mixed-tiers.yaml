# Six masternodes in mixed tiers: the quorum is 4, so two can restart in parallel. After the canary, the waves have 2, 2
# and 1.
apiVersion: time-coin.io/v1alpha1
kind: TimeNetwork
metadata:
  name: mixed-tiers
spec:
  image: time-node:1.7.0
  chain:
    network: Testnet
    blockInterval: 2s
  masternodes:
    - {name: gold, tier: Gold, replicas: 1}
    - {name: silver, tier: Silver, replicas: 2}
    - {name: bronze, tier: Bronze, replicas: 2}
    - {name: free, tier: Free, replicas: 1}
  rollout:
    canary: 1
    gates:
      handshakes: {stableFor: 4s}
      interval: 1s
