package io.vertikv.txn.coordinate;

import static io.vertikv.txn.coordinate.JointCluster.FIRST;
import static io.vertikv.txn.coordinate.JointCluster.SECOND;
import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commits in two phases that write a large value in each region of a {@link JointCluster}. */
class CopiedValuesTest {
  private static final int VALUE_BYTES = 64 << 10;
  private static final long APPLIED_MILLIS = 300;
  private static final Map<String, String> ROWS = new TreeMap<>(
      Map.of("a", "A".repeat(VALUE_BYTES), "b", "small", "z", "Z".repeat(VALUE_BYTES)));

  @TempDir
  Path folder;
  private JointCluster cluster;

  private void open(int version) throws IOException {
    cluster = new JointCluster(JointCluster.atVersion(folder, version));
    cluster.replicasAreNear = false;
  }

  private TestOperation startCommit() {
    return cluster.start(List.copyOf(ROWS.keySet()), tx -> {
      ROWS.forEach((key, value) -> tx.put(bytes(key), bytes(value)));
      return "OK";
    });
  }

  private void commit() {
    cluster.result(startCommit());
    cluster.loop.elapse(APPLIED_MILLIS);
  }

  @ParameterizedTest
  @CsvSource({"33, 1", "32, 2"})
  void aLargeValueIsLoggedOnceFromVersion33AndTwiceBefore(int version, int times) throws IOException {
    open(version);
    commit();

    for (TestReplica each : cluster.replicas.all()) {
      for (long region : List.of(FIRST, SECOND)) {
        int loggedBytes = cluster.logged(each, region).stream().mapToInt(LogEntry::sizeBytes).sum();
        assertEquals(times * VALUE_BYTES, loggedBytes, 1_000);
      }
    }
    cluster.assertOnlyRows(ROWS);
  }

  @Test
  void aSuccessorsCacheGetsTheCopiedValueAndKeepsItsOtherRows() throws IOException {
    open(33);
    TestReplica next = cluster.follower();
    next.region.preload(() -> {});
    cluster.loop.elapse(APPLIED_MILLIS);
    commit();
    assertTrue(cluster.kinds(FIRST).contains("CopyingWrite"));
    assertTrue(cluster.home.region.reconfiguration().transferLeader(next.store));
    cluster.loop.until(next::serves);
    cluster.loop.elapse(APPLIED_MILLIS);

    for (String key : List.of("b", "absent"))
      assertTrue(next.readNow(tx -> tx.get(bytes(key)), key), key + " is known without the engine");
    for (String key : List.of("a", "b", "absent"))
      assertEquals(ROWS.get(key), cluster.result(cluster.submit(FIRST, get(key))));
  }

  /** The record is written and copied from in one batch of the engine. */
  @Test
  void aRestartThatReplaysTheRecordAndItsCommitEndsWithEqualRows() throws IOException {
    open(33);
    TestReplica follower = cluster.follower();
    MemoryEngine flushed = follower.engine.copy();
    commit();
    restartWith(follower, flushed);
  }

  @Test
  void aRestartThatReplaysOnlyTheCommitCopiesFromTheEngine() throws IOException {
    open(33);
    TestReplica follower = cluster.follower();
    startCommit();
    cluster.loop.until(() -> "PREPARED".equals(JointCluster.rows(follower).get("record of a")));
    MemoryEngine flushed = follower.engine.copy();
    cluster.loop.elapse(APPLIED_MILLIS);
    restartWith(follower, flushed);
  }

  private void restartWith(TestReplica follower, MemoryEngine flushed) throws IOException {
    assertTrue(cluster.kinds(FIRST).contains("CopyingWrite"));
    follower.crash();
    follower.engine = flushed;
    assertEquals("0", JointCluster.rows(follower).get("a"));
    follower.start();
    cluster.loop.elapse(APPLIED_MILLIS);
    cluster.assertOnlyRows(ROWS);
  }
}
