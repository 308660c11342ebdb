package io.vertikv.resp.feed.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.resp.feed.FeedPage;
import io.vertikv.resp.feed.KeyShare;
import io.vertikv.resp.feed.StoreFeeds;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What stores are asked for, and the bytes of their requests and answers. */
class FeedQueryTest {
  private static final HexFormat HEX = HexFormat.of();
  private static final FeedQuery QUERY = new FeedQuery(
      new StoreFeeds.Wanted(5, 9, new KeyShare(1, 2), new FeedPage.Limits(3, 4, 6)), List.of(KeyRange.ALL));
  private static final String QUERY_HEAD = "3a01" + "0000000000000005" + "0000000000000009";

  @Test
  void aQueryHasPinnedBytes() {
    assertEquals(QUERY_HEAD + "0102" + "030406" + "010000", HEX.formatHex(QUERY.encode()));
    assertEquals(QUERY, FeedQuery.decode(QUERY.encode()));
  }

  @Test
  void aQueryBeyondTheLimitsIsRefused() {
    for (String rest : List.of("0202" + "030406" + "010000", "0102" + "ffff7f0406" + "010000", "0102" + "030406" + "00",
        "0102" + "030406" + "010000" + "00"))
      assertThrows(MalformedBytes.class, () -> FeedQuery.decode(HEX.parseHex(QUERY_HEAD + rest)), rest);
  }

  @Test
  void anAnswerHasPinnedBytes() {
    FeedAnswer answer = FeedAnswer.empty(QUERY);
    answer.digests[0] = 2;
    answer.rangeSinceTs = 3;
    answer.skip(0, new KeyRange(new byte[]{1}, new byte[]{2}));
    answer.page.add(7, new byte[]{4}, new byte[]{1, 8});
    String pinned = "0100" + "0000000000000003" + "01" + "0000000000000002" + "0101010102" + "0000000000000009"
        + "010104"
        + "01" + "0000000000000007" + "01" + "00020108";
    assertEquals(pinned, HEX.formatHex(answer.encode()));
    assertEquals(pinned, HEX.formatHex(FeedAnswer.decode(HEX.parseHex(pinned), 1).encode()));
    assertThrows(MalformedBytes.class, () -> FeedAnswer.decode(HEX.parseHex(pinned), 2));
  }

  @Test
  void aWatchHasPinnedBytes() {
    assertEquals("3b01" + "0000000000000005", HEX.formatHex(WatchServer.request(5)));
    assertEquals("0101", HEX.formatHex(WatchServer.answer(true)));
    assertTrue(WatchServer.hasCommitted(HEX.parseHex("0101")));
  }

  @Test
  void aHundredStoresTogetherAreAskedForLessThanTwoRepliesAndTheBusyOneForMost() {
    int stores = 100;
    FeedPage.Limits whole = FeedPage.Limits.MAX;
    StoreBudgets budgets = new StoreBudgets();
    for (int round = 0; round < 4; round++) {
      List<FeedPage.Limits> parts = LongStream.range(0, stores)
          .mapToObj(store -> budgets.of(store, stores, Set.of(), whole))
          .toList();
      assertTrue(parts.stream().mapToLong(FeedPage.Limits::commits).sum() < 2 * whole.commits());
      assertTrue(parts.stream().mapToLong(FeedPage.Limits::bytes).sum() < 2 * whole.bytes());
      assertTrue(parts.stream().mapToLong(FeedPage.Limits::loneCommitBytes).sum() < 10 * whole.bytes());
      Map<Long, FeedPage> pages = new TreeMap<>();
      for (long store = 0; store < stores; store++) pages.put(store, new FeedPage(9, whole));
      pages.get(7L).add(1, new byte[0], new byte[10]);
      budgets.learn(pages, pages.get(7L));
    }
    assertEquals(whole, budgets.of(7, stores, Set.of(), whole));
    assertEquals(whole.bytes(), budgets.of(8, stores, Set.of(8L), whole).loneCommitBytes());
  }
}
