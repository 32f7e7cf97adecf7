apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: time-masternodes
spec:
  groups:
    - name: time-masternodes
      rules:
        - alert: TimeSlotsMissed
          # Nodes that have all started lately were asleep, or are replaced together: the slots from before are no news.
          expr: >-
            sum by (namespace, job) (increase(time_node_slots_missed_total[10m])) > 0
            unless time() - min by (namespace, job) (time_node_start_timestamp_seconds) < 900
          for: 1m
          labels: {severity: warning}
          annotations:
            summary: Blocks came after their slot
            action: Look for "round started" in the logs, and at time_node_store_write_seconds for slow disks.
        - alert: TimeNoBlocks
          # Since the newest block; where all nodes have started since then, as after a sleep, since the first did; or
          # since the start of nodes that have seen none. Nodes that do not tell their interval are taken for mainnet's; a
          # quick chain has two minutes, for restarts.
          expr: >-
            time() - (min by (namespace, job) (time_node_start_timestamp_seconds)
            > max by (namespace, job) (time_node_last_block_timestamp_seconds > 0)
            or max by (namespace, job) (time_node_last_block_timestamp_seconds > 0)
            or max by (namespace, job) (time_node_start_timestamp_seconds))
            > (clamp_min(3 * max by (namespace, job) (time_node_block_interval_seconds), 120)
            or 1800 + 0 * max by (namespace, job) (time_node_last_block_timestamp_seconds))
          labels: {severity: critical}
          annotations:
            summary: No block for three slots
            action: Bring back masternodes until a quorum is live; timenet status or the TimeNetwork names them.
        - alert: TimeMasternodesUnreachable
          # Alerts on a node's own metrics go silent with the node. This one needs neither a node nor the operator to
          # answer. A hibernated network has no targets, and so no series "up".
          expr: >-
            max by (namespace, job) (up) == 0
            and on (namespace, job) max_over_time(time_node_last_block_timestamp_seconds[1d])
          for: 2m
          labels: {severity: critical}
          annotations:
            summary: No masternode answers scrapes
            action: Look for crash loops and full volumes with kubectl get pods and kubectl describe tnet.
        - alert: TimeNodeHalted
          expr: time_node_halted == 1
          labels: {severity: critical}
          annotations:
            summary: A masternode signs nothing more, since going on could do harm
            action: Keep its data folder, read its log, ask.
        - alert: TimeSignedTwice
          expr: increase(time_node_evidence_total[1h]) > 0
          labels: {severity: critical}
          annotations:
            summary: A masternode signed two different things
            action: Its key runs in two places. Stop both, find out why, start one.
        - alert: TimeNodeSyncing
          expr: min_over_time(time_node_syncing[15m]) == 1 unless time_node_halted == 1
          labels: {severity: warning}
          annotations:
            summary: A masternode has been fetching blocks for a quarter of an hour
            action: Its log says whom it asks; compare its height with that of the others.
        - alert: TimeNodeSlow
          # A full block delays events for seconds, but only at one scrape in ten minutes.
          expr: quantile_over_time(0.5, time_node_event_loop_delay_seconds[5m]) > 1
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: Events wait more than a second for a masternode's event loop
            action: Give it more CPU, or a faster disk if time_node_store_write_seconds is high.
        - alert: TimeClockSkew
          # Peers tell their time in whole seconds.
          expr: abs(time_node_clock_offset_seconds) > 2
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: A node's clock differs from those of its peers
            action: Check the NTP client on its host, and on theirs.
        - alert: TimeChainAheadOfClock
          expr: min by (namespace, job) (time_node_chain_ahead_seconds) > 10
          for: 2m
          labels: {severity: warning}
          annotations:
            summary: The newest block has a slot in the future
            action: Clocks were ahead. Blocks resume when time_node_chain_ahead_seconds reaches 0; payments become final meanwhile.
        - alert: TimeCertificateExpiring
          # cert-manager renews a certificate of 90 days with 30 days left.
          expr: min by (namespace, job) (time_node_rpc_certificate_expiry_timestamp_seconds > 0) - time() < 7 * 86400
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: The TLS certificate of the RPC port expires within a week, or has expired
            action: Renew it. If the new one is in place, the log of the node says why it was refused.
    - name: time-operator
      rules:
        - alert: TimeAllMasternodesDown
          expr: >-
            max by (namespace, network) (time_operator_masternodes{state="live"}) == 0
            and max by (namespace, network) (time_operator_masternodes{state="desired"}) > 0
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: No masternode of the network is live
            action: Look for crash loops and full volumes with kubectl get pods and kubectl describe tnet.
        - alert: TimeMasternodeDown
          # Longer than a rollout keeps masternodes down, wave after wave.
          expr: >-
            max by (namespace, network) (time_operator_masternodes{state="live"}) > 0
            < max by (namespace, network) (time_operator_masternodes{state="desired"})
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: A masternode has been down for 15 minutes
            action: timenet status or kubectl describe tnet names it. Bring it back before another one fails.
        - alert: TimeNoFaultTolerance
          expr: max by (namespace, network) (time_operator_condition{type="FaultTolerant", status="False"})
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: The chain has fewer than four seats, or one of its last four voters is absent
            action: Add or endorse a masternode, or bring back the voter that the FaultTolerant condition names.
        - alert: TimeMasternodeNotSeated
          # An unseated voter returns after an hour at the head. A full chain is nothing to act on.
          expr: >-
            max by (namespace, network)
            (time_operator_condition{type="Seated", status="False", reason=~"EndorsementMissing|Seating|Unseated"})
          for: 2h
          labels: {severity: warning}
          annotations:
            summary: A registered masternode has had no vote for two hours
            action: The Seated condition in kubectl describe tnet says what it waits for.
        - alert: TimeNetworkDegraded
          expr: max by (namespace, network) (time_operator_condition{type="Degraded", status="True"})
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: The network is Degraded and needs manual action
            action: The message of the Degraded condition in kubectl describe tnet says what to do.
        - alert: TimePaymentsStopped
          expr: >-
            max by (namespace, network)
            (time_operator_condition{type="PaymentsFinal", status="False", reason=~"PaymentsStopped|QuorumLost"})
          for: 2m
          labels: {severity: critical}
          annotations:
            summary: Payments do not become final
            action: The PaymentsFinal condition in kubectl describe tnet names the masternodes that approve none, and why.
        - alert: TimeBackupOverdue
          # The operator judges by spec.backup.schedule, so this holds for hourly and for weekly backups.
          expr: max by (namespace, network) (time_operator_condition{type="BackedUp", status="False"})
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: The scheduled backup failed or is overdue
            action: The BackedUp condition in kubectl describe tnet says why.
        - alert: TimeRolloutFailed
          # The first one of its kind begins a series, which increase does not count.
          expr: >-
            sum by (namespace, network) (
            time_operator_rollouts_total{outcome=~"rolled_back|paused|failed"}
            unless time_operator_rollouts_total offset 1h
            or increase(time_operator_rollouts_total{outcome=~"rolled_back|paused|failed"}[1h])) > 0
          labels: {severity: warning}
          annotations:
            summary: "A rollout failed: it was taken back, or waits for a person"
            action: kubectl describe tnet tells which gate failed, and why.
        - alert: TimeRolloutAwaitingPromotion
          # Scaling and the next release wait behind it.
          expr: max by (namespace, network) (time_operator_condition{type="RolloutComplete", reason="AwaitingPromotion"})
          for: 1d
          labels: {severity: warning}
          annotations:
            summary: A rollout has waited for its promotion for a day
            action: Run timenet promote, or revert the spec.
        - alert: TimeOperatorAbsent
          # The other alerts of this group go silent with the operator. The PodMonitor names the job NAMESPACE/time-operator.
          expr: absent(up{job=~"(.+/)?time-operator"} == 1)
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: No replica of the operator answers scrapes
            action: Look at the Pods and the log of the Deployment time-operator. Masternodes keep running, but nothing is rolled out or back.
        - alert: TimeOperatorFails
          expr: sum(rate(time_operator_passes_seconds_count{outcome="failure"}[5m])) > 0
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: The operator cannot finish its passes
            action: Read its log; often the API server refuses or does not answer.
