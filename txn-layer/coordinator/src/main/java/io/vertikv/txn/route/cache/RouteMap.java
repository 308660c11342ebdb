package io.vertikv.txn.route.cache;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.region.RegionRoute;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Routes that do not overlap, by their start: where each key was when somebody last said so. What nobody has told of is a
 * gap. Immutable. A map shares its unchanged parts with the map that it was made from, so a change takes logarithmic time, and
 * {@link #changesSince} finds the change without a pass over all routes.
 *
 * <p>Of two routes that overlap, the one with the higher version is the later one: a split or a merge gives its regions a version above
 * those of before, so for one key versions rise. The later one takes the other's place as a whole: half of an old range says
 * nothing about the other half.
 */
public final class RouteMap {
  public static final RouteMap EMPTY = new RouteMap(RouteTree.empty(RouteTree.Order.START),
      RouteTree.empty(RouteTree.Order.REGION));

  private static final Comparator<RegionRoute> LATEST_FIRST = Comparator
      .comparingLong((RegionRoute route) -> route.epoch().version())
      .thenComparingLong(route -> route.epoch().confVersion())
      .thenComparingLong(RegionRoute::term)
      .reversed();

  private final RouteTree byStart;
  /** The routes of {@link #byStart}, by region id. */
  private final RouteTree byRegion;

  private RouteMap(RouteTree byStart, RouteTree byRegion) {
    this.byStart = byStart;
    this.byRegion = byRegion;
  }

  public int count() { return byStart.count(); }

  /** A view in the order of keys, whose {@code get} takes logarithmic time. */
  public List<RegionRoute> all() {
    return new AbstractList<>() {
      @Override
      public RegionRoute get(int index) { return at(index); }

      @Override
      public int size() { return count(); }
    };
  }

  private RegionRoute at(int index) { return byStart.at(index); }

  /** Null: nobody has told of it. */
  public RegionRoute find(byte[] key) {
    return byStart.find(key);
  }

  /** The region's route; null: not known. */
  public RegionRoute region(long id) {
    return byRegion.region(id);
  }

  /** The region that is all there is; null: there are several, or gaps. */
  public RegionRoute only() {
    return count() == 1 && at(0).range().equals(KeyRange.ALL) ? at(0) : null;
  }

  /** Any one that has some of the range; null: none does. */
  RegionRoute any(KeyRange range, RandomGenerator random) {
    int from = Math.max(0, lastUpTo(range.start()));
    if (from < count() && !at(from).range().overlaps(range)) from++;
    int to = range.unbounded() ? count() : lastUpTo(range.end()) + 1;
    if (to > from && !at(to - 1).range().overlaps(range)) to--;
    return from < to ? at(random.nextInt(from, to)) : null;
  }

  /** The first so many that have some of the range. */
  public List<RegionRoute> within(KeyRange range, int max) {
    List<RegionRoute> found = new ArrayList<>();
    for (int at = Math.max(0, lastUpTo(range.start())); at < count() && found.size() < max; at++) {
      RegionRoute route = at(at);
      boolean behind = !range.unbounded() && Arrays.compareUnsigned(route.range().start(), range.end()) >= 0;
      if (behind) break;
      if (route.range().overlaps(range)) found.add(route);
    }
    return found;
  }

  /** About how many routes have some of the range: a route that ends before it may count. */
  public int countWithin(KeyRange range) {
    int last = range.unbounded() ? count() - 1 : lastUpTo(range.end());
    if (last >= 0 && !at(last).range().overlaps(range)) last--;
    return Math.max(0, last + 1 - Math.max(0, lastUpTo(range.start())));
  }

  /** Cuts the range into at most so many parts with about equally many routes, at starts of routes that are not too long. */
  public List<KeyRange> divide(KeyRange range, int partsMax, int cutBytesMax) {
    int first = Math.max(0, lastUpTo(range.start()));
    int routes = countWithin(range);
    int step = Math.max(1, Math.ceilDiv(routes, partsMax));
    List<KeyRange> parts = new ArrayList<>();
    byte[] from = range.start();
    for (int i = step; i < routes; i += step) {
      byte[] cut = at(first + i).range().start();
      if (cut.length > cutBytesMax) continue;
      parts.add(new KeyRange(from, cut));
      from = cut;
    }
    parts.add(new KeyRange(from, range.end()));
    return parts;
  }

  /** The range around a key of which nobody has told. */
  public KeyRange gap(byte[] key) {
    int at = lastUpTo(key);
    byte[] start = at < 0 ? KeyRange.ALL.start() : at(at).range().end();
    byte[] end = at + 1 < count() ? at(at + 1).range().start() : KeyRange.ALL.end();
    return new KeyRange(start, end);
  }

  /** The first gap; null: there is none. */
  KeyRange unknown() {
    if (find(KeyRange.ALL.start()) == null) return gap(KeyRange.ALL.start());
    KeyRange last = byStart.lastBeforeGap().range();
    return last.unbounded() ? null : gap(last.end());
  }

  /** The index of the last route that starts at the key or before; -1: none does. */
  private int lastUpTo(byte[] key) {
    return byStart.lastUpTo(key);
  }

  // ---- news

  /** Takes time in proportion to the changes, if this map was made from the earlier one in any number of steps. */
  public RouteChanges changesSince(RouteMap earlier) {
    return byStart.changesSince(earlier.byStart);
  }

  /** This map with what is later in these routes; the same object when nothing is. */
  RouteMap with(List<RegionRoute> told) {
    List<RegionRoute> fresh = told.stream().allMatch(this::keepsRange)
        ? lastOfEach(told)
        : latestOf(told).stream().filter(this::accepts).toList();
    if (fresh.isEmpty()) return this;
    List<RegionRoute> replaced = replacedBy(fresh);
    return new RouteMap(byStart.with(replaced, fresh), byRegion.with(replaced, fresh));
  }

  /** The given routes that would replace a route of this map while the other given routes do not cover the rest of its range. */
  public Set<RegionRoute> openingGaps(List<RegionRoute> told) {
    Set<RegionRoute> opening = new HashSet<>();
    List<RegionRoute> rest = new ArrayList<>(told);
    // A merged region that is left out may have covered the rest of another route.
    while (!rest.stream().allMatch(route -> keepsRange(route) || replacesNothing(route))) {
      RouteMap next = with(rest);
      RouteMap uncovered = EMPTY
          .with(next.changesSince(this).removed().stream().filter(old -> !next.covers(old.range())).toList());
      for (RegionRoute route : rest) {
        if (uncovered.region(route.region()) != null || !uncovered.within(route.range(), 1).isEmpty())
          opening.add(route);
      }
      if (!rest.removeIf(opening::contains)) break;
    }
    return opening;
  }

  /** True for nearly all routes that a store learns after its start. */
  private boolean replacesNothing(RegionRoute told) {
    return region(told.region()) == null && within(told.range(), 1).isEmpty();
  }

  private boolean covers(KeyRange range) {
    for (RegionRoute route = find(range.start()); route != null; route = find(route.range().end())) {
      if (route.range().unbounded()) return true;
      if (!range.unbounded() && Arrays.compareUnsigned(route.range().end(), range.end()) >= 0) return true;
    }
    return false;
  }

  private boolean keepsRange(RegionRoute told) {
    RegionRoute known = region(told.region());
    return known != null && known.range().equals(told.range());
  }

  /** The last new route of each region, when only leaders and peers change; by the thousand, when a store dies. */
  private List<RegionRoute> lastOfEach(List<RegionRoute> told) {
    Map<Long, RegionRoute> last = new HashMap<>();
    for (RegionRoute each : told) {
      if (follows(each, last.getOrDefault(each.region(), region(each.region())))) last.put(each.region(), each);
    }
    return List.copyOf(last.values());
  }

  /** True when the first, of the same region, is to take the other's place. */
  private static boolean follows(RegionRoute told, RegionRoute known) {
    int order = LATEST_FIRST.compare(told, known);
    // Routes without a term cannot be ordered within an epoch: the last one that names a leader counts.
    return order < 0 || order == 0 && told.leaderStore() != 0 && !told.equals(known);
  }

  /** Of what was told together: one route for each region, and none that overlaps a later one. */
  private static Collection<RegionRoute> latestOf(List<RegionRoute> told) {
    List<RegionRoute> latestFirst = new ArrayList<>(told);
    latestFirst.sort(LATEST_FIRST);
    TreeMap<byte[], RegionRoute> apart = new TreeMap<>(Arrays::compareUnsigned);
    Set<Long> regions = new HashSet<>();
    for (RegionRoute route : latestFirst) {
      byte[] start = route.range().start();
      Map.Entry<byte[], RegionRoute> before = apart.floorEntry(start);
      Map.Entry<byte[], RegionRoute> behind = apart.higherEntry(start);
      boolean overlaps = before != null && before.getValue().range().overlaps(route.range())
          || behind != null && behind.getValue().range().overlaps(route.range());
      // An empty range overlaps nothing, so its route could take the start of another.
      if (!overlaps && !route.range().isEmpty() && regions.add(route.region())) apart.put(start, route);
    }
    return apart.values();
  }

  /** True when the route is later than all that this map has in its range, and of its region. */
  private boolean accepts(RegionRoute told) {
    RegionRoute known = region(told.region());
    if (known != null && !follows(told, known)) return false;
    for (RegionRoute rival : within(told.range(), Integer.MAX_VALUE)) {
      if (rival.region() != told.region() && rival.epoch().version() >= told.epoch().version()) return false;
    }
    return true;
  }

  /** The routes of this map that have the region of a fresh route, or some of its range. */
  private List<RegionRoute> replacedBy(List<RegionRoute> fresh) {
    Map<Long, RegionRoute> replaced = new HashMap<>();
    for (RegionRoute route : fresh) {
      RegionRoute known = region(route.region());
      if (known != null) replaced.put(known.region(), known);
      for (RegionRoute rival : within(route.range(), Integer.MAX_VALUE)) replaced.put(rival.region(), rival);
    }
    return List.copyOf(replaced.values());
  }
}
