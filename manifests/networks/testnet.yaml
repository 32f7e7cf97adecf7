# Four masternodes on one machine: `./timenet up` starts this network, and `kubectl apply -f` accepts it too.
# Blocks and gates are quick, so that an upgrade can be watched.
apiVersion: time-coin.io/v1alpha1
kind: TimeNetwork
metadata:
  name: testnet
spec:
  image: time-node:1.8.0
  chain:
    network: Testnet
    blockInterval: 2s
    admission: Free      # masternodes may join and leave: change replicas, and apply this file again
  masternodes:
    - {name: gold, tier: Gold, replicas: 1}
    - {name: silver, tier: Silver, replicas: 1}
    - {name: bronze, tier: Bronze, replicas: 1}
    - {name: free, tier: Free, replicas: 1}
  rollout:
    gates:
      handshakes: {stableFor: 4s}
      interval: 1s
