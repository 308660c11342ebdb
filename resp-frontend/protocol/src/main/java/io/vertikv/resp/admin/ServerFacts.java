package io.vertikv.resp.admin;

import io.vertikv.resp.admin.copy.PlacementCommands;
import io.vertikv.resp.cluster.ClusterMap;
import io.vertikv.store.engine.EngineStats;
import io.vertikv.store.group.catchup.CatchUpProgress;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.event.Level;

/**
 * What the commands of the server group ask of the process around them. Implemented where the process is put together. Called
 * on event loops and by scripts on workers: must not block.
 */
public interface ServerFacts {
  Identity identity();

  /** What all nodes of the cluster understand. */
  int clusterVersion();

  /** As of now, or of a moment ago. */
  Memory memory();

  Processor processor();

  Storage storage();

  /** As of a moment ago. Empty: the data is not in RocksDB. */
  default Optional<EngineStats> engine() {
    return Optional.empty();
  }

  Replication replication();

  /** What this store lacks of its regions, as of a moment ago. */
  default CatchUpProgress catchUp() {
    return CatchUpProgress.DONE;
  }

  ClusterMap cluster();

  UnixSocket unixSocket();

  PlacementCommands.Pages placement();

  /** The names under which Sentinel clients ask for this cluster. Never changes. */
  List<String> sentinelMasters();

  /** Whether tools are to be told that this node is one of a cluster. Never changes. */
  boolean clustered();

  /** False: CLUSTER is refused, as by a standalone Redis. Never changes. */
  boolean answersCluster();

  /** The lowest level that the node logs. */
  Level logLevel();

  /** Changes that level. Empty: the log belongs to a program that embeds the node. */
  Optional<Consumer<Level>> logLevelSetter();

  /** Answers what was accepted and ends the process, soon. */
  void shutDown();

  /**
   * What never changes while the process lives.
   *
   * @param version of VertiKV
   * @param runId 40 hexadecimal digits, new at each start
   * @param configFile empty: none
   */
  record Identity(String version, String commit, String runId, String os, long processId, String executable,
      String configFile, long startedUnixMillis) {}

  /**
   * Bytes. {@code resident}: of the whole process, as the operating system sees it, now and at its highest; {@code direct}:
   * network and file buffers outside of the heap; {@code engine}: caches and tables of RocksDB, at most.
   */
  record Memory(long heapUsed, long heapCommitted, long heapMax, long direct, long engine, long resident,
      long residentPeak, long machine) {
    /** What is used inside of the process and known by kind. */
    public long used() {
      return heapUsed + direct + engine;
    }
  }

  /** @param path empty: none @param mode the file's permission bits */
  record UnixSocket(String path, int mode) {}

  /** Seconds of processor time since the start. */
  record Processor(double user, double system) {}

  /**
   * This store in its cluster, as of a moment ago. To clients every node is a master, since it takes every command.
   *
   * @param leaderStore which leads the data; 0: none is known
   * @param followers connected stores that follow, when this one leads
   * @param quorum how many stores have a write when it is acknowledged
   * @param leaderAgeMillis since this store and the leader's last heard of each other, to about a second; -1: never
   */
  record Replication(long store, long leaderStore, int followers, long term, long commitIndex, long appliedIndex,
      int quorum, long leaderAgeMillis) {}

  /**
   * Where the data lies and when it is safe: {@code sync} is always, interval or never.
   *
   * @param logBytes what the Raft log holds on disk
   */
  record Storage(String folder, String sync, long logBytes) {}
}
