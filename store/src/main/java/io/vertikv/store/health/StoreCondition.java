package io.vertikv.store.health;

import java.util.Locale;

/** A fault that a running store can find and report. Each has a metric, an alert and a sentence in the console. */
public enum StoreCondition {
  /** A write or sync of the Raft log does not return. */
  DISK_STALLED,
  /** An event loop runs no tasks. */
  LOOP_STALLED,
  /** The store waits for timestamps. */
  NO_TIMESTAMPS,
  /** The store's disk or event loops answer much later than those of most other stores. */
  SLOW,
  /** The machine's wall clock differs from the cluster's time, and is not used. */
  CLOCK_OFFSET,
  /** The clocks that answer differ, and no majority of all clocks agrees. The cluster's time may be wrong, or differ between stores. */
  TIME_UNDECIDED,
  /** A store that others reach cannot be reached directly, so requests to it are relayed. */
  LINK_DOWN,
  /** The round trip to the placement leader is long. */
  FAR_FROM_PLACEMENT,
  /** The replicas of a region that it leads have different contents. */
  REPLICAS_DIFFER,
  /** Another store was started from an older copy of its data folder. That store exits, so those that refused it report this. */
  DATA_ROLLED_BACK,
  /** A TiDB runs on the cluster without the settings that VertiKV needs. */
  TIDB_SETUP_MISSING;

  /** {@code disk-stalled}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
