package io.vertikv.resp.feed;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** The changes of all regions, asked of stores. For one loop. */
public interface StoreFeeds {
  /** For a front end without stores, and below cluster version 25: all regions must be visited, and a waiting consumer polls. */
  StoreFeeds NONE = new StoreFeeds() {
    @Override
    public void survey(Wanted wanted, Set<Long> favoured, Consumer<Outcome> then) {
      then.accept(new Found(new FeedPage(wanted.untilTs(), wanted.limits()), List.of(KeyRange.ALL), Set.of()));
    }

    @Override
    public Loop.Cancellable awaitCommit(long afterTs, Runnable woken) {
      woken.run();
      return () -> {};
    }
  };

  /**
   * The changes after one timestamp, up to and with another.
   *
   * @param untilTs was issued before the survey begins
   */
  record Wanted(long afterTs, long untilTs, KeyShare share, FeedPage.Limits limits) {
    /** No changes, but the proof that all commits up to the timestamp have ended. */
    public static Wanted resolving(long ts) {
      return new Wanted(ts, ts, KeyShare.ALL, FeedPage.Limits.NOTHING);
    }

    public boolean readsLogs() { return afterTs < untilTs; }
  }

  /** How a survey has ended. */
  sealed interface Outcome {}

  /**
   * What the stores have.
   *
   * @param page    of all logs that lie outside of the gaps
   * @param gaps    in order; the logs that lie in them must be read by visits of their regions
   * @param cramped the stores whose part of the limits did not hold the very next commit, though the whole limits might
   */
  record Found(FeedPage page, List<KeyRange> gaps, Set<Long> cramped) implements Outcome {}

  /** A region has dropped some of the wanted changes. */
  record Dropped() implements Outcome {}

  /**
   * Never fails, and ends within a few seconds, perhaps within this call.
   *
   * @param favoured stores that were {@linkplain Found#cramped cramped}, and get more room
   */
  void survey(Wanted wanted, Set<Long> favoured, Consumer<Outcome> then);

  /** Runs the task once, perhaps within this call, when a region may have committed anything after the timestamp. */
  Loop.Cancellable awaitCommit(long afterTs, Runnable woken);
}
