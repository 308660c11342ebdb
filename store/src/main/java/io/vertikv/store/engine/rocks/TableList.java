package io.vertikv.store.engine.rocks;

import io.vertikv.store.bytes.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** The tables of one family at one moment, ordered so that those of a range are found without a pass over all. Immutable. */
final class TableList {
  static final TableList EMPTY = new TableList(List.of(), 0, 0, true);

  /** What all tables have together. */
  record Sums(long tableBytes, long blobBytes, long entries, long deletions) {
    long dataBytes() { return tableBytes + blobBytes; }
  }

  private final List<LiveTable> all;
  private final List<List<LiveTable>> levels = new ArrayList<>();
  private final Sums sums;
  private final long blobFiles;
  private final long blobFileBytes;
  private final boolean complete;

  /** @param complete whether every table has its {@link BlobSample} */
  TableList(List<LiveTable> tables, long blobFiles, long blobFileBytes, boolean complete) {
    this.all = List.copyOf(tables);
    this.blobFiles = blobFiles;
    this.blobFileBytes = blobFileBytes;
    this.complete = complete;
    for (int level = 0; level <= LiveTable.LAST_LEVEL; level++) levels.add(new ArrayList<>());
    for (LiveTable table : all) levels.get(table.level()).add(table);
    Comparator<LiveTable> byKeys = Comparator.comparing(LiveTable::smallestKey, Arrays::compareUnsigned)
        .thenComparing(LiveTable::largestKey, Arrays::compareUnsigned);
    for (List<LiveTable> level : levels) level.sort(byKeys);
    sums = sums(all);
  }

  static Sums sums(List<LiveTable> tables) {
    return new Sums(LiveTable.size(tables), tables.stream().mapToLong(table -> table.blobs().bytes()).sum(),
        tables.stream().mapToLong(LiveTable::numEntries).sum(),
        tables.stream().mapToLong(LiveTable::numDeletions).sum());
  }

  List<LiveTable> all() { return all; }

  Sums sums() { return sums; }

  long blobFiles() { return blobFiles; }

  long blobFileBytes() { return blobFileBytes; }

  boolean isComplete() { return complete; }

  /** The bytes of blob files that no table refers to. Too high unless the list {@link #isComplete}. */
  long blobGarbageBytes() {
    return Math.max(0, blobFileBytes - sums.blobBytes);
  }

  List<LiveTable> level(int level) { return levels.get(level); }

  /** The first level below level 0 that has tables; the last level if none has. */
  int baseLevel() {
    int level = 1;
    while (level < LiveTable.LAST_LEVEL && levels.get(level).isEmpty()) level++;
    return level;
  }

  /** The tables whose bounds overlap the range, from the top level down. */
  List<LiveTable> meeting(KeyRange range) {
    List<LiveTable> met = new ArrayList<>();
    for (int level = 0; level < levels.size(); level++) met.addAll(meeting(range, level));
    return met;
  }

  List<LiveTable> meeting(KeyRange range, int level) {
    List<LiveTable> tables = levels.get(level);
    List<LiveTable> met = new ArrayList<>();
    // Only the tables of level 0 overlap each other.
    for (int i = level == 0 ? 0 : firstReaching(tables, range.start()); i < tables.size(); i++) {
      LiveTable table = tables.get(i);
      if (!range.unbounded() && Arrays.compareUnsigned(table.smallestKey(), range.end()) >= 0) break;
      if (Arrays.compareUnsigned(table.largestKey(), range.start()) >= 0) met.add(table);
    }
    return met;
  }

  private static int firstReaching(List<LiveTable> tables, byte[] key) {
    int low = 0;
    int high = tables.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (Arrays.compareUnsigned(tables.get(middle).largestKey(), key) < 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
