# Six masternodes in mixed tiers, with every default: the quorum is 4, so two can restart in parallel.
apiVersion: time-coin.io/v1alpha1
kind: TimeNetwork
metadata:
  name: mixed-tiers
spec:
  image: time-node:1.8.0
  chain:
    network: Testnet
  masternodes:
    - {name: gold, tier: Gold, replicas: 1}
    - {name: silver, tier: Silver, replicas: 2}
    - {name: bronze, tier: Bronze, replicas: 2}
    - {name: free, tier: Free, replicas: 1}
