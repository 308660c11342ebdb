package io.vertikv.server.metrics;

import static io.vertikv.server.metrics.MetricFamily.counter;
import static io.vertikv.server.metrics.MetricFamily.counters;
import static io.vertikv.server.metrics.MetricFamily.gauge;
import static io.vertikv.server.metrics.MetricFamily.gauges;
import static io.vertikv.server.metrics.MetricFamily.histogram;
import static io.vertikv.server.metrics.MetricFamily.histograms;
import static io.vertikv.server.metrics.MetricFamily.info;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.vertikv.resp.session.stats.MemoryAccount;
import io.vertikv.resp.session.stats.Stage;
import io.vertikv.resp.session.stats.Statistics.CommandStatistics;
import io.vertikv.server.metrics.StoreReadings.OfGroup;
import io.vertikv.store.loop.Durations;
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
      counter("vertikv_connections_accepted", "Client connections accepted, those refused afterwards included.",
          now -> now.front().connectionsReceived()),
      counter("vertikv_connections_rejected", "Client connections refused because there were too many.",
          now -> now.front().connectionsRejected()),
      counter("vertikv_commands_received", "Commands taken from the input, whatever became of them.",
          now -> now.front().commands()),
      counters("vertikv_command_calls", "Commands that were run.", "command",
          now -> byCommand(now, CommandStatistics::calls)),
      counters("vertikv_command_failures", "Commands that were run and answered with an error.", "command",
          now -> byCommand(now, CommandStatistics::failed)),
      counters("vertikv_command_rejections", "Commands refused before they were run: arity, authentication, MULTI.",
          "command", now -> byCommand(now, CommandStatistics::rejected)),
      counters("vertikv_command_seconds", "Time spent in running commands, without any waiting.", "command",
          now -> byCommand(now, command -> command.nanos() / NANOS_PER_SECOND)),
      counters("vertikv_error_replies",
          "Error replies by their code. Beyond 128 codes, new ones from scripts count as ERR.", "code",
          ServerMetrics::errors),
      counter("vertikv_network_input_bytes", "Bytes read from clients.", now -> now.front().traffic().inputBytes()),
      counter("vertikv_network_output_bytes", "Bytes handed to the kernel for clients.",
          now -> now.front().traffic().outputBytes()),
      counter("vertikv_network_reads", "Reads of client sockets.", now -> now.front().traffic().reads()),
      counter("vertikv_network_writes", "Writes to client sockets.", now -> now.front().traffic().writes()),
      counter("vertikv_protocol_errors", "Connections closed because what came is not the Redis protocol.",
          now -> now.front().protocolErrors()),
      counter("vertikv_output_limit_disconnections",
          "Connections closed because too much output waited for the client.",
          now -> now.front().outputLimitCloses()),
      gauge("vertikv_reply_bytes", "What long replies take in memory that clients have not taken yet.",
          ServerReadings::replyBytes),
      gauges("vertikv_memory_used_bytes", "What clients make the node hold in its heap.", "account",
          now -> byAccount(now, MemoryAccount::bytes)),
      gauges("vertikv_memory_max_bytes", "The limit of each account; that of writes is for each region.", "account",
          now -> byAccount(now, MemoryAccount::bytesMax)),
      gauge("vertikv_subscribers", "Client connections that have subscribed to something.",
          now -> now.channels().subscribers()),
      gauge("vertikv_subscribed_channels",
          "Channels, patterns and shard channels that clients here have subscribed to.",
          now -> now.channels().count()),
      gauge("vertikv_subscription_bytes", "What these take in memory.", now -> now.channels().bytes()),
      counter("vertikv_messages_lost", "Published messages that did not reach another node.",
          now -> now.channels().lost()),
      gauge("vertikv_tracking_clients", "Client connections that are told of changed keys, since they cache.",
          now -> now.tracking().clients()),
      gauge("vertikv_tracked_keys", "Keys that such clients have read.", now -> now.tracking().keys()),
      gauge("vertikv_tracked_bytes", "What these take in memory.", now -> now.tracking().bytes()),
      counter("vertikv_tracking_doubts",
          "How often the clients of an event loop had to forget all that they had cached, since a change might not have been heard of.",
          now -> now.tracking().doubts()));

  private static final List<MetricFamily<?>> DATA = List.of(
      counter("vertikv_keyspace_hits", "Keys that reading commands asked for and found.",
          now -> now.front().lookups().hits()),
      counter("vertikv_keyspace_misses", "Keys that reading commands asked for and did not find.",
          now -> now.front().lookups().misses()),
      counter("vertikv_expired_keys", "Keys removed because their time had come.",
          now -> now.front().lookups().expiredKeys()),
      counter("vertikv_keyspace_events_lost",
          "Keyspace notifications that were not published because subscribers take them too slowly.",
          ServerReadings::lostEvents),
      gauge("vertikv_scripts", "Scripts that this node knows by their hash.", now -> now.scripts().scripts()),
      gauge("vertikv_functions", "Functions of the libraries that this node has met last.",
          now -> now.scripts().functions()),
      gauge("vertikv_scripts_bytes", "What scripts, libraries and idle interpreters take.",
          now -> now.scripts().scriptBytes() + now.scripts().libraryBytes() + now.scripts().machineBytes()),
      gauge("vertikv_scripts_slow", "Scripts that have run for so long that others are told BUSY.",
          now -> now.scripts().slow()),
      histograms("vertikv_stage_seconds",
          "What operations on the data spent in each stage; stages add up to the whole.",
          "stage", ServerMetrics::stages),
      histogram("vertikv_operation_seconds", "Operations on the data, from reading the socket to writing the reply.",
          now -> now.stages().whole()));

  private static final List<MetricFamily<?>> REGION = List.of(
      gauge("vertikv_region_rows", "Keys in the leader's memory: cached or not yet applied.",
          now -> now.store().loop().region().rows()),
      gauge("vertikv_region_row_bytes", "What these keys and their values take.",
          now -> now.store().loop().region().rowBytes()),
      counter("vertikv_region_row_evictions", "Keys dropped from the leader's memory to stay in its budget.",
          now -> now.store().loop().region().evictions()),
      gauge("vertikv_region_inbox_operations", "Operations that wait for their run.",
          now -> now.store().loop().region().inbox()),
      gauge("vertikv_region_unapplied_bytes", "Bytes of batches proposed and not yet applied.",
          now -> now.store().loop().region().unappliedBytes()),
      gauge("vertikv_region_apply_lag_entries", "Log entries committed and not yet applied.",
          now -> now.store().loop().applyLag()),
      counter("vertikv_region_stalls", "Times that intake stood still because too much was unapplied.",
          now -> now.store().loop().region().stalls()),
      counter("vertikv_region_operations", "Operations run, the repeated runs included.",
          now -> now.store().region().operations()),
      counter("vertikv_region_gated_operations", "Operations whose reply waited for a batch to be committed.",
          now -> now.store().region().released()),
      histogram("vertikv_region_queue_seconds", "How long a run's first operation had been in the inbox.",
          now -> now.store().region().queued()),
      histogram("vertikv_region_run_seconds", "Runs of the inbox.", now -> now.store().region().runs()),
      histogram("vertikv_region_propose_seconds", "Batches, from the start of their run until the log was given them.",
          now -> now.store().region().proposed()),
      histogram("vertikv_region_commit_seconds", "Batches, from there until they were committed.",
          now -> now.store().region().committed()),
      counter("vertikv_region_garbage_forgotten", "Superseded versions left to a scan because too many waited.",
          now -> now.store().garbageForgotten()),
      counter("vertikv_timestamps", "Timestamps given out by this node's oracle.",
          now -> now.store().loop().timestamps()));

  private static final List<MetricFamily<?>> TRANSACTIONS = List.of(
      counter("vertikv_transactions_committed", "Transactions over several regions, and open ones, that took effect.",
          now -> now.store().transactions().committed.sum()),
      counter("vertikv_transactions_rolled_back",
          "Attempts to commit one that were undone; a command over several regions is tried again.",
          now -> now.store().transactions().rolledBack.sum()),
      counter("vertikv_transaction_conflicts",
          "Times that somebody else had changed or locked what a transaction rested on.",
          now -> now.store().transactions().conflicts.sum()),
      counter("vertikv_transaction_lock_waits", "Locks that were not to be had at once.",
          now -> now.store().transactions().lockWaits.sum()),
      counter("vertikv_transaction_lock_timeouts", "Locks that were waited for in vain.",
          now -> now.store().transactions().lockTimeouts.sum()),
      counter("vertikv_transaction_deadlocks", "Transactions given up because several waited for each other.",
          now -> now.store().transactions().deadlocks.sum()),
      counter("vertikv_transactions_silent",
          "Prepared transactions of which nothing was heard any more, ended by the leader of a region.",
          now -> now.store().transactions().silent.sum()),
      gauge("vertikv_gc_safe_point_lag_seconds",
          "How far back the states lie that are still kept: gc.retention, or more where a transaction or a barrier wants it.",
          now -> now.store().safePointLagMillis() / 1000.0));

  private static final List<MetricFamily<?>> LOG = List.of(
      counter("vertikv_log_batches", "Writes of the Raft log, each with all that waited.",
          now -> now.store().log().batches()),
      counter("vertikv_log_operations", "Appends and other records in these writes.",
          now -> now.store().log().operations()),
      counter("vertikv_log_bytes", "Bytes that they took in the queue.", now -> now.store().log().bytes()),
      histogram("vertikv_log_sync_seconds", "Syncs of the Raft log to the disk.", now -> now.store().syncs()),
      gauge("vertikv_log_queue_bytes", "Accepted and not yet acknowledged.", now -> now.store().logQueueBytes()),
      gauge("vertikv_log_live_bytes", "What the Raft log holds on disk.", now -> now.store().logLiveBytes()));

  private static final List<MetricFamily<?>> ENGINE = List.of(
      gauge("vertikv_engine_memtable_bytes", "RocksDB's memtables.", now -> now.store().engine().memtableBytes()),
      gauge("vertikv_engine_cache_bytes", "RocksDB's block cache in use.", now -> now.store().engine().cacheBytes()),
      gauge("vertikv_engine_cache_pinned_bytes", "The part of it that readers hold.",
          now -> now.store().engine().cachePinnedBytes()),
      gauge("vertikv_engine_table_reader_bytes", "Indexes and filters outside of the cache.",
          now -> now.store().engine().tableReaderBytes()),
      gauge("vertikv_engine_pending_compaction_bytes", "What compactions have still to rewrite, estimated.",
          now -> now.store().engine().pendingCompactionBytes()),
      gauge("vertikv_engine_running_flushes", "Flushes under way.", now -> now.store().engine().runningFlushes()),
      gauge("vertikv_engine_running_compactions", "Compactions under way.",
          now -> now.store().engine().runningCompactions()),
      gauge("vertikv_engine_write_stall", "0: writes are taken freely, 1: delayed, 2: stopped.",
          now -> now.store().engine().stall().ordinal()),
      gauge("vertikv_engine_level0_files", "Files at level 0 of the family that has most.",
          now -> now.store().engine().level0FilesMax()),
      gauge("vertikv_engine_table_file_bytes", "Table files on disk.", now -> now.store().engine().tableFileBytes()),
      gauge("vertikv_engine_live_bytes", "What of them is not superseded, estimated.",
          now -> now.store().engine().liveBytes()),
      counter("vertikv_engine_background_errors", "Failed flushes and compactions.",
          now -> now.store().engine().backgroundErrors()));

  private static final List<MetricFamily<?>> CLUSTER = List.of(
      info("vertikv_build", "The program that this node runs.", "version",
          now -> now.store().version().node().program()),
      gauge("vertikv_cluster_version", "What all nodes of the cluster understand, as this one knows.",
          now -> now.store().version().number()),
      gauge("vertikv_regions", "Regions of which this store has a replica.", now -> now.store().loop().regions()),
      gauge("vertikv_regions_leaderless", "Regions with a replica here of which no leader is known.",
          now -> now.store().loop().leaderless()),
      gauge("vertikv_replicas_broken",
          "Replicas here that were found broken and are out of service until they are replaced.",
          now -> now.store().loop().broken()),
      gauges("vertikv_raft_leads", "Groups that this store leads: placement's, and those of the data's regions.",
          "group",
          now -> byGroup(now, OfGroup::leads)),
      gauges("vertikv_raft_term", "The group's term; the highest of all regions.", "group",
          now -> byGroup(now, OfGroup::term)),
      gauges("vertikv_raft_commit_index",
          "The last entry that this replica knows to be committed; added up over regions.", "group",
          now -> byGroup(now, OfGroup::commitIndex)),
      gauges("vertikv_raft_applied_index", "The last entry that this replica has applied; added up over regions.",
          "group",
          now -> byGroup(now, OfGroup::appliedIndex)),
      gauges("vertikv_raft_answering_peers", "Other peers that answer, at the store that leads.", "group",
          now -> byGroup(now, OfGroup::answering)),
      gauges("vertikv_raft_lag_entries",
          "Committed entries that the slowest follower has yet to get, at the store that leads.", "group",
          now -> byGroup(now, OfGroup::lag)),
      gauge("vertikv_snapshots", "Snapshots being sent or received, or waiting for that.",
          now -> now.store().loop().snapshots()),
      counters("vertikv_snapshots_sent", "Snapshots that arrived whole at another store.", "group",
          now -> byGroup(now, group -> group.snapshots().sent())),
      counters("vertikv_snapshots_installed", "Snapshots that replaced the state of the replica here.", "group",
          now -> byGroup(now, group -> group.snapshots().installed())),
      counters("vertikv_snapshots_failed", "Snapshots not made, not sent to the end, or not put in place.", "group",
          now -> byGroup(now, group -> group.snapshots().failed())),
      counter("vertikv_wire_messages_sent", "Raft messages handed to connections with other stores.",
          now -> now.store().wire().messagesSent.sum()),
      counter("vertikv_wire_messages_dropped", "Raft messages that found no open connection or a full queue.",
          now -> now.store().wire().messagesDropped.sum()),
      counter("vertikv_wire_messages_received", "Raft messages of other stores.",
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
      counter("vertikv_wire_refusals", "Connections refused: strangers, other clusters, damaged frames.",
          now -> now.store().wire().refusals.sum()));

  private final Supplier<ServerReadings> readings;

  public ServerMetrics(Supplier<ServerReadings> readings) { this.readings = readings; }

  @Override
  public MetricSnapshots collect() {
    ServerReadings now = readings.get();
    MetricSnapshots.Builder all = MetricSnapshots.builder();
    Stream.of(FRONT_END, DATA, REGION, TRANSACTIONS, LOG, ENGINE, CLUSTER).flatMap(List::stream)
        .forEach(family -> all.metricSnapshot(family.snapshot(now)));
    return all.build();
  }

  private static Map<String, Double> byCommand(ServerReadings now, ToDoubleFunction<CommandStatistics> figure) {
    Map<String, Double> all = new LinkedHashMap<>();
    for (CommandStatistics command : now.front().byCommand()) all.put(command.name(), figure.applyAsDouble(command));
    return all;
  }

  private static Map<String, Double> byGroup(ServerReadings now, ToDoubleFunction<OfGroup> figure) {
    Map<String, Double> all = new LinkedHashMap<>();
    for (OfGroup group : now.store().loop().groups()) all.put(group.name(), figure.applyAsDouble(group));
    return all;
  }

  private static Map<String, Double> byAccount(ServerReadings now, ToDoubleFunction<MemoryAccount> figure) {
    Map<String, Double> all = new LinkedHashMap<>();
    for (MemoryAccount account : now.accounts()) all.put(account.name(), figure.applyAsDouble(account));
    return all;
  }

  private static Map<String, Double> errors(ServerReadings now) {
    Map<String, Double> all = new LinkedHashMap<>();
    now.front().byErrorCode().forEach((code, count) -> all.put(code, (double) count));
    return all;
  }

  private static Map<String, Durations> stages(ServerReadings now) {
    Map<String, Durations> all = new LinkedHashMap<>();
    for (Stage stage : Stage.values()) all.put(stage.name().toLowerCase(Locale.ROOT), now.stages().of(stage));
    return all;
  }
}
