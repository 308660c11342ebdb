package io.vertikv.server.metrics;

import static io.vertikv.server.metrics.MetricFamily.byLabel;
import static io.vertikv.server.metrics.MetricFamily.counter;
import static io.vertikv.server.metrics.MetricFamily.counters;
import static io.vertikv.server.metrics.MetricFamily.gauge;
import static io.vertikv.server.metrics.MetricFamily.gauges;
import static io.vertikv.server.metrics.MetricFamily.histogram;
import static io.vertikv.server.metrics.MetricFamily.histograms;
import static io.vertikv.server.metrics.MetricFamily.info;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.vertikv.placement.time.Timestamps;
import io.vertikv.resp.replication.RedisReplication.LinkState;
import io.vertikv.resp.replication.RedisReplication.MasterLink;
import io.vertikv.resp.session.stats.MemoryAccount;
import io.vertikv.resp.session.stats.Stage;
import io.vertikv.resp.session.stats.Statistics.CommandStatistics;
import io.vertikv.server.metrics.StoreReadings.OfGroup;
import io.vertikv.store.loop.Durations;
import io.vertikv.transfer.standby.StandbyStatus;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The metrics of the database, as one table. Loops count in plain fields of their own; all that costs anything happens here,
 * when somebody asks: everything is read once and then written.
 */
public final class ServerMetrics implements MultiCollector {
  private static final double NANOS_PER_SECOND = 1e9;

  private static final List<MetricFamily<?>> FRONT_END = List.of(
      gauge("vertikv_connected_clients", "Open client connections.", now -> now.front().connectedClients()),
      gauge("vertikv_admission_waiting_connections", "Connections that wait because the cluster is at its limit.",
          now -> now.front().admission().waiting()),
      counter("vertikv_admission_waits", "Times that a connection has waited for that reason.",
          now -> now.front().admission().waits()),
      counter("vertikv_admission_wait_seconds", "The sum of those waits.",
          now -> now.front().admission().waitNanos() / NANOS_PER_SECOND),
      counter("vertikv_connections_accepted", "Client connections accepted, including those refused afterwards.",
          now -> now.front().connectionsReceived()),
      counter("vertikv_connections_rejected", "Client connections refused because there were too many.",
          now -> now.front().connectionsRejected()),
      counter("vertikv_commands_received", "Commands read from clients, whatever their outcome.",
          now -> now.front().commands()),
      counters("vertikv_command_calls", "Commands that were run.", "command",
          now -> byCommand(now, CommandStatistics::calls)),
      counters("vertikv_command_failures", "Commands that were run and answered with an error.", "command",
          now -> byCommand(now, CommandStatistics::failed)),
      counters("vertikv_command_rejections", "Commands refused before they were run: arity, authentication, MULTI.",
          "command", now -> byCommand(now, CommandStatistics::rejected)),
      counters("vertikv_command_seconds", "Time spent running commands, excluding waits.", "command",
          now -> byCommand(now, command -> command.nanos() / NANOS_PER_SECOND)),
      counters("vertikv_error_replies",
          "Error replies by their code. Beyond 128 codes, new ones from scripts count as ERR.", "code",
          now -> byCode(now.front().byErrorPrefix())),
      counters("vertikv_outage_errors", "The replies TRYAGAIN and UNKNOWN, without those for the build of an index.",
          "code", now -> byCode(now.front().outageErrors())),
      counter("vertikv_index_build_errors", "The replies TRYAGAIN to queries that waited for the build of an index.",
          now -> now.front().buildErrors()),
      counter("vertikv_network_input_bytes", "Bytes read from clients.", now -> now.front().traffic().inputBytes()),
      counter("vertikv_network_output_bytes", "Bytes written to client sockets.",
          now -> now.front().traffic().outputBytes()),
      counter("vertikv_network_reads", "Reads of client sockets.", now -> now.front().traffic().reads()),
      counter("vertikv_network_writes", "Writes to client sockets.", now -> now.front().traffic().writes()),
      counter("vertikv_protocol_errors", "Connections closed because of a protocol error.",
          now -> now.front().protocolErrors()),
      counter("vertikv_output_limit_disconnections",
          "Connections closed because they exceeded an output buffer limit.",
          now -> now.front().outputLimitCloses()),
      gauge("vertikv_reply_bytes", "Memory used by long replies that clients have not read yet.",
          ServerReadings::replyBytes),
      gauges("vertikv_memory_used_bytes", "Memory used by each account.", "account",
          now -> byAccount(now, MemoryAccount::bytes)),
      gauges("vertikv_memory_max_bytes", "The limit of each account; the limit of writes is per region.", "account",
          now -> byAccount(now, MemoryAccount::bytesMax)),
      gauge("vertikv_subscribers", "Client connections with at least one subscription.",
          now -> now.channels().subscribers()),
      gauge("vertikv_subscribed_channels",
          "Channels, patterns and shard channels that this node's clients subscribe to.",
          now -> now.channels().count()),
      gauge("vertikv_subscription_bytes", "Memory used by subscriptions.", now -> now.channels().bytes()),
      counter("vertikv_messages_lost", "Published messages that did not reach another node.",
          now -> now.channels().lost()),
      gauge("vertikv_tracking_clients", "Client connections with tracking enabled for client-side caching.",
          now -> now.tracking().clients()),
      gauge("vertikv_tracked_keys", "Keys tracked for client-side caching.", now -> now.tracking().keys()),
      gauge("vertikv_tracked_bytes", "Memory used by tracked keys.", now -> now.tracking().bytes()),
      counter("vertikv_tracking_doubts",
          "Full invalidations of an event loop's tracking clients, because a change may have been missed.",
          now -> now.tracking().doubts()));

