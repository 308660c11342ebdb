package io.vertikv.txn.route.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.region.RegionRoute;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the map with a sorted list, which is searched from end to end. Keys are numbers from 0 to {@link #KEYS}. */
class RouteMapTest {
  private static final int KEYS = 60_000;
  private static final int STEPS = 150;
  private static final Comparator<RegionRoute> BY_EPOCH = Comparator
      .comparingLong((RegionRoute route) -> route.epoch().version())
      .thenComparingLong(route -> route.epoch().confVersion());

  /** A map, and the routes that it must have. */
  private record Moment(RouteMap map, List<RegionRoute> routes) {}

  private final List<Moment> moments = new ArrayList<>(List.of(new Moment(RouteMap.EMPTY, List.of())));
  private Random random;
  private int prefixBytes;
  private long lastRegion;
  private long lastVersion = 1;

  /** With a prefix of 7 bytes, some keys share their first eight bytes, and with 12 all do. */
  @ParameterizedTest
  @CsvSource({"1, 0, 1", "2, 7, 30", "3, 12, 100"})
  void theMapAgreesWithASortedListThroughSplitsMergesAndStaleRoutes(long seed, int prefix, int regions) {
    compare(seed, prefix, regions);
  }

  @ParameterizedTest
  @Tag("slow")
  @CsvSource({"4, 12, 1100", "6, 0, 1020"})
  void aMapOfThreeLevelsAgreesWithASortedList(long seed, int prefix, int regions) {
    compare(seed, prefix, regions);
  }

  private void compare(long seed, int prefix, int regions) {
    random = new Random(seed);
    prefixBytes = prefix;
    put(pieces(0, KEYS, regions));
    for (int step = 0; step < STEPS; step++) {
      List<RegionRoute> told = new ArrayList<>();
      for (int events = 1 + random.nextInt(3); events > 0; events--) told.addAll(event());
      put(told);
    }
    put(pieces(0, KEYS, 1));
    assertEquals(KeyRange.ALL, moments.getLast().map().only().range());
    put(pieces(0, KEYS, regions));
    for (Moment each : moments) assertEquals(each.routes(), each.map().all(), "an earlier map has changed");
  }

  @Test
  void aRouteWithoutKeysIsIgnored() {
    RouteMap map = RouteMap.EMPTY.with(List.of(route(1, 5, 9, 1)));
    assertSame(map, map.with(List.of(route(2, 5, 5, 2), route(3, 7, 6, 2))));
  }

  /** The head of such a key equals that of a node's unused entries. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 9, 32, 33})
  void theGreatestKeysAndIdsAreLookedUpLikeOthers(int regions) {
    RouteMap map = RouteMap.EMPTY.with(regions == 0 ? List.of() : pieces(0, KEYS, regions));
    byte[] greatest = new byte[12];
    Arrays.fill(greatest, (byte) 0xFF);
    assertSame(regions == 0 ? null : map.all().getLast(), map.find(greatest));
    for (long id : new long[]{Long.MAX_VALUE, Long.MIN_VALUE, -1}) assertNull(map.region(id));
  }

  private List<RegionRoute> event() {
    List<RegionRoute> known = moments.getLast().routes();
    int at = random.nextInt(known.size());
    RegionRoute old = known.get(at);
    int from = number(old.range().start(), 0);
    int to = number(old.range().end(), KEYS);
    return switch (random.nextInt(9)) {
      case 0, 1 -> List.of(withLeader(old), withLeader(old));
      case 2, 3 -> split(old.region(), from, to);
      case 4 -> {
        RegionRoute right = known.get(Math.min(known.size() - 1, at + random.nextInt(random.nextBoolean() ? 3 : 70)));
        yield List.of(route(old.region(), from, number(right.range().end(), KEYS), ++lastVersion));
      }
      case 5 -> {
        List<RegionRoute> earlier = moments.get(random.nextInt(1, moments.size())).routes();
        yield List.of(earlier.get(random.nextInt(earlier.size())));
      }
      case 6 -> {
        int start = random.nextInt(KEYS);
        yield List.of(route(old.region(), start, Math.min(KEYS, start + random.nextInt(1, 200)),
            random.nextLong(lastVersion + 2)));
      }
      default -> {
        KeyRange gap = firstGap(known);
        yield gap == null ? List.of(old) : pieces(number(gap.start(), 0), number(gap.end(), KEYS), 2);
      }
    };
  }

  private RegionRoute withLeader(RegionRoute old) {
    RegionEpoch epoch = new RegionEpoch(old.epoch().version(), old.epoch().confVersion() + random.nextInt(-1, 2));
    return new RegionRoute(old.region(), old.range(), epoch, random.nextInt(4), old.stores());
  }

  /** Sometimes only one piece is told, which leaves gaps. */
  private List<RegionRoute> split(long parent, int from, int to) {
    List<RegionRoute> pieces = pieces(from, to, random.nextInt(4) == 0 ? 40 : 2);
    pieces.set(0, route(parent, from, number(pieces.getFirst().range().end(), KEYS), lastVersion));
    return random.nextInt(4) == 0 ? List.of(pieces.get(random.nextInt(pieces.size()))) : pieces;
  }

  private List<RegionRoute> pieces(int from, int to, int wanted) {
    int count = Math.min(wanted, to - from);
    lastVersion++;
    List<RegionRoute> pieces = new ArrayList<>();
    for (int i = 0; i < count; i++)
      pieces
          .add(route(++lastRegion, from + (to - from) * i / count, from + (to - from) * (i + 1) / count, lastVersion));
    return pieces;
  }

  private RegionRoute route(long region, int from, int to, long version) {
    return new RegionRoute(region, new KeyRange(key(from), key(to)), new RegionEpoch(version, 1), 1, List.of(1L));
  }

  private byte[] key(int number) {
    if (number == 0 || number == KEYS) return new byte[0];
    return ByteBuffer.allocate(prefixBytes + Character.BYTES).putChar(prefixBytes, (char) number).array();
  }

  private int number(byte[] key, int ofEmpty) {
    return key.length == 0 ? ofEmpty : ByteBuffer.wrap(key).getChar(prefixBytes);
  }

  private void put(List<RegionRoute> told) {
    Moment before = moments.getLast();
    Moment now = new Moment(before.map().with(told), expected(before.routes(), told));
    moments.add(now);
    assertEquals(now.routes(), now.map().all());
    assertEquals(firstGap(now.routes()), now.map().unknown());
    checkChanges(before.map(), now.map());
    checkChanges(moments.get(random.nextInt(moments.size())).map(), now.map());
    for (RegionRoute route : now.routes()) assertEquals(route, now.map().region(route.region()));
    for (RegionRoute route : now.map().changesSince(before.map()).removed().stream().limit(3).toList())
      checkLookups(now, route.region(), number(route.range().start(), 0));
    checkLookups(now, random.nextLong(lastRegion + 2), random.nextInt(KEYS));
  }

  private static void checkChanges(RouteMap earlier, RouteMap later) {
    assertEquals(new RouteChanges(onlyIn(earlier, later), onlyIn(later, earlier)), later.changesSince(earlier));
  }

  private static List<RegionRoute> onlyIn(RouteMap map, RouteMap other) {
    Set<RegionRoute> others = Collections.newSetFromMap(new IdentityHashMap<>(other.count()));
    others.addAll(other.all());
    return map.all().stream().filter(route -> !others.contains(route)).toList();
  }

  private void checkLookups(Moment now, long region, int number) {
    RouteMap map = now.map();
    assertEquals(now.routes().stream().filter(route -> route.region() == region).findAny().orElse(null),
        map.region(region));
    byte[] key = key(number);
    RegionRoute owner = now.routes().stream().filter(route -> route.range().contains(key)).findAny().orElse(null);
    assertEquals(owner, map.find(key));
    if (owner == null)
      assertTrue(map.gap(key).contains(key) && gaps(now.routes()).contains(map.gap(key)), "the gap at " + number);
    KeyRange range = new KeyRange(key, key(Math.min(KEYS, number + random.nextInt(1, 5_000))));
    List<RegionRoute> within = now.routes().stream().filter(route -> route.range().overlaps(range)).toList();
    assertEquals(within.stream().limit(50).toList(), map.within(range, 50));
    assertEquals(within.isEmpty() ? null : within.get(new Random(number).nextInt(0, within.size())),
        map.any(range, new Random(number)));
  }

  private KeyRange firstGap(List<RegionRoute> routes) { return gaps(routes).stream().findFirst().orElse(null); }

  private List<KeyRange> gaps(List<RegionRoute> routes) {
    List<KeyRange> gaps = new ArrayList<>();
    int end = 0;
    for (RegionRoute route : routes) {
      if (number(route.range().start(), 0) > end) gaps.add(new KeyRange(key(end), route.range().start()));
      end = number(route.range().end(), KEYS);
    }
    if (end < KEYS) gaps.add(new KeyRange(key(end), key(KEYS)));
    return gaps;
  }

  private static List<RegionRoute> expected(List<RegionRoute> known, List<RegionRoute> told) {
    List<RegionRoute> routes = new ArrayList<>(known);
    if (told.stream().allMatch(each -> known.stream()
        .anyMatch(old -> old.region() == each.region() && old.range().equals(each.range())))) {
      for (RegionRoute each : told)
        routes.replaceAll(old -> old.region() == each.region() && replaces(each, old) ? each : old);
      return routes;
    }
    List<RegionRoute> latest = new ArrayList<>();
    for (RegionRoute each : told.stream().sorted(BY_EPOCH.reversed()).toList()) {
      if (latest.stream().anyMatch(later -> excludes(later, each))) continue;
      latest.add(each);
      List<RegionRoute> rivals = known.stream().filter(old -> excludes(each, old)).toList();
      if (!rivals.stream().allMatch(old -> replaces(each, old))) continue;
      rivals.forEach(routes::remove);
      routes.add(each);
    }
    routes.sort(Comparator.comparing(route -> route.range().start(), Arrays::compareUnsigned));
    return routes;
  }

  private static boolean excludes(RegionRoute a, RegionRoute b) {
    return a.region() == b.region() || a.range().overlaps(b.range());
  }

  private static boolean replaces(RegionRoute told, RegionRoute old) {
    if (told.region() != old.region()) return told.epoch().version() > old.epoch().version();
    int order = BY_EPOCH.compare(told, old);
    return order > 0 || (order == 0 && told.leaderStore() != 0);
  }

  private static RegionRoute between(long region, String start, String end) {
    return new RegionRoute(region, new KeyRange(Bytes.utf8(start).array(), Bytes.utf8(end).array()), RegionEpoch.FIRST,
        1,
        List.of(1L));
  }

  @Test
  void aRangeIsNotCutAtALongKeyAndStaysCovered() {
    RouteMap map = RouteMap.EMPTY.with(List.of(between(1, "", "long"), between(2, "long", "m"), between(3, "m", "")));
    assertEquals(List.of(between(0, "", "m").range(), between(0, "m", "").range()), map.divide(KeyRange.ALL, 3, 1));
  }

  @Test
  void anEmptyMapHasNoRouteToDraw() { assertNull(RouteMap.EMPTY.any(KeyRange.ALL, new Random(1))); }
}
