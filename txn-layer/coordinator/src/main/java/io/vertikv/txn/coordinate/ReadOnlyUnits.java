package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.coordinate.gather.GatheredUnit;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * The units that recent batches of this coordinator have read and not written. The batches of several coordinators can hold such a unit together, and
 * {@link TriedLocks} would make them conflict. On the coordinator's loop.
 */
final class ReadOnlyUnits {
  /** As many as a few batches have, so that a unit stays which most batches read. */
  private static final int UNITS_MAX = 4_096;

  /** The least recently read first. */
  private final SequencedSet<Bytes> units = new LinkedHashSet<>();

  boolean contains(Bytes unit) { return units.contains(unit); }

  /** @param touched the units of a batch whose members have all run */
  void learnFrom(Collection<GatheredUnit> touched) {
    for (GatheredUnit unit : touched) {
      if (unit.written) units.remove(Bytes.of(unit.start));
      else units.addLast(Bytes.of(unit.start));
    }
    while (units.size() > UNITS_MAX) units.removeFirst();
  }
}
