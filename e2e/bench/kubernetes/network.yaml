# Four masternodes with the default gates, whose upgrade the script beside this file times.
apiVersion: time-coin.io/v1alpha1
kind: TimeNetwork
metadata:
  name: bench-upgrade
spec:
  image: time-node:round-0
  chain:
    network: Testnet
    blockInterval: 2s
  masternodes:
    - name: gold
      tier: Gold
      replicas: 4