  private static final List<MetricFamily<?>> DATA = List.of(
      counter("vertikv_keyspace_hits", "Key lookups of read commands that found the key.",
          now -> now.front().lookups().hits()),
      counter("vertikv_keyspace_misses", "Key lookups of read commands that did not find the key.",
          now -> now.front().lookups().misses()),
      counter("vertikv_expired_keys", "Keys removed because their TTL had expired.",
          now -> now.front().lookups().expiredKeys()),
      counter("vertikv_evicted_keys", "Keys that this node has evicted because of maxmemory.",
          now -> now.eviction().evictedKeys()),
      counter("vertikv_eviction_delayed_commands", "Commands that waited for eviction to make room.",
          now -> now.eviction().credit().delays()),
      gauge("vertikv_maxmemory_bytes", "The limit on the size of all keys of the cluster; 0: none.",
          now -> now.eviction().limit().bytes()),
      gauge("vertikv_dataset_bytes", "The size of all keys of the cluster; 0 while no limit is enforced.",
          now -> now.eviction().storedBytes()),
      counter("vertikv_keyspace_events_lost",
          "Keyspace notifications dropped because subscribers read too slowly.",
          ServerReadings::lostEvents),
      gauge("vertikv_scripts", "Scripts in this node's cache.", now -> now.scripts().scripts()),
      gauge("vertikv_functions", "Functions in the libraries that this node loaded last.",
          now -> now.scripts().functions()),
      gauge("vertikv_scripts_bytes", "Memory used by scripts, libraries and idle interpreters.",
          now -> now.scripts().scriptBytes() + now.scripts().libraryBytes() + now.scripts().machineBytes()),
      gauge("vertikv_scripts_slow", "Running scripts that have exceeded busy-reply-threshold.",
          now -> now.scripts().slow()),
      histograms("vertikv_stage_seconds",
          "Time that data operations spent in each stage; the stages add up to the total.",
          "stage", ServerMetrics::stages),
      histogram("vertikv_operation_seconds",
          "Total time of data operations, from reading the socket to writing the reply.",
          now -> now.stages().whole()));

