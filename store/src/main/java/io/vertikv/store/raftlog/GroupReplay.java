package io.vertikv.store.raftlog;

/**
 * One group's records, read again from some segment on. The oldest segments are gone, so a group may first be seen in
 * its middle; what was still needed of the part before comes later, as REWRITE records. Hence entries may be missing
 * for a while, but not at the end: what is then missing was damaged.
 *
 * <p>Ordinals tell whether a record of this group is missing between two that were read.
 */
final class GroupReplay {
  private final long group;
  private final ReplayedEntries found = new ReplayedEntries();
  private StoredMark mark = StoredMark.ZERO;
  private long markPlace;
  private StoredState state = StoredState.NONE;
  private long statePlace;
  private boolean begun;
  private long nextOrdinal;
  private String taint;
  /** Number of unreadable stretches met before this group's last record. */
  private int holesSeen;

  GroupReplay(long group) { this.group = group; }

  /** Takes a record whose frame is valid; false when some of its entries are not. */
  boolean record(RecordCursor cursor, long sequence, int holes) {
    follow(cursor.ordinal(), holes);
    long place = Segment.place(sequence, cursor.position());
    StoredState stated = cursor.state();
    boolean intact = true;
    switch (cursor.kind()) {
      case APPEND -> {
        if (cursor.count() > 0) found.truncate(cursor.firstIndex());
        intact = entries(cursor, sequence);
      }
      case TRUNCATE -> found.truncate(cursor.fixedFirst());
      case COMPACT -> compact(cursor.mark(), place);
      case RESET -> {
        compact(cursor.mark(), place);
        found.truncate(cursor.mark().index() + 1);
        taint = null;
      }
      case REMOVE -> restart();
      case REWRITE -> {
        compact(cursor.mark(), place);
        intact = entries(cursor, sequence);
      }
      case MARK -> throw new IllegalStateException("a mark belongs to no group");
    }
    if (stated != null) {
      state = stated;
      statePlace = place;
    }
    return intact;
  }

  /** True when the last record was a removal, or there was none. */
  boolean gone() { return !begun; }

  /** Puts what was found into the index, or says why it cannot be believed (then the index stays without entries). */
  GroupHealth finish(GroupIndex index, int holes) {
    if (taint == null && holes > holesSeen) taint = "records that cannot be read may be its latest";
    if (taint == null) taint = missing();
    index.restore(mark, markPlace, state, statePlace, nextOrdinal);
    if (taint != null) return new GroupHealth.Quarantined(taint);
    found.addTo(index, mark.index() + 1);
    return GroupHealth.HEALTHY;
  }

  private void follow(long ordinal, int holes) {
    if (ordinal == 0) {
      restart();
    } else if (begun && ordinal != nextOrdinal) {
      taint = "records " + nextOrdinal + ".." + (ordinal - 1) + " of it are missing";
    } else if (!begun && holes > 0) {
      taint = "records before its number " + ordinal + " cannot be read";
    }
    begun = true;
    nextOrdinal = ordinal + 1;
    holesSeen = holes;
  }

  private void restart() {
    begun = false;
    found.clear();
    mark = StoredMark.ZERO;
    state = StoredState.NONE;
    markPlace = statePlace = 0;
    taint = null;
  }

  private boolean entries(RecordCursor cursor, long sequence) {
    boolean intact = true;
    RecordCursor.EntryCursor entries = cursor.entries();
    while (entries.next()) {
      // A damaged entry takes its slot and leaves it empty: a later record may still make it irrelevant.
      long place = entries.valid() ? Segment.place(sequence, entries.offset()) : 0;
      found.put(entries.index(), place, place == 0 ? 0 : entries.length(), place == 0 ? 0 : entries.term());
      intact &= entries.valid();
    }
    return intact;
  }

  private void compact(StoredMark mark, long place) {
    this.mark = mark;
    markPlace = place;
    found.dropBelow(mark.index() + 1);
  }

  private String missing() {
    long from = mark.index() + 1;
    if (!found.isEmpty() && from < found.first())
      return "entries " + from + ".." + (found.first() - 1) + " are missing";
    long lacking = found.firstMissing(from);
    return lacking < found.end() ? "entry " + lacking + " cannot be read" : null;
  }

  @Override
  public String toString() { return "group " + group; }
}
