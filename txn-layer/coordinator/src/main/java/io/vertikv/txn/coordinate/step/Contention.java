package io.vertikv.txn.coordinate.step;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Loop;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Units over which transactions of this coordinator lost lately: whoever is going to write one had better lock first, since a lost try costs a write of
 * the log in each region, twice. On the coordinator's loop.
 */
public final class Contention {
  /** A mark outlasts several turns at a lock, or each loop's next batch would try without one. */
  private static final int MARK_LOCK_WAITS = 4;
  private static final long MARK_MILLIS_MIN = 1_000;

  private static final class Mark {
    long nanos;
    /** The last client that has named the unit. */
    Object user;
    boolean shared;
  }

  private final Loop loop;
  private final RegionAnswers answers;
  /** The oldest first. */
  private final LinkedHashMap<Bytes, Mark> lost = new LinkedHashMap<>();

  public Contention(Loop loop, RegionAnswers answers) {
    this.loop = loop;
    this.answers = answers;
  }

  public void lost(Collection<Bytes> units) {
    forgetOld();
    for (Bytes unit : units) {
      lost.computeIfAbsent(unit, _ -> new Mark());
      renew(unit);
    }
  }

  /** If the unit is contended, it stays so for the whole time again. */
  public void renew(Bytes unit) {
    Mark mark = lost.get(unit);
    if (mark == null) return;
    mark.nanos = loop.nanoTime();
    lost.putLast(unit, mark);
  }

  /**
   * The contended unit that all nodes will probably choose among these: the least. One that other clients here name too comes first, since a client's own
   * key may have lost once by chance.
   *
   * @param user stands for the client
   * @return null: none is contended
   */
  public Bytes hottest(List<Bytes> units, Object user) {
    List<Bytes> likely = units.stream().filter(lost::containsKey).toList();
    for (Bytes unit : likely) {
      Mark mark = lost.get(unit);
      mark.shared |= mark.user != null && mark.user != user;
      mark.user = user;
    }
    return likely.stream()
        .min(Comparator.comparing((Bytes unit) -> !lost.get(unit).shared).thenComparing(Comparator.naturalOrder()))
        .orElse(null);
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
    long sinceNanos = loop.nanoTime()
        - TimeUnit.MILLISECONDS.toNanos(Math.max(MARK_MILLIS_MIN, MARK_LOCK_WAITS * answers.lockLateMillis()));
    Iterator<Mark> oldest = lost.values().iterator();
    while (oldest.hasNext() && oldest.next().nanos - sinceNanos < 0) oldest.remove();
  }
}
