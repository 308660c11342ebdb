package io.vertikv.proof.chaos.fault;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Kinds of trouble, each with how long it lasts. */
public enum FaultKind {
  /** SIGKILL; started again after a while. */
  KILL(200, 4_000),
  /** SIGSTOP, then SIGCONT. */
  PAUSE(100, 5_000),
  /** What the victims and the others say to each other does not arrive. */
  PARTITION(500, 8_000),
  /** What the victims and the others say to each other arrives late, and less of it. */
  SLOW_NETWORK(500, 6_000),
  /** Every connection to the victims from other nodes ends; new ones may be made at once. */
  RESET(0, 1),
  /** Syncs take long. */
  SLOW_DISK(1_000, 6_000),
  /** No room is left on the victim's disk. */
  DISK_FULL(1_000, 6_000),
  /** SIGKILL for all nodes at the same time; all are started again. */
  ALL_DOWN(100, 2_000),
  /** Regions merge and split again all the time, also during the other faults. */
  MERGE(0, 1),
  /** No sync returns. This and the following kinds may last longer than a gap in service may. */
  HANGING_DISK(4_000, 16_000),
  /** The victims' wall clocks step ahead or back, by a minute to a day. */
  CLOCK_STEP(1_000, 12_000),
  /** One link of one victim is cut, in one direction or both. */
  CUT_LINK(4_000, 16_000),
  /** A round trip to a victim takes {@link #LONG_ROUND_TRIP_MILLIS}. */
  LONG_DELAY(4_000, 16_000),
  /** The victims get a tenth of a processor. */
  STARVED(4_000, 16_000),
  /** SIGKILL; the victims start again without the files of their search indexes. */
  LOST_INDEX(200, 2_000),
  /** SIGTERM, which commits the search indexes; the victims start again with one wrong byte in those files. */
  DAMAGED_INDEX(200, 2_000);

  public static final int LONG_ROUND_TRIP_MILLIS = 340;
  /** The kinds that need the preloaded library. */
  public static final List<FaultKind> PRELOADED = List.of(SLOW_DISK, HANGING_DISK, CLOCK_STEP);

  /** All but the one that stops the whole cluster, and those that need an index. */
  public static final List<FaultKind> USUAL = Stream.of(values())
      .filter(kind -> kind != ALL_DOWN && kind != LOST_INDEX && kind != DAMAGED_INDEX).toList();

  private final int leastMillis;
  private final int mostMillis;

  FaultKind(int leastMillis, int mostMillis) {
    this.leastMillis = leastMillis;
    this.mostMillis = mostMillis;
  }

  int leastMillis() { return leastMillis; }

  int mostMillis() { return mostMillis; }

  /** Whether the victims' own clients must be served during the fault too. */
  boolean leavesVictimsServing() {
    return this == MERGE || this == CLOCK_STEP || this == CUT_LINK || this == LONG_DELAY;
  }

  /** Whether the fault ends the processes of the victims that were drawn for it. */
  boolean restartsVictims() {
    return this == KILL || this == LOST_INDEX || this == DAMAGED_INDEX;
  }

  /** As on the command line. */
  public String option() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