  private static final List<MetricFamily<?>> REGION = List.of(
      gauges("vertikv_loop_busy_ratio",
          "Share of the last few seconds that each event loop spent on a processor, from 0 to 1.", "loop",
          ServerMetrics::busyByLoop),
      gauge("vertikv_region_rows", "Keys in the leader's memory: cached or not yet applied.",
          now -> now.store().loop().region().rows()),
      gauge("vertikv_region_row_bytes", "Memory used by the keys in the leader's memory and their values.",
          now -> now.store().loop().region().rowBytes()),
      counter("vertikv_region_row_evictions", "Keys evicted from the leader's cache to stay within its limit.",
          now -> now.store().loop().region().evictions()),
      gauge("vertikv_region_inbox_operations", "Operations queued for execution.",
          now -> now.store().loop().region().inbox()),
      gauge("vertikv_region_unapplied_bytes", "Bytes of batches proposed and not yet applied.",
          now -> now.store().loop().region().unappliedBytes()),
      gauge("vertikv_region_apply_lag_entries",
          "Log entries committed and not yet applied, without those that gather for a larger write under a heavy load.",
          now -> now.store().loop().applyLag()),
      counter("vertikv_region_stalls",
          "Times that a region paused new operations because too many writes were unapplied.",
          now -> now.store().loop().region().stalls()),
      counter("vertikv_region_operations", "Operations executed, including retries.",
          now -> now.store().region().operations()),
      counter("vertikv_region_gated_operations", "Operations whose reply waited for a batch to be committed.",
          now -> now.store().region().released()),
      histogram("vertikv_region_queue_seconds", "Time that the first operation of each run was queued.",
          now -> now.store().region().queued()),
      histogram("vertikv_region_run_seconds", "Duration of runs; a run executes the queued operations.",
          now -> now.store().region().runs()),
      histogram("vertikv_region_propose_seconds", "Time from the start of a batch's run until it was proposed.",
          now -> now.store().region().proposed()),
      histogram("vertikv_region_commit_seconds", "Time from the proposal of a batch until it was committed.",
          now -> now.store().region().committed()),
      counter("vertikv_region_garbage_forgotten",
          "Replaced versions left to a later scan because the cleanup queue was full.",
          now -> now.store().garbageForgotten()),
      counter("vertikv_region_merges", "Regions that a leader on this node has taken over.",
          now -> now.store().merges().merged.sum()),
      counter("vertikv_region_merges_cancelled",
          "Merges that were given up after they had stopped a region's commands.",
          now -> now.store().merges().cancelled.sum()),
      counter("vertikv_timestamps", "Timestamps issued by this node's oracle.",
          now -> now.store().loop().timestamps()));

  private static final List<MetricFamily<?>> TRANSACTIONS = List.of(
      counter("vertikv_transactions_committed", "Committed transactions, interactive or over several regions.",
          now -> now.store().transactions().committed.sum()),
      counter("vertikv_transaction_batches", "Batches in which commands over several regions were attempted.",
          now -> now.store().transactions().batches.sum()),
      counter("vertikv_transactions_joint",
          "Commits over several regions that this node leads, in one phase.",
          now -> now.store().transactions().joint.sum()),
      counter("vertikv_transactions_in_doubt",
          "Joint commits that were given up, because a region lost its leader or its majority.",
          now -> now.store().transactions().inDoubt.sum()),
      counter("vertikv_transactions_handed_over",
          "Commands over several regions that were sent to another node's coordinator.",
          now -> now.store().transactions().handedOver.sum()),
      counter("vertikv_transactions_rolled_back",
          "Commit attempts that were rolled back; a command over several regions is retried.",
          now -> now.store().transactions().rolledBack.sum()),
      counter("vertikv_transaction_conflicts",
          "Times that another client had changed or locked a key that a transaction depended on.",
          now -> now.store().transactions().conflicts.sum()),
      counter("vertikv_transactions_postponed",
          "Times that a command left a batch because another transaction had a key of it or of an earlier command of its pipeline; the command is retried.",
          now -> now.store().transactions().postponed.sum()),
      counter("vertikv_transaction_lock_waits", "Lock requests that had to wait.",
          now -> now.store().transactions().lockWaits.sum()),
      counter("vertikv_transaction_lock_timeouts", "Lock requests that timed out.",
          now -> now.store().transactions().lockTimeouts.sum()),
      counter("vertikv_transaction_deadlocks", "Transactions aborted because of a deadlock.",
          now -> now.store().transactions().deadlocks.sum()),
      counter("vertikv_transactions_silent",
          "Prepared transactions that a region's leader resolved after their coordinator timed out.",
          now -> now.store().transactions().silent.sum()),
      gauge("vertikv_gc_safe_point_lag_seconds",
          "Age of the oldest snapshot that is kept: gc.retention, or more for a transaction or a barrier.",
          now -> now.store().safePointLagMillis() / 1000.0),
      gauge("vertikv_read_snapshots_open", "Snapshots that clients of this node have open.",
          now -> now.store().history().openSnapshots()),
      counter("vertikv_history_rounds", "Rounds in which this node asked stores for history before a snapshot.",
          now -> now.store().history().rounds()),
      gauge("vertikv_history_scope",
          "The keys whose history this store keeps on demand: 0 none, 1 raw keys, 2 other keys too.",
          now -> now.store().history().scope().ordinal()),
      gauge("vertikv_history_held_bytes", "Replaced versions that snapshots keep on this store, before compression.",
          now -> now.store().history().heldBytes()),
      gauge("vertikv_history_max_bytes", "The limit of these versions: gc.history-max.",
          now -> now.store().history().bytesMax()),
      counter("vertikv_history_limit_hits", "Times that this store ended the oldest snapshots at gc.history-max.",
          now -> now.store().history().abandoned()));

