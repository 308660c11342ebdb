package io.vertikv.txn.coordinate.step;

import io.vertikv.txn.Participant.ReadMark;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * For each region, the newest version that this coordinator has read there. A unit with no newer version has had its value since before the next read
 * was sent; if that holds for all units of an operation, it needs no second read. On the coordinator's loop.
 */
public final class ReadMarks {
  /** A region whose mark was dropped costs one second read. */
  private static final int REGIONS_MAX = 1 << 14;

  /** @param busyNanos when a read last found that the region was being written */
  private record Known(ReadMark mark, long busyNanos) {}

  /** The oldest mark first. */
  private final SequencedMap<Long, Known> byRegion = new LinkedHashMap<>();

  public ReadMark of(long region) {
    Known known = byRegion.get(region);
    return known == null ? ReadMark.NONE : known.mark;
  }

  /** Whether a read has found recent writes in the region after this time. */
  public boolean wasBusyAfter(long region, long nanos) {
    Known known = byRegion.get(region);
    return known != null && known.busyNanos - nanos > 0;
  }

  /** A mark that came from another region than the one that was asked does no harm: only the region of its era accepts it. */
  public void learn(long region, ReadMark mark, long nowNanos) {
    ReadMark last = of(region);
    boolean isNewer = mark.era() != last.era() || mark.commitTs() > last.commitTs();
    byRegion.putLast(region, new Known(isNewer ? mark : last, nowNanos));
    if (byRegion.size() > REGIONS_MAX) byRegion.pollFirstEntry();
  }
}
