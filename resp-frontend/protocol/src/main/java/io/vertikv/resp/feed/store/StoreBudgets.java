package io.vertikv.resp.feed.store;

import io.vertikv.resp.feed.FeedPage;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Divides the limits of a reply among the stores. If each store filled a whole reply, a hundred stores would read and send a hundred times
 * what the consumer gets. So a store's part follows what it has contributed to earlier replies, and all parts together are about one and a
 * half replies. A part that is too small only shortens the page. For one loop.
 */
final class StoreBudgets {
  /** A store gets this multiple of its expected contribution. */
  private static final double MARGIN = 1.2;
  /** All stores together also get this part of a reply, so that an idle one can become busy. */
  private static final double RESERVE = 0.3;
  /** A store's number of commits varies too much to be predicted below this. */
  private static final long COMMITS_MIN = 16;
  /** All stores together may send so many replies' bytes, if each sends only one commit. Favoured stores may send as much again. */
  private static final int LONE_COMMIT_REPLIES = 8;

  /** The parts of a reply's commits and bytes that a store has had. Many stores can have a part of the same commit. */
  private record Weight(double commits, double bytes) {}

  private final Map<Long, Weight> weights = new HashMap<>();

  FeedPage.Limits of(long store, int stores, Set<Long> favoured, FeedPage.Limits whole) {
    Weight weight = weightOf(store, stores);
    long commits = Math.min(whole.commits(), Math.max(COMMITS_MIN, part(whole.commits(), weight.commits, stores)));
    long bytes = Math.min(whole.bytes(), part(whole.bytes(), weight.bytes, stores));
    long lone = LONE_COMMIT_REPLIES * whole.loneCommitBytes() / (favoured.contains(store) ? favoured.size() : stores);
    return new FeedPage.Limits(commits, bytes, Math.min(whole.loneCommitBytes(), Math.max(bytes, lone)));
  }

  private Weight weightOf(long store, int stores) {
    return weights.getOrDefault(store, new Weight(1.0 / stores, 1.0 / stores));
  }

  private static long part(long whole, double weight, int stores) {
    return (long) Math.ceil(whole * (MARGIN * weight + RESERVE / stores));
  }

  /** @param pages by store; they are cut to the end of the merged page */
  void learn(Map<Long, FeedPage> pages, FeedPage merged) {
    if (merged.commits() == 0) return;
    weights.keySet().retainAll(pages.keySet());
    pages.forEach((store, page) -> {
      page.endAt(merged.untilTs());
      Weight before = weightOf(store, pages.size());
      weights.put(store, new Weight(mean(before.commits, page.commits(), merged.commits()),
          mean(before.bytes, page.bytes(), merged.bytes())));
    });
  }

  private static double mean(double before, long part, long whole) {
    return (before + Math.min(1, (double) part / Math.max(1, whole))) / 2;
  }
}