  private static final List<MetricFamily<?>> LOG = List.of(
      counter("vertikv_log_batches", "Batched writes to the Raft log.",
          now -> now.store().log().batches()),
      counter("vertikv_log_operations", "Appends and other records in the batches of the Raft log.",
          now -> now.store().log().operations()),
      counter("vertikv_log_bytes", "Bytes that passed through the queue of the Raft log.",
          now -> now.store().log().bytes()),
      histogram("vertikv_log_sync_seconds", "Syncs of the Raft log to the disk.", now -> now.store().syncs()),
      gauge("vertikv_log_queue_bytes", "Bytes queued for the Raft log and not yet acknowledged.",
          now -> now.store().logQueueBytes()),
      gauge("vertikv_log_live_bytes", "Entries in the Raft log.", now -> now.store().logLiveBytes()),
      gauge("vertikv_log_retained_bytes", "The part of them that is kept for replicas that are behind.",
          now -> now.store().retention().retainedBytes()),
      gauge("vertikv_log_file_bytes", "Size of the Raft log on disk.", now -> now.store().retention().fileBytes()),
      gauge("vertikv_log_file_max_bytes", "The size at which nothing more is kept for such replicas.",
          now -> now.store().retention().fileBytesMax()),
      counter("vertikv_log_abandoned", "Logs of regions that were cut although a replica was behind.",
          now -> now.store().retention().abandonments()),
      gauge("vertikv_catch_up_regions", "Regions in which this store is behind.",
          now -> now.store().retention().catchUp().lag().regions()),
      gauge("vertikv_catch_up_snapshots", "Those among them that need a snapshot.",
          now -> now.store().retention().catchUp().lag().snapshots()),
      gauge("vertikv_catch_up_bytes", "What this store lacks of them.",
          now -> now.store().retention().catchUp().lag().bytes()),
      gauge("vertikv_catch_up_seconds", "Estimated time until it has caught up; -1: unknown.",
          now -> now.store().retention().catchUp().secondsLeft()),
      gauge("vertikv_transfer_rate_share",
          "Share of their rates that transfers, backups, checks and index builds may use.",
          now -> now.store().backgroundShare()));

