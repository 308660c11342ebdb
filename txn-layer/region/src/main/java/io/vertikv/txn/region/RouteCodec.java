package io.vertikv.txn.region;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.region.RegionEpoch;
import java.util.ArrayList;
import java.util.List;

/**
 * Routes as they travel between stores.
 *
 * <pre>
 * count varint | per route: region u64 | start sized | end sized | version varint | confVersion varint
 *              | leader store varint, 0 when none is known | stores: count varint, store varint each
 *              | term varint, only if the count has the flag 2048
 * </pre>
 */
public final class RouteCodec {
  /** In one message; more than a region splits into at once. */
  public static final int ROUTES_MAX = 1 << 10;
  private static final int STORES_MAX = 1 << 6;
  /** Added to the count if any route has a term. */
  private static final int WITH_TERMS = 1 << 11;

  private RouteCodec() {}

  public static void encode(List<RegionRoute> routes, ByteWriter out) {
    boolean withTerms = routes.stream().anyMatch(route -> route.term() != 0);
    out.varint(routes.size() + (withTerms ? WITH_TERMS : 0));
    for (RegionRoute route : routes) {
      out.u64(route.region()).sized(route.range().start()).sized(route.range().end());
      out.varint(route.epoch().version()).varint(route.epoch().confVersion()).varint(route.leaderStore());
      out.varint(route.stores().size());
      for (long store : route.stores()) out.varint(store);
      if (withTerms) out.varint(route.term());
    }
  }

  /** @throws MalformedBytes when a limit is exceeded or the bytes end early */
  public static List<RegionRoute> decode(ByteReader in) {
    long head = in.varint();
    boolean withTerms = (head & WITH_TERMS) != 0;
    int count = limited(head & ~WITH_TERMS, ROUTES_MAX, "routes");
    List<RegionRoute> routes = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      long region = in.u64();
      KeyRange range = new KeyRange(in.sized(), in.sized());
      RegionEpoch epoch = new RegionEpoch(in.varint(), in.varint());
      long leader = in.varint();
      int stores = limited(in.varint(), STORES_MAX, "stores");
      List<Long> holders = new ArrayList<>(stores);
      for (int k = 0; k < stores; k++) holders.add(in.varint());
      routes.add(new RegionRoute(region, range, epoch, leader, holders, withTerms ? in.varint() : 0));
    }
    return routes;
  }

  private static int limited(long count, int max, String what) {
    if (count < 0 || count > max) throw new MalformedBytes(count + " " + what + ", more than " + max);
    return (int) count;
  }
}
