package io.vertikv.tikv.resolved;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import io.vertikv.tikv.mvcc.KeyLock;
import io.vertikv.tikv.mvcc.TxnKey;
import io.vertikv.tikv.mvcc.TxnRows;
import io.vertikv.txn.MapTx;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.fence.WriteFence;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three stores in memory. Region n begins at the key n, and is led by store n % 3 + 1. Store 1 is polled. */
class OldestLockSurveyTest implements Transport {
  private static final List<Long> STORES = List.of(1L, 2L, 3L);

  private final VirtualRegionLoop loop = new VirtualRegionLoop();
  private final RouteCache routes = new RouteCache();
  private final List<Leader> leaders = new ArrayList<>();
  private final List<OldestLockServer> servers = STORES.stream().map(this::server).toList();
  private final OldestLockSurvey survey = new OldestLockSurvey(new OldestLockSurvey.Environment(loop, this, routes,
      this::timestamp, () -> List.of(2L, 3L), servers.getFirst()));
  private final Set<Long> silent = new HashSet<>();
  private Runnable onRequest = () -> {};
  private boolean oracleAnswers = true;
  private long freshTs = 1_000;
  private int requests;
  private int reads;
  private int openReads;
  private int openReadsMax;

  private final class Leader implements SurveyedLeader {
    private final int number;
    private final KeyRange range;
    private final MapTx tx = new MapTx() {
      @Override
      public KeyRange range() { return range; }
    };
    private long index;
    private boolean serves = true;
    private boolean hasLease = true;
    private boolean hangs;

    Leader(int number, KeyRange range) {
      this.number = number;
      this.range = range;
    }

    long store() { return number % 3 + 1; }

    void lock(int suffix, KeyLock.Intent intent, long startTs, long minCommitTs) {
      TxnKey.of(tx, key(number, suffix)).putLock(
          new KeyLock(intent, startTs, 0, 0, minCommitTs, 1, Bytes.EMPTY, null, Span.whole(new byte[0])));
      commit();
    }

    void unlock(int suffix) {
      TxnKey.of(tx, key(number, suffix)).unlock();
      commit();
    }

    void commit() {
      tx.commit();
      index++;
    }

    @Override
    public long region() { return number + 1L; }

    @Override
    public KeyRange range() { return range; }

    @Override
    public boolean serves() { return serves; }

    @Override
    public void noteIssued(long ts) { tx.noteIssued(ts); }

    @Override
    public long settledIndex() { return hasLease ? index : UNSETTLED; }

    @Override
    public void run(RegionOperation operation) {
      reads++;
      if (hangs) return;
      openReadsMax = Math.max(openReadsMax, ++openReads);
      loop.schedule(1, () -> {
        openReads--;
        operation.run(tx);
        if (hasLease) operation.completed();
        else operation.failed(new RegionFailure.NotLeader(0));
      });
    }
  }

  private static byte[] key(int region, int suffix) { return new ByteWriter().u32(region).u32(suffix).toByteArray(); }

  private void regions(int count) {
    for (int i = 0; i < count; i++)
      leaders.add(new Leader(i, new KeyRange(i == 0 ? new byte[0] : TxnRows.KEYS.placeBefore(key(i, 0)),
          i == count - 1 ? new byte[0] : TxnRows.KEYS.placeBefore(key(i + 1, 0)))));
    routes.put(leaders.stream()
        .map(each -> new RegionRoute(each.region(), each.range, RegionEpoch.FIRST, each.store(), STORES)).toList());
  }

  private OldestLockServer server(long store) {
    return new OldestLockServer(store, loop, this, List.of(new OldestLockPasses(loop,
        () -> List.copyOf(leaders.stream().filter(each -> each.store() == store).toList()))));
  }

  private void timestamp(LongConsumer told) {
    if (oracleAnswers) loop.execute(() -> told.accept(freshTs));
  }