  private static final List<MetricFamily<?>> ENGINE = List.of(
      gauge("vertikv_engine_memtable_bytes", "RocksDB's memtables.", now -> now.store().engine().memtableBytes()),
      gauge("vertikv_engine_cache_bytes", "RocksDB's block cache in use.", now -> now.store().engine().cacheBytes()),
      gauge("vertikv_engine_cache_pinned_bytes", "The part of the block cache that readers have pinned.",
          now -> now.store().engine().cachePinnedBytes()),
      gauge("vertikv_engine_table_reader_bytes", "Indexes and filters outside of the cache.",
          now -> now.store().engine().tableReaderBytes()),
      gauge("vertikv_engine_pending_compaction_bytes", "Estimated bytes that compactions still have to rewrite.",
          now -> now.store().engine().pendingCompactionBytes()),
      gauge("vertikv_engine_running_flushes", "Running flushes.", now -> now.store().engine().runningFlushes()),
      gauge("vertikv_engine_running_compactions", "Running compactions.",
          now -> now.store().engine().runningCompactions()),
      gauge("vertikv_engine_write_stall", "0: no write stall, 1: writes are delayed, 2: writes are stopped.",
          now -> now.store().engine().stall().ordinal()),
      gauge("vertikv_engine_level0_files", "Highest number of level 0 files in any column family.",
          now -> now.store().engine().level0FilesMax()),
      gauge("vertikv_engine_table_file_bytes", "Tables and blob files on disk.",
          now -> now.store().engine().tableFileBytes()),
      gauge("vertikv_engine_live_bytes", "Estimated live data in tables and blob files.",
          now -> now.store().engine().liveBytes()),
      counter("vertikv_engine_cache_hits", "Blocks and blobs found in the block cache.",
          now -> now.store().engine().cacheHits()),
      counter("vertikv_engine_cache_misses", "Blocks and blobs loaded into the block cache.",
          now -> now.store().engine().cacheMisses()),
      counter("vertikv_engine_cache_index_misses", "Blocks of indexes and filters loaded into the block cache.",
          now -> now.store().engine().load().indexMisses()),
      gauge("vertikv_engine_write_pressure", "From 0, writers are not slowed, to 1, their lowest rate.",
          now -> now.store().engine().load().pressure()),
      counter("vertikv_engine_slowed_seconds", "Pauses of the average writer, stalls included.",
          now -> now.store().engine().load().slowedNanos() / NANOS_PER_SECOND),
      counter("vertikv_engine_background_bytes", "Bytes written by flushes and compactions.",
          now -> now.store().engine().load().backgroundBytes()),
      gauge("vertikv_engine_blob_file_bytes", "Blob files on disk.",
          now -> now.store().engine().load().blobFileBytes()),
      gauge("vertikv_engine_blob_garbage_bytes", "Overwritten and deleted values in blob files.",
          now -> now.store().engine().load().blobGarbageBytes()),
      gauge("vertikv_engine_files", "Number of tables and blob files.",
          now -> now.store().engine().load().files()),
      gauge("vertikv_engine_open_files_max", "How many files RocksDB may keep open.",
          now -> now.store().disk().engineFilesMax()),
      counter("vertikv_engine_writes", "Batches written to RocksDB.", now -> now.store().engine().writes()),
      counter("vertikv_engine_written_rows", "Puts and deletes in these batches.",
          now -> now.store().engine().writtenRows()),
      counter("vertikv_engine_background_errors", "Failed flushes and compactions.",
          now -> now.store().engine().backgroundErrors()));

  private static final List<MetricFamily<?>> DISK = List.of(
      gauge("vertikv_cold_reads_running", "Keys that are being read from the disk, at most engine.read-depth.",
          now -> now.store().disk().coldReads().running()),
      gauge("vertikv_cold_reads_waiting", "Keys that wait to be read from the disk.",
          now -> now.store().disk().coldReads().waiting()),
      counter("vertikv_cold_reads", "Keys read by the pool for cold reads.",
          now -> now.store().disk().coldReads().reads()),
      counter("vertikv_cold_read_seconds", "Duration of these reads, excluding waits.",
          now -> now.store().disk().coldReads().nanos() / 1e9),
      gauge("vertikv_disk_capacity_bytes", "Size of the file system of the data folder.",
          now -> now.store().disk().capacityBytes()),
      gauge("vertikv_disk_used_bytes", "Space taken by RocksDB's tables and the Raft log.",
          now -> now.store().disk().usedBytes()),
      gauge("vertikv_disk_free_bytes", "Free space that this process may use.", now -> now.store().disk().freeBytes()),
      gauge("vertikv_disk_free_min_bytes", "The free space below which the disk is full: disk.free-min.",
          now -> now.store().disk().freeBytesMin()),
      gauge("vertikv_disk_full", "1 if commands that add data are refused.", now -> now.store().disk().full() ? 1 : 0),
      gauge("vertikv_disk_slow_score", "The store's slow score, from 1 to 100.",
          now -> now.store().disk().slowScore()));

