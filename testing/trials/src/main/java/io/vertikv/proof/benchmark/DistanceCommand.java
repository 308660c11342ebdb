package io.vertikv.proof.benchmark;

import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.ScratchFolder;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.trial.TrialCommand;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv trial distance}. */
@Command(name = "distance", header = "Measure transactions over several regions on three nodes that are far apart.",
    description = "Prints the round trips that a pipeline takes, and the commits a second on a hot key. Fails if the hot key has lost or repeated a commit.")
public final class DistanceCommand extends TrialCommand {
  private static final int NODES = 3;
  private static final int CLIENTS = 24;
  private static final int PIPELINE = 8;
  private static final int SAMPLES = 15;

  @Option(names = "--round-trip", paramLabel = "MS", defaultValue = "50",
      description = "Between two nodes. Default: ${DEFAULT-VALUE}.")
  private int roundTripMillis;

  @Option(names = "--seconds", paramLabel = "S", defaultValue = "30",
      description = "Of the load on the hot key, after a warm-up that is as long. Default: ${DEFAULT-VALUE}.")
  private int seconds;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    checkAtLeast("--round-trip", roundTripMillis, 2);
    check(roundTripMillis % 2 == 0, "--round-trip = " + roundTripMillis + ": must be even");
    checkAtLeast("--seconds", seconds, 1);
    Shape shape = Shape.PRODUCTION;
    return ScratchFolder.use("vertikv-distance", out, folder -> {
      try (ChaosCluster cluster = ChaosCluster.of(shape, NODES, Main.class, folder, List.of("--sync", "always"))) {
        cluster.links().latencyOfAll(roundTripMillis / 2);
        cluster.start();
        out.println(NODES + " nodes serve " + shape + ", " + roundTripMillis / 2 + " ms between nodes");
        commitsPerSecond(cluster, "warm", keysApartFrom("warm"));
        out.printf(Locale.ROOT, "%d clients, a hot key and a key of another region: %.1f commits a second%n", CLIENTS,
            commitsPerSecond(cluster, "hot", keysApartFrom("hot")));
        List<String> mixed = new ArrayList<>(keysApartFrom("mixed"));
        mixed.set(0, "{mixed}");
        out.printf(Locale.ROOT, "the same, but one client has both keys in one region: %.1f commits a second%n",
            commitsPerSecond(cluster, "mixed", mixed));
        try (RespWire wire = cluster.node(0).connect()) {
          pipelines(wire, out);
        }
      }
      return true;
    });
  }

  /** One for each client. The regions have equal numbers of slots. */
  private static List<String> keysApartFrom(String hot) {
    return Stream.iterate(0, i -> i + 1).map(i -> hot + ":" + i)
        .filter(own -> Math.abs(slotOf(own) - slotOf(hot)) >= KeyHash.SLOTS / Shape.PRODUCTION.regions()).limit(CLIENTS)
        .toList();
  }

  private static int slotOf(String key) { return KeyHash.slot(key.getBytes(StandardCharsets.UTF_8)); }

  private double commitsPerSecond(ChaosCluster cluster, String key, List<String> own)
      throws IOException, InterruptedException {
    long untilNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    long commits = 0;
    try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
      for (Future<Long> each : threads.invokeAll(IntStream.range(0, CLIENTS)
          .<Callable<Long>>mapToObj(i -> () -> count(cluster.node(i % NODES), key, own.get(i), untilNanos))
          .toList()))
        commits += each.get();
    } catch (ExecutionException failed) {
      throw new TrialFailed("a client of the hot key has failed", failed.getCause());
    }
    double took = seconds + (System.nanoTime() - untilNanos) / 1e9;
    try (RespWire wire = cluster.node(0).connect()) {
      WireReply counted = wire.ask("GET", key);
      if (!counted.equals(new WireReply.Text(Long.toString(commits))))
        throw new TrialFailed(commits + " commits were acknowledged, and the hot key has " + counted);
    }
    return commits / took;
  }

  private static long count(ChaosNode node, String hot, String own, long untilNanos) throws IOException {
    try (RespWire wire = node.connect()) {
      long commits = 0;
      for (; System.nanoTime() - untilNanos < 0; commits++)
        LoneClient.send(wire, LoneClient.script(hot, own));
      return commits;
    }
  }

  private void pipelines(RespWire wire, PrintWriter out) throws IOException {
    measure(wire, out, "one MGET", n -> List.of("MGET\ta" + n + "\tb" + n));
    measure(wire, out, PIPELINE + " pipelined MGETs",
        n -> IntStream.range(0, PIPELINE).mapToObj(i -> "MGET\ta" + n + ":" + i + "\tb" + n + ":" + i).toList());
    measure(wire, out, "a pipelined BEGIN with " + PIPELINE + " SETs", n -> Stream
        .of(Stream.of("BEGIN"), IntStream.range(0, PIPELINE).mapToObj(i -> "SET\tc" + n + ":" + i + "\tv"),
            Stream.of("COMMIT"))
        .flatMap(part -> part).toList());
    measure(wire, out, "a script on two new keys", n -> LoneClient.script("d" + n, "e" + n));
    measure(wire, out, "a script on the keys of the previous one", _ -> LoneClient.script("a", "b"));
  }

  private void measure(RespWire wire, PrintWriter out, String title, IntFunction<List<String>> pipeline)
      throws IOException {
    out.printf(Locale.ROOT, "%s: %.1f round trips%n", title,
        new LoneClient(roundTripMillis, SAMPLES).roundTrips(n -> LoneClient.send(wire, pipeline.apply(n))));
  }
}
