package io.vertikv.resp.admin;

import io.vertikv.redis.command.RedisVersion;
import io.vertikv.resp.admin.InfoCommand.Findings;
import io.vertikv.resp.admin.InfoSection.Lines;
import io.vertikv.resp.cluster.ClusterMap;
import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.resp.replication.ReplicaConnection;
import io.vertikv.resp.replication.ReplicationMarker;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.store.group.catchup.CatchUpProgress;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The sections of INFO that are about the process and its role. */
final class InfoServer {
  private static final long SECONDS_PER_DAY = 86_400;
  private static final String NO_REPLICATION_ID = "0".repeat(40);
  private static final Pattern SHORT_COMMIT = Pattern.compile("[0-9a-f]{8}");

  private InfoServer() {}

  static void server(Findings findings, Lines lines) {
    ServerFacts.Identity identity = findings.facts().identity();
    long nowMillis = findings.nowMillis();
    long upSeconds = Math.max(0, nowMillis - identity.startedUnixMillis()) / 1000;
    Matcher shortCommit = SHORT_COMMIT.matcher(identity.commit());
    lines.put("redis_version", RedisVersion.TEXT)
        .put("vertikv_version", identity.version())
        .put("vertikv_commit", identity.commit())
        .put("vertikv_cluster_version", findings.facts().clusterVersion())
        .put("vertikv_cluster_client_port", findings.port().forClusterClients() ? 1 : 0)
        .put("redis_git_sha1", shortCommit.lookingAt() ? shortCommit.group() : "00000000")
        .put("redis_git_dirty", identity.commit().endsWith("-dirty") ? 1 : 0).put("redis_build_id", 0)
        .put("redis_mode", findings.frontEnd().config().mode())
        .put("os", identity.os())
        .put("arch_bits", 64)
        .put("monotonic_clock", "POSIX clock_gettime")
        .put("process_id", identity.processId())
        .put("process_supervised", "no")
        .put("run_id", identity.runId())
        .put("tcp_port", findings.port().number())
        .put("server_time_usec", nowMillis * 1000)
        .put("uptime_in_seconds", upSeconds)
        .put("uptime_in_days", upSeconds / SECONDS_PER_DAY)
        .put("hz", 1).put("configured_hz", 1)
        .put("executable", identity.executable())
        .put("config_file", identity.configFile())
        .put("io_threads_active", 0);
  }

  static void clients(Findings findings, Lines lines) {
    lines.put("connected_clients", findings.frontEnd().clients().connected())
        .put("cluster_connections", 0)
        .put("maxclients", findings.frontEnd().config().limits().connectionsMax())
        .put("blocked_clients", findings.frontEnd().clients().blocked())
        .put("tracking_clients", findings.frontEnd().tracking().figures().clients())
        .put("pubsub_clients", findings.frontEnd().channels().subscribers())
        .put("clients_in_timeout_table", findings.frontEnd().clients().waitedKeys().timed())
        .put("total_blocking_keys", findings.frontEnd().clients().waitedKeys().count())
        .put("total_blocking_keys_on_nokey", 0);
  }

  static long lastSaveSeconds(ServerFacts facts, FrontEnd frontEnd) {
    return Math.max(facts.identity().startedUnixMillis(), frontEnd.replication().saves().lastUnixMillis()) / 1000;
  }

  /** The log is what Redis would call the append only file, and always on. */
  static void persistence(Findings findings, Lines lines) {
    ServerFacts.Storage storage = findings.facts().storage();
    RedisReplication.Saves saves = findings.frontEnd().replication().saves();
    lines.put("loading", findings.frontEnd().replication().incompleteCopy() == null ? 0 : 1).put("async_loading", 0)
        .put("rdb_changes_since_last_save", findings.frontEnd().statistics().changes())
        .put("rdb_bgsave_in_progress", saves.running() ? 1 : 0)
        .put("rdb_last_save_time", lastSaveSeconds(findings.facts(), findings.frontEnd()))
        .put("rdb_last_bgsave_status", saves.lastSucceeded() ? "ok" : "err")
        .put("rdb_last_bgsave_time_sec", -1)
        .put("rdb_current_bgsave_time_sec", -1)
        .put("rdb_saves", saves.count())
        .put("aof_enabled", storage.sync().equals("never") ? 0 : 1)
        .put("aof_rewrite_in_progress", 0).put("aof_rewrite_scheduled", 0)
        .put("aof_last_rewrite_time_sec", -1).put("aof_current_rewrite_time_sec", -1)
        .put("aof_last_bgrewrite_status", "ok")
        .put("aof_rewrites", 0)
        .put("aof_last_write_status", "ok")
        .put("aof_current_size", storage.logBytes())
        .put("vertikv_sync", storage.sync());
  }

