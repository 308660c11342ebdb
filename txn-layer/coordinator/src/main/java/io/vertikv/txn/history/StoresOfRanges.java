package io.vertikv.txn.history;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.region.RegionRoute;
import java.util.List;
import java.util.stream.Stream;

/** Some ranges of stored keys, and the stores that have replicas of their regions. */
public record StoresOfRanges(List<KeyRange> ranges, List<Long> stores) {
  public static final StoresOfRanges NONE = new StoresOfRanges(List.of(), List.of());

  static StoresOfRanges of(List<RegionRoute> routes) {
    return new StoresOfRanges(routes.stream().map(RegionRoute::range).distinct().toList(),
        routes.stream().flatMap(route -> route.stores().stream()).distinct().toList());
  }

  StoresOfRanges and(StoresOfRanges other) {
    return new StoresOfRanges(Stream.concat(ranges.stream(), other.ranges.stream()).toList(),
        Stream.concat(stores.stream(), other.stores.stream()).distinct().toList());
  }

  boolean covers(List<KeyRange> wanted) { return wanted.stream().allMatch(range -> range.without(ranges).isEmpty()); }
}
