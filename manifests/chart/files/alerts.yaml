# Each runbook annotation is a path in the project's repository.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: time-masternodes
spec:
  groups:
    - name: time-masternodes
      rules:
        - alert: TimeSlotsMissed
          # Ignored for 15 minutes after all nodes have started, because hibernation and a restart of all nodes miss
          # slots.
          expr: >-
            sum by (namespace, job) (increase(time_node_slots_missed_total[10m])) > 0
            unless time() - min by (namespace, job) (time_node_start_timestamp_seconds) < 900
          for: 1m
          labels: {severity: warning}
          annotations:
            summary: Blocks were committed after their slot
            action: Search the logs for "round started" to find the leader that timed out, and check time_node_store_write_seconds for a slow disk.
            runbook: docs/watch.md#logs
        - alert: TimeNoBlocks
          # Counts from the newest block. If all nodes started after it, as after hibernation, it counts from the first
          # start, and if no node has seen a block, from the last. The limit is at least two minutes, to allow for
          # restarts, and 30 minutes for nodes that do not report their block interval.
          expr: >-
            time() - (min by (namespace, job) (time_node_start_timestamp_seconds)
            > max by (namespace, job) (time_node_last_block_timestamp_seconds > 0)
            or max by (namespace, job) (time_node_last_block_timestamp_seconds > 0)
            or max by (namespace, job) (time_node_start_timestamp_seconds))
            > (clamp_min(3 * max by (namespace, job) (time_node_block_interval_seconds), 120)
            or 1800 + 0 * max by (namespace, job) (time_node_last_block_timestamp_seconds))
          labels: {severity: critical}
          annotations:
            summary: The chain has produced no block for three slots
            action: Run timenet status or kubectl describe tnet, and start the masternodes that are down until a quorum is live.
            runbook: docs/disaster-recovery.md#a-lost-quorum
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
            action: Run kubectl get pods and kubectl describe tnet, and check for crash loops and full volumes.
            runbook: docs/troubleshoot.md#a-node-does-not-start
        - alert: TimeNodeHalted
          expr: time_node_halted == 1
          labels: {severity: critical}
          annotations:
            summary: A masternode has halted and no longer signs
            action: Read the cause in its log. Upgrade it if it does not know the active rule set; otherwise keep its data directory and report the fault.
            runbook: docs/troubleshoot.md#reasons-and-what-to-do
        - alert: TimeSignedTwice
          expr: increase(time_node_evidence_total[1h]) > 0
          labels: {severity: critical}
          annotations:
            summary: A masternode has double-signed
            action: Its key probably runs in two places; the log line "a masternode signed twice" names it. Stop both, find the cause, and start only one.
            runbook: docs/watch.md#logs
        - alert: TimeNodeSyncing
          expr: min_over_time(time_node_syncing[15m]) == 1 unless time_node_halted == 1
          labels: {severity: warning}
          annotations:
            summary: A masternode has been syncing for 15 minutes
            action: Compare its height with the others' in timenet status. If it does not rise, check its log and its connections.
            runbook: docs/watch.md#find-a-missing-connection
        - alert: TimeNodeSlow
          # A full block delays events for seconds, but only at one scrape in ten minutes.
          expr: quantile_over_time(0.5, time_node_event_loop_delay_seconds[5m]) > 1
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: A masternode's event loop lags by more than a second
            action: Give it more CPU, or a faster disk if time_node_store_write_seconds is high.
            runbook: docs/production.md#sizing-cpu-memory-and-disk
        - alert: TimeDiskFillingUp
          # The value is the days left. A node that syncs fills an empty disk quickly, but not for long.
          expr: >-
            ceil(time_node_disk_free_bytes / time_node_disk_daily_growth_bytes) <= 14
            and time_node_disk_free_bytes < 0.4 * time_node_disk_size_bytes
          for: 30m
          labels: {severity: warning}
          annotations:
            summary: A masternode's disk is full within {{ $value }} days at the recent rate
            action: Free up space or enlarge the disk. On Kubernetes, raise storage.size, or set storage.maxSize so that volumes grow automatically.
            runbook: docs/watch.md#disk-space
        - alert: TimeDiskAlmostFull
          # A tenth of a large shared disk is plenty, as long as it holds 1 GiB and a copy of the node's data.
          expr: >-
            time_node_disk_free_bytes < 0.1 * time_node_disk_size_bytes
            and time_node_disk_free_bytes < clamp_min(time_node_data_bytes, 2 ^ 30)
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: Less than a tenth of a masternode's disk is free
            action: Free up space or enlarge the disk. On Kubernetes, raise storage.size, or set storage.maxSize so that volumes grow automatically.
            runbook: docs/watch.md#disk-space
        - alert: TimeLocksAccumulating
          # Half of what a lock report holds, and most of what a recovery does. Final payments alone stay below both.
          expr: time_node_locked_payments > 65536 or time_node_locked_payments_bytes > 12e6
          for: 30m
          labels: {severity: warning}
          annotations:
            summary: Payments that never become final are accumulating on a masternode's disk
            action: Somebody sends conflicting transactions. Close the P2P port to unknown peers, and revoke the tokens of untrusted clients. Under rule set 4 the next closing block deletes them, within a day. Under earlier rule sets they stay, and above 117,964 on over a third of the voters they freeze the voter set.
            runbook: docs/security.md#what-stopping-payments-costs
        - alert: TimeSeatsFrozen
          # Nine tenths of what a lock report holds. Rule set 4 has no lock reports.
          expr: time_node_locked_payments > 117964 unless time_node_rules_in_force >= 4
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: A masternode holds more unresolved locks than a lock handover could safely carry, and supports no change of seats
            action: Payments continue, but no voter can be seated, unseated or released. Keep every voter running, and close the P2P port to unknown peers. Rule set 4 has no such limit.
            runbook: docs/security.md#what-stopping-payments-costs
        - alert: TimeClockSkew
          # Peers report their time in whole seconds.
          expr: abs(time_node_clock_offset_seconds) > 2
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: A node's clock differs from its peers' by more than 2 seconds
            action: Check the NTP client on its host and on its peers' hosts.
            runbook: docs/production.md#clock-synchronisation-ntp
        - alert: TimeChainAheadOfClock
          expr: min by (namespace, job) (time_node_chain_ahead_seconds) > 10
          for: 2m
          labels: {severity: warning}
          annotations:
            summary: The newest block has a slot in the future
            action: Check the hosts' clocks, which were ahead. Blocks resume when time_node_chain_ahead_seconds reaches 0; payments still become final.
            runbook: docs/production.md#clock-synchronisation-ntp
        - alert: TimeCertificateExpiring
          # cert-manager renews a certificate of 90 days with 30 days left.
          expr: min by (namespace, job) (time_node_rpc_certificate_expiry_timestamp_seconds > 0) - time() < 7 * 86400
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: The TLS certificate of the RPC port expires within a week, or has expired
            action: Renew the certificate. If you already have, the node's log says why it refused the new one.
            runbook: docs/security.md#tls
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
            action: Run kubectl get pods and kubectl describe tnet, and check for crash loops and full volumes.
            runbook: docs/troubleshoot.md#a-node-does-not-start
        - alert: TimeMasternodeDown
          # Long enough that the consecutive waves of a rollout do not fire it.
          expr: >-
            max by (namespace, network) (time_operator_masternodes{state="live"}) > 0
            < max by (namespace, network) (time_operator_masternodes{state="desired"})
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: A masternode has been down for 15 minutes
            action: Find it with timenet status or kubectl describe tnet, and bring it back before another one fails.
            runbook: docs/disaster-recovery.md#a-dead-host
        - alert: TimeNoFaultTolerance
          expr: >-
            max by (namespace, network) (time_operator_condition{type="FaultTolerant", status="False"})
            unless on (namespace, network) time_operator_condition{type="Ready", reason="Hibernated"}
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: The chain has fewer than four seats, or can tolerate losing no further voter
            action: Stop no masternode, and follow the FaultTolerant condition. Wait for a voter that abstains, bring back one that is absent, or add one.
            runbook: docs/troubleshoot.md#reasons-and-what-to-do
        - alert: TimeMasternodeNotSeated
          # An unseated voter returns after an hour at the head. NoFreeSeat needs no action.
          expr: >-
            max by (namespace, network)
            (time_operator_condition{type="Seated", status="False", reason=~"EndorsementMissing|Seating|Unseated"})
            unless on (namespace, network) time_operator_condition{type="Ready", reason="Hibernated"}
          for: 2h
          labels: {severity: warning}
          annotations:
            summary: A registered masternode has had no vote for two hours
            action: Read the Seated condition in kubectl describe tnet. Start the masternode if it is down, or ask the other owners to endorse it.
            runbook: docs/troubleshoot.md#reasons-and-what-to-do
        - alert: TimeNetworkDegraded
          expr: >-
            max by (namespace, network) (time_operator_condition{type="Degraded", status="True"})
            unless on (namespace, network) time_operator_condition{type="Ready", reason="Hibernated"}
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: The network is Degraded and needs manual action
            action: Follow the message of the Degraded condition in kubectl describe tnet.
            runbook: docs/troubleshoot.md#reasons-and-what-to-do
        - alert: TimePaymentsStopped
          expr: >-
            max by (namespace, network)
            (time_operator_condition{type="PaymentsFinal", status="False", reason=~"PaymentsStopped|QuorumLost"})
          for: 2m
          labels: {severity: critical}
          annotations:
            summary: Payments do not become final
            action: Read the PaymentsFinal condition in kubectl describe tnet, which names the masternodes that do not approve, and start those that are down.
            runbook: docs/troubleshoot.md#reasons-and-what-to-do
        - alert: TimeBackupOverdue
          # The condition follows spec.backup.schedule, so this works for hourly and for weekly backups.
          expr: >-
            max by (namespace, network) (time_operator_condition{type="BackedUp", status="False"})
            unless on (namespace, network) time_operator_condition{type="Ready", reason="Hibernated"}
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: The scheduled backup failed or is overdue
            action: Read the BackedUp condition in kubectl describe tnet, and check the backup Job's events and log.
            runbook: docs/backups.md#schedule-backups-on-kubernetes
        - alert: TimeBackupLagging
          # The metric is absent while the network hibernates with everything uploaded.
          expr: max by (namespace, network) (time_operator_backup_lag_seconds) > 60
          for: 2m
          labels: {severity: warning}
          annotations:
            summary: A restore would lose the last {{ $value | humanizeDuration }} of payments
            action: Read the cause in the BackupCurrent condition in kubectl describe tnet, and check the object store.
            runbook: docs/backups.md#upload-backups-to-an-object-store
        - alert: TimeRolloutFailed
          # The first failure creates the series, which increase() does not count.
          expr: >-
            sum by (namespace, network) (
            time_operator_rollouts_total{outcome=~"rolled_back|paused|failed"}
            unless time_operator_rollouts_total offset 1h
            or increase(time_operator_rollouts_total{outcome=~"rolled_back|paused|failed"}[1h])) > 0
          labels: {severity: warning}
          annotations:
            summary: A rollout failed, and was rolled back or needs manual action
            action: Read the cause in the RolloutComplete condition in kubectl describe tnet, then fix or revert the spec.
            runbook: docs/troubleshoot.md#a-rollout-is-stuck
        - alert: TimeRolloutAwaitingPromotion
          # Scaling and the next release wait behind it.
          expr: >-
            max by (namespace, network) (time_operator_condition{type="RolloutComplete", reason="AwaitingPromotion"})
            unless on (namespace, network) time_operator_condition{type="Ready", reason="Hibernated"}
          for: 1d
          labels: {severity: warning}
          annotations:
            summary: A rollout has waited for its promotion for a day
            action: Run timenet promote, or revert the spec.
            runbook: docs/rollouts.md#hold-at-the-canary
        - alert: TimeOperatorAbsent
          # The other alerts of this group go silent with the operator. The PodMonitor names the job
          # NAMESPACE/time-operator.
          expr: absent(up{job=~"(.+/)?time-operator"} == 1)
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: No replica of the operator answers scrapes
            action: Check the Pods and the log of the Deployment time-operator. Masternodes keep running, but nothing is rolled out or back.
            runbook: docs/troubleshoot.md#collect-a-report
        - alert: TimeOperatorFails
          expr: sum(rate(time_operator_passes_seconds_count{outcome="failure"}[5m])) > 0
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: The operator's reconciles have been failing for 10 minutes
            action: Read the log of the Deployment time-operator, and check that the API server answers and accepts its requests.
            runbook: docs/troubleshoot.md#collect-a-report
        - alert: TimeMasternodesNotSpread
          # It always fires on a single-node cluster; silence it there. The hour outlasts the drain of a host.
          expr: >-
            max by (namespace, network) (time_operator_condition{type="MasternodesSpread", status="False"})
            unless on (namespace, network) time_operator_condition{type="Ready", reason="Hibernated"}
          for: 1h
          labels: {severity: warning}
          annotations:
            summary: The loss of one host or zone would halt the chain
            action: Spread the masternodes over more hosts or zones. The MasternodesSpread condition names the one that holds too many.
            runbook: docs/troubleshoot.md#reasons-and-what-to-do