  static void replication(Findings findings, Lines lines) {
    ServerFacts.Replication raft = findings.facts().replication();
    List<RedisReplication.MasterLink> masters = findings.frontEnd().replication().sources();
    List<RedisReplication.Replica> replicas = findings.frontEnd().replication().replicas();
    lines.put("role", masters.isEmpty() && !findings.port().forReplicaClients() ? "master" : "slave");
    if (!masters.isEmpty()) masters(masters, lines);
    else if (findings.port().forReplicaClients()) sentinelMaster(findings.facts().cluster(), lines);
    findings.frontEnd().replication().primary()
        .ifPresent(link -> lines.put("vertikv_standby_lag_ms", link.silentMillis()));
    standbys(findings.frontEnd().replication().standbys(), lines);
    lines.put("connected_slaves", raft.followers() + replicas.size());
    for (int i = 0; i < replicas.size(); i++) lines.put("slave" + i, replica(replicas.get(i)));
    if (!replicas.isEmpty())
      lines.put("vertikv_replica_problem",
          replicas.stream().map(RedisReplication.Replica::problem).filter(text -> !text.isEmpty()).findFirst()
              .orElse(""));
    findings.feeds().ifPresent(feeds -> lines.put("vertikv_marker", feeds.marker()).put("vertikv_sent_markers", feeds
        .sentMarkers().entrySet().stream().map(each -> each.getKey() + "=" + each.getValue())
        .collect(Collectors.joining(","))));
    lines.put("master_failover_state", "no-failover")
        .put("master_replid", findings.facts().identity().runId())
        .put("master_replid2", NO_REPLICATION_ID)
        .put("master_repl_offset", findings.feeds().map(ReplicationMarker.Progress::offset).orElse(raft.commitIndex()))
        .put("second_repl_offset", -1)
        .put("repl_backlog_active", 0).put("repl_backlog_size", 0)
        .put("repl_backlog_first_byte_offset", 0).put("repl_backlog_histlen", 0)
        .put("raft_store", raft.store()).put("raft_leader_store", raft.leaderStore())
        .put("raft_term", raft.term()).put("raft_commit_index", raft.commitIndex())
        .put("raft_applied_index", raft.appliedIndex()).put("raft_quorum", raft.quorum())
        .put("raft_leader_age_ms", raft.leaderAgeMillis());
    CatchUpProgress catchUp = findings.facts().catchUp();
    if (!catchUp.isDone())
      lines.put("raft_catch_up_regions", catchUp.lag().regions())
          .put("raft_catch_up_snapshots", catchUp.lag().snapshots())
          .put("raft_catch_up_bytes", catchUp.lag().bytes()).put("raft_catch_up_seconds", catchUp.secondsLeft());
  }

  /** Standbys are not listed as replicas, which Sentinel would take for its own. */
  private static void standbys(List<RedisReplication.StandbyLink> standbys, Lines lines) {
    if (!standbys.isEmpty()) lines.put("vertikv_standbys", standbys.size());
    for (int i = 0; i < standbys.size(); i++) {
      RedisReplication.StandbyLink link = standbys.get(i);
      lines.put("vertikv_standby" + i,
          "id=" + link.id() + ",address=" + link.address() + ",state=" + link.state().label()
              + ",lag_ms=" + link.lagMillis());
    }
  }

  /** The master that SENTINEL names. */
  private static void sentinelMaster(ClusterMap map, Lines lines) {
    lines.put("master_host", map.master().host()).put("master_port", map.master().port(false))
        .put("master_link_status", map.reachesMajority() ? "up" : "down").put("master_sync_in_progress", 0)
        .put("slave_repl_offset", map.own().offset()).put("slave_read_only", 0);
  }

  /** Of several, the first one is named; the rest holds for all together. */
  private static void masters(List<RedisReplication.MasterLink> masters, Lines lines) {
    lines.put("master_host", masters.getFirst().host()).put("master_port", masters.getFirst().port())
        .put("master_link_status",
            masters.stream().allMatch(each -> each.state() == RedisReplication.LinkState.CONNECTED) ? "up" : "down")
        .put("master_last_io_seconds_ago",
            masters.stream().mapToLong(RedisReplication.MasterLink::silentMillis).max().orElseThrow() / 1000)
        .put("master_sync_in_progress",
            masters.stream().anyMatch(each -> each.state() == RedisReplication.LinkState.SYNC) ? 1 : 0)
        .put("slave_read_repl_offset", masters.stream().mapToLong(RedisReplication.MasterLink::readOffset).sum())
        .put("slave_repl_offset", masters.stream().mapToLong(RedisReplication.MasterLink::offset).sum())
        .put("slave_priority", 0).put("slave_read_only", 1)
        .put("vertikv_lineage", masters.getFirst().lineage())
        .put("vertikv_master_losses", masters.stream().mapToLong(RedisReplication.MasterLink::losses).sum())
        .put("vertikv_master_problem",
            masters.stream().map(RedisReplication.MasterLink::problem).filter(text -> !text.isEmpty())
                .findFirst().orElse("").replaceAll("\\p{Cntrl}", " "));
  }

  private static String replica(RedisReplication.Replica replica) {
    ReplicaConnection connection = replica.connection();
    return "ip=" + connection.host() + ",port=" + connection.port() + ",state="
        + (replica.online() ? "online" : "wait_bgsave")
        + ",offset=" + connection.acknowledgedOffset() + ",lag=" + replica.lagMillis() / 1000;
  }

  static void cpu(Findings findings, Lines lines) {
    ServerFacts.Processor processor = findings.facts().processor();
    lines.put("used_cpu_sys", "%.6f", processor.system()).put("used_cpu_user", "%.6f", processor.user())
        .put("used_cpu_sys_children", "0.000000").put("used_cpu_user_children", "0.000000");
  }
}
