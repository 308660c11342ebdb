package io.vertikv.store.group;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Finds an entry that ends the process whenever it is applied, for example by exhausting the heap. Each apply thread
 * marks the entries that it is working on, in memory that outlives the process. The next start finds those marks, and
 * applies their entries one at a time. If the process ends in one of them again, that entry is {@link #fatal}.
 *
 * <pre>
 * build hash u64 | padding to 64 bytes | slot*     in the machine's byte order
 * slot = mark of this run | mark of the run before | padding to 64 bytes
 * mark = group u64, 0 for none | first index u64 | last index u64
 * </pre>
 */
public final class ApplyMarks {
  /** Entries of one group, both ends included. */
  public record Mark(long group, long first, long last) {}

  private static final int SLOTS = 256;
  private static final int SLOT_BYTES = 64;
  private static final int MARK_BYTES = 3 * Long.BYTES;
  public static final int BYTES = (1 + SLOTS) * SLOT_BYTES;

  private final MemorySegment memory;
  /** What the run before was applying when it ended, by group. */
  private final Map<Long, Mark> suspects = new HashMap<>();
  private final List<Mark> fatal = new ArrayList<>();
  private int lanes;

  /**
   * Takes over the marks of the last run.
   *
   * @param memory {@link #BYTES} long; zeros at the first start
   * @param build  of the program: another one tries every entry afresh
   */
  public ApplyMarks(MemorySegment memory, String build) {
    this.memory = memory;
    if (memory.get(ValueLayout.JAVA_LONG, 0) != build.hashCode()) memory.fill((byte) 0);
    memory.set(ValueLayout.JAVA_LONG, 0, build.hashCode());
    List<Mark> earlier = IntStream.range(0, SLOTS).mapToObj(slot -> read(offset(slot) + MARK_BYTES)).toList();
    for (int slot = 0; slot < SLOTS; slot++) {
      Mark last = read(offset(slot));
      boolean twice = last.group != 0 && last.first == last.last && earlier.stream()
          .anyMatch(mark -> mark.group == last.group && mark.first <= last.first && last.last <= mark.last);
      if (twice) fatal.add(last);
      else if (last.group != 0) suspects.put(last.group, last);
      write(offset(slot) + MARK_BYTES, twice ? 0 : last.group, last.first, last.last);
      write(offset(slot), 0, 0, 0);
    }
  }

  /** Marks that end with the process. */
  public static ApplyMarks inHeap() {
    return new ApplyMarks(MemorySegment.ofArray(new long[BYTES / Long.BYTES]), "");
  }

  /** The single entries in which the last two runs have ended. */
  public List<Mark> fatal() { return fatal; }

  /** For one apply thread. */
  public synchronized Lane newLane() { return new Lane(offset(lanes++ % SLOTS)); }

  private static long offset(int slot) { return (1L + slot) * SLOT_BYTES; }

  private Mark read(long at) {
    return new Mark(memory.get(ValueLayout.JAVA_LONG, at), memory.get(ValueLayout.JAVA_LONG, at + Long.BYTES),
        memory.get(ValueLayout.JAVA_LONG, at + 2 * Long.BYTES));
  }

  private void write(long at, long group, long first, long last) {
    memory.set(ValueLayout.JAVA_LONG, at + Long.BYTES, first);
    memory.set(ValueLayout.JAVA_LONG, at + 2 * Long.BYTES, last);
    memory.set(ValueLayout.JAVA_LONG, at, group);
  }

  /** The mark of one apply thread. */
  public final class Lane {
    private final long at;

    private Lane(long at) { this.at = at; }

    /** Marks the first of these entries and as many more as may be applied together. Returns the last marked index. */
    public long mark(long group, long first, long last) {
      Mark suspect = suspects.isEmpty() ? null : suspects.get(group);
      if (suspect != null && first <= suspect.last) last = Math.clamp(suspect.first - 1, first, last);
      write(at, group, first, last);
      return last;
    }

    public void clear() { memory.set(ValueLayout.JAVA_LONG, at, 0); }
  }
}
