# The network of testnet.yaml with the settings for nodes that take hundreds of payments a second: see
# docs/production.md.
apiVersion: time-coin.io/v1alpha1
kind: TimeNetwork
metadata:
  name: busy
spec:
  image: time-node:1.8.0
  chain:
    network: Testnet
    blockInterval: 2s
    admission: Free
  masternodes:
    - name: gold
      tier: Gold
      replicas: 4
      resources:
        requests: {cpu: 500m, memory: 512Mi}
        limits: {memory: 512Mi}
      env:
        - name: _JAVA_OPTIONS
          # The C2 compiler, limited so that it finishes sooner (decision 23).
          value: >-
            -XX:TieredStopAtLevel=4 -XX:MaxInlineLevel=5 -XX:FreqInlineSize=60 -XX:InlineSmallCode=600
            -XX:LoopOptsCount=5 -XX:-UseSuperWord -XX:LoopUnrollLimit=0 -XX:TypeProfileLevel=0 -XX:Tier4LoadFeedback=1000
            -XX:Tier4InvocationThreshold=3000 -XX:Tier4MinInvocationThreshold=300 -XX:Tier4CompileThreshold=6000
            -XX:CICompilerCount=6 -XX:-UseDynamicNumberOfCompilerThreads -XX:ReservedCodeCacheSize=96m
  rollout:
    gates:
      handshakes: {stableFor: 4s}
      interval: 1s