  private static final List<MetricFamily<?>> CLUSTER = List.of(
      info("vertikv_store", "The id of this node's store.", "store", now -> Long.toString(now.store().id())),
      info("vertikv_build", "The release that this node runs.", "version",
          now -> now.store().version().node().program()),
      gauge("vertikv_cluster_version", "The cluster version, as known to this node.",
          now -> now.store().version().number()),
      gauge("vertikv_regions", "Regions of which this store has a replica.", now -> now.store().loop().regions()),
      gauge("vertikv_regions_leaderless", "Regions with a replica on this store and no known leader.",
          now -> now.store().loop().leaderless()),
      gauge("vertikv_replicas_broken",
          "Broken replicas on this store; they are out of service until replaced.",
          now -> now.store().loop().broken()),
      gauges("vertikv_raft_leads", "Raft groups that this store leads.",
          "group",
          now -> byGroup(now, OfGroup::leads)),
      gauges("vertikv_raft_term", "The group's term; for data, the highest term of all regions.", "group",
          now -> byGroup(now, OfGroup::term)),
      gauges("vertikv_raft_commit_index",
          "The commit index of this replica; for data, the sum over all regions.", "group",
          now -> byGroup(now, OfGroup::commitIndex)),
      gauges("vertikv_raft_applied_index", "The applied index of this replica; for data, the sum over all regions.",
          "group",
          now -> byGroup(now, OfGroup::appliedIndex)),
      gauges("vertikv_raft_answering_peers", "Other peers that respond to the leader; reported by the leader's store.",
          "group",
          now -> byGroup(now, OfGroup::answering)),
      gauges("vertikv_raft_lag_entries",
          "Committed entries that the slowest follower lacks; reported by the leader's store.", "group",
          now -> byGroup(now, OfGroup::lag)),
      gauge("vertikv_snapshots", "Raft snapshots being sent or received, or queued.",
          now -> now.store().loop().snapshots()),
      counters("vertikv_snapshots_sent", "Raft snapshots that another store received completely.", "group",
          now -> byGroup(now, group -> group.snapshots().sent())),
      counters("vertikv_snapshots_installed", "Raft snapshots installed on this store.", "group",
          now -> byGroup(now, group -> group.snapshots().installed())),
      counters("vertikv_snapshots_failed", "Raft snapshots that could not be created, sent or installed.", "group",
          now -> byGroup(now, group -> group.snapshots().failed())),
      counter("vertikv_wire_messages_sent", "Raft messages sent to other stores.",
          now -> now.store().wire().messagesSent.sum()),
      counter("vertikv_wire_messages_dropped",
          "Raft messages dropped because there was no connection, its queue was full, or an event loop was blocked.",
          now -> now.store().wire().messagesDropped.sum()),
      counter("vertikv_wire_messages_received", "Raft messages received from other stores.",
          now -> now.store().wire().messagesReceived.sum()),
      counter("vertikv_wire_requests_sent", "Requests to other stores.", now -> now.store().wire().requestsSent.sum()),
      counter("vertikv_wire_requests_lost", "Requests whose connection broke before the answer.",
          now -> now.store().wire().requestsLost.sum()),
      counter("vertikv_wire_bytes_sent", "Bytes sent to other stores.", now -> now.store().wire().bytesSent.sum()),
      counter("vertikv_wire_bytes_received", "Bytes received from other stores.",
          now -> now.store().wire().bytesReceived.sum()),
      gauge("vertikv_wire_plain_connections",
          "Connections to other stores that are not encrypted, as tls.cluster allows.",
          now -> now.store().wire().plainLinks.sum()),
      counter("vertikv_wire_connections_broken", "Connections with other stores that broke.",
          now -> now.store().wire().linksBroken.sum()),
      counter("vertikv_wire_refusals", "Node connections refused: unknown peers, other clusters, damaged frames.",
          now -> now.store().wire().refusals.sum()));

