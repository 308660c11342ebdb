# Prometheus rules for all VertiKV clusters that one Prometheus scrapes. See docs/operate/monitoring.md.
# Every target needs the label vertikv_cluster. Rules about a whole cluster group by it, so that a healthy cluster hides no other.
# Rules about a node or store are not aggregated: in a rolling restart some node is always away, but none for long.
groups:
  - name: vertikv-availability
    rules:
      - alert: VertikvNodeDown
        expr: up{vertikv_cluster!=""} == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer on its admin port."
          action: Start the node. Its last log lines and its exit code say why it ended (docs/operate/failures.md).
      - alert: VertikvNodeNotReady
        # VertikvStandbyCopySlow watches a standby that copies.
        expr: vertikv_ready == 0 unless ignoring (state) vertikv_standby_state{state="copying"} > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} runs, but is not ready for clients."
          action: Read /readyz on its admin port, which names what the node waits for. Do not restart another node meanwhile.
      - alert: VertikvNodeRestarting
        expr: changes(process_start_time_seconds{vertikv_cluster!=""}[30m]) > 3
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has restarted {{ $value }} times in 30 minutes."
          action: Read the log before the last restart. Exit code 137 means too little memory (docs/operate/limits.md).
      - alert: VertikvRegionWithoutLeader
        expr: vertikv_regions_leaderless > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} knows no leader of {{ $value }} regions, so their keys are unavailable there."
          action: >-
            Run `vertikv ctl members`, and bring back the nodes or the network that it shows as missing.
            If most nodes are lost for good, follow "A lost majority" in docs/operate/failures.md.
      - alert: VertikvRegionUnavailable
        # VertikvRegionWithoutLeader needs a replica that is alive, and this alert does not.
        expr: max by (vertikv_cluster, namespace) (vertikv_placement_regions_unavailable) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} regions of {{ $labels.vertikv_cluster }} have lost their majority, so their keys are unavailable."
          action: >-
            Run `vertikv ctl stores`, and bring back the nodes that it shows as disconnected or down.
            If they are lost for good, follow "A lost majority" in docs/operate/failures.md.
      - alert: VertikvRangeUnreported
        # A new placement leader hears only of regions that have a leader. A split leaves such a range for a moment.
        expr: max by (vertikv_cluster, namespace) (vertikv_placement_unreported_ranges) > 0
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "No leader reports {{ $value }} ranges of keys of {{ $labels.vertikv_cluster }}, so these keys are probably unavailable."
          action: >-
            Run `vertikv ctl stores`, and bring back the nodes that it shows as disconnected or down.
            If they are lost for good, follow "A lost majority" in docs/operate/failures.md.
      - alert: VertikvNoPlacementLeader
        expr: max by (vertikv_cluster, namespace) (vertikv_raft_leads{group="placement"}) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "No scraped node of {{ $labels.vertikv_cluster }} leads placement. Without that leader, writes and repairs stop."
          action: Run `vertikv ctl members`, and bring back a majority of the nodes. If it shows a leader, add that node to the scrape targets.
      - alert: VertikvCommandsFail
        # Nodes before 1.2.0 have only the second metric.
        expr: >-
          sum by (vertikv_cluster, namespace, code)
          (rate(vertikv_outage_errors_total[2m]) or rate(vertikv_error_replies_total{code=~"TRYAGAIN|UNKNOWN"}[2m])) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Clients of {{ $labels.vertikv_cluster }} keep getting -{{ $labels.code }}."
          action: Run `vertikv ctl members`, and look for missing nodes and for groups without a leader.
      - alert: VertikvQueriesWaitForBuild
        # Builds follow FT.CREATE, FT.ALTER, a restore and some upgrades, and end by themselves.
        expr: sum by (vertikv_cluster, namespace) (rate(vertikv_index_build_errors_total[5m])) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Queries of {{ $labels.vertikv_cluster }} have been failing for an hour because a search index is being built."
          action: Check that percent_indexed of FT.INFO rises. If it does not, find the node on the console's page Stores, and read its log.
      - alert: VertikvSearchIndexFailed
        expr: vertikv_search_failed > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot answer the queries of {{ $value }} search indexes."
          action: The console names the cause. If the heap has no room, give the node more memory, or drop indexes. Otherwise check its disk.
      - alert: VertikvTargetWithoutCluster
        expr: vertikv_ready{vertikv_cluster=""}
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has no label vertikv_cluster, so some alerts miss it and the dashboards do not show it."
          action: Add the label to its scrape target (docs/operate/monitoring.md).

  # See "Sick nodes, links and clocks" in docs/operate/failures.md.
  - name: vertikv-health
    rules:
      - alert: VertikvWritesDoNotCommit
        expr: vertikv_canary_wait_seconds > 10
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has not committed a test write for {{ $value | humanizeDuration }}."
          action: Open the console, which names the region. Check the disks and the network of its replicas and of the placement leader.
      - alert: VertikvDiskStalled
        # The node exits after a minute, so the expression remembers the stall.
        expr: >-
          max_over_time(vertikv_store_condition{condition="disk-stalled"}[5m]) == 1
          and ignoring (condition) max_over_time(vertikv_store_stalled_seconds[5m]) >= 20
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "A write or sync of the Raft log on {{ $labels.instance }} has not returned for 20 s or more."
          action: Check the disk and the kernel's log. Do not restart another node meanwhile.
      - alert: VertikvLoopStalled
        expr: vertikv_store_condition{condition="loop-stalled"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "An event loop of {{ $labels.instance }} runs no tasks."
          action: Read the log for the stack trace of the blocked thread, and restart the node.
      - alert: VertikvNoTimestamps
        expr: vertikv_store_condition{condition="no-timestamps"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} gets no timestamps, so it cannot commit writes."
          action: Find the placement leader with `vertikv ctl members`, and check that node and the network to it.
      - alert: VertikvStoreSlow
        expr: vertikv_store_condition{condition="slow"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is much slower than the other nodes, which take over its leaders."
          action: Check its disk, its CPU limit and other programs on its machine.
      - alert: VertikvClockOffset
        expr: >-
          vertikv_store_condition{condition="clock-offset"} == 1
          or increase(vertikv_store_conditions_total{condition="clock-offset"}[10m]) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} differs from the cluster's time, or did so in the last ten minutes."
          action: Repair the time synchronization of its machine. The console shows the difference.
      - alert: VertikvTimeUndecided
        expr: vertikv_store_condition{condition="time-undecided"} == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot tell which clock is right, so keys may expire early or late."
          action: Compare the clocks of all machines with a time server, and correct the wrong ones.
      - alert: VertikvLinkDown
        expr: vertikv_store_condition{condition="link-down"} == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot reach another node directly, so a third one relays its requests."
          action: The console names the other node. Check the routes and firewalls between the two.
      - alert: VertikvFarFromPlacement
        expr: vertikv_store_condition{condition="far-from-placement"} == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is far from the placement leader, and each of its writes waits for that round trip."
          action: Check the network, or keep the leaders in one zone with a placement rule (docs/operate/placement.md).
      - alert: VertikvTidbSetupMissing
        expr: vertikv_store_condition{condition="tidb-setup-missing"} == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} serves a TiDB that runs without its setup file, so some statements fail."
          action: Run deploy/tidb/setup.sql at each TiDB server.
      - alert: VertikvTikvSafePointOld
        expr: time() - max by (vertikv_cluster, namespace) (vertikv_tikv_safe_point_timestamp_seconds > 0) > 6 * 3600
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.vertikv_cluster }} keeps all versions of TiKV's transactional keys of the last {{ $value | humanizeDuration }}."
          action: If the cluster has TiDB's data, a TiDB must run with tidb_gc_enable. Also look for a long transaction or a barrier (docs/use/tikv.md).
      - alert: VertikvReplicasDiffer
        expr: vertikv_store_condition{condition="replicas-differ"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The replicas of a region that {{ $labels.instance }} leads have different contents."
          action: Run `vertikv ctl check`, and check the disk and memory of the store that it names. Keep your backups.
      - alert: VertikvDataRolledBack
        expr: vertikv_store_condition{condition="data-rolled-back"} == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has refused a store that was started from an older copy of its folder."
          action: That node has exited, and its log says how to replace its store. Do not restart another node until its replicas are rebuilt.

  - name: vertikv-replication
    rules:
      # Placement reports this, so it also fires for a node that is no scrape target any more.
      - alert: VertikvStoreSilent
        expr: max by (vertikv_cluster, namespace, store) (vertikv_placement_store_silence_seconds) > 30
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Store {{ $labels.store }} of {{ $labels.vertikv_cluster }} is away. With three replicas, the next failure stops writes."
          action: >-
            Start its node; `vertikv ctl stores` shows the address. If the node is gone for good, as after `kubectl scale`,
            run `vertikv ctl stores remove {{ $labels.store }} --yes`; add a node first if too few would remain.
      - alert: VertikvReplicasMissing
        expr: max by (vertikv_cluster, namespace, state) (vertikv_placement_regions_in_state{state=~"missing-peer|down-peer"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} regions of {{ $labels.vertikv_cluster }} have too few working replicas."
          action: >-
            List them with `vertikv ctl regions --state {{ $labels.state }}`. `vertikv ctl schedulers` shows why repairs wait;
            for no-target, add a node or free disk space.
      - alert: VertikvReplicasLowered
        expr: max by (vertikv_cluster, namespace) (vertikv_placement_replica_warning{kind="replicas-lowered"}) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The number of replicas of {{ $labels.vertikv_cluster }} was lowered, and copies will soon be deleted."
          action: >-
            If that is a mistake, undo it now. `vertikv ctl config` shows how, and how much time is left.
      - alert: VertikvSingleCopy
        expr: max by (vertikv_cluster, namespace) (vertikv_placement_replica_warning{kind="single-copy"}) == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Some data of {{ $labels.vertikv_cluster }} has only one working copy."
          action: >-
            List the regions with `vertikv ctl regions --state single-copy`. Start the nodes that are down, and follow the
            warnings of `vertikv ctl stores`.
      - alert: VertikvFewReplicas
        expr: max by (vertikv_cluster, namespace) (vertikv_placement_replica_warning{kind="few-replicas"}) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.vertikv_cluster }} asks for fewer replicas than its stores would allow."
          action: >-
            Run `vertikv ctl config set replicas 3`, or raise the rule that `vertikv ctl rules` shows with fewer replicas.
      - alert: VertikvSingleStore
        expr: max by (vertikv_cluster, namespace) (vertikv_placement_replica_warning{kind="single-store"}) == 1
        for: 15m
        labels: {severity: info}
        annotations:
          summary: "One store holds all data of {{ $labels.vertikv_cluster }}."
          action: >-
            Schedule `vertikv backup`, or run a cluster of three nodes.
      # In a rolling restart one replica after another lags, so these two rules wait until no node has started for ten minutes.
      - alert: VertikvReplicaPending
        expr: |
          max by (vertikv_cluster, namespace) (vertikv_placement_regions_in_state{state="pending-peer"}) > 0
          unless min by (vertikv_cluster, namespace) (process_uptime_seconds) < 600
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "In {{ $value }} regions of {{ $labels.vertikv_cluster }}, a replica does not answer its leader or is catching up."
          action: Find its store with `vertikv ctl regions --state pending-peer`, and check that node's disk and network.
      - alert: VertikvReplicaLags
        expr: |
          max by (vertikv_cluster, namespace, group) (vertikv_raft_lag_entries) > 10000
          unless on (vertikv_cluster, namespace) min by (vertikv_cluster, namespace) (process_uptime_seconds) < 600
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A replica of {{ $labels.vertikv_cluster }} ({{ $labels.group }}) is {{ $value }} entries behind."
          action: Find it with `vertikv ctl members`, and check that node's disk and network.
      - alert: VertikvCatchUpStuck
        # A new node gets one snapshot after the other, so only regions that catch up from the log count.
        expr: vertikv_catch_up_regions > vertikv_catch_up_snapshots and vertikv_catch_up_seconds < 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is behind in {{ $value }} regions, and does not gain on the other nodes."
          action: Check its disk and network, and whether its writers are slowed. Do not restart another node meanwhile.
      - alert: VertikvLogRetentionFull
        expr: vertikv_log_retained_bytes > vertikv_log_file_bytes / 2 and vertikv_log_file_bytes > 0.75 * vertikv_log_file_max_bytes
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The Raft log of {{ $labels.instance }} can keep little more for an absent node, which will then copy whole regions."
          action: Bring that node back soon. For longer absences, raise log.retention-size or enlarge the disk (docs/operate/failures.md).
      - alert: VertikvReplicaBroken
        expr: vertikv_replicas_broken > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Disk damage or a bug has broken {{ $value }} replicas on {{ $labels.instance }}."
          action: Read /readyz for the region and the cause, check the disk, and follow "A broken region" in docs/operate/failures.md.
      # The maximum comes first, because the term of a single node jumps when it gets its first replica.
      - alert: VertikvManyElections
        expr: |
          max by (vertikv_cluster, namespace, group) (vertikv_raft_term)
          - max by (vertikv_cluster, namespace, group) (vertikv_raft_term offset 10m) > 10
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.vertikv_cluster }} ({{ $labels.group }}) has more elections than in a rolling restart."
          action: Look for a slow disk, pauses of the process and network faults on the Raft dashboard.
      - alert: VertikvStoreDrained
        expr: max by (vertikv_cluster, namespace, store) (vertikv_placement_store_draining) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Store {{ $labels.store }} of {{ $labels.vertikv_cluster }} is still drained, so the others carry its load."
          action: When its maintenance is over, run `vertikv ctl stores undrain {{ $labels.store }}`.
      - alert: VertikvRepairPaused
        expr: max by (vertikv_cluster, namespace) (vertikv_placement_scheduler_paused{scheduler="replica-repair"}) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.vertikv_cluster }} does not replace lost replicas."
          action: Run `vertikv ctl schedulers resume replica-repair`.
      - alert: VertikvPlacementBlocked
        expr: max by (vertikv_cluster, namespace, cause) (vertikv_placement_blocked_cause{cause!="no-split-key"}) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Placement of {{ $labels.vertikv_cluster }} cannot do some of its work: {{ $labels.cause }}."
          action: Run `vertikv ctl stores`. Its warnings name the work, the stores and the remedy.
      - alert: VertikvOperatorsTimeOut
        expr: sum by (vertikv_cluster, namespace) (increase(vertikv_placement_operators_finished_total{status="timed-out"}[15m])) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "Repairs or moves in {{ $labels.vertikv_cluster }} keep timing out."
          action: Run `vertikv ctl operators`, and check the stores that they name. On a slow network, raise move-step-millis-max.

  - name: vertikv-disk
    rules:
      - alert: VertikvDiskFull
        expr: vertikv_disk_full == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.instance }} is full, and the node refuses commands that add data."
          action: Enlarge the disk or delete keys, and look for a large lease with RETENTION LIST. See "A full disk" in docs/operate/failures.md.
      - alert: VertikvDiskLow
        expr: (vertikv_disk_free_bytes - vertikv_disk_free_min_bytes) / vertikv_disk_capacity_bytes < 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} can use only {{ $value | humanizePercentage }} more of its disk."
          action: Enlarge the disk, add a node or delete keys.
      - alert: VertikvEngineErrors
        expr: vertikv_engine_background_errors_total > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Flushes or compactions have failed on {{ $labels.instance }}."
          action: Read the node's log and check its disk. A restart resets the count.
      # See "An overloaded engine" in docs/operate/failures.md. Debt comes first, then slowed writers, and a stall last.
      - alert: VertikvCompactionDebt
        expr: vertikv_engine_pending_compaction_bytes > 32 * 2^30
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The compactions of {{ $labels.instance }} are {{ $value | humanize1024 }}B behind. Writers are slowed from 64GiB on."
          action: If the debt keeps growing, use a faster disk or more processors, or add nodes.
      - alert: VertikvWritersSlowed
        expr: rate(vertikv_engine_slowed_seconds_total[5m]) > 0.1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} pauses its writers {{ $value | humanizePercentage }} of the time, so that flushes and compactions keep up."
          action: This is normal during a bulk load. Otherwise use a faster disk or more processors, add nodes, or raise engine.write-rate if you have set it.
      - alert: VertikvEngineStalls
        expr: vertikv_engine_write_stall > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} does not keep up even with slowed writers, and RocksDB stalls writes."
          action: Check the disk, and engine.write-rate if you have set it. Write less until compactions have caught up.
      - alert: VertikvReadsWait
        expr: avg_over_time(vertikv_cold_reads_waiting[5m]) > 10
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "On {{ $labels.instance }}, {{ $value | humanize }} keys on average wait to be read from the disk."
          action: Add memory, a faster disk or nodes. If the disk can serve more reads at once, raise engine.read-depth.
      - alert: VertikvIndexMisses
        # Compactions load the indexes of their new tables, so misses of indexes matter only beside many reads of data.
        expr: |
          rate(vertikv_engine_cache_index_misses_total[5m]) / rate(vertikv_engine_cache_misses_total[5m]) > 0.5
          and rate(vertikv_engine_cache_misses_total[5m]) - rate(vertikv_engine_cache_index_misses_total[5m]) > 500
        for: 30m
        labels: {severity: info}
        annotations:
          summary: "The cache of {{ $labels.instance }} is too small for its indexes and filters: they are {{ $value | humanizePercentage }} of its misses."
          action: If reads are too slow, add memory or nodes, or raise memory.block-cache.
      - alert: VertikvBlobGarbage
        # A collection starts at a quarter, and its copies raise the share to two fifths at most.
        expr: vertikv_engine_blob_garbage_bytes > 2^30 > vertikv_engine_blob_file_bytes / 2
        for: 6h
        labels: {severity: warning}
        annotations:
          summary: "The blob files of {{ $labels.instance }} keep {{ $value | humanize1024 }}B of overwritten and deleted values."
          action: The node frees this space by copying the other values. Make sure that a fifth of the disk is free, and that the disk keeps up.
      - alert: VertikvFewOpenFiles
        expr: vertikv_engine_files > vertikv_engine_open_files_max
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot keep its {{ $value }} tables and blob files open, so reads must open files again."
          action: Raise the process's limit on open files (LimitNOFILE, ulimit -n), and restart the node.
      - alert: VertikvWritesWait
        expr: rate(vertikv_region_stalls_total[2m]) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} does not keep up, and clients are waiting."
          action: The storage dashboard shows whether the log's syncs are slow or writers are slowed. Write less, use a faster disk or add nodes.
      - alert: VertikvApplyLags
        expr: min_over_time(vertikv_region_apply_lag_entries[5m]) > 1000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} is starting to fall behind."
          action: Check the storage dashboard. Plan a faster disk or more nodes.
      - alert: VertikvLogSyncsSlow
        expr: histogram_quantile(0.99, rate(vertikv_log_sync_seconds_bucket[5m])) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "One in a hundred log syncs on {{ $labels.instance }} takes {{ $value | humanizeDuration }} or more."
          action: Check the disk, and other programs that use it. If this is normal for the disk, raise the threshold.

  - name: vertikv-process
    rules:
      - alert: VertikvEventLoopsLate
        expr: max without (quantile) (vertikv_loop_lag_seconds{quantile="0.5"} > 0.01 or vertikv_loop_lag_seconds{quantile="0.99"} > 0.5)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "An event loop of {{ $labels.instance }} is blocked, or the machine has too little CPU."
          action: Check SLOWLOG, and the log for stack traces of blocked threads. Otherwise give the node more CPU.
      - alert: VertikvScriptSlow
        expr: vertikv_scripts_slow > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A script on {{ $labels.instance }} blocks a region."
          action: Send SCRIPT KILL or FUNCTION KILL to any node.
      - alert: VertikvConnectionsRejected
        expr: rate(vertikv_connections_rejected_total[5m]) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has reached limits.connections and refuses clients."
          action: Look for leaked connections with CLIENT LIST, or raise the limit (CONFIG SET maxclients).
      - alert: VertikvCertificateExpires
        expr: vertikv_certificate_expiry_timestamp_seconds - time() < 14 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A certificate in tls.{{ $labels.file }} of {{ $labels.instance }} has {{ $value | humanizeDuration }} left."
          action: Replace the file; no restart is needed (docs/operate/security.md). If you have done so, the log says why the node does not use it.

  - name: vertikv-backups
    rules:
      # With `vertikv backup archive`, use a threshold of 300.
      - alert: VertikvBackupOld
        expr: |
          time() - max by (vertikv_cluster, namespace) (vertikv_backup_last_timestamp_seconds > 0) > 26 * 3600
          unless max by (vertikv_cluster, namespace) (vertikv_backup_scheduled) == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The last backup of {{ $labels.vertikv_cluster }} is {{ $value | humanizeDuration }} old."
          action: Read the output of the backup job, and run `vertikv backup create`.
      - alert: VertikvNoBackup
        expr: |
          max by (vertikv_cluster, namespace) (vertikv_backup_last_timestamp_seconds) == 0
          and max by (vertikv_cluster, namespace) (process_uptime_seconds) > 26 * 3600
          unless max by (vertikv_cluster, namespace) (vertikv_backup_scheduled) == 1
        for: 10m
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.vertikv_cluster }} has run for over a day and was never backed up."
          action: Run `vertikv backup schedule` (docs/operate/schedule.md).
      # A node that is cut off misses the news of a backup, so the lowest age counts.
      - alert: VertikvScheduledBackupLate
        expr: min by (vertikv_cluster, namespace) (vertikv_backup_schedule_age_seconds / (vertikv_backup_schedule_age_max_seconds > 0)) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The last good backup of {{ $labels.vertikv_cluster }} is older than its schedule allows."
          action: Run `vertikv ctl jobs`, which shows a job that fails, is slow or is paused.
      - alert: VertikvScheduledJobsFail
        expr: max by (vertikv_cluster, namespace) (vertikv_backup_schedule_failures) >= 3
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A scheduled job of {{ $labels.vertikv_cluster }} has failed {{ $value }} times in a row."
          action: Remove the cause that `vertikv ctl jobs` names. The cluster keeps trying.
      - alert: VertikvBackupDamaged
        expr: max by (vertikv_cluster, namespace) (vertikv_backup_schedule_damaged) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.vertikv_cluster }} has found a damaged backup."
          action: Run `vertikv backup verify`, and check the storage. Older backups stay in its place.
      - alert: VertikvScheduleNotCopied
        expr: max by (vertikv_cluster, namespace) (vertikv_backup_schedule_copy_failed) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.vertikv_cluster }} does not have the backup schedule of its primary, so a switchover ends the backups."
          action: Run `vertikv ctl jobs` for the cause. A standby's login needs +@all ~*.
      - alert: VertikvLeaseLarge
        expr: vertikv_lease_bytes > vertikv_lease_max_bytes / 2
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A retention lease on {{ $labels.instance }} has reached half of disk.lease-max."
          action: Find it with RETENTION LIST. Its backup job or consumer of changes is behind or has stopped.
      - alert: VertikvLeaseDropped
        expr: increase(vertikv_leases_dropped_total[1h]) > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has dropped a lease that reached disk.lease-max."
          action: The node's log names the lease. Take a backup, or let its consumer start over.

  - name: vertikv-migration
    rules:
      - alert: VertikvFollowInterrupted
        expr: vertikv_follow_masters{state=~"connecting|failed"} > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Replication from Redis to {{ $labels.instance }} is in the state {{ $labels.state }}."
          action: Run `vertikv ctl follow` against that node, which shows why.
      - alert: VertikvFollowNotResumed
        expr: |
          max by (vertikv_cluster, namespace) (
            max_over_time(vertikv_follow_masters[1h]) > 0 and ignoring (state) process_uptime_seconds < 3600)
          unless max by (vertikv_cluster, namespace) (vertikv_follow_masters) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The node of {{ $labels.vertikv_cluster }} that replicated from Redis has restarted, and none replicates now."
          action: Unless the clients have switched already, send REPLICAOF again within the hour.
      - alert: VertikvFollowLags
        expr: vertikv_follow_lag_bytes > 1e8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not keep up with Redis."
          action: Write less to Redis, and do not switch clients until `vertikv ctl follow` shows a small lag.
      - alert: VertikvFollowLosses
        expr: vertikv_follow_losses > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has skipped {{ $value }} keys or writes from Redis."
          action: List them with `vertikv ctl follow` before you switch clients.

  - name: vertikv-standby
    rules:
      - alert: VertikvStandbyInterrupted
        expr: max by (vertikv_cluster, namespace) (vertikv_standby_state{state="interrupted"}) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The standby {{ $labels.vertikv_cluster }} does not follow its primary."
          action: Run `vertikv ctl standby status` against it, which shows why. The primary keeps the changes for three days at most.
      - alert: VertikvStandbyLags
        expr: max by (vertikv_cluster, namespace) (vertikv_standby_lag_seconds) > 60
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The standby {{ $labels.vertikv_cluster }} is {{ $value | humanizeDuration }} behind its primary."
          action: A disaster would lose those writes. Check `vertikv ctl standby status`, the link, the standby's load and both clusters' clocks.
      - alert: VertikvStandbyCopySlow
        expr: max by (vertikv_cluster, namespace) (vertikv_standby_state{state="copying"}) > 0
        for: 6h
        labels: {severity: warning}
        annotations:
          summary: "The standby {{ $labels.vertikv_cluster }} has no complete copy yet, and cannot take over."
          action: Run `vertikv ctl standby status` against it, which shows the progress or the problem.
      - alert: VertikvStandbySwitchoverStuck
        expr: max by (vertikv_cluster, namespace) (vertikv_standby_state{state="yielded"}) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.vertikv_cluster }} has stopped its writes for a switchover, and has not learned the outcome."
          action: Run `vertikv ctl standby status` against both clusters, and repair the link. Only if the other one is lost, run `vertikv ctl standby promote` here.
