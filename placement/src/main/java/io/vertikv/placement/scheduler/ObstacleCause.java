package io.vertikv.placement.scheduler;

import java.util.Locale;

/** Why placement cannot do a {@link PlacementTask}. The label is part of metrics and of the HTTP API. */
public enum ObstacleCause {
  PAUSED,
  /** A setting allows no operators of the kind. */
  LIMIT_ZERO,
  LOW_SPACE,
  /** Every store that stays has a replica of the region already. */
  TOO_FEW_STORES,
  /** The region's rule allows none of the stores that are left. */
  LABELS,
  STORE_DOWN,
  STORE_SLOW,
  /** The store is drained, stopping or being removed, and takes no leaders. */
  STORE_DRAINED,
  /** The store has too many replicas that are catching up, and takes no more. */
  STORE_LAGS,
  /** A replica that the change needs is behind or broken. */
  REPLICA_LAGS,
  /** The region has no other voter that could lead. */
  ONLY_VOTER,
  /** Surplus replicas are kept while a lower number can be undone. */
  REPLICAS_HELD,
  OPERATORS_FAIL,
  /**
   * Splits keep timing out, as they do for a damaged region, and for one large key before cluster version 24. That may be intended, so it
   * is only a hint.
   */
  NO_SPLIT_KEY,
  /** No leader has reported some ranges of keys. */
  REGIONS_UNREPORTED,
  /** No other store has taken over the store's vote in the placement group. */
  PLACEMENT_VOTE,
  /** A store that is being removed reports replicas that are no longer members of their regions. */
  STALE_REPLICAS;

  private static final long PATIENCE_MILLIS = 10_000;
  private static final long CATCH_UP_PATIENCE_MILLIS = 60_000;

  /** How long the cause must last before it is reported. Some causes are part of every ordinary move. */
  long patienceMillis() {
    boolean ordinary = this == STORE_LAGS || this == REPLICA_LAGS || this == PLACEMENT_VOTE || this == STALE_REPLICAS;
    return ordinary ? CATCH_UP_PATIENCE_MILLIS : PATIENCE_MILLIS;
  }

  /** {@code low-space}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
