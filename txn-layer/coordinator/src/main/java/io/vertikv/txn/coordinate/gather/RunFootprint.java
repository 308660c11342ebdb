package io.vertikv.txn.coordinate.gather;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What one run of a member has touched in its batch's {@link GatheredTx}, and how that was before the run. */
public final class RunFootprint {
  /** Each may cost an attempt. */
  private static final int FEW_TTLS_MAX = 8;

  public final int savepoint;
  public final int following;
  final long uniqueIds;
  public final long writtenBytes;
  public final List<GatheredUnit> touched = new ArrayList<>();
  public final List<GatheredUnit> written = new ArrayList<>();
  /** What the run has left under the first keys of the {@linkplain GatheredUnit#awaited awaited} units that it has written; null for a deleted one. */
  public final Map<GatheredUnit, byte[]> awaitedWrites = new HashMap<>(0);
  /** How many guessed units it has touched. */
  public int guesses;
  /** The ends of the running TTLs that it has read, as far as needed for {@link #hasManyTtls}. */
  private final Set<Long> ttlEnds = new HashSet<>(0);
  /** Once the run has ended: whether it has left writes, and the end of its tasks. */
  public boolean wrote;
  int followingEnd;

  RunFootprint(int savepoint, int following, long uniqueIds, long writtenBytes) {
    this.savepoint = savepoint;
    this.following = following;
    this.uniqueIds = uniqueIds;
    this.writtenBytes = writtenBytes;
  }

  void touch(GatheredUnit unit) {
    if (unit.lastToucher == this) return;
    unit.lastToucher = this;
    unit.touchers++;
    touched.add(unit);
    if (unit.guessed) guesses++;
  }

  public void write(GatheredUnit unit) {
    if (unit.lastWriter == this) return;
    unit.lastWriter = this;
    unit.writers++;
    written.add(unit);
  }

  void noteTtl(long expireAtMillis) { if (!hasManyTtls()) ttlEnds.add(expireAtMillis); }

  /** True if one of the TTLs that it has read may end during each of its attempts. */
  public boolean hasManyTtls() {
    return ttlEnds.size() > FEW_TTLS_MAX;
  }

  boolean followsWriterOf(GatheredUnit unit) { return unit.writers > (unit.lastWriter == this ? 1 : 0); }

  /** Its own tasks among those of the whole batch. */
  public List<Runnable> partOf(List<Runnable> tasks) {
    return tasks.subList(following, followingEnd);
  }

  public boolean isOutdated() {
    for (GatheredUnit unit : touched) if (unit.outdated) return true;
    return false;
  }

  /** The batch does not rest on this run any more. */
  public void withdraw() {
    for (GatheredUnit unit : touched) {
      unit.touched = --unit.touchers > 0;
      if (!unit.touched) unit.aliveUntilMillis = GatheredClock.NEVER;
    }
    for (GatheredUnit unit : written) {
      unit.written = --unit.writers > 0;
      if (!unit.written) unit.forgetWrites();
    }
  }
}
