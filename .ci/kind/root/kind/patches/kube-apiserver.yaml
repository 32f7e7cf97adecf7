# Saves CPU time: see .ci/clusters.
spec:
  containers:
  - name: kube-apiserver
    env: [{name: GOGC, value: "400"}, {name: GOMAXPROCS, value: "1"}]
