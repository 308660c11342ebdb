package io.vertikv.server.admin;

import io.vertikv.placement.host.StoreReporter;
import io.vertikv.placement.time.Timestamps;
import io.vertikv.server.config.CleaningConfig;
import io.vertikv.txn.region.apply.HistoryHolds;
import java.time.Instant;
import java.util.Optional;

/**
 * Which old states there are to be kept for longer. A barrier reaches the other stores with the answer to their next report; a
 * state that they drop before that is lost. So this node's own retention is taken for that of all, as it should be.
 */
public record HistoryRetention(CleaningConfig cleaning, HistoryHolds holds) {
  /** Why a barrier there would keep nothing. */
  public Optional<String> objection(long ts, long nowMillis) {
    String setting = "gc.retention = " + cleaning.gcRetention();
    if (cleaning.gcRetentionMillis() == 0)
      return Optional
          .of(setting + ": replaced versions are not kept, and a barrier can only "
              + "extend their retention. Set it on all nodes, to more than " + StoreReporter.STORE_MILLIS / 1000 + "s");
    if (cleaning.gcRetentionMillis() <= StoreReporter.STORE_MILLIS)
      return Optional.of(setting + ": must be more than " + StoreReporter.STORE_MILLIS / 1000
          + "s on all nodes, because a barrier takes that long to reach all stores");
    long keptMillis = nowMillis - holds.lagMillis(nowMillis) + StoreReporter.STORE_MILLIS;
    if (Timestamps.millis(ts) >= keptMillis) return Optional.empty();
    return Optional.of("the state of " + Instant.ofEpochMilli(Timestamps.millis(ts))
        + " is too old to be kept, with " + setting);
  }
}
