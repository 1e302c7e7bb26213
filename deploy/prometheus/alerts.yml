# Alerts for clusters of Seaworthy nodes that are scraped as job "seaworthy". Where there are several clusters, give the members of
# each a label `cluster`.
#
#   promtool check rules alerts.yml
#   promtool test rules alerts.test.yml
groups:
  - name: seaworthy
    rules:
      - alert: SeaworthyNoLeader
        expr: etcd_server_has_leader{job="seaworthy"} == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} knows of no leader"
          description: It serves no linearizable read and no write. Where all members say so, no majority of them reaches each other, or their disks hang. Their logs say why elections fail.

      - alert: SeaworthyMajorityDown
        expr: sum by (cluster) (up{job="seaworthy"}) <= 0.5 * count by (cluster) (up{job="seaworthy"})
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: Half of the members or more are down
          description: Nothing can be written before a majority is back. Start them with their own data directories; see docs/operators/disaster-recovery.md.

      - alert: SeaworthyMemberDown
        expr: up{job="seaworthy"} == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is down"
          description: The cluster can lose fewer of the others than it was made for. `seaworthy status` prints the remedy.

      # A pod that is pending has no address, so it has no series "up".
      - alert: SeaworthyMemberUnreachable
        expr: >-
          max by (cluster, peer) (seaworthy_transport_peer_connected{job="seaworthy"}) == 0
          or min by (cluster) (seaworthy_host_cluster_size{job="seaworthy"} - seaworthy_host_reachable_peers{job="seaworthy"}) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ with $labels.peer }}Node {{ . }}{{ else }}A host{{ end }} cannot be reached by the others"
          description: It is not running, or it is cut off. Run `seaworthy status`.

      - alert: SeaworthyReplicaSilent
        expr: seaworthy_node_answers{job="seaworthy"} == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} runs, but its replica does not answer"
          description: It has halted, or its thread is held up. Its log says which, and whether a restart can help.

      - alert: SeaworthyLeaderChanges
        expr: increase(etcd_server_leader_changes_seen_total{job="seaworthy"}[15m]) >= 4
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has seen four leaders or more in 15 minutes"
          description: Disks or the network are slower than the election timeout allows, or processes stand still.

      - alert: SeaworthySlowDisk
        expr: histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket{job="seaworthy"}[5m])) > 0.5
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: one write of a hundred takes its disk longer than half a second"

      - alert: SeaworthySlowCommits
        expr: histogram_quantile(0.99, rate(seaworthy_raft_commit_duration_seconds_bucket{job="seaworthy"}[5m])) > 0.25
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: one entry of a hundred takes longer than a quarter of a second to be committed"

      - alert: SeaworthyDiskFull
        expr: seaworthy_storage_usable_bytes{job="seaworthy"} < 268435456
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} refuses writes: less than 256 MiB can be written"

      - alert: SeaworthyDiskTakesNoEntries
        expr: max without (condition) (seaworthy_storage_disk_condition{job="seaworthy",condition=~"stalled|busy|full"}) == 1
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} takes no entries: its disk hangs, cannot keep up, or is full"

      - alert: SeaworthyDiskFillsUp
        expr: seaworthy_storage_usable_bytes{job="seaworthy"} < 1e9
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has less than 1 GB left; below 256 MiB it refuses writes"

      - alert: SeaworthyStoreFull
        expr: seaworthy_kv_memory_bytes{job="seaworthy"} > seaworthy_kv_memory_max_bytes{job="seaworthy"}
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} refuses writes: the store has taken its share of the heap"
          description: Compact, delete keys and compact again, or restart the members one by one with a larger heap.

      - alert: SeaworthyStoreFillsUp
        expr: seaworthy_kv_memory_bytes{job="seaworthy"} > 0.8 * seaworthy_kv_memory_max_bytes{job="seaworthy"}
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: the store has taken four fifths of its share of the heap"
          description: Compact, set auto-compaction-mode=adaptive, delete keys, or give the members a larger heap.

      - alert: SeaworthyMemberFallsBehind
        expr: >-
          max by (cluster) (seaworthy_raft_commit_index{job="seaworthy"})
          - on (cluster) group_right () seaworthy_raft_applied_index{job="seaworthy"} > 10000
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is {{ $value }} entries behind"

      - alert: SeaworthyDiskLostData
        expr: >-
          seaworthy_raft_recovering{job="seaworthy"} == 1
          or increase(seaworthy_raft_incarnation{job="seaworthy"}[1h]) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }}: its disk has lost what it had acknowledged"
          description: >-
            It does not vote until a leader has sent what is missing. `seaworthy status` names the groups that have no
            leader for that. Replace a disk that has lost data by itself.

      - alert: SeaworthyStateDiverged
        expr: max by (cluster, group, replica, entries, verdict) (seaworthy_raft_divergence{job="seaworthy",kind="state"})
        labels:
          severity: critical
        annotations:
          summary: "node {{ $labels.replica }} has another state in group {{ $labels.group }}: {{ $labels.verdict }}"
          description: The cause is in entries {{ $labels.entries }}. Correct the state machine, and replace the replica.

      - alert: SeaworthyResultsDiverged
        expr: max by (cluster, group, replica, entries, verdict) (seaworthy_raft_divergence{job="seaworthy",kind="results"})
        labels:
          severity: warning
        annotations:
          summary: "node {{ $labels.replica }} has other results in group {{ $labels.group }}: {{ $labels.verdict }}"
          description: The cause is in entries {{ $labels.entries }}. Correct the state machine, and replace the replica.

      - alert: SeaworthyReplicaStalled
        expr: seaworthy_raft_stalled{job="seaworthy"} > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not apply the entries that are committed"
          description: Unless it is receiving a snapshot, check its disk, its state machine, and its links in both directions.

      - alert: SeaworthyCertificateExpires
        expr: 0 < seaworthy_certificate_expiry_timestamp_seconds{job="seaworthy"} < time() + 14 * 86400
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: a certificate expires within two weeks; clients or members will then refuse it"

      - alert: SeaworthyClientLimitReached
        expr: >-
          seaworthy_client_connections{job="seaworthy"} >= seaworthy_client_connections_max{job="seaworthy"}
          or increase(seaworthy_aborted_watch_streams_total{job="seaworthy"}[5m]) > 0
          or increase(seaworthy_refused_watch_streams_total{job="seaworthy"}[5m]) > 0
          or sum without (port, reason) (increase(seaworthy_refused_connections_total{job="seaworthy",reason="limit"}[5m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} refuses connections, or refuses or resets watch streams"
          description: Its log names the limit. Raise that or the heap, or find the client that leaks them or does not read.

      # A process can find and repair the damage before its first scrape, which increase() does not see.
      - alert: SeaworthyDatabaseDamaged
        expr: >-
          seaworthy_raft_damaged{job="seaworthy"} > 0
          or increase(seaworthy_durable_damaged_total{job="seaworthy"}[1h]) > 0
          or (seaworthy_durable_damaged_total{job="seaworthy"} > 0
          unless seaworthy_durable_damaged_total{job="seaworthy"} offset 1h)
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: a database or snapshot is damaged"
          description: Check the disk. If `seaworthy status` keeps naming the replica, it has no intact copy to fetch, so run `seaworthy recover`.

      # A series begins at 1, with its first failure, which increase() does not see.
      - alert: SeaworthyTimerFailed
        expr: >-
          increase(seaworthy_service_call_failures_total{job="seaworthy",caller="timer"}[15m]) > 0
          or (seaworthy_service_call_failures_total{job="seaworthy",caller="timer"}
          unless seaworthy_service_call_failures_total{job="seaworthy",caller="timer"} offset 15m)
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: a timer that calls {{ $labels.method }} has failed, and is parked"
          description: Its log has the cause. Correct that, and run `seaworthy service retry ID`. The timer stays parked after this alert ends.

      - alert: SeaworthyTimersParked
        expr: max by (cluster) (seaworthy_service_parked_timers{job="seaworthy"}) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: Timers have failed, and do not run until they are retried
          description: List them with `seaworthy service timers`. Correct the cause, and run `seaworthy service retry ID`.

      # Unlike seaworthy_service_calls_total, this counter tells clients from timers, which have their own alerts.
      - alert: SeaworthyCallsFail
        expr: >-
          sum by (cluster, method, cause) (
          increase(seaworthy_service_call_failures_total{job="seaworthy",caller="client"}[15m]) > 0
          or (seaworthy_service_call_failures_total{job="seaworthy",caller="client"}
          unless seaworthy_service_call_failures_total{job="seaworthy",caller="client"} offset 15m))
        labels:
          severity: warning
        annotations:
          summary: "Calls of {{ $labels.method }} have failed: {{ $labels.cause }}"
          description: Run `seaworthy service calls --failed`, or read the log of the process that ran them.

      - alert: SeaworthyCallsPostponed
        expr: sum by (cluster, method) (rate(seaworthy_service_calls_total{job="seaworthy",outcome="postponed"}[5m])) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Calls of {{ $labels.method }} have been postponed for ten minutes"
          description: The log of the leader names what they wait for.

      - alert: SeaworthyStateNearlyFull
        expr: seaworthy_service_state_bytes{job="seaworthy"} > 0.8 * seaworthy_service_state_budget_bytes{job="seaworthy"}
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }}: the state of the services takes over 80 % of its memory budget"
          description: Delete data, or restart the processes with a larger heap. At the budget, calls that add data are refused.

      # A busy outbox may never be empty, so the test is whether its backlog ever falls below an earlier peak.
      - alert: SeaworthyOutboxNotDraining
        expr: >-
          max by (cluster, outbox) (
          min_over_time(seaworthy_service_outbox_bytes{job="seaworthy"}[15m])
          >= max_over_time(seaworthy_service_outbox_bytes{job="seaworthy"}[15m] offset 30m)) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "The backlog of the outbox {{ $labels.outbox }} does not shrink"
          description: Check its consumer and the destination. `seaworthy service describe` shows whether the service is suspended.

      - alert: SeaworthyServiceSuspended
        expr: max by (cluster) (seaworthy_service_suspended{job="seaworthy"}) > 0
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: The timers and outboxes of a service have been suspended for an hour
          description: Run `seaworthy service resume`, unless this is a copy whose original still runs.

      - alert: SeaworthyGroupsWithoutLeader
        expr: >-
          seaworthy_host_groups_leaderless{job="seaworthy"} > 0
          or seaworthy_host_catalog_has_leader{job="seaworthy"} == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has replicas that know no leader"
          description: Their groups lack a majority, or this host is cut off. Run `seaworthy status`.

      - alert: SeaworthyGroupsDegraded
        expr: >-
          seaworthy_host_groups_halted{job="seaworthy"} > 0
          or seaworthy_host_groups_degraded{job="seaworthy"} > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} reports replicas that have halted or are lost"
          description: The command `seaworthy group list` names the groups, and `seaworthy status` the remedy for each.

      # Only the scheduler knows that a backup was stored and verified. The first metric comes from seaworthy-backup.service
      # through node_exporter, the second from kube-state-metrics; they need the same label `cluster` as the members.
      # A cluster that has neither is reported too. If you take backups in another way, publish the first metric.
      - alert: SeaworthyBackupMissing
        expr: >-
          count by (cluster) (up{job="seaworthy"})
          unless on (cluster) (time() - max_over_time(seaworthy_backup_last_success_timestamp_seconds[26h]) < 26 * 3600)
          unless on (cluster)
          (time() - max_over_time(kube_cronjob_status_last_successful_time{cronjob="seaworthy-backup"}[26h]) < 26 * 3600)
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: No backup has succeeded in the last 26 hours
          description: Read the log of the unit or CronJob seaworthy-backup. If there is none, see docs/operators/deployment.md.
