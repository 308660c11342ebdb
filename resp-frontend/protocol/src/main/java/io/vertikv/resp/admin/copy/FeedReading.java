package io.vertikv.resp.admin.copy;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.change.RegionTask;
import io.vertikv.resp.feed.FeedPage;
import io.vertikv.resp.feed.StoreFeeds;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.LoopPromise;
import io.vertikv.store.version.Feature;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Reads one page of the change feed: it asks the stores, and visits the regions in the gaps that they leave. On the session's loop. */
final class FeedReading {
  /** Of regions that are read at a time. Each may answer with as many bytes as the page holds. */
  private static final int WINDOW_MAX = 8;

  private final RegionTour tour;
  private final StoreFeeds.Wanted wanted;
  private final Runnable heard;

  /** @param heard runs whenever the stores or a region have answered */
  FeedReading(RegionTour tour, StoreFeeds.Wanted wanted, Runnable heard) {
    this.tour = tour;
    this.wanted = wanted;
    this.heard = heard;
  }

  /** The page of the result includes the gaps. */
  LoopPromise<StoreFeeds.Found, RespReply> read(Set<Long> favoured) {
    return tour.survey(wanted, favoured).then(found -> {
      heard.run();
      return visitGaps(found.page(), found.gaps()).map(_ -> found);
    });
  }

  /** Once the page is full, each region lowers the timestamp for the next, which then reads less. */
  private LoopPromise<Void, RespReply> visitGaps(FeedPage page, List<KeyRange> gaps) {
    NavigableMap<byte[], KeyRange> byStart = new TreeMap<>(Arrays::compareUnsigned);
    for (KeyRange gap : gaps) byStart.put(gap.start(), gap);
    RegionTask task = tour.session().frontEnd().supports(Feature.STORE_FEEDS)
        ? new RegionTask.ReadPage(wanted.afterTs(), wanted.share(), wanted.limits())
        : new RegionTask.ReadChanges(wanted.afterTs(), wanted.limits().commits(), wanted.limits().bytes());
    return tour.over(gaps, page::untilTs, task, () -> page.isFull() ? 1 : WINDOW_MAX, (reply, covered) -> {
      heard.run();
      if (reply instanceof RespReply.Bulk(byte[] array, int offset, int length)) {
        // After a merge the region also has logs beyond the gap, which a store has answered for.
        KeyRange gap = byStart.floorEntry(covered.start()).getValue();
        page.add(FeedPage.readFrom(new ByteReader(array, offset, length)), gap::contains);
      } else {
        addChanges(((RespReply.Array) reply).items(), covered, page);
      }
    });
  }

  /** @param items the reply to {@link RegionTask.ReadChanges} */
  private static void addChanges(List<RespReply> items, KeyRange covered, FeedPage page) {
    if (items.size() % 2 == 1) page.endAt(((RespReply.Int) items.getLast()).value() - 1);
    for (int i = 0; i + 1 < items.size(); i += 2)
      page.add(((RespReply.Int) items.get(i)).value(), covered.start(), LargeCommit.bytesOf(items.get(i + 1)));
  }
}
