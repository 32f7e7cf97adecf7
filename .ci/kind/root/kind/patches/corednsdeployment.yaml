# The packaged CoreDNS 1.8 cannot parse kubeadm's Corefile.
spec:
  template:
    spec:
      containers:
      - name: coredns
        command: [coredns]
        args: [-conf, /kind/Corefile]
