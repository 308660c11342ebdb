package io.vertikv.txn.region.execute;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.txn.Tx;
import io.vertikv.txn.region.Origin;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.RequestContext;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.region.role.OperationTrait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RoundsTest {
  private static final int CROWD = 8;

  private final VirtualRegionLoop loop = new VirtualRegionLoop();
  private final RoundOrder order = new RoundOrder();
  private final Rounds first = new Rounds(loop, order);
  private final Rounds second = new Rounds(loop, order);

  private static final class Command implements RegionOperation, RequestContext {
    private final Mode mode;
    private final int client;
    private boolean done;

    Command(Mode mode, int client) {
      this.mode = mode;
      this.client = client;
    }

    private byte[] key() { return new byte[]{'k', (byte) client}; }

    @Override
    public Mode mode() { return mode; }

    @Override
    public boolean is(OperationTrait trait) { return trait == OperationTrait.OF_CLIENT; }

    @Override
    public RequestContext context() { return this; }

    @Override
    public Origin origin() { return new Origin(0, client, this); }

    @Override
    public void keys(Consumer<byte[]> each) { each.accept(key()); }

    @Override
    public void run(Tx tx) { tx.put(key(), key()); }

    @Override
    public void completed() { done = true; }

    @Override
    public void failed(RegionFailure failure) { throw new AssertionError(failure.toString()); }
  }

  /** Acts as a {@link RegionExecutor} whose writes are committed only when the test says so. */
  private static final class Region {
    final RoundMember member;
    int turns;

    Region(Rounds rounds, boolean replicated) {
      member = new RoundMember(rounds, () -> turn(replicated));
      member.ran(replicated, false);
    }

    private void turn(boolean replicated) {
      turns++;
      member.ran(replicated, true);
    }

    /** True: the writes wait. */
    boolean write(int count, int clients) {
      for (int i = 0; i < count; i++) member.submitted(new Command(RegionOperation.Mode.WRITE, i % clients));
      return member.waitsForRound();
    }
  }

  private static Region withCrowdInFlight(Rounds rounds) {
    Region region = new Region(rounds, true);
    assertFalse(region.write(CROWD, CROWD));
    region.turn(true);
    return region;
  }

  @Test
  void aLoneClientNeverWaitsWithAPipelineOverSeveralLoops() {
    for (Rounds rounds : List.of(first, second, first, second)) {
      Region region = new Region(rounds, true);
      assertFalse(region.write(100, 1));
      region.turn(true);
    }
  }

  @Test
  void theRegionsOfALoopRunTogetherAndLoopsTakeTurns() {
    Region ahead = withCrowdInFlight(first);
    List<Region> next = List.of(new Region(second, true), new Region(second, true));
    Region last = new Region(first, true);
    for (Region each : next) assertTrue(each.write(CROWD, CROWD));
    assertTrue(last.write(1, 1));

    ahead.member.settled();
    loop.elapse(0);
    assertEquals(List.of(1, 1, 0), List.of(next.getFirst().turns, next.getLast().turns, last.turns));

    next.getFirst().member.settled();
    loop.elapse(0);
    assertEquals(0, last.turns);
    next.getLast().member.settled();
    loop.elapse(0);
    assertEquals(1, last.turns);
  }

  @Test
  void aRegionWithoutAMajorityDelaysTheOthersOnce() {
    Region stuck = withCrowdInFlight(first);
    Region other = new Region(second, true);
    assertTrue(other.write(1, 1));
    loop.elapse(RoundOrder.WAIT_MILLIS);
    assertEquals(1, other.turns);
    assertFalse(other.write(CROWD, CROWD));
    other.turn(true);

    stuck.member.settled();
    assertTrue(order.isCrowded(), "a late commit does not end a later round");
  }

  /** The store has had one fast round, and then many that took so much longer. */
  private void afterRounds(int fastestMillis, int usualMillis) {
    for (int round = 0; round < 200; round++) {
      Region lone = new Region(first, true);
      assertFalse(lone.write(1, 1));
      lone.turn(true);
      lone.member.committed(TimeUnit.MILLISECONDS.toNanos(round == 0 ? fastestMillis : usualMillis));
    }
  }

  @Test
  void whileRoundsQueueTheNextOneWaitsForTheAnsweredClientsAndHasAllLoops() {
    afterRounds(1, 6);
    Region ahead = withCrowdInFlight(first);
    Region other = new Region(second, true);
    assertTrue(other.write(CROWD, CROWD));
    ahead.member.settled();
    loop.elapse(0);
    assertEquals(0, other.turns);

    assertTrue(ahead.write(CROWD, CROWD));
    loop.elapse(0);
    assertEquals(List.of(2, 1), List.of(ahead.turns, other.turns));
  }

  @Test
  void clientsThatDoNotReturnEndTheGatheringSoon() {
    afterRounds(1, 20);
    Region ahead = withCrowdInFlight(first);
    Region other = new Region(second, true);
    assertTrue(other.write(1, 1));
    ahead.member.settled();
    loop.elapse(RoundOrder.GATHERING_MILLIS_MAX - 1);
    assertEquals(0, other.turns);
    loop.elapse(1);
    assertEquals(1, other.turns);
  }

  @Test
  void aLoneClientDoesNotWaitWhileRoundsQueue() {
    afterRounds(1, 20);
    assertFalse(order.isCrowded());
  }

  @Test
  void farReplicasCauseNeitherAGatheringNorALongerWait() {
    afterRounds(40, 40);
    assertEquals(RoundOrder.WAIT_MILLIS, order.waitMillisMax());
    Region ahead = withCrowdInFlight(first);
    ahead.member.committed(TimeUnit.MILLISECONDS.toNanos(40));
    assertFalse(order.isCrowded());
  }

  @Test
  void theWaitForARoundGrowsWithTheQueuesUpToALimitAndForgetsAnOldFastRound() {
    afterRounds(1, 100);
    assertEquals(RoundOrder.WAIT_MILLIS_MAX, order.waitMillisMax());
    for (int window = 0; window < 2; window++) {
      loop.elapse(TimeUnit.NANOSECONDS.toMillis(RoundTimes.WINDOW_NANOS));
      afterRounds(100, 100);
    }
    assertEquals(RoundOrder.WAIT_MILLIS, order.waitMillisMax());
  }

  @Test
  void writesOfAllLoopsLeaveWithAnExpectedBatch() {
    order.expectBatch();
    List<Region> regions = List.of(new Region(first, true), new Region(second, true));
    for (Region each : regions) assertTrue(each.write(1, 1));
    loop.elapse(1);
    for (Region each : regions) assertEquals(0, each.turns);

    order.batchSent();
    loop.elapse(0);
    for (Region each : regions) assertEquals(1, each.turns);
  }

  @Test
  void aBatchThatDoesNotComeDelaysWritesOnce() {
    order.expectBatch();
    Region region = new Region(first, true);
    assertTrue(region.write(1, 1));
    loop.elapse(RoundOrder.WAIT_MILLIS);
    assertEquals(1, region.turns);
    assertFalse(region.write(1, 1));
  }

  @Test
  void manyWritesStartAFurtherRound() {
    withCrowdInFlight(first);
    Region region = new Region(first, true);
    region.write(Rounds.WRITES_ENOUGH - 1, CROWD);
    assertEquals(0, region.turns);
    region.write(1, 1);
    assertEquals(1, region.turns);
  }

  @Test
  void readsAndRegionsWithOneVoterDoNotWait() {
    withCrowdInFlight(first);
    Region read = new Region(first, true);
    read.member.submitted(new Command(RegionOperation.Mode.READ, 1));
    assertFalse(read.write(1, 1));
    assertFalse(new Region(first, false).write(CROWD, CROWD));
  }

  @Test
  void writesThatArriveOneByOneShareAnEntryBehindARound(@TempDir Path folder) throws IOException {
    TestReplicas replicas = new TestReplicas(folder);
    TestReplica leader = replicas.leader();
    replicas.loop.elapse(10);
    long before = leader.group.commitIndex();
    List<Command> writes = new ArrayList<>();
    for (int client = 0; client < 50; client++) {
      writes.add(new Command(RegionOperation.Mode.WRITE, client));
      leader.region.submit(writes.getLast());
      leader.region.flush();
      replicas.loop.elapse(0);
    }
    replicas.loop.until(() -> writes.stream().allMatch(write -> write.done));
    assertEquals(RoundOrder.CLIENTS_MIN + 1, leader.group.commitIndex() - before);
  }

  private RoundOrder.Gathering afterACrowdOf(int writes) { return order.settled(order.proposed(0, writes, 0xFF)); }

  @Test
  void aLoneWriteNeitherEndsAGatheringNorBeginsAnother() {
    afterRounds(1, 20);
    RoundOrder.Gathering gathering = afterACrowdOf(CROWD);
    assertNull(order.settled(order.proposed(0, 1, 1)));
    assertTrue(order.isCrowded());
    order.end(gathering);
    assertFalse(order.isCrowded());
  }

  @Test
  void anExpectedBatchTakesThePlaceOfAGathering() {
    afterRounds(1, 20);
    order.expectBatch();
    assertNull(afterACrowdOf(CROWD));
    assertTrue(order.isCrowded());
    order.batchSent();
    assertFalse(order.isCrowded());
  }

  @Test
  void nothingIsGatheredForARoundThatIsLargeOrHasItsWritesAlready() {
    afterRounds(1, 20);
    assertNull(afterACrowdOf(2 * Rounds.WRITES_ENOUGH));
    order.addWaiting(10 * CROWD);
    assertNull(afterACrowdOf(CROWD));
    assertFalse(order.isCrowded());
  }
}
