package io.vertikv.txn.region;

import io.vertikv.txn.SharedSettings;
import java.util.List;

/** Why an operation has no outcome (docs/internals/internals.md, "Failures as the client sees them"). */
public sealed interface RegionFailure {
  /** Regions have kept refusing the prewrite because of {@link io.vertikv.txn.Execution#orderBefore}. Nodes know it by its text. */
  RegionFailure PAST_DEADLINE = new Unavailable("the deadline of its writes may have passed");

  /** Not executed: another store leads; 0 when none is known to. Try there. */
  record NotLeader(long leaderStore) implements RegionFailure {}

  /**
   * Not executed: the region that was asked no longer has the range that the sender thinks, or the operation met a key
   * outside of it. Try again by these routes: of the region that was asked, and of those here that split off it.
   *
   * @param settings of the region, by which it has looked for the keys
   */
  record EpochNotMatch(List<RegionRoute> current, SharedSettings settings) implements RegionFailure {
    public EpochNotMatch {
      current = List.copyOf(current);
    }

    public EpochNotMatch(List<RegionRoute> current) { this(current, SharedSettings.NONE); }
  }

  /** Not executed: it was made for other settings than all regions have by now. */
  record OtherSettings(SharedSettings current) implements RegionFailure {}

  /** Not executed: its keys lie in several regions, and it cannot be done over several. */
  record SeveralRegions() implements RegionFailure {}

  /** Not executed: somebody else has changed what an open transaction had read. Begin it anew. */
  record Conflict() implements RegionFailure {}

  /** Not executed: the state of the timestamp that it wanted is no longer kept as a whole. */
  record TooOld() implements RegionFailure {}

  /** Not executed: an open transaction has locked what it needs, and did not end in time. */
  record LockTimeout() implements RegionFailure {}

  /**
   * Not executed: transactions have waited for each other's locks in a circle, and this one was given up for the others.
   *
   * @param circle who waits for what of whom, for people
   */
  record Deadlock(String circle) implements RegionFailure {}

  /** Not executed: an open transaction had locked something, and nothing was asked of it for so long that it was given up. */
  record IdleTimeout() implements RegionFailure {}

  /** Not executed: no leader, or the store is stopping. */
  record Unavailable(String reason) implements RegionFailure {}

  /** Executed and proposed, then leadership was lost: it may or may not take effect. */
  record Unknown(String reason) implements RegionFailure {}

  /** Not executed: a bound was hit (R10). */
  record Busy(String reason) implements RegionFailure {
    private static final String TOO_LONG = " bytes is too long to send between nodes";

    public static Busy replyTooLong(int bytes) { return new Busy("the reply of " + bytes + TOO_LONG); }

    /** True if waiting does not help. Only the reason travels between nodes, in all releases. */
    public boolean isReplyTooLong() {
      return reason.endsWith(TOO_LONG);
    }
  }

  /** Not executed: no room on disk for writes. */
  record DiskFull(String reason) implements RegionFailure {}

  /** Not executed: its code broke; what it had written was undone. */
  record Defect(String message) implements RegionFailure {}

  /** Not executed: it would need an entry larger than the limit. */
  record TooLarge(long bytes, long bytesMax) implements RegionFailure {}
}
