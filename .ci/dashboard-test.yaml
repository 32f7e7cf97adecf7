# Tests each query of the dashboard on a healthy and a broken network in one Prometheus. Run it with .ci/alerts, which
# replaces <NETWORK/PANEL TITLE/QUERY ID> with that query, rounded to three decimals, and fails if a query lacks one of
# its two tests.
tests:
  - interval: 1m
    input_series:
      # Healthy, on Kubernetes. gold-1 was scraped five blocks before gold-0.
      - {series: 'up{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1"}', values: 1x10}
      - {series: 'time_node_height{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1"}', values: 900x10}
      - {series: 'time_node_syncing{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1"}', values: 0x10}
      - {series: 'time_node_block_interval_seconds{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1"}', values: 2x10}
      - {series: 'time_node_last_block_timestamp_seconds{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1"}', values: -1+60x10}
      - {series: 'up{namespace="chain", job="testnet-rpc", pod="gold-1", instance="b:1"}', values: 1x10}
      - {series: 'time_node_height{namespace="chain", job="testnet-rpc", pod="gold-1", instance="b:1"}', values: 895x10}
      - {series: 'time_node_syncing{namespace="chain", job="testnet-rpc", pod="gold-1", instance="b:1"}', values: 0x10}
      - {series: 'time_node_block_interval_seconds{namespace="chain", job="testnet-rpc", pod="gold-1", instance="b:1"}', values: 2x10}
      - {series: 'time_node_last_block_timestamp_seconds{namespace="chain", job="testnet-rpc", pod="gold-1", instance="b:1"}', values: -1+60x10}
      - {series: 'time_node_slots_missed_total{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1"}', values: 0x10}
      - {series: 'time_node_halted{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1"}', values: 0x10}
      - {series: 'time_node_evidence_total{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1"}', values: 0x10}
      - {series: 'time_node_peers{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1", direction="inbound"}', values: 1x10}
      - {series: 'time_node_peers{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1", direction="outbound"}', values: 2x10}
      - {series: 'time_node_peers_encrypted{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1"}', values: 3x10}
      - {series: 'time_node_peer_connected{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1", peer="gold-1", direction="outbound", encrypted="true", version="1.6.0"}', values: 1x10}
      - {series: 'time_node_handshakes_failed_total{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1", reason="WRONG_GENESIS"}', values: 5x10}
      - {series: 'time_node_connections_refused_total{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1", reason="BANNED"}', values: 5x10}
      - {series: 'time_node_connections_lost_total{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1", reason="DEAD_PATH"}', values: 5x10}
      - {series: 'time_node_lines_refused_total{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1", fault="NOT_JSON"}', values: 5x10}
      - {series: 'time_node_connections_dropped_total{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1", reason="SLOW"}', values: 5x10}
      - {series: 'time_node_bans_total{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1"}', values: 5x10}
      - {series: 'time_node_rounds_extra_total{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1"}', values: 5x10}
      - {series: 'time_node_commit_after_slot_seconds_bucket{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1", le="0.1"}', values: 0+60x10}
      - {series: 'time_node_commit_after_slot_seconds_bucket{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1", le="1.1"}', values: 0+60x10}
      - {series: 'time_node_commit_after_slot_seconds_bucket{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1", le="+Inf"}', values: 0+60x10}
      - {series: 'time_node_store_write_seconds_bucket{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1", le="0.1"}', values: 0+60x10}
      - {series: 'time_node_store_write_seconds_bucket{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1", le="1.1"}', values: 0+60x10}
      - {series: 'time_node_store_write_seconds_bucket{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1", le="+Inf"}', values: 0+60x10}
      - {series: 'time_node_inbox_events{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1"}', values: 0x10}
      - {series: 'time_node_queued_bytes{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1"}', values: 0x10}
      - {series: 'time_node_resident_memory_bytes{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1"}', values: 140000000x10}
      - {series: 'time_node_cpu_seconds_total{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1"}', values: 0+3x10}
      - {series: 'time_node_disk_free_bytes{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1"}', values: 9000x10}
      - {series: 'time_node_disk_daily_growth_bytes{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1"}', values: 10x10}
      # Its neighbour has the same name in another namespace, and a longer chain.
      - {series: 'up{namespace="other", job="testnet-rpc", pod="gold-0", instance="c:1"}', values: 0x10}
      - {series: 'time_node_height{namespace="other", job="testnet-rpc", pod="gold-0", instance="c:1"}', values: 5000x10}
      # Broken, on hosts, so without the labels namespace and pod. The chain stopped two minutes ago.
      - {series: 'up{job="hosts", instance="slow"}', values: 1x10}
      - {series: 'time_node_height{job="hosts", instance="slow"}', values: 50x10}
      - {series: 'time_node_syncing{job="hosts", instance="slow"}', values: 0x10}
      - {series: 'time_node_block_interval_seconds{job="hosts", instance="slow"}', values: 2x10}
      - {series: 'time_node_last_block_timestamp_seconds{job="hosts", instance="slow"}', values: 480x10}
      - {series: 'up{job="hosts", instance="stuck"}', values: 1x10}
      - {series: 'time_node_height{job="hosts", instance="stuck"}', values: 40x10}
      - {series: 'time_node_syncing{job="hosts", instance="stuck"}', values: 0x10}
      - {series: 'time_node_block_interval_seconds{job="hosts", instance="stuck"}', values: 2x10}
      - {series: 'time_node_last_block_timestamp_seconds{job="hosts", instance="stuck"}', values: 300x10}
      - {series: 'up{job="hosts", instance="syncing"}', values: 1x10}
      - {series: 'time_node_height{job="hosts", instance="syncing"}', values: 10x10}
      - {series: 'time_node_syncing{job="hosts", instance="syncing"}', values: 1x10}
      - {series: 'time_node_last_block_timestamp_seconds{job="hosts", instance="syncing"}', values: 0x10}
      - {series: 'up{job="hosts", instance="down"}', values: 0x10}
      - {series: 'time_node_slots_missed_total{job="hosts", instance="slow"}', values: 0+1x10}
      - {series: 'time_node_evidence_total{job="hosts", instance="slow"}', values: 0x7 1x2}
      - {series: 'time_node_halted{job="hosts", instance="slow"}', values: 0x10}
      - {series: 'time_node_peers{job="hosts", instance="slow", direction="inbound"}', values: 2x10}
      - {series: 'time_node_peers_encrypted{job="hosts", instance="slow"}', values: 1x10}
      - {series: 'time_node_rounds_extra_total{job="hosts", instance="slow"}', values: 0+6x10}
      - {series: 'time_node_commit_after_slot_seconds_bucket{job="hosts", instance="slow", le="0.1"}', values: 0x10}
      - {series: 'time_node_commit_after_slot_seconds_bucket{job="hosts", instance="slow", le="1.1"}', values: 0+60x10}
      - {series: 'time_node_commit_after_slot_seconds_bucket{job="hosts", instance="slow", le="+Inf"}', values: 0+60x10}
      - {series: 'time_node_store_write_seconds_bucket{job="hosts", instance="slow", le="0.1"}', values: 0x10}
      - {series: 'time_node_store_write_seconds_bucket{job="hosts", instance="slow", le="1.1"}', values: 0+60x10}
      - {series: 'time_node_store_write_seconds_bucket{job="hosts", instance="slow", le="+Inf"}', values: 0+60x10}
      - {series: 'time_node_peer_connected{job="hosts", instance="slow", peer="x", direction="inbound", encrypted="false", version="1.5.0"}', values: 1x10}
      - {series: 'time_node_slots_missed_total{job="hosts", instance="stuck"}', values: 0+1x10}
      - {series: 'time_node_evidence_total{job="hosts", instance="stuck"}', values: 0x7 1x2}
      - {series: 'time_node_halted{job="hosts", instance="stuck"}', values: 1x10}
      - {series: 'time_node_peers{job="hosts", instance="stuck", direction="inbound"}', values: 1x10}
      - {series: 'time_node_peers_encrypted{job="hosts", instance="stuck"}', values: 0x10}
      - {series: 'time_node_rounds_extra_total{job="hosts", instance="stuck"}', values: 0+12x10}
      - {series: 'time_node_commit_after_slot_seconds_bucket{job="hosts", instance="stuck", le="0.1"}', values: 0+60x10}
      - {series: 'time_node_commit_after_slot_seconds_bucket{job="hosts", instance="stuck", le="1.1"}', values: 0+60x10}
      - {series: 'time_node_commit_after_slot_seconds_bucket{job="hosts", instance="stuck", le="+Inf"}', values: 0+60x10}
      - {series: 'time_node_store_write_seconds_bucket{job="hosts", instance="stuck", le="0.1"}', values: 0+60x10}
      - {series: 'time_node_store_write_seconds_bucket{job="hosts", instance="stuck", le="1.1"}', values: 0+60x10}
      - {series: 'time_node_store_write_seconds_bucket{job="hosts", instance="stuck", le="+Inf"}', values: 0+60x10}
      - {series: 'time_node_peer_connected{job="hosts", instance="stuck", peer="x", direction="inbound", encrypted="false", version="1.5.0"}', values: 1x10}
      - {series: 'time_node_handshakes_failed_total{job="hosts", instance="slow", reason="WRONG_GENESIS"}', values: 0+6x10}
      - {series: 'time_node_connections_refused_total{job="hosts", instance="slow", reason="BANNED"}', values: 0+12x10}
      - {series: 'time_node_connections_lost_total{job="hosts", instance="slow", reason="DEAD_PATH"}', values: 0+18x10}
      - {series: 'time_node_lines_refused_total{job="hosts", instance="slow", fault="NOT_JSON"}', values: 0+24x10}
      - {series: 'time_node_connections_dropped_total{job="hosts", instance="slow", reason="SLOW"}', values: 0+30x10}
      - {series: 'time_node_bans_total{job="hosts", instance="slow"}', values: 0+36x10}
      - {series: 'time_node_inbox_events{job="hosts", instance="slow"}', values: 700x10}
      - {series: 'time_node_queued_bytes{job="hosts", instance="slow"}', values: 65536x10}
      - {series: 'time_node_resident_memory_bytes{job="hosts", instance="slow"}', values: 900000000x10}
      - {series: 'time_node_cpu_seconds_total{job="hosts", instance="slow"}', values: 0+120x10}
      - {series: 'time_node_disk_free_bytes{job="hosts", instance="slow"}', values: 30x10}
      - {series: 'time_node_disk_daily_growth_bytes{job="hosts", instance="slow"}', values: 10x10}
      # A disk that does not fill has no day on which it is full.
      - {series: 'time_node_disk_free_bytes{job="hosts", instance="stuck"}', values: 500x10}
      - {series: 'time_node_disk_daily_growth_bytes{job="hosts", instance="stuck"}', values: 0x10}
    promql_expr_test:
      - expr: <healthy/Height/A>
        eval_time: 10m
        exp_samples: [{labels: '{}', value: 900}]
      - expr: <broken/Height/A>
        eval_time: 10m
        exp_samples: [{labels: '{}', value: 50}]
      - expr: <healthy/Time since the last block/A>
        eval_time: 10m
        exp_samples: [{labels: '{}', value: 1}]
      - expr: <broken/Time since the last block/A>
        eval_time: 10m
        exp_samples: [{labels: '{}', value: 120}]
      - expr: <healthy/Nodes not answering/A>
        eval_time: 10m
        exp_samples: [{labels: '{}', value: 0}]
      - expr: <broken/Nodes not answering/A>
        eval_time: 10m
        exp_samples: [{labels: '{}', value: 1}]
      - expr: <healthy/Nodes behind the highest/A>
        eval_time: 10m
        exp_samples: [{labels: '{}', value: 0}]
      - expr: <broken/Nodes behind the highest/A>
        eval_time: 10m
        exp_samples: [{labels: '{}', value: 2}]
      - expr: <healthy/Slots missed in 5 minutes/A>
        eval_time: 10m
        exp_samples: [{labels: '{}', value: 0}]
      - expr: <broken/Slots missed in 5 minutes/A>
        eval_time: 10m
        exp_samples: [{labels: '{}', value: 5}]
      - expr: <healthy/Nodes halted/A>
        eval_time: 10m
        exp_samples: [{labels: '{}', value: 0}]
      - expr: <broken/Nodes halted/A>
        eval_time: 10m
        exp_samples: [{labels: '{}', value: 1}]
      - expr: <healthy/Double-signing evidence in 24 hours/A>
        eval_time: 10m
        exp_samples: [{labels: '{}', value: 0}]
      - expr: <broken/Double-signing evidence in 24 hours/A>
        eval_time: 10m
        exp_samples: [{labels: '{}', value: 1}]
      - expr: <healthy/Connections not encrypted/A>
        eval_time: 10m
        exp_samples: [{labels: '{}', value: 0}]
      - expr: <broken/Connections not encrypted/A>
        eval_time: 10m
        exp_samples: [{labels: '{}', value: 2}]
      - expr: <healthy/Height of each node/A>
        eval_time: 10m
        exp_samples:
          - {labels: '{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1"}', value: 900}
          - {labels: '{namespace="chain", job="testnet-rpc", pod="gold-1", instance="b:1"}', value: 895}
      - expr: <broken/Height of each node/A>
        eval_time: 10m
        exp_samples:
          - {labels: '{job="hosts", instance="slow"}', value: 50}
          - {labels: '{job="hosts", instance="stuck"}', value: 40}
          - {labels: '{job="hosts", instance="syncing"}', value: 10}
      - expr: <healthy/Time from slot to commit, p95/A>
        eval_time: 10m
        exp_samples: [{labels: '{pod="gold-0", instance="a:1"}', value: 0.095}]
      - expr: <broken/Time from slot to commit, p95/A>
        eval_time: 10m
        exp_samples:
          - {labels: '{instance="slow"}', value: 1.05}
          - {labels: '{instance="stuck"}', value: 0.095}
      - expr: <healthy/Peers of each node/A>
        eval_time: 10m
        exp_samples: [{labels: '{pod="gold-0", instance="a:1"}', value: 3}]
      - expr: <broken/Peers of each node/A>
        eval_time: 10m
        exp_samples:
          - {labels: '{instance="slow"}', value: 2}
          - {labels: '{instance="stuck"}', value: 1}
      - expr: <healthy/Handshakes failed, connections refused and lost/A>
        eval_time: 10m
        exp_samples: [{labels: '{reason="WRONG_GENESIS"}', value: 0}]
      - expr: <broken/Handshakes failed, connections refused and lost/A>
        eval_time: 10m
        exp_samples: [{labels: '{reason="WRONG_GENESIS"}', value: 0.1}]
      - expr: <healthy/Handshakes failed, connections refused and lost/B>
        eval_time: 10m
        exp_samples: [{labels: '{reason="BANNED"}', value: 0}]
      - expr: <broken/Handshakes failed, connections refused and lost/B>
        eval_time: 10m
        exp_samples: [{labels: '{reason="BANNED"}', value: 0.2}]
      - expr: <healthy/Handshakes failed, connections refused and lost/C>
        eval_time: 10m
        exp_samples: [{labels: '{reason="DEAD_PATH"}', value: 0}]
      - expr: <broken/Handshakes failed, connections refused and lost/C>
        eval_time: 10m
        exp_samples: [{labels: '{reason="DEAD_PATH"}', value: 0.3}]
      - expr: <healthy/Peer protocol violations/A>
        eval_time: 10m
        exp_samples: [{labels: '{fault="NOT_JSON"}', value: 0}]
      - expr: <broken/Peer protocol violations/A>
        eval_time: 10m
        exp_samples: [{labels: '{fault="NOT_JSON"}', value: 0.4}]
      - expr: <healthy/Peer protocol violations/B>
        eval_time: 10m
        exp_samples: [{labels: '{reason="SLOW"}', value: 0}]
      - expr: <broken/Peer protocol violations/B>
        eval_time: 10m
        exp_samples: [{labels: '{reason="SLOW"}', value: 0.5}]
      - expr: <healthy/Peer protocol violations/C>
        eval_time: 10m
        exp_samples: [{labels: '{}', value: 0}]
      - expr: <broken/Peer protocol violations/C>
        eval_time: 10m
        exp_samples: [{labels: '{}', value: 0.6}]
      - expr: <healthy/Extra rounds/A>
        eval_time: 10m
        exp_samples: [{labels: '{pod="gold-0", instance="a:1"}', value: 0}]
      - expr: <broken/Extra rounds/A>
        eval_time: 10m
        exp_samples:
          - {labels: '{instance="slow"}', value: 0.1}
          - {labels: '{instance="stuck"}', value: 0.2}
      - expr: <healthy/Events queued/A>
        eval_time: 10m
        exp_samples: [{labels: '{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1"}', value: 0}]
      - expr: <broken/Events queued/A>
        eval_time: 10m
        exp_samples: [{labels: '{job="hosts", instance="slow"}', value: 700}]
      - expr: <healthy/Bytes queued for sending/A>
        eval_time: 10m
        exp_samples: [{labels: '{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1"}', value: 0}]
      - expr: <broken/Bytes queued for sending/A>
        eval_time: 10m
        exp_samples: [{labels: '{job="hosts", instance="slow"}', value: 65536}]
      - expr: <healthy/Memory/A>
        eval_time: 10m
        exp_samples: [{labels: '{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1"}', value: 140000000}]
      - expr: <broken/Memory/A>
        eval_time: 10m
        exp_samples: [{labels: '{job="hosts", instance="slow"}', value: 900000000}]
      - expr: <healthy/CPU cores/A>
        eval_time: 10m
        exp_samples: [{labels: '{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1"}', value: 0.05}]
      - expr: <broken/CPU cores/A>
        eval_time: 10m
        exp_samples: [{labels: '{job="hosts", instance="slow"}', value: 2}]
      - expr: <healthy/Synced write latency, p95/A>
        eval_time: 10m
        exp_samples: [{labels: '{pod="gold-0", instance="a:1"}', value: 0.095}]
      - expr: <broken/Synced write latency, p95/A>
        eval_time: 10m
        exp_samples:
          - {labels: '{instance="slow"}', value: 1.05}
          - {labels: '{instance="stuck"}', value: 0.095}
      - expr: <healthy/Connection matrix/A>
        eval_time: 10m
        exp_samples: [{labels: '{pod="gold-0", instance="a:1", peer="gold-1", direction="outbound", encrypted="true", version="1.6.0"}', value: 1}]
      - expr: <broken/Connection matrix/A>
        eval_time: 10m
        exp_samples:
          - {labels: '{instance="slow", peer="x", direction="inbound", encrypted="false", version="1.5.0"}', value: 1}
          - {labels: '{instance="stuck", peer="x", direction="inbound", encrypted="false", version="1.5.0"}', value: 1}
      - expr: <healthy/Free disk space/A>
        eval_time: 10m
        exp_samples: [{labels: '{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1"}', value: 9000}]
      - expr: <broken/Free disk space/A>
        eval_time: 10m
        exp_samples:
          - {labels: '{job="hosts", instance="slow"}', value: 30}
          - {labels: '{job="hosts", instance="stuck"}', value: 500}
      - expr: <healthy/Days until the disk is full/A>
        eval_time: 10m
        exp_samples: [{labels: '{namespace="chain", job="testnet-rpc", pod="gold-0", instance="a:1"}', value: 900}]
      - expr: <broken/Days until the disk is full/A>
        eval_time: 10m
        exp_samples: [{labels: '{job="hosts", instance="slow"}', value: 3}]
