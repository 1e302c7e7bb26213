# Each alert comes when it should and not before: promtool test rules alerts.test.yml
rule_files:
  - alerts.yml
evaluation_interval: 1m
tests:
  - name: a cluster that does well wakes nobody
    interval: 1m
    input_series:
      - {series: 'up{job="seaworthy",instance="n1"}', values: "1x30"}
      - {series: 'up{job="seaworthy",instance="n2"}', values: "1x30"}
      - {series: 'up{job="seaworthy",instance="n3"}', values: "1x30"}
      - {series: 'etcd_server_has_leader{job="seaworthy",instance="n1"}', values: "1x30"}
      - {series: 'seaworthy_node_answers{job="seaworthy",instance="n1"}', values: "1x30"}
      - {series: 'etcd_server_leader_changes_seen_total{job="seaworthy",instance="n1"}', values: "1x15 2x15"}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="seaworthy",instance="n1",le="0.008"}', values: "0+100x30"}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="seaworthy",instance="n1",le="1.024"}', values: "0+100x30"}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="seaworthy",instance="n1",le="+Inf"}', values: "0+100x30"}
      - {series: 'seaworthy_raft_commit_duration_seconds_bucket{job="seaworthy",instance="n1",le="0.008"}', values: "0+100x30"}
      - {series: 'seaworthy_raft_commit_duration_seconds_bucket{job="seaworthy",instance="n1",le="+Inf"}', values: "0+100x30"}
      - {series: 'seaworthy_storage_usable_bytes{job="seaworthy",instance="n1"}', values: "5e9x30"}
      - {series: 'seaworthy_storage_disk_condition{job="seaworthy",instance="n1",condition="ok"}', values: "1x27 0 1x2"}
      - {series: 'seaworthy_storage_disk_condition{job="seaworthy",instance="n1",condition="busy"}', values: "0x27 1 0x2"}
      - {series: 'seaworthy_kv_memory_bytes{job="seaworthy",instance="n1"}', values: "7e8x30"}
      - {series: 'seaworthy_kv_memory_max_bytes{job="seaworthy",instance="n1"}', values: "1e9x30"}
      - {series: 'seaworthy_raft_commit_index{job="seaworthy",instance="n1"}', values: "0+5000x30"}
      - {series: 'seaworthy_raft_applied_index{job="seaworthy",instance="n1"}', values: "0+5000x30"}
      - {series: 'seaworthy_raft_applied_index{job="seaworthy",instance="n2"}', values: "0+4999x30"}
      - {series: 'seaworthy_raft_recovering{job="seaworthy",instance="n1"}', values: "0x30"}
      - {series: 'seaworthy_raft_incarnation{job="seaworthy",instance="n1"}', values: "3x30"}
      - {series: 'seaworthy_certificate_expiry_timestamp_seconds{job="seaworthy",instance="n1"}', values: "2e6x30"}
      - {series: 'seaworthy_certificate_expiry_timestamp_seconds{job="seaworthy",instance="n2"}', values: "0x30"}
      - {series: 'seaworthy_backup_last_success_timestamp_seconds{job="node",instance="n1"}', values: "0x30"}
    promql_expr_test:
      - expr: ALERTS
        eval_time: 29m
        exp_samples: []

  - name: each trouble has its alert, once it has lasted
    interval: 1m
    input_series:
      - {series: 'up{job="seaworthy",instance="n1"}', values: "1x30"}
      - {series: 'up{job="seaworthy",instance="n2"}', values: "1x9 0x20"}
      - {series: 'up{job="seaworthy",instance="n3"}', values: "1x14 0x15"}
      - {series: 'etcd_server_has_leader{job="seaworthy",instance="n1"}', values: "1x14 0x15"}
      - {series: 'seaworthy_node_answers{job="seaworthy",instance="n1"}', values: "1x19 0x10"}
      - {series: 'etcd_server_leader_changes_seen_total{job="seaworthy",instance="n1"}', values: "1x9 2 3 4 5 6x16"}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="seaworthy",instance="n1",le="0.512"}', values: "0+95x30"}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="seaworthy",instance="n1",le="1.024"}', values: "0+100x30"}
      - {series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="seaworthy",instance="n1",le="+Inf"}', values: "0+100x30"}
      - {series: 'seaworthy_raft_commit_duration_seconds_bucket{job="seaworthy",instance="n1",le="0.256"}', values: "0+95x30"}
      - {series: 'seaworthy_raft_commit_duration_seconds_bucket{job="seaworthy",instance="n1",le="0.512"}', values: "0+100x30"}
      - {series: 'seaworthy_raft_commit_duration_seconds_bucket{job="seaworthy",instance="n1",le="+Inf"}', values: "0+100x30"}
      - {series: 'seaworthy_storage_usable_bytes{job="seaworthy",instance="n1"}', values: "9e8x14 2e8x15"}
      - {series: 'seaworthy_storage_disk_condition{job="seaworthy",instance="n1",condition="stalled"}', values: "0x18 1 1 0x10"}
      - {series: 'seaworthy_storage_disk_condition{job="seaworthy",instance="n1",condition="busy"}', values: "0x20 1x10"}
      - {series: 'seaworthy_kv_memory_bytes{job="seaworthy",instance="n1"}', values: "9e8x14 11e8x15"}
      - {series: 'seaworthy_kv_memory_max_bytes{job="seaworthy",instance="n1"}', values: "1e9x30"}
      - {series: 'seaworthy_raft_commit_index{job="seaworthy",instance="n1"}', values: "0+5000x30"}
      - {series: 'seaworthy_raft_applied_index{job="seaworthy",instance="n1"}', values: "0+5000x30"}
      - {series: 'seaworthy_raft_applied_index{job="seaworthy",instance="n2"}', values: "0x30"}
      - {series: 'seaworthy_raft_recovering{job="seaworthy",instance="n1"}', values: "0x19 1x10"}
      - {series: 'seaworthy_raft_incarnation{job="seaworthy",instance="n2"}', values: "0x19 1x10"}
      - {series: 'seaworthy_certificate_expiry_timestamp_seconds{job="seaworthy",instance="n1"}', values: "2e6x9 1e6x20"}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 4m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="SeaworthySlowDisk"}', value: 1}
          - {labels: '{alertname="SeaworthySlowCommits"}', value: 1}
          - {labels: '{alertname="SeaworthyDiskFillsUp"}', value: 1}
          - {labels: '{alertname="SeaworthyStoreFillsUp"}', value: 1}
          - {labels: '{alertname="SeaworthyMemberFallsBehind"}', value: 1}
          - {labels: '{alertname="SeaworthyCertificateExpires"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 22m
        exp_samples:
          - {labels: '{alertname="SeaworthyNoLeader"}', value: 1}
          - {labels: '{alertname="SeaworthyMajorityDown"}', value: 1}
          - {labels: '{alertname="SeaworthyMemberDown"}', value: 2}
          - {labels: '{alertname="SeaworthyReplicaSilent"}', value: 1}
          - {labels: '{alertname="SeaworthyLeaderChanges"}', value: 1}
          - {labels: '{alertname="SeaworthySlowDisk"}', value: 1}
          - {labels: '{alertname="SeaworthySlowCommits"}', value: 1}
          - {labels: '{alertname="SeaworthyDiskFull"}', value: 1}
          - {labels: '{alertname="SeaworthyDiskTakesNoEntries"}', value: 1}
          - {labels: '{alertname="SeaworthyStoreFull"}', value: 1}
          - {labels: '{alertname="SeaworthyDiskFillsUp"}', value: 1}
          - {labels: '{alertname="SeaworthyStoreFillsUp"}', value: 1}
          - {labels: '{alertname="SeaworthyMemberFallsBehind"}', value: 1}
          - {labels: '{alertname="SeaworthyCertificateExpires"}', value: 1}
          - {labels: '{alertname="SeaworthyDiskLostData"}', value: 2}

  - name: hosts of many groups
    interval: 1m
    input_series:
      - {series: 'seaworthy_host_groups_leaderless{job="seaworthy",instance="a"}', values: 0 3 0 3 3 3}
      - {series: 'seaworthy_host_catalog_has_leader{job="seaworthy",instance="b"}', values: 1 1 1 0 0 0}
      - {series: 'seaworthy_host_groups_halted{job="seaworthy",instance="a"}', values: 0 0 0 1 1 1}
      - {series: 'seaworthy_host_groups_degraded{job="seaworthy",instance="b"}', values: 0 0 0 2 2 2}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 2m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="SeaworthyGroupsWithoutLeader"}', value: 2}
          - {labels: '{alertname="SeaworthyGroupsDegraded"}', value: 2}

  - name: a divergence alerts at once and only once, and a stall when it has lasted
    interval: 1m
    input_series:
      - {series: 'seaworthy_raft_divergence{job="seaworthy",instance="n1",replica="3",kind="state"}', values: "1x5"}
      - {series: 'seaworthy_raft_divergence{job="seaworthy",instance="n2",replica="3",kind="state"}', values: "1x5"}
      - {series: 'seaworthy_raft_divergence{job="seaworthy",instance="n1",replica="2",kind="results"}', values: "1x5"}
      - {series: 'seaworthy_raft_stalled{job="seaworthy",instance="n1"}', values: "1x5"}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 0m
        exp_samples:
          - {labels: '{alertname="SeaworthyStateDiverged"}', value: 1}
          - {labels: '{alertname="SeaworthyResultsDiverged"}', value: 1}
      - expr: count(ALERTS{alertstate="firing",alertname="SeaworthyReplicaStalled"})
        eval_time: 2m
        exp_samples:
          - {labels: '{}', value: 1}

  - name: limits of clients
    interval: 1m
    input_series:
      - {series: 'seaworthy_client_connections{job="seaworthy",instance="a"}', values: 9 9 9 10 10}
      - {series: 'seaworthy_client_connections_max{job="seaworthy",instance="a"}', values: 10x4}
      - {series: 'seaworthy_refused_watch_streams_total{job="seaworthy",instance="b"}', values: 0 0 0 1 1}
      - {series: 'seaworthy_refused_connections_total{job="seaworthy",instance="c",port="clients",reason="limit"}', values: 1 1 1 2 2}
      - {series: 'seaworthy_refused_connections_total{job="seaworthy",instance="d",port="clients",reason="tls"}', values: 1+1x4}
      - {series: 'seaworthy_aborted_watch_streams_total{job="seaworthy",instance="e"}', values: 0 0 0 1 1}
    promql_expr_test:
      - expr: ALERTS
        eval_time: 2m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="SeaworthyClientLimitReached"}', value: 4}

  - name: a member or a host that has no target
    interval: 1m
    input_series:
      - {series: 'seaworthy_transport_peer_connected{job="seaworthy",cluster="m",instance="a",peer="2"}', values: 0x20}
      - {series: 'seaworthy_transport_peer_connected{job="seaworthy",cluster="m",instance="c",peer="2"}', values: 1x20}
      - {series: 'seaworthy_transport_peer_connected{job="seaworthy",cluster="m",instance="a",peer="3"}', values: 1x4 0x15}
      - {series: 'seaworthy_transport_peer_connected{job="seaworthy",cluster="m",instance="b",peer="3"}', values: 1x4 0x15}
      - {series: 'seaworthy_host_cluster_size{job="seaworthy",cluster="h",instance="a"}', values: 3x20}
      - {series: 'seaworthy_host_reachable_peers{job="seaworthy",cluster="h",instance="a"}', values: 2x4 1x15}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 14m
        exp_samples: []
      - expr: count by (alertname, cluster, peer) (ALERTS{alertstate="firing"})
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="SeaworthyMemberUnreachable",cluster="m",peer="3"}', value: 1}
          - {labels: '{alertname="SeaworthyMemberUnreachable",cluster="h"}', value: 1}

  - name: damage that is found at the start, and later
    interval: 10m
    input_series:
      - {series: 'seaworthy_durable_damaged_total{job="seaworthy",instance="a"}', values: 1x12}
      - {series: 'seaworthy_durable_damaged_total{job="seaworthy",instance="b"}', values: 0x9 1x3}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="SeaworthyDatabaseDamaged",instance="a"}', value: 1}
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 110m
        exp_samples:
          - {labels: '{alertname="SeaworthyDatabaseDamaged",instance="b"}', value: 1}

  - name: damage that lasts, and a damaged snapshot
    interval: 10m
    input_series:
      - {series: 'seaworthy_durable_damaged_total{job="seaworthy",instance="a"}', values: 1x12}
      - {series: 'seaworthy_raft_damaged{job="seaworthy",instance="a"}', values: 1x12}
      - {series: 'seaworthy_raft_damaged{job="seaworthy",instance="b"}', values: 0x9 1x3}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 110m
        exp_samples:
          - {labels: '{alertname="SeaworthyDatabaseDamaged",instance="a"}', value: 1}
          - {labels: '{alertname="SeaworthyDatabaseDamaged",instance="b"}', value: 1}

  - name: the first failure of a timer and a later one
    interval: 1m
    input_series:
      - {series: 'seaworthy_service_call_failures_total{job="seaworthy",instance="a",method="expire",caller="timer",cause="exception"}', values: _x5 1x24 2x5}
    promql_expr_test:
      - expr: count by (alertname, method) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="SeaworthyTimerFailed",method="expire"}', value: 1}
      - expr: ALERTS
        eval_time: 25m
        exp_samples: []
      - expr: count by (alertname, method) (ALERTS{alertstate="firing"})
        eval_time: 32m
        exp_samples:
          - {labels: '{alertname="SeaworthyTimerFailed",method="expire"}', value: 1}

  - name: failed calls of clients are one alert for all instances, from the first failure on
    interval: 1m
    input_series:
      - {series: 'seaworthy_service_call_failures_total{job="seaworthy",instance="a",method="write",caller="client",cause="exception"}', values: _x5 1x24 2x5}
      - {series: 'seaworthy_service_call_failures_total{job="seaworthy",instance="b",method="write",caller="client",cause="exception"}', values: _x5 1x30}
    promql_expr_test:
      - expr: count by (alertname, method) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: count by (alertname, method) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="SeaworthyCallsFail",method="write"}', value: 1}
      - expr: count by (alertname, method) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: []
      - expr: count by (alertname, method) (ALERTS{alertstate="firing"})
        eval_time: 32m
        exp_samples:
          - {labels: '{alertname="SeaworthyCallsFail",method="write"}', value: 1}

  - name: parked timers and a suspended service, until an operator acts
    interval: 1m
    input_series:
      - {series: 'seaworthy_service_parked_timers{job="seaworthy",cluster="p",instance="a"}', values: 2x70 0x9}
      - {series: 'seaworthy_service_parked_timers{job="seaworthy",cluster="p",instance="b"}', values: 2x70 0x9}
      - {series: 'seaworthy_service_suspended{job="seaworthy",cluster="s",instance="c"}', values: 1x70 0x9}
      - {series: 'seaworthy_service_suspended{job="seaworthy",cluster="s",instance="d"}', values: 1x70 0x9}
      - {series: 'seaworthy_service_suspended{job="seaworthy",cluster="brief",instance="e"}', values: 1x50 0x29}
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 14m
        exp_samples: []
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 59m
        exp_samples:
          - {labels: '{alertname="SeaworthyTimersParked",cluster="p"}', value: 1}
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 61m
        exp_samples:
          - {labels: '{alertname="SeaworthyTimersParked",cluster="p"}', value: 1}
          - {labels: '{alertname="SeaworthyServiceSuspended",cluster="s"}', value: 1}
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 72m
        exp_samples: []

  - name: calls that stay postponed, and a state that is nearly full
    interval: 1m
    input_series:
      - {series: 'seaworthy_service_calls_total{job="seaworthy",instance="a",method="mail",outcome="postponed"}', values: 0+5x20}
      - {series: 'seaworthy_service_calls_total{job="seaworthy",instance="a",method="find",outcome="postponed"}', values: 0 5 10x18}
      - {series: 'seaworthy_service_state_bytes{job="seaworthy",instance="a"}', values: 81x20}
      - {series: 'seaworthy_service_state_budget_bytes{job="seaworthy",instance="a"}', values: 100x20}
      - {series: 'seaworthy_service_state_bytes{job="seaworthy",instance="b"}', values: 79x20}
      - {series: 'seaworthy_service_state_budget_bytes{job="seaworthy",instance="b"}', values: 100x20}
    promql_expr_test:
      - expr: count by (alertname, instance, method) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="SeaworthyCallsPostponed",method="mail"}', value: 1}
          - {labels: '{alertname="SeaworthyStateNearlyFull",instance="a"}', value: 1}

  - name: an outbox that is stuck or grows, but none that is empty, busy or catching up
    interval: 5m
    input_series:
      - {series: 'seaworthy_service_outbox_bytes{job="seaworthy",instance="a",outbox="stuck"}', values: 0x9 500x10 0x3}
      - {series: 'seaworthy_service_outbox_bytes{job="seaworthy",instance="a",outbox="growing"}', values: 0x9 1000+1000x14}
      - {series: 'seaworthy_service_outbox_bytes{job="seaworthy",instance="a",outbox="empty"}', values: 0x24}
      - {series: 'seaworthy_service_outbox_bytes{job="seaworthy",instance="a",outbox="busy"}', values: 300 100 200 300 100 200 300 100 200 300 100 200 300 100 200 300 100 200 300 100 200 300 100 200}
      - {series: 'seaworthy_service_outbox_bytes{job="seaworthy",instance="a",outbox="shrinking"}', values: 9000-100x24}
    promql_expr_test:
      - expr: count by (alertname, outbox) (ALERTS{alertstate="firing"})
        eval_time: 75m
        exp_samples: []
      - expr: count by (alertname, outbox) (ALERTS{alertstate="firing"})
        eval_time: 85m
        exp_samples:
          - {labels: '{alertname="SeaworthyOutboxNotDraining",outbox="stuck"}', value: 1}
          - {labels: '{alertname="SeaworthyOutboxNotDraining",outbox="growing"}', value: 1}
      - expr: count by (alertname, outbox) (ALERTS{alertstate="firing"})
        eval_time: 110m
        exp_samples:
          - {labels: '{alertname="SeaworthyOutboxNotDraining",outbox="growing"}', value: 1}

  - name: a backup that never succeeded or is too old, but no restart of a member or an exporter
    interval: 5m
    input_series:
      - {series: 'up{job="seaworthy",cluster="never",instance="never"}', values: 1x200 0 1x140}
      - {series: 'up{job="seaworthy",cluster="stopped",instance="stopped"}', values: 1x200 0 1x140}
      - {series: 'up{job="seaworthy",cluster="timer",instance="timer"}', values: 1x200 0 1x140}
      - {series: 'up{job="seaworthy",cluster="cronjob",instance="cronjob"}', values: 1x200 0 1x140}
      - {series: 'up{job="seaworthy",cluster="exporter-down",instance="exporter-down"}', values: 1x200 0 1x140}
      - {series: 'seaworthy_backup_last_success_timestamp_seconds{job="node",cluster="stopped"}', values: 0x342}
      - {series: 'seaworthy_backup_last_success_timestamp_seconds{job="node",cluster="timer",instance="retired"}', values: 0x342}
      - {series: 'seaworthy_backup_last_success_timestamp_seconds{job="node",cluster="timer",instance="a"}', values: 0x287 86400x54}
      - {series: 'seaworthy_backup_last_success_timestamp_seconds{job="node",cluster="exporter-down"}', values: 0x287 86400 stale}
      - {series: 'kube_cronjob_status_last_successful_time{job="kube-state-metrics",cluster="cronjob",cronjob="seaworthy-backup"}', values: 0x287 86400x54}
      - {series: 'kube_cronjob_status_last_successful_time{job="kube-state-metrics",cluster="never",cronjob="other"}', values: 0+300x342}
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 59m
        exp_samples: []
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 61m
        exp_samples:
          - {labels: '{alertname="SeaworthyBackupMissing",cluster="never"}', value: 1}
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 26h59m
        exp_samples:
          - {labels: '{alertname="SeaworthyBackupMissing",cluster="never"}', value: 1}
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 28h
        exp_samples:
          - {labels: '{alertname="SeaworthyBackupMissing",cluster="never"}', value: 1}
          - {labels: '{alertname="SeaworthyBackupMissing",cluster="stopped"}', value: 1}
