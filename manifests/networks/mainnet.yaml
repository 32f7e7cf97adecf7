# A network such as one would run for real: ten-minute blocks, volumes that outlive the network, masternodes spread over
# zones and hosts, a canary before each rollout, metrics for Prometheus, and logs that Loki and Elasticsearch can filter
# by field.
#
# Before you apply it, replace each rewardAddress with an address of your own wallet. Nobody has the key of this
# placeholder, so the operator creates no genesis with it. The field cannot change later; without it, rewards pile up on
# the signing keys in the cluster. The chain starts without coins: see "Fund a new Mainnet" in docs/production.md.
#
# Also put the public key that age-keygen prints into backup.keyRecipients. Each backup then carries the masternodes'
# keys, encrypted to you; without it, the operator does not create this network.
#
# Only the network's own Pods reach the P2P port. To let other owners join, enable p2p.service with their addresses.
#
# Volumes double before they are full, up to maxSize, if their storage class allows expansion.
#
# Enable collateralAddress, with an address of a wallet outside the cluster, so that no key in the cluster can spend the
# collateral of masternodes that you add later (docs/security.md). It cannot be added to an existing pool.
apiVersion: time-coin.io/v1alpha1
kind: TimeNetwork
metadata:
  name: mainnet
spec:
  image: time-node:1.8.0
  chain:
    network: Mainnet
    blockInterval: 10m
  masternodes:
    - name: gold
      tier: Gold
      replicas: 3
      env: [{name: TIME_LOG_FORMAT, value: ecs}]
      rewardAddress: TIME1ChangeThisToYourAddressXXXXZHmUky
      # collateralAddress: TIME1ChangeThisToYourAddressXXXXZHmUky
      storage: {size: 50Gi, maxSize: 500Gi, reclaim: Retain}
      resources:
        requests: {cpu: 500m, memory: 512Mi}
        limits: {memory: 1Gi}
    - name: silver
      tier: Silver
      replicas: 3
      env: [{name: TIME_LOG_FORMAT, value: ecs}]
      rewardAddress: TIME1ChangeThisToYourAddressXXXXZHmUky
      # collateralAddress: TIME1ChangeThisToYourAddressXXXXZHmUky
      storage: {size: 50Gi, maxSize: 500Gi, reclaim: Retain}
      resources:
        requests: {cpu: 500m, memory: 512Mi}
        limits: {memory: 1Gi}
    - name: bronze
      tier: Bronze
      replicas: 4
      env: [{name: TIME_LOG_FORMAT, value: ecs}]
      rewardAddress: TIME1ChangeThisToYourAddressXXXXZHmUky
      # collateralAddress: TIME1ChangeThisToYourAddressXXXXZHmUky
      storage: {size: 20Gi, maxSize: 500Gi, reclaim: Retain}
      resources:
        requests: {cpu: 250m, memory: 256Mi}
        limits: {memory: 512Mi}
  # Create the PersistentVolumeClaim yourself (docs/backups.md). Until then the network runs, with BackedUp=False.
  backup:
    schedule: "0 3 * * *"
    claimName: mainnet-backups
    keep: 7
    # keyRecipients: [age1...]
  rollout:
    canary: 1
    # Waves leave one voter to spare, so that a failure during an upgrade does not halt the chain.
    reserve: 1
    progressDeadline: 30m
  # p2p:
  #   service: {type: LoadBalancer, loadBalancerSourceRanges: [203.0.113.0/24]}
  monitoring: {serviceMonitor: true}
