package io.vertikv.txn.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.coordinate.ReadTimestamps;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.HistoryHold;
import io.vertikv.txn.mvcc.HistoryRanges;
import io.vertikv.txn.mvcc.HistoryScope;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.region.apply.HistoryHolds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** One store, with the test as the only other one. */
class HistoryDemandsTest {
  private static final long OTHER = 2;
  private static final long NOW_TS = 1_000;

  private final VirtualRegionLoop loop = new VirtualRegionLoop();
  private final HistoryHolds holds = new HistoryHolds(0);
  private final List<Transport.ReplyTarget> asked = new ArrayList<>();
  private final List<Runnable> awaitingTimestamps = new ArrayList<>();
  private final HistoryDemands demands = new HistoryDemands(loop, new Wire(), new Node(), new ReadTimestamps(),
      holds);

  private static byte[] demand(long sequence, HistoryScope scope, long fromTs, boolean awaited) {
    return new DemandMessage(1, sequence, HistoryHold.ofSnapshots(scope, fromTs), 0, awaited, StoresOfRanges.NONE)
        .encode();
  }

  private void hear(long sequence, HistoryScope scope, long fromTs) {
    demands.asked(OTHER, demand(sequence, scope, fromTs, false), _ -> {});
  }

  private long safePoint() { return holds.safePoint(KeyRange.ALL, RetentionLeases.NONE, NOW_TS, NOW_TS); }

  private void pass(long nanos) {
    for (long i = 0; i < TimeUnit.NANOSECONDS.toSeconds(nanos); i++) {
      loop.elapse(1_000);
      demands.everySecond();
    }
  }

  @Test
  void theBytesOfADemandAreThese() {
    DemandMessage message = new DemandMessage(1, 2, HistoryHold.ofSnapshots(HistoryScope.RAW, 3), 4, true,
        StoresOfRanges.NONE);
    byte[] bytes = message.encode();
    assertEquals("12 01 0000000000000001 0000000000000002 01 0000000000000003 0000000000000004 01".replace(" ", ""),
        HexFormat.of().formatHex(bytes));
    assertEquals(message, DemandMessage.decode(bytes));
    assertThrows(MalformedBytes.class, () -> DemandMessage.decode(Arrays.copyOf(bytes, bytes.length + 1)));
    // The kind, the version and the scope.
    for (int at : List.of(0, 1, 18)) {
      byte[] unknown = bytes.clone();
      unknown[at] = 99;
      assertThrows(MalformedBytes.class, () -> DemandMessage.decode(unknown));
    }
  }

  @Test
  void theBytesOfADemandWithRangesAreThese() {
    HistoryHold hold = HistoryHold.ofSnapshots(HistoryScope.NONE,
        HistoryRanges.of(List.of(KeyRange.prefix(new byte[]{5}))), 3);
    DemandMessage message = new DemandMessage(1, 2, hold, 4, false,
        new StoresOfRanges(List.of(KeyRange.ALL), List.of(9L)));
    byte[] bytes = message.encode();
    String head = "12 02 0000000000000001 0000000000000002 00 0000000000000003 0000000000000004 00";
    assertEquals((head + "01 0105 0106 01 00 00 01 0000000000000009").replace(" ", ""),
        HexFormat.of().formatHex(bytes));
    assertEquals(message, DemandMessage.decode(bytes));
    assertThrows(MalformedBytes.class, () -> DemandMessage.decode(Arrays.copyOf(bytes, bytes.length - 1)));
  }

  @Test
  void aStoreThatHasStartedKeepsEverythingUntilItHasHeardFromTheOthers() {
    demands.everySecond();
    assertEquals(HistoryScope.ALL, holds.demanded());
    assertEquals(0, safePoint());

    asked.removeFirst().answered(demand(1, HistoryScope.NONE, Long.MAX_VALUE, false));
    assertEquals(HistoryScope.NONE, holds.demanded());
  }

  @Test
  void aStoreThatNeverAnswersIsNotWaitedForLong() {
    demands.everySecond();
    pass(HistoryDemands.DOUBT_NANOS);
    assertEquals(HistoryScope.NONE, holds.demanded());
  }

  @Test
  void nothingIsSentWhileThereIsNoSnapshot() {
    hear(1, HistoryScope.NONE, Long.MAX_VALUE);
    pass(HistoryDemands.LEASE_NANOS);
    assertEquals(List.of(), asked);
  }

  @Test
  void theDemandOfASilentNodeLapses() {
    hear(1, HistoryScope.RAW, 7);
    pass(HistoryDemands.LEASE_NANOS / 2);
    assertEquals(HistoryScope.RAW, holds.demanded());
    assertEquals(7, safePoint());

    pass(HistoryDemands.LEASE_NANOS);
    assertEquals(HistoryScope.NONE, holds.demanded());
    assertEquals(NOW_TS, safePoint());
  }

  @Test
  void aLateWithdrawalDoesNotEndANewerDemand() {
    hear(2, HistoryScope.ALL, 7);
    hear(1, HistoryScope.NONE, Long.MAX_VALUE);
    assertEquals(7, safePoint());
  }

  @Test
  void aSnapshotIsAnsweredOnlyWhenEarlierBatchesHaveTheirTimestamps() {
    List<byte[]> answers = new ArrayList<>();
    demands.asked(OTHER, demand(1, HistoryScope.RAW, 7, true), answers::add);
    assertEquals(HistoryScope.RAW, holds.demanded());
    assertEquals(0, answers.size());

    awaitingTimestamps.removeFirst().run();
    assertEquals(1, answers.size());
  }

  private final class Wire implements Transport {
    @Override
    public void send(long store, GroupMessage message) { throw new AssertionError("no Raft messages here"); }

    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) { asked.add(reply); }

    @Override
    public void flush() {}
  }

  private final class Node implements HistoryDemands.Host {
    @Override
    public long incarnation() { return 1; }

    @Override
    public List<Long> others() { return List.of(OTHER); }

    @Override
    public boolean reaches(long store) { return true; }

    @Override
    public boolean knowsRanges() { return true; }

    @Override
    public List<RegionRoute> routes(KeyRange range, int max) { return List.of(); }

    @Override
    public boolean leads(long region) { return false; }

    @Override
    public boolean keepsInDoubt() { return true; }

    @Override
    public void afterTimestamps(Runnable task) { awaitingTimestamps.add(task); }

    @Override
    public long bytesMax() { return Long.MAX_VALUE; }
  }

  @Test
  void aSilentStoreIsWaitedForAgainOnceItAnswersEvenWithBytesThatCannotBeRead() {
    demands.everySecond();
    asked.removeFirst().failed(Transport.RequestFailure.DEADLINE);
    demands.everySecond();
    asked.removeFirst().answered(new byte[]{99});
    boolean[] done = {false};
    demands.request(KeyRange.ALL, () -> done[0] = true);
    loop.elapse(1);
    awaitingTimestamps.removeFirst().run();
    assertFalse(done[0]);
    asked.removeFirst().answered(demand(1, HistoryScope.NONE, Long.MAX_VALUE, false));
    assertTrue(done[0]);
  }
}
