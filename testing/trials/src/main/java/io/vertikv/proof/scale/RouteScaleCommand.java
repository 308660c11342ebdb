package io.vertikv.proof.scale;

import io.vertikv.proof.run.Median;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.trial.TrialCommand;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.cache.RouteMap;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code vertikv trial scale routes}. */
@Command(name = "routes", header = "Measure the CPU time of a lookup and of a change in a node's routes.",
    description = "Starts no node. A change is timed with the search for it that each event loop makes. Fails if one takes over 0.1 ms.")
public final class RouteScaleCommand extends TrialCommand {
  private static final int REGIONS_MAX = 1_000_000;
  private static final int KEYS = 10_000;
  /** The median of the rounds leaves out those before the code is compiled. */
  private static final int ROUNDS = 101;
  private static final int CHANGES_PER_ROUND = 100;
  private static final double CHANGE_NANOS_MAX = 100_000;
  private static final long POSITIONS = 1L << Integer.SIZE;
  private static final List<Long> STORES = List.of(1L, 2L, 3L);

  @Option(names = "--regions", paramLabel = "N", split = ",", defaultValue = "16,10000,500000",
      description = "The numbers of routes. Default: ${DEFAULT-VALUE}.")
  private List<Integer> sizes;

  @Spec
  private CommandSpec command;

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();

  @Override
  protected boolean run(PrintWriter out) {
    check(command.parent().commandLine().getParseResult().matchedOptions().isEmpty(),
        "options must follow the word routes");
    for (int regions : sizes) checkRange("--regions", regions, 1, REGIONS_MAX);
    boolean quick = true;
    out.printf(Locale.ROOT, "%9s %10s %15s %19s%n", "routes", "lookup, ns", "new leader, us", "split or merge, us");
    for (int regions : sizes) {
      Routes routes = new Routes(regions);
      double lookup = nanos(KEYS, routes::lookUpAll);
      double leader = nanos(CHANGES_PER_ROUND, () -> repeat(routes::changeLeader));
      double split = nanos(2 * CHANGES_PER_ROUND, () -> repeat(routes::splitAndMerge));
      out.printf(Locale.ROOT, "%,9d %10.1f %15.1f %19.1f%n", regions, lookup, leader / 1_000, split / 1_000);
      quick &= Math.max(leader, split) <= CHANGE_NANOS_MAX;
    }
    if (!quick) out.println("a change takes over 0.1 ms");
    return quick;
  }

  private static void repeat(Runnable change) {
    for (int i = 0; i < CHANGES_PER_ROUND; i++) change.run();
  }

  /** The CPU time of one of the actions that make up a round. */
  private double nanos(int actions, Runnable round) {
    return Median.of(IntStream.range(0, ROUNDS).mapToDouble(_ -> {
      long began = threads.getCurrentThreadCpuTime();
      round.run();
      return threads.getCurrentThreadCpuTime() - began;
    })) / actions;
  }

  /** Regions that divide the keys of database 0 evenly. */
  private static final class Routes {
    private final RouteCache cache = new RouteCache();
    private final SplittableRandom random = new SplittableRandom(1);
    private final byte[][] keys = IntStream.range(0, KEYS)
        .mapToObj(key -> RedisKeys.header(0, ("key:" + key).getBytes(StandardCharsets.US_ASCII)))
        .toArray(byte[][]::new);
    private final int regions;
    private long version = 1;

    Routes(int regions) {
      this.regions = regions;
      cache.put(IntStream.range(0, regions).mapToObj(index -> route(index, 2 * index, 2 * index + 2)).toList());
    }

    /** A route of the present version. Its bounds are counted in halves of a region. */
    private RegionRoute route(int index, int fromHalf, int toHalf) {
      return new RegionRoute(index + 1L, new KeyRange(bound(fromHalf), bound(toHalf)), new RegionEpoch(version, 1), 1,
          STORES);
    }

    private byte[] bound(int half) {
      if (half == 0 || half == 2 * regions) return new byte[0];
      long place = KeyHash.SLOTS * POSITIONS / (2L * regions) * half;
      return RedisKeys.databaseFrom(0, (int) (place / POSITIONS), place % POSITIONS).start();
    }

    void lookUpAll() {
      for (byte[] key : keys) if (cache.find(key) == null) throw new TrialFailed("a key has no route");
    }

    void changeLeader() {
      RegionRoute old = cache.map().region(1L + random.nextInt(regions));
      change(new RegionRoute(old.region(), old.range(), old.epoch(), old.leaderStore() % STORES.size() + 1, STORES));
    }

    void splitAndMerge() {
      int index = random.nextInt(regions);
      version++;
      change(route(index, 2 * index, 2 * index + 1), route(regions, 2 * index + 1, 2 * index + 2));
      version++;
      change(route(index, 2 * index, 2 * index + 2));
    }

    private void change(RegionRoute... routes) {
      RouteMap before = cache.map();
      cache.put(List.of(routes));
      if (cache.map().changesSince(before).added().size() != routes.length)
        throw new TrialFailed("a change was not found");
    }
  }
}
