# For `promtool test rules`, which `vertikv trial monitoring` runs beside a copy of the rules.
# In each test one Prometheus watches two clusters. The alert must fire for "sick", and no alert may ever have fired for "well".
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'up{vertikv_cluster="sick"}', values: 0+0x9}
      - {series: 'up{vertikv_cluster="well"}', values: 1 1 0 0 0 0 1 1}
    promql_expr_test:
      - expr: &fired max by (alertname, vertikv_cluster) (max_over_time(ALERTS{alertstate="firing"}[2d]))
        eval_time: 6m
        exp_samples: [{labels: '{alertname="VertikvNodeDown",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_ready{vertikv_cluster="sick"}', values: 0+0x20}
      - {series: 'vertikv_ready{vertikv_cluster="well"}', values: 0+0x10 1+0x10}
    promql_expr_test:
      - expr: *fired
        eval_time: 16m
        exp_samples: [{labels: '{alertname="VertikvNodeNotReady",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'process_start_time_seconds{vertikv_cluster="sick"}', values: 0+60x9}
      - {series: 'process_start_time_seconds{vertikv_cluster="well"}', values: 0 60 120+0x9}
    promql_expr_test:
      - expr: *fired
        eval_time: 6m
        exp_samples: [{labels: '{alertname="VertikvNodeRestarting",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_regions_leaderless{vertikv_cluster="sick"}', values: 4+0x5}
      - {series: 'vertikv_regions_leaderless{vertikv_cluster="well"}', values: 0 0 4 4 0}
    promql_expr_test:
      - expr: *fired
        eval_time: 3m
        exp_samples: [{labels: '{alertname="VertikvRegionWithoutLeader",vertikv_cluster="sick"}', value: 1}]

  # All replicas are dead, so no node knows of a leaderless region.
  - interval: 1m
    input_series:
      - {series: 'vertikv_regions_leaderless{vertikv_cluster="sick"}', values: 0+0x5}
      - {series: 'vertikv_placement_regions_unavailable{vertikv_cluster="sick"}', values: 4+0x5}
      - {series: 'vertikv_placement_regions_unavailable{vertikv_cluster="well"}', values: 0 4 4 0 0}
    promql_expr_test:
      - expr: *fired
        eval_time: 4m
        exp_samples: [{labels: '{alertname="VertikvRegionUnavailable",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_placement_unreported_ranges{vertikv_cluster="sick"}', values: 1+0x12}
      - {series: 'vertikv_placement_unreported_ranges{vertikv_cluster="well"}', values: 3+0x8 0 1 0 0}
    promql_expr_test:
      - expr: *fired
        eval_time: 12m
        exp_samples: [{labels: '{alertname="VertikvRangeUnreported",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_raft_leads{vertikv_cluster="sick",group="placement"}', values: 0+0x5}
      - {series: 'vertikv_raft_leads{vertikv_cluster="sick",group="placement",instance="b"}', values: 0+0x5}
      - {series: 'vertikv_raft_leads{vertikv_cluster="well",group="placement"}', values: 1+0x5}
      - {series: 'vertikv_raft_leads{vertikv_cluster="well",group="placement",instance="b"}', values: 0+0x5}
    promql_expr_test:
      - expr: *fired
        eval_time: 3m
        exp_samples: [{labels: '{alertname="VertikvNoPlacementLeader",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_error_replies_total{vertikv_cluster="sick",code="TRYAGAIN"}', values: 0+5x10}
      - {series: 'vertikv_error_replies_total{vertikv_cluster="well",code="TRYAGAIN"}', values: 0 0 0 5+0x10}
      - {series: 'vertikv_error_replies_total{vertikv_cluster="well",code="WRONGTYPE"}', values: 0+5x10}
    promql_expr_test:
      - expr: *fired
        eval_time: 9m
        exp_samples: [{labels: '{alertname="VertikvCommandsFail",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_outage_errors_total{vertikv_cluster="sick",code="TRYAGAIN"}', values: 0+5x10}
      - {series: 'vertikv_outage_errors_total{vertikv_cluster="well",code="TRYAGAIN"}', values: 0+0x10}
      - {series: 'vertikv_error_replies_total{vertikv_cluster="well",code="TRYAGAIN"}', values: 0+5x10}
    promql_expr_test:
      - expr: *fired
        eval_time: 9m
        exp_samples: [{labels: '{alertname="VertikvCommandsFail",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_index_build_errors_total{vertikv_cluster="sick"}', values: 0+5x70}
      - {series: 'vertikv_index_build_errors_total{vertikv_cluster="well"}', values: 0+5x40 200+0x29}
    promql_expr_test:
      - expr: *fired
        eval_time: 65m
        exp_samples: [{labels: '{alertname="VertikvQueriesWaitForBuild",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_search_failed{vertikv_cluster="sick"}', values: 2+0x12}
      - {series: 'vertikv_search_failed{vertikv_cluster="well"}', values: 1 1 0+0x10}
    promql_expr_test:
      - expr: *fired
        eval_time: 11m
        exp_samples: [{labels: '{alertname="VertikvSearchIndexFailed",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_ready{instance="a"}', values: 1+0x20}
      - {series: 'vertikv_ready{vertikv_cluster="well"}', values: 1+0x20}
    promql_expr_test:
      - expr: *fired
        eval_time: 16m
        exp_samples: [{labels: '{alertname="VertikvTargetWithoutCluster"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_placement_store_silence_seconds{vertikv_cluster="sick",store="3"}', values: 0+60x10}
      - {series: 'vertikv_placement_store_silence_seconds{vertikv_cluster="well",store="3"}', values: 0+60x5 1+0x5}
    promql_expr_test:
      - expr: *fired
        eval_time: 8m
        exp_samples: [{labels: '{alertname="VertikvStoreSilent",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_placement_regions_in_state{vertikv_cluster="sick",state="missing-peer"}', values: 2+0x20}
      - {series: 'vertikv_placement_regions_in_state{vertikv_cluster="well",state="missing-peer"}', values: 0+0x20}
      - {series: 'vertikv_placement_regions_in_state{vertikv_cluster="well",state="empty"}', values: 9+0x20}
    promql_expr_test:
      - expr: *fired
        eval_time: 16m
        exp_samples: [{labels: '{alertname="VertikvReplicasMissing",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_placement_replica_warning{vertikv_cluster="sick",kind="replicas-lowered"}', values: 1+0x6}
      - {series: 'vertikv_placement_replica_warning{vertikv_cluster="well",kind="replicas-lowered"}', values: 1 0+0x5}
    promql_expr_test:
      - expr: *fired
        eval_time: 2m
        exp_samples: [{labels: '{alertname="VertikvReplicasLowered",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_placement_replica_warning{vertikv_cluster="sick",kind="single-copy"}', values: 1+0x10}
      - {series: 'vertikv_placement_replica_warning{vertikv_cluster="well",kind="single-copy"}', values: 1 0+0x9}
    promql_expr_test:
      - expr: *fired
        eval_time: 6m
        exp_samples: [{labels: '{alertname="VertikvSingleCopy",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_placement_replica_warning{vertikv_cluster="sick",kind="few-replicas"}', values: 1+0x20}
      - {series: 'vertikv_placement_replica_warning{vertikv_cluster="well",kind="few-replicas"}', values: 1 0+0x19}
    promql_expr_test:
      - expr: *fired
        eval_time: 16m
        exp_samples: [{labels: '{alertname="VertikvFewReplicas",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_placement_blocked_cause{vertikv_cluster="sick",cause="low-space"}', values: 1+0x20}
      - {series: 'vertikv_placement_blocked_cause{vertikv_cluster="well",cause="low-space"}', values: 1 0+0x19}
      - {series: 'vertikv_placement_blocked_cause{vertikv_cluster="well",cause="no-split-key"}', values: 1+0x20}
    promql_expr_test:
      - expr: *fired
        eval_time: 16m
        exp_samples: [{labels: '{alertname="VertikvPlacementBlocked",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_placement_replica_warning{vertikv_cluster="sick",kind="single-store"}', values: 1+0x20}
      - {series: 'vertikv_placement_replica_warning{vertikv_cluster="well",kind="single-store"}', values: 1 0+0x19}
    promql_expr_test:
      - expr: *fired
        eval_time: 16m
        exp_samples: [{labels: '{alertname="VertikvSingleStore",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_placement_regions_in_state{vertikv_cluster="sick",state="pending-peer"}', values: 2+0x20}
      - {series: 'process_uptime_seconds{vertikv_cluster="sick"}', values: 9000+60x20}
      - {series: 'vertikv_placement_regions_in_state{vertikv_cluster="well",state="pending-peer"}', values: 2+0x20}
      - {series: 'process_uptime_seconds{vertikv_cluster="well"}', values: 0+60x20}
    promql_expr_test:
      - expr: *fired
        eval_time: 16m
        exp_samples: [{labels: '{alertname="VertikvReplicaPending",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_raft_lag_entries{vertikv_cluster="sick",group="data"}', values: 20000+0x20}
      - {series: 'process_uptime_seconds{vertikv_cluster="sick"}', values: 9000+60x20}
      - {series: 'vertikv_raft_lag_entries{vertikv_cluster="well",group="data"}', values: 20000+0x20}
      - {series: 'process_uptime_seconds{vertikv_cluster="well"}', values: 0+60x20}
    promql_expr_test:
      - expr: *fired
        eval_time: 11m
        exp_samples: [{labels: '{alertname="VertikvReplicaLags",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_replicas_broken{vertikv_cluster="sick"}', values: 1+0x5}
      - {series: 'vertikv_replicas_broken{vertikv_cluster="well"}', values: 0+0x5}
    promql_expr_test:
      - expr: *fired
        eval_time: 2m
        exp_samples: [{labels: '{alertname="VertikvReplicaBroken",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_raft_term{vertikv_cluster="sick",group="data"}', values: 1+2x30}
      - {series: 'vertikv_raft_term{vertikv_cluster="well",group="data"}', values: 900+0x30}
      - {series: 'vertikv_raft_term{vertikv_cluster="well",group="data",instance="new"}', values: 0+0x14 900+0x15}
    promql_expr_test:
      - expr: *fired
        eval_time: 26m
        exp_samples: [{labels: '{alertname="VertikvManyElections",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_placement_store_draining{vertikv_cluster="sick",store="3"}', values: 1+0x70}
      - {series: 'vertikv_placement_store_draining{vertikv_cluster="well",store="3"}', values: 1+0x30 0+0x40}
    promql_expr_test:
      - expr: *fired
        eval_time: 61m
        exp_samples: [{labels: '{alertname="VertikvStoreDrained",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_placement_scheduler_paused{vertikv_cluster="sick",scheduler="replica-repair"}', values: 1+0x70}
      - {series: 'vertikv_placement_scheduler_paused{vertikv_cluster="well",scheduler="replica-repair"}', values: 0+0x70}
      - {series: 'vertikv_placement_scheduler_paused{vertikv_cluster="well",scheduler="merge"}', values: 1+0x70}
    promql_expr_test:
      - expr: *fired
        eval_time: 61m
        exp_samples: [{labels: '{alertname="VertikvRepairPaused",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_placement_operators_finished_total{vertikv_cluster="sick",status="timed-out"}', values: 0+1x70}
      - {series: 'vertikv_placement_operators_finished_total{vertikv_cluster="well",status="timed-out"}', values: 0 64+0x70}
    promql_expr_test:
      - expr: *fired
        eval_time: 63m
        exp_samples: [{labels: '{alertname="VertikvOperatorsTimeOut",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_disk_full{vertikv_cluster="sick"}', values: 1+0x5}
      - {series: 'vertikv_disk_full{vertikv_cluster="well"}', values: 0+0x5}
    promql_expr_test:
      - expr: *fired
        eval_time: 2m
        exp_samples: [{labels: '{alertname="VertikvDiskFull",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_disk_free_bytes{vertikv_cluster="sick"}', values: 120+0x15}
      - {series: 'vertikv_disk_free_min_bytes{vertikv_cluster="sick"}', values: 30+0x15}
      - {series: 'vertikv_disk_capacity_bytes{vertikv_cluster="sick"}', values: 1000+0x15}
      - {series: 'vertikv_disk_free_bytes{vertikv_cluster="well"}', values: 140+0x15}
      - {series: 'vertikv_disk_free_min_bytes{vertikv_cluster="well"}', values: 30+0x15}
      - {series: 'vertikv_disk_capacity_bytes{vertikv_cluster="well"}', values: 1000+0x15}
    promql_expr_test:
      - expr: *fired
        eval_time: 11m
        exp_samples: [{labels: '{alertname="VertikvDiskLow",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_engine_background_errors_total{vertikv_cluster="sick"}', values: 1+0x5}
      - {series: 'vertikv_engine_background_errors_total{vertikv_cluster="well"}', values: 0+0x5}
    promql_expr_test:
      - expr: *fired
        eval_time: 2m
        exp_samples: [{labels: '{alertname="VertikvEngineErrors",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_engine_pending_compaction_bytes{vertikv_cluster="sick"}', values: 4e10+0x65}
      - {series: 'vertikv_engine_pending_compaction_bytes{vertikv_cluster="well"}', values: 9e10+0x40 3e10+0x25}
    promql_expr_test:
      - expr: *fired
        eval_time: 61m
        exp_samples: [{labels: '{alertname="VertikvCompactionDebt",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_engine_slowed_seconds_total{vertikv_cluster="sick"}', values: 0+12x25}
      - {series: 'vertikv_engine_slowed_seconds_total{vertikv_cluster="well"}', values: 0+60x5 303+3x20}
    promql_expr_test:
      - expr: *fired
        eval_time: 20m
        exp_samples: [{labels: '{alertname="VertikvWritersSlowed",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_engine_cache_misses_total{vertikv_cluster="sick"}', values: 0+120000x40}
      - {series: 'vertikv_engine_cache_index_misses_total{vertikv_cluster="sick"}', values: 0+70000x40}
      - {series: 'vertikv_engine_cache_misses_total{vertikv_cluster="well",instance="reads"}', values: 0+120000x40}
      - {series: 'vertikv_engine_cache_index_misses_total{vertikv_cluster="well",instance="reads"}', values: 0+50000x40}
      - {series: 'vertikv_engine_cache_misses_total{vertikv_cluster="well",instance="compacts"}', values: 0+120000x40}
      - {series: 'vertikv_engine_cache_index_misses_total{vertikv_cluster="well",instance="compacts"}', values: 0+110000x40}
    promql_expr_test:
      - expr: *fired
        eval_time: 36m
        exp_samples: [{labels: '{alertname="VertikvIndexMisses",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_engine_blob_garbage_bytes{vertikv_cluster="sick"}', values: 6e9+0x370}
      - {series: 'vertikv_engine_blob_file_bytes{vertikv_cluster="sick"}', values: 1e10+0x370}
      - {series: 'vertikv_engine_blob_garbage_bytes{vertikv_cluster="well",instance="collects"}', values: 4e9+0x370}
      - {series: 'vertikv_engine_blob_file_bytes{vertikv_cluster="well",instance="collects"}', values: 1e10+0x370}
      - {series: 'vertikv_engine_blob_garbage_bytes{vertikv_cluster="well",instance="small"}', values: 9e6+0x370}
      - {series: 'vertikv_engine_blob_file_bytes{vertikv_cluster="well",instance="small"}', values: 1e7+0x370}
    promql_expr_test:
      - expr: *fired
        eval_time: 361m
        exp_samples: [{labels: '{alertname="VertikvBlobGarbage",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_engine_files{vertikv_cluster="sick"}', values: 2000+0x65}
      - {series: 'vertikv_engine_open_files_max{vertikv_cluster="sick"}', values: 1024+0x65}
      - {series: 'vertikv_engine_files{vertikv_cluster="well"}', values: 1000+0x65}
      - {series: 'vertikv_engine_open_files_max{vertikv_cluster="well"}', values: 1024+0x65}
    promql_expr_test:
      - expr: *fired
        eval_time: 61m
        exp_samples: [{labels: '{alertname="VertikvFewOpenFiles",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_cold_reads_waiting{vertikv_cluster="sick"}', values: 40+0x20}
      - {series: 'vertikv_cold_reads_waiting{vertikv_cluster="well"}', values: 0 900 0 5+0x17}
    promql_expr_test:
      - expr: *fired
        eval_time: 16m
        exp_samples: [{labels: '{alertname="VertikvReadsWait",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_catch_up_regions{vertikv_cluster="sick"}', values: 9+0x20}
      - {series: 'vertikv_catch_up_snapshots{vertikv_cluster="sick"}', values: 1+0x20}
      - {series: 'vertikv_catch_up_seconds{vertikv_cluster="sick"}', values: -1+0x20}
      - {series: 'vertikv_catch_up_regions{vertikv_cluster="well",instance="gains"}', values: 9+0x20}
      - {series: 'vertikv_catch_up_snapshots{vertikv_cluster="well",instance="gains"}', values: 1+0x20}
      - {series: 'vertikv_catch_up_seconds{vertikv_cluster="well",instance="gains"}', values: 600+0x20}
      - {series: 'vertikv_catch_up_regions{vertikv_cluster="well",instance="new"}', values: 2+0x20}
      - {series: 'vertikv_catch_up_snapshots{vertikv_cluster="well",instance="new"}', values: 2+0x20}
      - {series: 'vertikv_catch_up_seconds{vertikv_cluster="well",instance="new"}', values: -1+0x20}
    promql_expr_test:
      - expr: *fired
        eval_time: 16m
        exp_samples: [{labels: '{alertname="VertikvCatchUpStuck",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_log_retained_bytes{vertikv_cluster="sick"}', values: 70+0x15}
      - {series: 'vertikv_log_file_bytes{vertikv_cluster="sick"}', values: 80+0x15}
      - {series: 'vertikv_log_file_max_bytes{vertikv_cluster="sick"}', values: 100+0x15}
      - {series: 'vertikv_log_retained_bytes{vertikv_cluster="well",instance="roomy"}', values: 60+0x15}
      - {series: 'vertikv_log_file_bytes{vertikv_cluster="well",instance="roomy"}', values: 70+0x15}
      - {series: 'vertikv_log_file_max_bytes{vertikv_cluster="well",instance="roomy"}', values: 100+0x15}
      - {series: 'vertikv_log_retained_bytes{vertikv_cluster="well",instance="small"}', values: 0+0x15}
      - {series: 'vertikv_log_file_bytes{vertikv_cluster="well",instance="small"}', values: 90+0x15}
      - {series: 'vertikv_log_file_max_bytes{vertikv_cluster="well",instance="small"}', values: 100+0x15}
    promql_expr_test:
      - expr: *fired
        eval_time: 11m
        exp_samples: [{labels: '{alertname="VertikvLogRetentionFull",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_engine_write_stall{vertikv_cluster="sick"}', values: 1+0x9}
      - {series: 'vertikv_engine_write_stall{vertikv_cluster="well"}', values: 0 1 1 0 1 1 1}
    promql_expr_test:
      - expr: *fired
        eval_time: 6m
        exp_samples: [{labels: '{alertname="VertikvEngineStalls",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_region_stalls_total{vertikv_cluster="sick"}', values: 0+5x10}
      - {series: 'vertikv_region_stalls_total{vertikv_cluster="well"}', values: 0 0 0 5+0x10}
    promql_expr_test:
      - expr: *fired
        eval_time: 9m
        exp_samples: [{labels: '{alertname="VertikvWritesWait",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_region_apply_lag_entries{vertikv_cluster="sick"}', values: 2000+0x9}
      - {series: 'vertikv_region_apply_lag_entries{vertikv_cluster="well"}', values: 2000 2000 2000 9 2000+0x5}
    promql_expr_test:
      - expr: *fired
        eval_time: 6m
        exp_samples: [{labels: '{alertname="VertikvApplyLags",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_log_sync_seconds_bucket{vertikv_cluster="sick",le="0.067"}', values: 0+90x15}
      - {series: 'vertikv_log_sync_seconds_bucket{vertikv_cluster="sick",le="0.268"}', values: 0+100x15}
      - {series: 'vertikv_log_sync_seconds_bucket{vertikv_cluster="sick",le="+Inf"}', values: 0+100x15}
      - {series: 'vertikv_log_sync_seconds_bucket{vertikv_cluster="well",le="0.067"}', values: 0+100x15}
      - {series: 'vertikv_log_sync_seconds_bucket{vertikv_cluster="well",le="0.268"}', values: 0+100x15}
      - {series: 'vertikv_log_sync_seconds_bucket{vertikv_cluster="well",le="+Inf"}', values: 0+100x15}
    promql_expr_test:
      - expr: *fired
        eval_time: 12m
        exp_samples: [{labels: '{alertname="VertikvLogSyncsSlow",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_loop_lag_seconds{vertikv_cluster="sick",quantile="0.5"}', values: 0.02+0x5 0+0x9}
      - {series: 'vertikv_loop_lag_seconds{vertikv_cluster="sick",quantile="0.99"}', values: 0.05+0x5 0.8+0x9}
      - {series: 'vertikv_loop_lag_seconds{vertikv_cluster="well",quantile="0.5"}', values: 0.001+0x15}
      - {series: 'vertikv_loop_lag_seconds{vertikv_cluster="well",quantile="0.99"}', values: 0.05+0x15}
    promql_expr_test:
      - expr: *fired
        eval_time: 11m
        exp_samples: [{labels: '{alertname="VertikvEventLoopsLate",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_scripts_slow{vertikv_cluster="sick"}', values: 1+0x5}
      - {series: 'vertikv_scripts_slow{vertikv_cluster="well"}', values: 0 1 0}
    promql_expr_test:
      - expr: *fired
        eval_time: 2m
        exp_samples: [{labels: '{alertname="VertikvScriptSlow",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_connections_rejected_total{vertikv_cluster="sick"}', values: 0 7+0x5}
      - {series: 'vertikv_connections_rejected_total{vertikv_cluster="well"}', values: 7+0x5}
    promql_expr_test:
      - expr: *fired
        eval_time: 3m
        exp_samples: [{labels: '{alertname="VertikvConnectionsRejected",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_certificate_expiry_timestamp_seconds{vertikv_cluster="sick",file="cert-file"}', values: 1200000+0x15}
      - {series: 'vertikv_certificate_expiry_timestamp_seconds{vertikv_cluster="well",file="cert-file"}', values: 1300000+0x15}
    promql_expr_test:
      - expr: *fired
        eval_time: 11m
        exp_samples: [{labels: '{alertname="VertikvCertificateExpires",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_backup_last_timestamp_seconds{vertikv_cluster="sick"}', values: 1+0x1580}
      - {series: 'vertikv_backup_last_timestamp_seconds{vertikv_cluster="sick",instance="b"}', values: 0+0x1580}
      - {series: 'vertikv_backup_last_timestamp_seconds{vertikv_cluster="well"}', values: 1+0x1439 86400+0x140}
      - {series: 'vertikv_backup_last_timestamp_seconds{vertikv_cluster="weekly"}', values: 1+0x1580}
      - {series: 'vertikv_backup_scheduled{vertikv_cluster="weekly"}', values: 1+0x1580}
      - {series: 'vertikv_backup_last_timestamp_seconds{vertikv_cluster="well",instance="b"}', values: 0+0x1580}
    promql_expr_test:
      - expr: *fired
        eval_time: 1580m
        exp_samples: [{labels: '{alertname="VertikvBackupOld",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_backup_last_timestamp_seconds{vertikv_cluster="sick"}', values: 0+0x15}
      - {series: 'process_uptime_seconds{vertikv_cluster="sick"}', values: 99000+60x15}
      - {series: 'vertikv_backup_last_timestamp_seconds{vertikv_cluster="well"}', values: 0+0x15}
      - {series: 'process_uptime_seconds{vertikv_cluster="well"}', values: 0+60x15}
    promql_expr_test:
      - expr: *fired
        eval_time: 11m
        exp_samples: [{labels: '{alertname="VertikvNoBackup",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_backup_schedule_age_seconds{vertikv_cluster="sick"}', values: 1300+60x15}
      - {series: 'vertikv_backup_schedule_age_max_seconds{vertikv_cluster="sick"}', values: 1200+0x15}
      - {series: 'vertikv_backup_schedule_age_seconds{vertikv_cluster="sick",instance="b"}', values: 0+0x15}
      - {series: 'vertikv_backup_schedule_age_max_seconds{vertikv_cluster="sick",instance="b"}', values: 0+0x15}
      - {series: 'vertikv_backup_schedule_age_seconds{vertikv_cluster="well"}', values: 0+60x15}
      - {series: 'vertikv_backup_schedule_age_max_seconds{vertikv_cluster="well"}', values: 1200+0x15}
      - {series: 'vertikv_backup_schedule_age_seconds{vertikv_cluster="well",instance="b"}', values: 1300+60x15}
      - {series: 'vertikv_backup_schedule_age_max_seconds{vertikv_cluster="well",instance="b"}', values: 1200+0x15}
      - {series: 'vertikv_backup_scheduled{vertikv_cluster="well"}', values: 1+0x15}
      - {series: 'vertikv_backup_last_timestamp_seconds{vertikv_cluster="well"}', values: 0+0x15}
      - {series: 'process_uptime_seconds{vertikv_cluster="well"}', values: 99000+60x15}
    promql_expr_test:
      - expr: *fired
        eval_time: 11m
        exp_samples: [{labels: '{alertname="VertikvScheduledBackupLate",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_backup_schedule_failures{vertikv_cluster="sick"}', values: 3+0x9}
      - {series: 'vertikv_backup_schedule_failures{vertikv_cluster="well"}', values: 2+0x9}
    promql_expr_test:
      - expr: *fired
        eval_time: 6m
        exp_samples: [{labels: '{alertname="VertikvScheduledJobsFail",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_backup_schedule_damaged{vertikv_cluster="sick"}', values: 1+0x9}
      - {series: 'vertikv_backup_schedule_damaged{vertikv_cluster="well"}', values: 0+0x9}
    promql_expr_test:
      - expr: *fired
        eval_time: 6m
        exp_samples: [{labels: '{alertname="VertikvBackupDamaged",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_backup_schedule_copy_failed{vertikv_cluster="sick"}', values: 1+0x9}
      - {series: 'vertikv_backup_schedule_copy_failed{vertikv_cluster="well"}', values: 1 0+0x9}
    promql_expr_test:
      - expr: *fired
        eval_time: 6m
        exp_samples: [{labels: '{alertname="VertikvScheduleNotCopied",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_lease_bytes{vertikv_cluster="sick"}', values: 600+0x15}
      - {series: 'vertikv_lease_max_bytes{vertikv_cluster="sick"}', values: 1000+0x15}
      - {series: 'vertikv_lease_bytes{vertikv_cluster="well"}', values: 400+0x15}
      - {series: 'vertikv_lease_max_bytes{vertikv_cluster="well"}', values: 1000+0x15}
    promql_expr_test:
      - expr: *fired
        eval_time: 11m
        exp_samples: [{labels: '{alertname="VertikvLeaseLarge",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_leases_dropped_total{vertikv_cluster="sick"}', values: 0 1+0x5}
      - {series: 'vertikv_leases_dropped_total{vertikv_cluster="well"}', values: 1+0x5}
    promql_expr_test:
      - expr: *fired
        eval_time: 3m
        exp_samples: [{labels: '{alertname="VertikvLeaseDropped",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_follow_masters{vertikv_cluster="sick",state="connecting"}', values: 1+0x5}
      - {series: 'vertikv_follow_masters{vertikv_cluster="well",state="connecting"}', values: 1 0+0x5}
      - {series: 'vertikv_follow_masters{vertikv_cluster="well",state="connected"}', values: 0 1+0x5}
    promql_expr_test:
      - expr: *fired
        eval_time: 3m
        exp_samples: [{labels: '{alertname="VertikvFollowInterrupted",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_follow_masters{vertikv_cluster="sick",state="connected"}', values: 1 1 0+0x5}
      - {series: 'process_uptime_seconds{vertikv_cluster="sick"}', values: 9000 9060 0+60x5}
      - {series: 'vertikv_follow_masters{vertikv_cluster="well",state="connected"}', values: 1 1 0+0x5}
      - {series: 'process_uptime_seconds{vertikv_cluster="well"}', values: 9000+60x9}
    promql_expr_test:
      - expr: *fired
        eval_time: 6m
        exp_samples: [{labels: '{alertname="VertikvFollowNotResumed",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_follow_lag_bytes{vertikv_cluster="sick"}', values: 200000000+0x15}
      - {series: 'vertikv_follow_lag_bytes{vertikv_cluster="well"}', values: 200000000+0x5 0+0x9}
    promql_expr_test:
      - expr: *fired
        eval_time: 11m
        exp_samples: [{labels: '{alertname="VertikvFollowLags",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_follow_losses{vertikv_cluster="sick"}', values: 1+0x5}
      - {series: 'vertikv_follow_losses{vertikv_cluster="well"}', values: 0+0x5}
    promql_expr_test:
      - expr: *fired
        eval_time: 2m
        exp_samples: [{labels: '{alertname="VertikvFollowLosses",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_canary_wait_seconds{vertikv_cluster="sick"}', values: 30+60x5}
      - {series: 'vertikv_canary_wait_seconds{vertikv_cluster="well"}', values: 0 30 2 2 0}
    promql_expr_test:
      - expr: *fired
        eval_time: 3m
        exp_samples: [{labels: '{alertname="VertikvWritesDoNotCommit",vertikv_cluster="sick"}', value: 1}]

  # The sick node exits after a minute. The other one has a stall of a few seconds.
  - interval: 20s
    input_series:
      - {series: 'vertikv_store_condition{vertikv_cluster="sick",condition="disk-stalled"}', values: 0 1 1 1 stale}
      - {series: 'vertikv_store_stalled_seconds{vertikv_cluster="sick"}', values: 0 10 30 50 stale}
      - {series: 'vertikv_store_condition{vertikv_cluster="well",condition="disk-stalled"}', values: 0 1 0 0 0}
      - {series: 'vertikv_store_stalled_seconds{vertikv_cluster="well"}', values: 0 5 0 0 0}
    promql_expr_test:
      - expr: *fired
        eval_time: 3m
        exp_samples: [{labels: '{alertname="VertikvDiskStalled",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_store_condition{vertikv_cluster="sick",condition="loop-stalled"}', values: 1+0x3}
      - {series: 'vertikv_store_condition{vertikv_cluster="well",condition="loop-stalled"}', values: 1+0x0 0 0 0}
    promql_expr_test:
      - expr: *fired
        eval_time: 3m
        exp_samples: [{labels: '{alertname="VertikvLoopStalled",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_store_condition{vertikv_cluster="sick",condition="no-timestamps"}', values: 1+0x3}
      - {series: 'vertikv_store_condition{vertikv_cluster="well",condition="no-timestamps"}', values: 1+0x0 0 0 0}
    promql_expr_test:
      - expr: *fired
        eval_time: 3m
        exp_samples: [{labels: '{alertname="VertikvNoTimestamps",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_store_condition{vertikv_cluster="sick",condition="slow"}', values: 1+0x7}
      - {series: 'vertikv_store_condition{vertikv_cluster="well",condition="slow"}', values: 1+0x4 0 0 0}
    promql_expr_test:
      - expr: *fired
        eval_time: 7m
        exp_samples: [{labels: '{alertname="VertikvStoreSlow",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_store_condition{vertikv_cluster="sick",condition="clock-offset"}', values: 1+0x3}
      - {series: 'vertikv_store_condition{vertikv_cluster="well",condition="clock-offset"}', values: 1+0x0 0 0 0}
    promql_expr_test:
      - expr: *fired
        eval_time: 3m
        exp_samples: [{labels: '{alertname="VertikvClockOffset",vertikv_cluster="sick"}', value: 1}]

  # A step that begins and ends between two scrapes.
  - interval: 1m
    input_series:
      - {series: 'vertikv_store_conditions_total{vertikv_cluster="sick",condition="clock-offset"}', values: 0 1 1 1}
      - {series: 'vertikv_store_conditions_total{vertikv_cluster="well",condition="clock-offset"}', values: 1 1 1 1}
    promql_expr_test:
      - expr: *fired
        eval_time: 3m
        exp_samples: [{labels: '{alertname="VertikvClockOffset",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_store_condition{vertikv_cluster="sick",condition="time-undecided"}', values: 1+0x3}
      - {series: 'vertikv_store_condition{vertikv_cluster="well",condition="time-undecided"}', values: 1+0x0 0 0 0}
    promql_expr_test:
      - expr: *fired
        eval_time: 3m
        exp_samples: [{labels: '{alertname="VertikvTimeUndecided",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_store_condition{vertikv_cluster="sick",condition="link-down"}', values: 1+0x7}
      - {series: 'vertikv_store_condition{vertikv_cluster="well",condition="link-down"}', values: 1+0x4 0 0 0}
    promql_expr_test:
      - expr: *fired
        eval_time: 7m
        exp_samples: [{labels: '{alertname="VertikvLinkDown",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_store_condition{vertikv_cluster="sick",condition="far-from-placement"}', values: 1+0x17}
      - {series: 'vertikv_store_condition{vertikv_cluster="well",condition="far-from-placement"}', values: 1+0x14 0 0 0}
    promql_expr_test:
      - expr: *fired
        eval_time: 17m
        exp_samples: [{labels: '{alertname="VertikvFarFromPlacement",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_store_condition{vertikv_cluster="sick",condition="tidb-setup-missing"}', values: 1+0x3}
      - {series: 'vertikv_store_condition{vertikv_cluster="well",condition="tidb-setup-missing"}', values: 1+0x0 0 0 0}
    promql_expr_test:
      - expr: *fired
        eval_time: 3m
        exp_samples: [{labels: '{alertname="VertikvTidbSetupMissing",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_tikv_safe_point_timestamp_seconds{vertikv_cluster="sick"}', values: 1+0x380}
      - {series: 'vertikv_tikv_safe_point_timestamp_seconds{vertikv_cluster="well"}', values: 1+60x380}
      - {series: 'vertikv_tikv_safe_point_timestamp_seconds{vertikv_cluster="without-tikv"}', values: 0+0x380}
    promql_expr_test:
      - expr: *fired
        eval_time: 380m
        exp_samples: [{labels: '{alertname="VertikvTikvSafePointOld",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_store_condition{vertikv_cluster="sick",condition="replicas-differ"}', values: 1+0x3}
      - {series: 'vertikv_store_condition{vertikv_cluster="well",condition="replicas-differ"}', values: 1+0x0 0 0 0}
    promql_expr_test:
      - expr: *fired
        eval_time: 3m
        exp_samples: [{labels: '{alertname="VertikvReplicasDiffer",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_store_condition{vertikv_cluster="sick",condition="data-rolled-back"}', values: 1+0x3}
      - {series: 'vertikv_store_condition{vertikv_cluster="well",condition="data-rolled-back"}', values: 1+0x0 0 0 0}
    promql_expr_test:
      - expr: *fired
        eval_time: 3m
        exp_samples: [{labels: '{alertname="VertikvDataRolledBack",vertikv_cluster="sick"}', value: 1}]

  # A slow rolling restart under load. Each node is away for three minutes and catches up for five, and some replica always lags.
  - interval: 1m
    input_series:
      - {series: 'up{vertikv_cluster="well",instance="a"}', values: 1+0x0 0 0 0 1+0x50}
      - {series: 'vertikv_ready{vertikv_cluster="well",instance="a"}', values: 1+0x0 stale _ _ 0+0x4 1+0x45}
      - {series: 'vertikv_regions_leaderless{vertikv_cluster="well",instance="a"}', values: 0+0x0 stale _ _ 8 0+0x50}
      - {series: 'process_uptime_seconds{vertikv_cluster="well",instance="a"}', values: 9000+60x0 stale _ _ 0+60x50}
      - {series: 'process_start_time_seconds{vertikv_cluster="well",instance="a"}', values: 0+0x0 stale _ _ 9240+0x50}
      - {series: 'vertikv_placement_store_silence_seconds{vertikv_cluster="well",store="1"}', values: 0+0x0 60 120 180 0+0x50}
      - {series: 'up{vertikv_cluster="well",instance="b"}', values: 1+0x8 0 0 0 1+0x50}
      - {series: 'vertikv_ready{vertikv_cluster="well",instance="b"}', values: 1+0x8 stale _ _ 0+0x4 1+0x45}
      - {series: 'vertikv_regions_leaderless{vertikv_cluster="well",instance="b"}', values: 0+0x8 stale _ _ 8 0+0x50}
      - {series: 'process_uptime_seconds{vertikv_cluster="well",instance="b"}', values: 9000+60x8 stale _ _ 0+60x50}
      - {series: 'process_start_time_seconds{vertikv_cluster="well",instance="b"}', values: 0+0x8 stale _ _ 9720+0x50}
      - {series: 'vertikv_placement_store_silence_seconds{vertikv_cluster="well",store="2"}', values: 0+0x8 60 120 180 0+0x50}
      - {series: 'up{vertikv_cluster="well",instance="c"}', values: 1+0x16 0 0 0 1+0x50}
      - {series: 'vertikv_ready{vertikv_cluster="well",instance="c"}', values: 1+0x16 stale _ _ 0+0x4 1+0x45}
      - {series: 'vertikv_regions_leaderless{vertikv_cluster="well",instance="c"}', values: 0+0x16 stale _ _ 8 0+0x50}
      - {series: 'process_uptime_seconds{vertikv_cluster="well",instance="c"}', values: 9000+60x16 stale _ _ 0+60x50}
      - {series: 'process_start_time_seconds{vertikv_cluster="well",instance="c"}', values: 0+0x16 stale _ _ 10200+0x50}
      - {series: 'vertikv_placement_store_silence_seconds{vertikv_cluster="well",store="3"}', values: 0+0x16 60 120 180 0+0x50}
      - {series: 'vertikv_raft_lag_entries{vertikv_cluster="well",group="data"}', values: 0 50000+0x23 0+0x25}
      - {series: 'vertikv_placement_regions_in_state{vertikv_cluster="well",state="pending-peer"}', values: 0 8+0x23 0+0x25}
      - {series: 'vertikv_raft_term{vertikv_cluster="well",group="data"}', values: 1 3+0x6 4 6+0x6 7 9+0x6 10+0x25}
    promql_expr_test:
      - expr: *fired
        eval_time: 45m
        exp_samples: []

  - interval: 1m
    input_series:
      - {series: 'vertikv_standby_state{vertikv_cluster="sick",state="interrupted"}', values: 1+0x5}
      - {series: 'vertikv_standby_state{vertikv_cluster="well",state="interrupted"}', values: 0 0 1 1}
    promql_expr_test:
      - expr: *fired
        eval_time: 3m
        exp_samples: [{labels: '{alertname="VertikvStandbyInterrupted",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_standby_lag_seconds{vertikv_cluster="sick"}', values: 90+60x9}
      - {series: 'vertikv_standby_lag_seconds{vertikv_cluster="well"}', values: 90 90 1+0x7}
    promql_expr_test:
      - expr: *fired
        eval_time: 6m
        exp_samples: [{labels: '{alertname="VertikvStandbyLags",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_standby_state{vertikv_cluster="sick",state="copying"}', values: 1+0x365}
      - {series: 'vertikv_standby_state{vertikv_cluster="well",state="copying"}', values: 0+0x60 1+0x305}
    promql_expr_test:
      - expr: *fired
        eval_time: 361m
        exp_samples: [{labels: '{alertname="VertikvStandbyCopySlow",vertikv_cluster="sick"}', value: 1}]

  - interval: 1m
    input_series:
      - {series: 'vertikv_standby_state{vertikv_cluster="sick",state="yielded"}', values: 1+0x5}
      - {series: 'vertikv_standby_state{vertikv_cluster="well",state="yielded"}', values: 0 0 1 1}
    promql_expr_test:
      - expr: *fired
        eval_time: 3m
        exp_samples: [{labels: '{alertname="VertikvStandbySwitchoverStuck",vertikv_cluster="sick"}', value: 1}]
