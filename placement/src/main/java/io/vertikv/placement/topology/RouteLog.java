package io.vertikv.placement.topology;

import java.util.Collection;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The regions in the order of their last change of range, peers, leader or term. Only a region's last change is kept, so the log is no
 * longer than the {@link RegionTable}, and a reader may lag for any time. A reader that begins at position 0 gets all regions.
 *
 * <p>A region that is gone leaves no entry: the regions that took its keys have later positions.
 */
public final class RouteLog {
  private final NavigableMap<Long, RegionEntry> byPosition = new TreeMap<>();
  private long last;

  void changed(RegionEntry region) {
    remove(region);
    region.logPosition = ++last;
    byPosition.put(last, region);
  }

  void remove(RegionEntry region) { byPosition.remove(region.logPosition); }

  /** The position of the latest change; 0: there was none. */
  public long last() { return last; }

  /** A view of the regions that have changed after the position, the earliest first. */
  public Collection<RegionEntry> after(long position) {
    return Collections.unmodifiableCollection(byPosition.tailMap(position, false).values());
  }
}