  @Override
  public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
    requests++;
    onRequest.run();
    if (!silent.contains(store)) servers.get((int) store - 1).asked(1, payload, reply::answered);
  }

  @Override
  public void send(long store, GroupMessage message) { throw new AssertionError("a Raft message"); }

  @Override
  public void flush() {}

  private long poll() {
    List<Long> answers = new ArrayList<>();
    survey.poll(loop, answers::add);
    loop.until(() -> !answers.isEmpty());
    return answers.getFirst();
  }

  /** Lets the last survey end, and polls while the oracle is at the timestamp. */
  private long pollAt(long ts) {
    loop.elapse(2 * OldestLockSurvey.ANSWER_MILLIS);
    freshTs = ts;
    return poll();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 2_000})
  void aSurveyAsksEachStoreOnceAndReadsOnlyChangedRegions(int count) {
    regions(count);
    assertEquals(1_000, poll());
    assertEquals(count, reads);
    assertTrue(openReadsMax <= STORES.size() * OldestLockPasses.READS_MAX, openReadsMax + " reads at a time");
    leaders.get(1).commit();
    assertEquals(2_000, pollAt(2_000));
    assertEquals(count + 1, reads);
    assertEquals(2 * 2, requests);
    for (Leader each : leaders) assertEquals(2_000, each.tx.issuedTs());
  }

  @Test
  void pollsShareASurveyAndNothingRunsWithoutThem() {
    regions(9);
    List<Long> answers = new ArrayList<>();
    for (int i = 0; i < 100; i++) survey.poll(loop, answers::add);
    loop.elapse(OldestLockSurvey.REUSE_MILLIS / 2);
    freshTs = 2_000;
    assertEquals(1_000, poll());
    loop.elapse(60_000);
    assertEquals(Collections.nCopies(100, 1_000L), answers);
    assertEquals(2, requests);
  }

  @Test
  void onlyLocksThatChangeAValueHoldTheTimestampBack() {
    regions(9);
    leaders.get(1).lock(1, KeyLock.Intent.PESSIMISTIC, 100, 101);
    leaders.get(2).lock(1, KeyLock.Intent.LOCK, 200, 201);
    leaders.get(4).lock(1, KeyLock.Intent.PUT, 300, 700);
    leaders.get(4).lock(2, KeyLock.Intent.DELETE, 500, 0);
    assertEquals(499, poll());
    leaders.get(4).unlock(2);
    assertEquals(699, pollAt(2_000));
    assertEquals(699, pollAt(3_000));
    leaders.get(4).unlock(1);
    assertEquals(4_000, pollAt(4_000));
  }

  @Test
  void aLateLockOfAnOldTransactionDoesNotLowerTheTimestamp() {
    regions(3);
    assertEquals(1_000, poll());
    leaders.get(2).lock(1, KeyLock.Intent.PUT, 500, 0);
    assertEquals(1_000, pollAt(2_000));
  }

  @Test
  void theLocksOfALargeTransactionAreReadOnce() {
    regions(3);
    Leader busy = leaders.get(1);
    for (int i = 1; i <= 100; i++) busy.lock(i, KeyLock.Intent.PUT, 500, 501);
    assertEquals(500, poll());
    busy.commit();
    List<byte[]> touched = new ArrayList<>();
    busy.tx.observe((row, _) -> touched.add(row));
    assertEquals(500, pollAt(2_000));
    assertEquals(1, touched.size());
  }

  @Test
  void aRegionWithoutAConfirmedLeaderHoldsTheTimestampBack() {
    regions(100);
    assertEquals(1_000, poll());
    leaders.get(40).serves = false;
    assertEquals(1_000, pollAt(2_000));
    assertEquals(2 + 2 * OldestLockSurvey.ROUNDS_MAX, requests);
    leaders.get(40).serves = true;
    leaders.get(40).hasLease = false;
    assertEquals(1_000, pollAt(3_000));
    leaders.get(40).hasLease = true;
    assertEquals(4_000, pollAt(4_000));
  }

  @Test
  void aSurveySucceedsAlthoughEachRoundMissesAnotherRegion() {
    regions(1_000);
    leaders.get(1).lock(1, KeyLock.Intent.PUT, 500, 501);
    onRequest = () -> {
      int round = (requests - 1) / 2;
      for (Leader each : leaders) each.serves = each.number != 1 + 300 * round;
    };
    assertEquals(500, poll());
    assertEquals(2 * 3, requests);
  }

  @Test
  void aRegionThatNeverAnswersDoesNotStopLaterSurveys() {
    regions(3);
    leaders.get(1).hangs = true;
    assertEquals(OldestLockSurvey.NOTHING_RESOLVED, poll());
    leaders.get(1).hangs = false;
    assertEquals(2_000, pollAt(2_000));
  }

  @Test
  void aPollIsAnsweredWhileAStoreOrTheOracleIsSilent() {
    regions(3);
    assertEquals(1_000, poll());
    silent.add(3L);
    assertEquals(1_000, pollAt(2_000));
    oracleAnswers = false;
    assertEquals(1_000, pollAt(3_000));
  }

  @Test
  void aSilentStoreThatLeadsNothingDelaysNothing() {
    regions(2);
    silent.add(3L);
    assertEquals(1_000, poll());
  }

  @Test
  void aStandbyResolvesNothing() {
    regions(3);
    Bytes standby = new WriteFence(7, Bytes.EMPTY).writeTo(new ByteWriter()).toBytes();
    leaders.get(1).tx.settle(SharedSettings.NONE.changedTo(standby));
    assertEquals(OldestLockSurvey.NOTHING_RESOLVED, poll());
  }

  @Test
  void theBytesOfQueryAndReportArePinned() {
    KeyRange section = new KeyRange(new byte[]{'t', 1}, new byte[]{'u'});
    OldestLockQuery query = new OldestLockQuery(9, 5, List.of(section));
    byte[] asked = query.encode();
    assertEquals("400100000000000000090000000000000005010274010175", HexFormat.of().formatHex(asked));
    assertEquals(query, OldestLockQuery.decode(asked));
    OldestLockReport report = new OldestLockReport(query);
    report.add(new OldestLockRead.Finding(section, 7));
    byte[] answer = report.encode();
    assertEquals("01000000000000000708596f49e3bfb946", HexFormat.of().formatHex(answer));
    assertEquals(List.of(), OldestLockReport.decode(query, answer).unproven());
    assertThrows(MalformedBytes.class, () -> OldestLockQuery.decode(Arrays.copyOf(asked, asked.length + 1)));
    assertThrows(MalformedBytes.class, () -> OldestLockQuery.decode(new OldestLockQuery(9, 5, List.of()).encode()));
    assertThrows(MalformedBytes.class, () -> OldestLockReport.decode(query, Arrays.copyOf(answer, answer.length + 1)));
  }
}
