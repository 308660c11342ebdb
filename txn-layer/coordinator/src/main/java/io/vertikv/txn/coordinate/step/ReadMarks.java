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

  /** The oldest mark first. */
  private final SequencedMap<Long, ReadMark> byRegion = new LinkedHashMap<>();

  public ReadMark of(long region) { return byRegion.getOrDefault(region, ReadMark.NONE); }

  public boolean has(long region) { return byRegion.containsKey(region); }

  public void forget(long region) { byRegion.remove(region); }

  /** A mark that came from another region than the one that was asked does no harm: only the region of its era accepts it. */
  public void learn(long region, ReadMark mark) {
    ReadMark known = of(region);
    if (mark.era() != known.era() || mark.commitTs() > known.commitTs()) byRegion.putLast(region, mark);
    if (byRegion.size() > REGIONS_MAX) byRegion.pollFirstEntry();
  }
}
