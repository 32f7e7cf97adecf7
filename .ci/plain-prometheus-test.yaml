# Tests the rule file that docs/watch.md has the reader create for masternodes on hosts. Run it with .ci/alerts.
rule_files: [time-alerts.yaml]
evaluation_interval: 1m
tests:
  - name: no alert fires without an operator, until the hosts stop answering
    interval: 1m
    input_series:
      - {series: 'up{job="testnet", instance="host-1:24101"}', values: 1x30 0x10}
      - {series: 'time_node_start_timestamp_seconds{job="testnet", instance="host-1:24101"}', values: 0x30 stale}
      - {series: 'time_node_block_interval_seconds{job="testnet", instance="host-1:24101"}', values: 2x30 stale}
      - {series: 'time_node_last_block_timestamp_seconds{job="testnet", instance="host-1:24101"}', values: 0+60x30 stale}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 30m, exp_samples: []}
      - expr: count by (alertname, alertstate) (ALERTS)
        eval_time: 40m
        exp_samples: [{labels: '{alertname="TimeMasternodesUnreachable", alertstate="firing"}', value: 1}]
