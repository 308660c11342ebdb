package io.vertikv.resp.feed.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.vertikv.resp.feed.FeedPage;
import io.vertikv.resp.feed.KeyShare;
import io.vertikv.resp.feed.StoreFeeds;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.region.LeaderLogs;
import io.vertikv.txn.region.RangeDigest;
import io.vertikv.txn.region.VirtualRegionLoop;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A busy store with one leader, which has no changes. */
class FeedServerTest implements LeaderLogs {
  private static final long AFTER_TS = 10;
  private static final long UNTIL_TS = 20;

  private final VirtualRegionLoop loop = new VirtualRegionLoop();
  private boolean hasLease = true;
  private boolean isAwake;
  private long resolvedTs;
  private FeedAnswer answer;

  private void ask() {
    LoopFeed feed = new LoopFeed(loop);
    feed.begins(1, this);
    StoreFeeds.Wanted wanted = new StoreFeeds.Wanted(AFTER_TS, UNTIL_TS, KeyShare.ALL, FeedPage.Limits.MAX);
    new FeedServer(new FeedServer.Environment(1, loop, null, null, Runnable::run), List.of(feed))
        .answer(new FeedQuery(wanted, List.of(KeyRange.ALL)), loop, found -> answer = found);
  }

  private void assertUnansweredFor(long millis) {
    loop.elapse(millis);
    assertNull(answer);
  }

  private void assertAnswered(long untilTs, List<KeyRange> skipped) {
    loop.elapse(50);
    assertEquals(untilTs, answer.page.untilTs());
    assertEquals(skipped, answer.skipped);
  }

  @Test
  void aLeaderWithALongQueueIsAwaitedInsteadOfVisited() {
    ask();
    assertUnansweredFor(2_000);
    resolvedTs = UNTIL_TS;
    assertAnswered(UNTIL_TS, List.of());
  }

  @Test
  void aLeaseThatIsRenewedLateIsAwaited() {
    hasLease = false;
    resolvedTs = UNTIL_TS;
    ask();
    assertUnansweredFor(2_000);
    hasLease = isAwake;
    assertAnswered(UNTIL_TS, List.of());
  }

  @Test
  void aLeaseMayLapseAfterItHasHeldDuringTheQuery() {
    ask();
    assertUnansweredFor(100);
    hasLease = false;
    resolvedTs = UNTIL_TS;
    assertAnswered(UNTIL_TS, List.of());
  }

  @Test
  void aLeaderThatNeverHasALeaseIsVisited() {
    hasLease = false;
    resolvedTs = UNTIL_TS;
    ask();
    assertUnansweredFor(FeedServer.PROGRESS_MILLIS_MAX - 20);
    assertAnswered(UNTIL_TS, List.of(KeyRange.ALL));
  }

  @Test
  void someProgressIsReportedEarly() {
    resolvedTs = AFTER_TS + 1;
    ask();
    assertUnansweredFor(FeedServer.RESOLVE_MILLIS_MAX - 20);
    assertAnswered(AFTER_TS + 1, List.of());
  }

  @Override
  public KeyRange range() { return KeyRange.ALL; }

  @Override
  public long digest() { return RangeDigest.of(KeyRange.ALL); }

  @Override
  public boolean hasLease(long nowNanos) { return hasLease; }

  @Override
  public void renewLease() { isAwake = true; }

  @Override
  public boolean isSteady() { return true; }

  @Override
  public long resolve(long ts) { return resolvedTs; }

  @Override
  public long lastChangeTs() { return 0; }

  @Override
  public long floorTs() { return 0; }

  @Override
  public long rangeSinceTs() { return 0; }

  @Override
  public List<byte[]> starts() { return List.of(); }

  @Override
  public boolean hasKept(KeyRange range, long afterTs) { return true; }

  @Override
  public void end() {}

  @Override
  public boolean hasEnded() { return false; }
}
