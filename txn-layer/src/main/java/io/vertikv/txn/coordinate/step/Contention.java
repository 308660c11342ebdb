package io.vertikv.txn.coordinate.step;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Loop;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Units over which transactions of this coordinator lost lately: whoever is going to write one had better lock first, since a lost try costs a write of
 * the log in each region, twice. On the coordinator's loop.
 */
public final class Contention {
  /** A unit counts as contended for so many late rounds: a second where regions are near. */
  private static final int LATE_ROUNDS = 10;

  private final Loop loop;
  private final RegionAnswers answers;
  /** With the time of the last loss, the oldest first. */
  private final LinkedHashMap<Bytes, Long> lost = new LinkedHashMap<>();

  public Contention(Loop loop, RegionAnswers answers) {
    this.loop = loop;
    this.answers = answers;
  }

  public void lost(Collection<Bytes> units) {
    forgetOld();
    long now = loop.nanoTime();
    for (Bytes unit : units) lost.putLast(unit, now);
  }

  /** If the unit is contended, it stays so for the whole time again. */
  public void renew(Bytes unit) {
    if (lost.containsKey(unit)) lost.putLast(unit, loop.nanoTime());
  }

  /** Nobody has lost anything: there is no need to look for {@link #isLikely}. */
  public boolean isQuiet() {
    forgetOld();
    return lost.isEmpty();
  }

  /** As of the last {@link #isQuiet}. */
  public boolean isLikely(Bytes unit) { return lost.containsKey(unit); }

  private void forgetOld() {
    if (lost.isEmpty()) return;
    long sinceNanos = loop.nanoTime() - TimeUnit.MILLISECONDS.toNanos(LATE_ROUNDS * answers.lateMillis());
    Iterator<Long> oldest = lost.values().iterator();
    while (oldest.hasNext() && oldest.next() - sinceNanos < 0) oldest.remove();
  }
}
