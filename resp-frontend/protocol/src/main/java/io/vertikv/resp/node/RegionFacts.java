package io.vertikv.resp.node;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/**
 * What the front end has to know of regions: any one of them. Any thread, as far as its source
 * of chance is.
 */
public final class RegionFacts {
  private final RouteCache routes;
  private final RandomGenerator random;

  public RegionFacts(RouteCache routes, RandomGenerator random) {
    this.routes = routes;
    this.random = random;
  }

  /** One region, for ever. */
  public static RegionFacts one() { return new RegionFacts(null, null); }

  /** The first key of the range that lies in some region, as far as regions of it are known. */
  public byte[] startOfAny(KeyRange range) {
    RegionRoute route = routes == null ? null : routes.any(range, random);
    if (route == null) return range.start();
    byte[] start = route.range().start();
    return Arrays.compareUnsigned(start, range.start()) > 0 ? start : range.start();
  }
}