  private static final List<MetricFamily<?>> FOLLOWING = List.of(
      gauges("vertikv_follow_masters", "Masters that this node follows, by the state of the link.", "state",
          now -> byLabel(List.of(LinkState.values()), state -> state.name().toLowerCase(Locale.ROOT),
              state -> now.masters().stream().filter(link -> link.state() == state).count())),
      gauge("vertikv_follow_lag_bytes", "Writes that have arrived from the masters and are not committed yet.",
          now -> now.masters().stream().mapToLong(link -> link.readOffset() - link.offset()).sum()),
      gauge("vertikv_follow_silence_seconds", "The longest time since a connected master has sent anything.",
          now -> now.masters().stream().mapToLong(MasterLink::silentMillis).max().orElse(0) / 1000.0),
      gauge("vertikv_follow_losses", "Writes and keys of the masters that were left out since the full copy began.",
          now -> now.masters().stream().mapToLong(MasterLink::losses).sum()),
      gauges("vertikv_standby_state", "1 for the cluster's role, as this node sees it.", "state",
          now -> byLabel(List.of(StandbyStatus.State.values()), state -> state.name().toLowerCase(Locale.ROOT),
              state -> state == now.standby().state() ? 1 : 0)),
      gauge("vertikv_standby_lag_seconds", "The age of the primary's last timestamp that this standby has applied.",
          now -> now.standby().lagMillis() / 1000.0));

  /** Names of leases are no labels: most are random, and each would leave a series behind. */
  private static final List<MetricFamily<?>> LEASES = List.of(
      gauge("vertikv_leases", "Retention leases that this node knows.", now -> now.leases().leases().size()),
      gauge("vertikv_lease_bytes", "Estimated disk space that the largest lease retains on this node.",
          now -> now.leases().largestBytes()),
      gauge("vertikv_lease_max_bytes", "The size at which this node drops a lease: disk.lease-max.",
          now -> now.leases().bytesMax()),
      counter("vertikv_leases_dropped", "Leases that this node has dropped for their size.",
          ServerReadings::leasesDropped),
      gauge("vertikv_backup_last_timestamp_seconds",
          "Unix time up to which the data is backed up; 0: no backup is known to this node.",
          now -> Timestamps.millis(now.leases().lastBackupTs()) / 1000.0));

  private final Supplier<ServerReadings> readings;

  public ServerMetrics(Supplier<ServerReadings> readings) { this.readings = readings; }

  @Override
  public MetricSnapshots collect() {
    ServerReadings now = readings.get();
    MetricSnapshots.Builder all = MetricSnapshots.builder();
    Stream.of(FRONT_END, DATA, REGION, TRANSACTIONS, LOG, ENGINE, DISK, CLUSTER, FOLLOWING, LEASES, HealthMetrics.ALL,
        PlacementMetrics.ALL, TikvReadings.METRICS, UserMetrics.ALL, JobMetrics.ALL).flatMap(List::stream)
        .forEach(family -> all.metricSnapshot(family.snapshot(now)));
    return all.build();
  }

  private static Map<String, Double> byCommand(ServerReadings now, ToDoubleFunction<CommandStatistics> figure) {
    return byLabel(now.front().byCommand(), CommandStatistics::name, figure);
  }

  private static Map<String, Double> busyByLoop(ServerReadings now) {
    Map<String, Double> all = new LinkedHashMap<>();
    for (double share : now.store().loop().busyShares()) all.put(Integer.toString(all.size()), share);
    return all;
  }

  private static Map<String, Double> byGroup(ServerReadings now, ToDoubleFunction<OfGroup> figure) {
    return byLabel(now.store().loop().groups(), OfGroup::name, figure);
  }

  private static Map<String, Double> byAccount(ServerReadings now, ToDoubleFunction<MemoryAccount> figure) {
    return byLabel(now.accounts(), MemoryAccount::name, figure);
  }

  private static Map<String, Double> byCode(Map<String, Long> errors) {
    return byLabel(errors.entrySet(), Map.Entry::getKey, Map.Entry::getValue);
  }

  private static Map<String, Durations> stages(ServerReadings now) {
    Map<String, Durations> all = new LinkedHashMap<>();
    for (Stage stage : Stage.values()) all.put(stage.name().toLowerCase(Locale.ROOT), now.stages().of(stage));
    return all;
  }
}
