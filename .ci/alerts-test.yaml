# Tests the alerts of manifests/monitoring at short and long block intervals. Run it with .ci/alerts.
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
  - name: a chain with two-hour blocks is reported only after three slots without one
    interval: 1m
    input_series:
      - {series: 'time_node_block_interval_seconds{namespace="chain", job="slow", pod="gold-0"}', values: 7200x600}
      - {series: 'time_node_start_timestamp_seconds{namespace="chain", job="slow", pod="gold-0"}', values: 0x600}
      - {series: 'time_node_last_block_timestamp_seconds{namespace="chain", job="slow", pod="gold-0"}', values: 60x600}
    alert_rule_test:
      - {eval_time: 5h, alertname: TimeNoBlocks}
      - eval_time: 6h2m
        alertname: TimeNoBlocks
        exp_alerts:
          - exp_labels: {severity: critical, namespace: chain, job: slow}
            exp_annotations:
              summary: The chain has produced no block for three slots
              action: Run timenet status or kubectl describe tnet, and start the masternodes that are down until a quorum is live.
              runbook: docs/disaster-recovery.md#a-lost-quorum
  - name: a halted chain with short blocks is reported within minutes
    interval: 1m
    input_series:
      - {series: 'time_node_block_interval_seconds{namespace="chain", job="quick", pod="gold-0"}', values: 2x60}
      - {series: 'time_node_start_timestamp_seconds{namespace="chain", job="quick", pod="gold-0"}', values: 0x60}
      - {series: 'time_node_last_block_timestamp_seconds{namespace="chain", job="quick", pod="gold-0"}', values: 60x60}
    alert_rule_test:
      - {eval_time: 2m, alertname: TimeNoBlocks}
      - eval_time: 5m
        alertname: TimeNoBlocks
        exp_alerts:
          - exp_labels: {severity: critical, namespace: chain, job: quick}
            exp_annotations: &standstill
              summary: The chain has produced no block for three slots
              action: Run timenet status or kubectl describe tnet, and start the masternodes that are down until a quorum is live.
              runbook: docs/disaster-recovery.md#a-lost-quorum
  - name: nodes that have seen no block since their start have three slots from then, even if others restart
    interval: 1m
    input_series:
      - {series: 'time_node_block_interval_seconds{namespace="chain", job="new", pod="gold-0"}', values: 600x120}
      - {series: 'time_node_start_timestamp_seconds{namespace="chain", job="new", pod="gold-0"}', values: 600x120}
      - {series: 'time_node_last_block_timestamp_seconds{namespace="chain", job="new", pod="gold-0"}', values: 0x120}
      - {series: 'time_node_block_interval_seconds{namespace="chain", job="stuck", pod="gold-0"}', values: 600x120}
      - {series: 'time_node_start_timestamp_seconds{namespace="chain", job="stuck", pod="gold-0"}', values: 0x120}
      - {series: 'time_node_last_block_timestamp_seconds{namespace="chain", job="stuck", pod="gold-0"}', values: 60x120}
      - {series: 'time_node_start_timestamp_seconds{namespace="chain", job="stuck", pod="gold-1"}', values: 1800x120}
      - {series: 'time_node_last_block_timestamp_seconds{namespace="chain", job="stuck", pod="gold-1"}', values: 0x120}
    alert_rule_test:
      - eval_time: 35m
        alertname: TimeNoBlocks
        exp_alerts:
          - exp_labels: {severity: critical, namespace: chain, job: stuck}
            exp_annotations: *standstill
  - name: a chain that is far ahead of the clock is reported, and then its lack of blocks
    interval: 1m
    input_series:
      - {series: 'time_node_block_interval_seconds{namespace="chain", job="far", pod="gold-0"}', values: 600x40}
      - {series: 'time_node_start_timestamp_seconds{namespace="chain", job="far", pod="gold-0"}', values: 0x40}
      - {series: 'time_node_last_block_timestamp_seconds{namespace="chain", job="far", pod="gold-0"}', values: 1x40}
      - {series: 'time_node_chain_ahead_seconds{namespace="chain", job="far", pod="gold-0"}', values: 7200-60x40}
    alert_rule_test:
      - eval_time: 5m
        alertname: TimeChainAheadOfClock
        exp_alerts:
          - exp_labels: {severity: warning, namespace: chain, job: far}
            exp_annotations:
              summary: The newest block has a slot in the future
              action: Check the hosts' clocks, which were ahead. Blocks resume when time_node_chain_ahead_seconds reaches 0; payments still become final.
              runbook: docs/production.md#clock-synchronisation-ntp
      - eval_time: 31m
        alertname: TimeNoBlocks
        exp_alerts:
          - exp_labels: {severity: critical, namespace: chain, job: far}
            exp_annotations: *standstill
  - name: a chain that resumes from hibernation has three slots for its first block
    interval: 1m
    input_series:
      - {series: 'time_node_block_interval_seconds{namespace="chain", job="slept", pod="gold-0"}', values: 60x10 _x49 60x30}
      - {series: 'time_node_start_timestamp_seconds{namespace="chain", job="slept", pod="gold-0"}', values: 0x10 _x49 3600x30}
      - {series: 'time_node_last_block_timestamp_seconds{namespace="chain", job="slept", pod="gold-0"}', values: 600x10 _x49 600x30}
      - {series: 'time_node_slots_missed_total{namespace="chain", job="slept", pod="gold-0"}', values: 0x10 _x49 0 49x29}
    alert_rule_test:
      - {eval_time: 30m, alertname: TimeNoBlocks}
      - {eval_time: 62m, alertname: TimeNoBlocks}
      - {eval_time: 64m, alertname: TimeSlotsMissed}
      - eval_time: 65m
        alertname: TimeNoBlocks
        exp_alerts:
          - exp_labels: {severity: critical, namespace: chain, job: slept}
            exp_annotations: *standstill
  - name: nodes of a version that does not report its interval have half an hour
    interval: 1m
    input_series:
      - {series: 'time_node_last_block_timestamp_seconds{namespace="chain", job="old", pod="gold-0"}', values: 60x60}
    alert_rule_test:
      - {eval_time: 30m, alertname: TimeNoBlocks}
      - eval_time: 32m
        alertname: TimeNoBlocks
        exp_alerts:
          - exp_labels: {severity: critical, namespace: chain, job: old}
            exp_annotations: *standstill
  - name: a failed rollout is reported for an hour, also the first one; one that the next spec replaced is not
    interval: 1m
    input_series:
      - {series: 'time_operator_rollouts_total{namespace="chain", network="bad", outcome="rolled_back"}', values: _x30 1x120}
      - {series: 'time_operator_rollouts_total{namespace="chain", network="busy", outcome="superseded"}', values: _x30 1x120}
    alert_rule_test:
      - {eval_time: 29m, alertname: TimeRolloutFailed}
      - eval_time: 40m
        alertname: TimeRolloutFailed
        exp_alerts:
          - exp_labels: {severity: warning, namespace: chain, network: bad}
            exp_annotations:
              summary: A rollout failed, and was rolled back or needs manual action
              action: Read the cause in the RolloutComplete condition in kubectl describe tnet, then fix or revert the spec.
              runbook: docs/troubleshoot.md#a-rollout-is-stuck
      - {eval_time: 1h40m, alertname: TimeRolloutFailed}
  - name: masternodes that all fail their scrapes are reported without the operator; one of two, or another job, is not
    interval: 1m
    input_series:
      - {series: 'up{namespace="chain", job="dead", pod="gold-0"}', values: 1x30 0x120}
      - {series: 'time_node_last_block_timestamp_seconds{namespace="chain", job="dead", pod="gold-0"}', values: 60+60x30 stale}
      - {series: 'up{namespace="chain", job="half", pod="gold-0"}', values: 1x30 0x120}
      - {series: 'up{namespace="chain", job="half", pod="gold-1"}', values: 1x150}
      - {series: 'time_node_last_block_timestamp_seconds{namespace="chain", job="half", pod="gold-1"}', values: 60+60x150}
      - {series: 'up{namespace="chain", job="other", pod="web"}', values: 0x150}
    alert_rule_test:
      - {eval_time: 32m, alertname: TimeMasternodesUnreachable}
      - eval_time: 150m
        alertname: TimeMasternodesUnreachable
        exp_alerts:
          - exp_labels: {severity: critical, namespace: chain, job: dead}
            exp_annotations:
              summary: No masternode answers scrapes
              action: Run kubectl get pods and kubectl describe tnet, and check for crash loops and full volumes.
              runbook: docs/troubleshoot.md#a-node-does-not-start
  - name: all masternodes down is critical and one down is a warning; a restart or hibernation is neither
    interval: 1m
    input_series:
      - {series: 'time_operator_masternodes{namespace="chain", network="all", state="live"}', values: 4x10 0x50}
      - {series: 'time_operator_masternodes{namespace="chain", network="all", state="desired"}', values: 4x60}
      - {series: 'time_operator_masternodes{namespace="chain", network="one", state="live"}', values: 4x10 3x50}
      - {series: 'time_operator_masternodes{namespace="chain", network="one", state="desired"}', values: 4x60}
      - {series: 'time_operator_masternodes{namespace="chain", network="restarted", state="live"}', values: 4x10 3x9 4x40}
      - {series: 'time_operator_masternodes{namespace="chain", network="restarted", state="desired"}', values: 4x60}
      - {series: 'time_operator_masternodes{namespace="chain", network="asleep", state="live"}', values: 4x10 0x50}
      - {series: 'time_operator_masternodes{namespace="chain", network="asleep", state="desired"}', values: 4x10 0x50}
    alert_rule_test:
      - {eval_time: 15m, alertname: TimeAllMasternodesDown}
      - eval_time: 16m
        alertname: TimeAllMasternodesDown
        exp_alerts:
          - exp_labels: {severity: critical, namespace: chain, network: all}
            exp_annotations:
              summary: No masternode of the network is live
              action: Run kubectl get pods and kubectl describe tnet, and check for crash loops and full volumes.
              runbook: docs/troubleshoot.md#a-node-does-not-start
      - {eval_time: 25m, alertname: TimeMasternodeDown}
      - eval_time: 26m
        alertname: TimeMasternodeDown
        exp_alerts:
          - exp_labels: {severity: warning, namespace: chain, network: one}
            exp_annotations:
              summary: A masternode has been down for 15 minutes
              action: Find it with timenet status or kubectl describe tnet, and bring it back before another one fails.
              runbook: docs/disaster-recovery.md#a-dead-host
  - name: seats that tolerate no fault are reported, and a standby that waits longer than a probation
    interval: 1m
    input_series:
      - {series: 'time_operator_condition{namespace="chain", network="three", type="FaultTolerant", status="False", reason="TooFewSeats"}', values: 1x130}
      - {series: 'time_operator_condition{namespace="chain", network="four", type="FaultTolerant", status="True", reason="AsExpected"}', values: 1x130}
      - {series: 'time_operator_condition{namespace="chain", network="guest", type="Seated", status="False", reason="EndorsementMissing"}', values: 1x130}
      - {series: 'time_operator_condition{namespace="chain", network="full", type="Seated", status="False", reason="NoFreeSeat"}', values: 1x130}
    alert_rule_test:
      - {eval_time: 14m, alertname: TimeNoFaultTolerance}
      - eval_time: 15m
        alertname: TimeNoFaultTolerance
        exp_alerts:
          - exp_labels: {severity: warning, namespace: chain, network: three}
            exp_annotations:
              summary: The chain has fewer than four seats, or can tolerate losing no further voter
              action: Stop no masternode, and follow the FaultTolerant condition. Wait for a voter that abstains, bring back one that is absent, or add one.
              runbook: docs/troubleshoot.md#reasons-and-what-to-do
      - {eval_time: 119m, alertname: TimeMasternodeNotSeated}
      - eval_time: 120m
        alertname: TimeMasternodeNotSeated
        exp_alerts:
          - exp_labels: {severity: warning, namespace: chain, network: guest}
            exp_annotations:
              summary: A registered masternode has had no vote for two hours
              action: Read the Seated condition in kubectl describe tnet. Start the masternode if it is down, or ask the other owners to endorse it.
              runbook: docs/troubleshoot.md#reasons-and-what-to-do
  - name: Degraded is reported although its reason changes
    interval: 1m
    input_series:
      - {series: 'time_operator_condition{namespace="chain", network="ill", type="Degraded", status="True", reason="MasternodesDown"}', values: 1x2 stale}
      - {series: 'time_operator_condition{namespace="chain", network="ill", type="Degraded", status="True", reason="QuorumLost"}', values: _x3 1x20}
      - {series: 'time_operator_condition{namespace="chain", network="well", type="Degraded", status="False", reason="AsExpected"}', values: 1x20}
    alert_rule_test:
      - {eval_time: 4m, alertname: TimeNetworkDegraded}
      - eval_time: 5m
        alertname: TimeNetworkDegraded
        exp_alerts:
          - exp_labels: {severity: warning, namespace: chain, network: ill}
            exp_annotations:
              summary: The network is Degraded and needs manual action
              action: Follow the message of the Degraded condition in kubectl describe tnet.
              runbook: docs/troubleshoot.md#reasons-and-what-to-do
  - name: stopped payments are reported, unless the network starts or hibernates
    interval: 1m
    input_series:
      - {series: 'time_operator_condition{namespace="chain", network="busy", type="PaymentsFinal", status="False", reason="PaymentsStopped"}', values: 1x20}
      - {series: 'time_operator_condition{namespace="chain", network="new", type="PaymentsFinal", status="False", reason="Bootstrapping"}', values: 1x20}
      - {series: 'time_operator_condition{namespace="chain", network="asleep", type="PaymentsFinal", status="False", reason="Hibernated"}', values: 1x20}
    alert_rule_test:
      - {eval_time: 1m, alertname: TimePaymentsStopped}
      - eval_time: 2m
        alertname: TimePaymentsStopped
        exp_alerts:
          - exp_labels: {severity: critical, namespace: chain, network: busy}
            exp_annotations:
              summary: Payments do not become final
              action: Read the PaymentsFinal condition in kubectl describe tnet, which names the masternodes that do not approve, and start those that are down.
              runbook: docs/troubleshoot.md#reasons-and-what-to-do
  - name: a node that stays slow is reported, and one that a full block delays is not
    interval: 1m
    input_series:
      - {series: 'time_node_event_loop_delay_seconds{pod="starved"}', values: 3x20}
      - {series: 'time_node_event_loop_delay_seconds{pod="busy"}', values: 0x4 7 0x8 7 0x5}
    alert_rule_test:
      - {eval_time: 4m, alertname: TimeNodeSlow}
      - eval_time: 15m
        alertname: TimeNodeSlow
        exp_alerts:
          - exp_labels: {severity: warning, pod: starved}
            exp_annotations:
              summary: A masternode's event loop lags by more than a second
              action: Give it more CPU, or a faster disk if time_node_store_write_seconds is high.
              runbook: docs/production.md#sizing-cpu-memory-and-disk
  - name: many or large unresolved locks are reported, and a full mempool of final payments is not
    interval: 1m
    input_series:
      - {series: 'time_node_locked_payments{pod="many"}', values: 65537x40}
      - {series: 'time_node_locked_payments_bytes{pod="large"}', values: 13000000x40}
      - {series: 'time_node_locked_payments{pod="busy"}', values: 50000x40}
      - {series: 'time_node_locked_payments_bytes{pod="busy"}', values: 9000000x40}
    alert_rule_test:
      - {eval_time: 29m, alertname: TimeLocksAccumulating}
      - eval_time: 31m
        alertname: TimeLocksAccumulating
        exp_alerts:
          - exp_labels: {severity: warning, pod: many}
            exp_annotations:
              summary: Payments that never become final are accumulating on a masternode's disk
              action: Somebody sends conflicting transactions. Close the P2P port to unknown peers, and revoke the tokens of untrusted clients. Under rule set 4 the next closing block deletes them, within a day. Under earlier rule sets they stay, and above 117,964 on over a third of the voters they freeze the voter set.
              runbook: docs/security.md#what-stopping-payments-costs
          - exp_labels: {severity: warning, pod: large}
            exp_annotations:
              summary: Payments that never become final are accumulating on a masternode's disk
              action: Somebody sends conflicting transactions. Close the P2P port to unknown peers, and revoke the tokens of untrusted clients. Under rule set 4 the next closing block deletes them, within a day. Under earlier rule sets they stay, and above 117,964 on over a third of the voters they freeze the voter set.
              runbook: docs/security.md#what-stopping-payments-costs
  - name: a disk is reported with the days left, and again when it is almost full
    interval: 1m
    input_series:
      - {series: 'time_node_disk_size_bytes{pod="filling"}', values: 100e9x40}
      - {series: 'time_node_disk_free_bytes{pod="filling"}', values: 25e9x40}
      - {series: 'time_node_data_bytes{pod="filling"}', values: 75e9x40}
      - {series: 'time_node_disk_daily_growth_bytes{pod="filling"}', values: 2e9x40}
      - {series: 'time_node_disk_size_bytes{pod="slow"}', values: 100e9x40}
      - {series: 'time_node_disk_free_bytes{pod="slow"}', values: 30e9x40}
      - {series: 'time_node_data_bytes{pod="slow"}', values: 70e9x40}
      - {series: 'time_node_disk_daily_growth_bytes{pod="slow"}', values: 2e9x40}
      - {series: 'time_node_disk_size_bytes{pod="syncing"}', values: 100e9x40}
      - {series: 'time_node_disk_free_bytes{pod="syncing"}', values: 41e9x40}
      - {series: 'time_node_data_bytes{pod="syncing"}', values: 59e9x40}
      - {series: 'time_node_disk_daily_growth_bytes{pod="syncing"}', values: 500e9x40}
      - {series: 'time_node_disk_size_bytes{pod="full"}', values: 100e9x40}
      - {series: 'time_node_disk_free_bytes{pod="full"}', values: 9e9x40}
      - {series: 'time_node_data_bytes{pod="full"}', values: 91e9x40}
      - {series: 'time_node_disk_daily_growth_bytes{pod="full"}', values: 0x40}
      - {series: 'time_node_disk_size_bytes{pod="shared"}', values: 1000e9x40}
      - {series: 'time_node_disk_free_bytes{pod="shared"}', values: 50e9x40}
      - {series: 'time_node_data_bytes{pod="shared"}', values: 1e9x40}
      - {series: 'time_node_disk_daily_growth_bytes{pod="shared"}', values: 0x40}
    alert_rule_test:
      - {eval_time: 29m, alertname: TimeDiskFillingUp}
      - eval_time: 31m
        alertname: TimeDiskFillingUp
        exp_alerts:
          - exp_labels: {severity: warning, pod: filling}
            exp_annotations:
              summary: A masternode's disk is full within 13 days at the recent rate
              action: Free up space or enlarge the disk. On Kubernetes, raise storage.size, or set storage.maxSize so that volumes grow automatically.
              runbook: docs/watch.md#disk-space
      - {eval_time: 4m, alertname: TimeDiskAlmostFull}
      - eval_time: 6m
        alertname: TimeDiskAlmostFull
        exp_alerts:
          - exp_labels: {severity: critical, pod: full}
            exp_annotations:
              summary: Less than a tenth of a masternode's disk is free
              action: Free up space or enlarge the disk. On Kubernetes, raise storage.size, or set storage.maxSize so that volumes grow automatically.
              runbook: docs/watch.md#disk-space
  - name: locks that freeze the seats are reported
    interval: 1m
    input_series:
      - {series: 'time_node_locked_payments{pod="frozen"}', values: 117965x10}
      - {series: 'time_node_locked_payments{pod="below"}', values: 117964x10}
      - {series: 'time_node_rules_in_force{pod="frozen"}', values: 3x10}
      - {series: 'time_node_locked_payments{pod="closing"}', values: 117965x10}
      - {series: 'time_node_rules_in_force{pod="closing"}', values: 4x10}
    alert_rule_test:
      - eval_time: 6m
        alertname: TimeSeatsFrozen
        exp_alerts:
          - exp_labels: {severity: critical, pod: frozen}
            exp_annotations:
              summary: A masternode holds more unresolved locks than a lock handover could safely carry, and supports no change of seats
              action: Payments continue, but no voter can be seated, unseated or released. Keep every voter running, and close the P2P port to unknown peers. Rule set 4 has no such limit.
              runbook: docs/security.md#what-stopping-payments-costs
  - name: a wrong clock and a chain that is ahead of all clocks are reported
    interval: 1m
    input_series:
      - {series: 'time_node_clock_offset_seconds{pod="ahead"}', values: -600x10}
      - {series: 'time_node_clock_offset_seconds{pod="right"}', values: 1x10}
      - {series: 'time_node_chain_ahead_seconds{namespace="chain", job="waiting", pod="gold-0"}', values: 600-60x10}
      - {series: 'time_node_chain_ahead_seconds{namespace="chain", job="running", pod="late"}', values: 600x10}
      - {series: 'time_node_chain_ahead_seconds{namespace="chain", job="running", pod="right"}', values: 0x10}
    alert_rule_test:
      - eval_time: 6m
        alertname: TimeClockSkew
        exp_alerts:
          - exp_labels: {severity: warning, pod: ahead}
            exp_annotations:
              summary: A node's clock differs from its peers' by more than 2 seconds
              action: Check the NTP client on its host and on its peers' hosts.
              runbook: docs/production.md#clock-synchronisation-ntp
      - eval_time: 6m
        alertname: TimeChainAheadOfClock
        exp_alerts:
          - exp_labels: {severity: warning, namespace: chain, job: waiting}
            exp_annotations:
              summary: The newest block has a slot in the future
              action: Check the hosts' clocks, which were ahead. Blocks resume when time_node_chain_ahead_seconds reaches 0; payments still become final.
              runbook: docs/production.md#clock-synchronisation-ntp
  - name: a certificate that expires soon is reported, and a node without TLS is not
    interval: 1m
    input_series:
      - {series: 'time_node_rpc_certificate_expiry_timestamp_seconds{namespace="chain", job="soon"}', values: 86400x20}
      - {series: 'time_node_rpc_certificate_expiry_timestamp_seconds{namespace="chain", job="later"}', values: 2592000x20}
      - {series: 'time_node_rpc_certificate_expiry_timestamp_seconds{namespace="chain", job="plain"}', values: 0x20}
    alert_rule_test:
      - eval_time: 16m
        alertname: TimeCertificateExpiring
        exp_alerts:
          - exp_labels: {severity: warning, namespace: chain, job: soon}
            exp_annotations:
              summary: The TLS certificate of the RPC port expires within a week, or has expired
              action: Renew the certificate. If you already have, the node's log says why it refused the new one.
              runbook: docs/security.md#tls
  - name: a forgotten promotion is reported, and a long soak is not
    interval: 1m
    input_series:
      - {series: 'time_operator_condition{namespace="chain", network="held", type="RolloutComplete", reason="AwaitingPromotion"}', values: 1x1500}
      - {series: 'time_operator_condition{namespace="chain", network="soaking", type="RolloutComplete", reason="Soaking"}', values: 1x1500}
    alert_rule_test:
      - eval_time: 24h10m
        alertname: TimeRolloutAwaitingPromotion
        exp_alerts:
          - exp_labels: {severity: warning, namespace: chain, network: held}
            exp_annotations:
              summary: A rollout has waited for its promotion for a day
              action: Run timenet promote, or revert the spec.
              runbook: docs/rollouts.md#hold-at-the-canary
  - name: an overdue backup is reported, and a first one that is still to come is not
    interval: 1m
    input_series:
      - {series: 'time_operator_condition{namespace="chain", network="late", type="BackedUp", status="False", reason="BackupOverdue"}', values: 1x30}
      - {series: 'time_operator_condition{namespace="chain", network="new", type="BackedUp", status="Unknown", reason="NoBackupYet"}', values: 1x30}
    alert_rule_test:
      - {eval_time: 14m, alertname: TimeBackupOverdue}
      - eval_time: 15m
        alertname: TimeBackupOverdue
        exp_alerts:
          - exp_labels: {severity: warning, namespace: chain, network: late}
            exp_annotations:
              summary: The scheduled backup failed or is overdue
              action: Read the BackedUp condition in kubectl describe tnet, and check the backup Job's events and log.
              runbook: docs/backups.md#schedule-backups-on-kubernetes
  - name: a continuous backup that falls behind says by how much, and a restart of its Pod is not reported
    interval: 1m
    input_series:
      - {series: 'time_operator_backup_lag_seconds{namespace="chain", network="late"}', values: 20+60x5}
      - {series: 'time_operator_backup_lag_seconds{namespace="chain", network="restarted"}', values: 20 20 80 20 20 20}
    alert_rule_test:
      - {eval_time: 2m, alertname: TimeBackupLagging}
      - eval_time: 3m
        alertname: TimeBackupLagging
        exp_alerts:
          - exp_labels: {severity: warning, namespace: chain, network: late}
            exp_annotations:
              summary: A restore would lose the last 3m 20s of payments
              action: Read the cause in the BackupCurrent condition in kubectl describe tnet, and check the object store.
              runbook: docs/backups.md#upload-backups-to-an-object-store
  - name: the operator is absent when its last replica fails or has no target, and not before
    interval: 1m
    input_series:
      - {series: 'up{job="time-system/time-operator", pod="first"}', values: 1x4 0x25 stale}
      - {series: 'up{job="time-system/time-operator", pod="second"}', values: 1x19 0x10 stale}
      - {series: 'up{job="testnet-rpc", pod="gold-0"}', values: 1x60}
    alert_rule_test:
      - {eval_time: 24m, alertname: TimeOperatorAbsent}
      - eval_time: 25m
        alertname: TimeOperatorAbsent
        exp_alerts: &absent
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: No replica of the operator answers scrapes
              action: Check the Pods and the log of the Deployment time-operator. Masternodes keep running, but nothing is rolled out or back.
              runbook: docs/troubleshoot.md#collect-a-report
      - {eval_time: 50m, alertname: TimeOperatorAbsent, exp_alerts: *absent}
  - name: a host with too many masternodes is reported after an hour, and an unscheduled Pod is not
    interval: 1m
    input_series:
      - {series: 'time_operator_condition{namespace="chain", network="packed", type="MasternodesSpread", status="False"}', values: 1x70}
      - {series: 'time_operator_condition{namespace="chain", network="pending", type="MasternodesSpread", status="Unknown"}', values: 1x70}
    alert_rule_test:
      - {eval_time: 59m, alertname: TimeMasternodesNotSpread}
      - eval_time: 60m
        alertname: TimeMasternodesNotSpread
        exp_alerts:
          - exp_labels: {severity: warning, namespace: chain, network: packed}
            exp_annotations:
              summary: The loss of one host or zone would halt the chain
              action: Spread the masternodes over more hosts or zones. The MasternodesSpread condition names the one that holds too many.
              runbook: docs/troubleshoot.md#reasons-and-what-to-do
  - name: what a hibernated network cannot change raises no alert, not even a pending one
    interval: 1m
    input_series:
      - {series: 'time_operator_condition{namespace="chain", network="asleep", type="Ready", status="False", reason="Hibernated"}', values: 1x5}
      - {series: 'time_operator_condition{namespace="chain", network="asleep", type="FaultTolerant", status="False", reason="TooFewSeats"}', values: 1x5}
      - {series: 'time_operator_condition{namespace="chain", network="asleep", type="Seated", status="False", reason="Seating"}', values: 1x5}
      - {series: 'time_operator_condition{namespace="chain", network="asleep", type="Degraded", status="True", reason="Paused"}', values: 1x5}
      - {series: 'time_operator_condition{namespace="chain", network="asleep", type="BackedUp", status="False", reason="BackupFailed"}', values: 1x5}
      - {series: 'time_operator_condition{namespace="chain", network="asleep", type="RolloutComplete", status="False", reason="AwaitingPromotion"}', values: 1x5}
      - {series: 'time_operator_condition{namespace="chain", network="asleep", type="MasternodesSpread", status="False", reason="HostHoldsTooMany"}', values: 1x5}
    promql_expr_test:
      - {expr: 'ALERTS{network="asleep"}', eval_time: 2m, exp_samples: []}
