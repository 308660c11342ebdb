package io.vertikv.txn.route;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.cache.RouteSource;
import io.vertikv.txn.route.remote.OperationServer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/** Three stores with replicas of regions that split, and a router on store 1. */
final class RegionsCluster implements Replicas, RouteSource {
  private record Place(long region, long store) {}

  final RouteTime time = new RouteTime();
  final Map<Long, Notebook> regions = new HashMap<>();
  final RouteCache cache = new RouteCache();
  final RouteNetwork wire;
  final RegionRouter router;
  /** Regions without a replica on store 1, as far as its router can see. */
  final Set<Long> away = new HashSet<>();
  /** Nobody answers questions for routes. */
  boolean silent;
  /** Parents do not know where their children are. */
  boolean forgetful;
  /** The cluster version has {@link io.vertikv.store.version.Feature#IDLE_ATTEMPTS_END}. */
  boolean idleAttemptsEnd = true;
  /** The coordinator takes further operations of a lane behind those that it has. */
  boolean collects;
  int loads;
  private final Map<Place, LocalReplica> replicas = new HashMap<>();
  private final Map<Place, Notebook.Replica> books = new HashMap<>();
  final Map<Long, OperationServer> servers = new HashMap<>();
  private final Loop home = time.loop();
  private final Loop regionLoop = time.loop();
  private long lastRegion = RouteCluster.REGION;

  RegionsCluster() { this(RouteConfig.defaults()); }

  RegionsCluster(RouteConfig config) {
    wire = new RouteNetwork(time, servers::get);
    for (long store = 1; store <= 3; store++) {
      long here = store;
      OperationServer.Environment environment = new OperationServer.Environment(regionLoop, wire,
          region -> replicas.get(new Place(region, here)), null, () -> idleAttemptsEnd);
      servers.put(store, new OperationServer(environment, Note::decode, new SingleKeys(), config.limits()));
    }
    router = new RegionRouter(home, wire, this, cache, this, config, new Random(7));
    Notebook first = new Notebook();
    open(first);
    lead(first.region, 2);
    cache.put(List.of(first.route()));
  }

  private void open(Notebook notebook) {
    regions.put(notebook.region, notebook);
    for (long store = 1; store <= 3; store++) {
      Notebook.Replica book = notebook.new Replica(store);
      Place place = new Place(notebook.region, store);
      books.put(place, book);
      RegionLeader view = new RegionLeader();
      view.is(notebook.leader);
      replicas.put(place, new LocalReplica(notebook.region, store, regionLoop, book, book, null, view));
    }
  }

  /** What lies in several regions is run from now on, in one go and a moment later. */
  void runWide() {
    router.runWide(new CrossRegionExecutor() {
      @Override
      public void run(RegionOperation operation, Consumer<RegionFailure> end) {
        time.after(1, () -> {
          operation.run(regions.get(RouteCluster.REGION).new Page(0));
          end.accept(null);
        });
      }

      @Override
      public void takeOver(Handover handover, Consumer<RegionFailure> end) {
        throw new UnsupportedOperationException();
      }

      @Override
      public boolean collects(Lane lane) { return collects; }

      @Override
      public OpenTransaction begin() { throw new UnsupportedOperationException(); }
    });
  }

  Notebook.Replica book(long region, long store) { return books.get(new Place(region, store)); }

  List<Notebook.Replica> books() { return List.copyOf(books.values()); }

  Notebook regionOf(String key) {
    for (Notebook each : regions.values()) if (each.range.contains(key.getBytes())) return each;
    throw new AssertionError("no region has " + key);
  }

  /** Another replica takes its place on the store; of the one that was there somebody may still hear who leads. */
  RegionLeader replace(long region, long store) {
    Place place = new Place(region, store);
    LocalReplica before = replicas.get(place);
    replicas.put(place, new LocalReplica(region, store, time.loop(), books.get(place), books.get(place), null,
        new RegionLeader()));
    return before.leader();
  }

  /** The replica is destroyed. */
  void destroy(long region, long store) {
    replicas.remove(new Place(region, store));
  }

  void lead(long region, long store) {
    regions.get(region).leader = store;
    for (long each = 1; each <= 3; each++) {
      if (!replicas.containsKey(new Place(region, each))) continue;
      replicas.get(new Place(region, each)).leader().is(store);
    }
  }

  /** The replica of store 1 is no member any more, and has not been told. */
  void leadUnheard(long region, long store) {
    regions.get(region).leader = store;
    replicas.get(new Place(region, store)).leader().is(store);
  }

  /** The region of the key has the keys below from now on, and the rest is another one's, whose number comes back. */
  long split(String key) {
    Notebook parent = regionOf(key);
    parent.tellsOfChildren = !forgetful;
    Notebook child = parent.split(key.getBytes(), ++lastRegion);
    child.tellsOfChildren = !forgetful;
    open(child);
    return child.region;
  }

  /** As {@link #split}, and the process learns the routes of both parts. */
  long splitKnown(String key) {
    Notebook parent = regionOf(key);
    long child = split(key);
    cache.put(List.of(parent.route()));
    hear(key);
    return child;
  }

  /** The region of the left key takes over its neighbour, which has the right key and whose replicas are destroyed. */
  void merge(String leftKey, String rightKey) {
    Notebook left = regionOf(leftKey);
    Notebook right = regions.remove(regionOf(rightKey).region);
    left.range = new KeyRange(left.range.start(), right.range.end());
    left.version = Math.max(left.version, right.version) + 1;
    for (long store = 1; store <= 3; store++) destroy(right.region, store);
  }

  /** Another loop of the process has learned of the region of the key. */
  void hear(String key) {
    cache.put(List.of(regionOf(key).route()));
  }

  List<String> lines() { return regions.get(RouteCluster.REGION).lines; }

  @Override
  public LocalReplica find(long region) {
    return away.contains(region) ? null : replicas.get(new Place(region, 1));
  }

  @Override
  public void load(KeyRange range, Consumer<List<RegionRoute>> done) {
    loads++;
    if (silent) return;
    time.after(1, () -> {
      List<RegionRoute> found = new ArrayList<>();
      regions.values().forEach(each -> {
        if (each.range.overlaps(range)) found.add(each.route());
      });
      done.accept(found);
    });
  }

  void send(RegionOperation... operations) {
    for (RegionOperation operation : operations) router.submit(operation);
    router.flush();
  }

  void run(RegionOperation... operations) {
    send(operations);
    time.settle();
  }
}
