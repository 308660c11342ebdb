package io.vertikv.placement.version;

import io.vertikv.store.version.NodeVersion;

/**
 * Tells whether the cluster's version may have risen above that of a program. It rises only when all members are ready, so a member's own
 * readiness bounds every rise since it joined. For earlier rises it asks the placement leader, because a new member is told of them only
 * some time later. On the loop of the {@link StoreVersion}.
 */
public final class VersionBound {
  private static final int UNKNOWN = Integer.MAX_VALUE;

  private final long self;
  private final StoreVersion own;
  /** What the placement leader had on record or was ready for, after this store had become a member. */
  private volatile int ofLeader = UNKNOWN;
  /** An answer counts only for the membership in which it was asked for. */
  private long lostMemberships;

  public VersionBound(long self, StoreVersion own) {
    this.self = self;
    this.own = own;
  }

  /** @param leader the store that is presumed to lead the placement group; 0: unknown */
  public void everySecond(boolean isMember, long leader) {
    if (!isMember) {
      ofLeader = UNKNOWN;
      lostMemberships++;
    } else if (ofLeader == UNKNOWN && leader == self) {
      heard(own.asLeader());
    } else if (ofLeader == UNKNOWN && leader != 0) {
      long asked = lostMemberships;
      own.askLeader(leader, point -> { if (asked == lostMemberships) heard(point); });
    }
  }

  private void heard(VersionPoint point) {
    if (!point.equals(VersionPoint.NONE)) ofLeader = point.ready();
  }

  /** False also if this store cannot tell. Any thread. */
  public boolean admits(NodeVersion program) {
    return Math.max(own.ready(), ofLeader) <= program.newest();
  }
}
