package io.vertikv.txn.region.once;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.increment;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.engine.Family;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.RequestLimits;
import io.vertikv.txn.region.Rows;
import io.vertikv.txn.region.SplitOutcome;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.execute.RegionExecutor;
import io.vertikv.txn.region.split.SplitChild;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a region remembers of requests is handed to each child of a split, and may not pile up. */
class ManyRequestsTest {
  private static final int MANY = 200;
  private static final long STREAM = 7;
  private static final long CHILD = 10;

  @TempDir
  Path folder;
  private TestReplicas replicas;
  private TestReplica leader;

  @BeforeEach
  void doMany() throws IOException {
    replicas = new TestReplicas(folder);
    leader = replicas.leader();
    for (long i = 1; i <= MANY; i++) leader.run(increment("n", new RequestId(STREAM, i, false)));
  }

  private List<Integer> remembered() {
    return replicas.all().stream()
        .map(each -> Rows.count(each.engine, Family.META, RegionKeys.requests(TestReplicas.REGION))).toList();
  }

  /** @param first the first of its three peers, which have numbers in a row */
  private String split(RegionExecutor region, long first, long child, String start) {
    Map<Long, Long> peers = Map.of(first, child + 1, first + 1, child + 2, first + 2, child + 3);
    SplitOutcome outcome = new SplitOutcome();
    region.reconfiguration().split(region.region().epoch(), List.of(new SplitChild(child, bytes(start), peers)),
        outcome);
    replicas.loop.until(() -> outcome.told != null);
    return outcome.told;
  }

  private void elapse(long millis) {
    for (long second = 0; second < millis / 1000; second++) {
      for (TestReplica each : replicas.all()) each.region.forgetOldRequests();
      replicas.loop.elapse(1000);
    }
  }

  private RegionExecutor child() {
    replicas.loop.until(() -> replicas.serving(CHILD) != null);
    return replicas.serving(CHILD);
  }

  @Test
  void whatNobodyAsksForAnyMoreIsForgottenThoughNobodyWrites() {
    elapse(RequestLimits.DEFAULT.keptMillis());
    assertEquals(MANY, remembered().getFirst());
    elapse(RequestLimits.DEFAULT.keptMillis());
    assertEquals(List.of(0, 0, 0), remembered());
    TestOperation late = increment("n", new RequestId(STREAM, MANY, true));
    leader.run(late);
    assertInstanceOf(RegionFailure.Unknown.class, late.failure);
  }

  @Test
  void aChildDoesNotHandOnWhatItWasHanded() {
    assertEquals("split", split(leader.region, 1, CHILD, "m"));
    String refusal = split(child(), CHILD + 1, 20, "s");
    assertTrue(refusal.startsWith("the region has inherited many request ids"), refusal);
    assertEquals("split", split(leader.region, 1, 30, "c"), "the parent was handed nothing");
    replicas.loop.elapse(RequestLimits.DEFAULT.keptMillis());
    assertEquals("split", split(child(), CHILD + 1, 20, "s"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void nothingIsProposedBehindAFenceOrBesideAnOperationThatRunsAlone(boolean fenced) {
    replicas.loop.elapse(100);
    replicas.loop.step(3 * RequestLimits.DEFAULT.keptMillis());
    List<Runnable> jobs = new ArrayList<>();
    leader.holdWorkers(jobs);
    if (fenced) leader.region.runner().fence(true);
    else leader.submit(new TestOperation(Mode.EXCLUSIVE, null, _ -> "OK"));
    replicas.loop.elapse(1);
    long last = leader.group.status().lastIndex();
    elapse(1_000);
    assertEquals(last, leader.group.status().lastIndex());
  }
}
