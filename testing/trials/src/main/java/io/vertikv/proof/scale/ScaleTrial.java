package io.vertikv.proof.scale;

import io.vertikv.proof.run.HeavyClient;
import io.vertikv.proof.run.Median;
import io.vertikv.proof.run.RespWire;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The two measurements of {@code trial scale} without a subcommand. docs/reference/performance.md explains the method. */
final class ScaleTrial {
  record Plan(int keys, int warmUpSeconds, int seconds, int rounds, int turnSeconds) {}

  private static final double SERIAL_SHARE_GOAL = 0.1;
  private static final int MONITORS_SHOWN = 3;
  private static final String PIPELINE = "--pipeline=16";
  private static final String SCRIPT = "local s = #(redis.call('GET', KEYS[1]) or '') for i = 1, 10000 do s = s + i end return s";
  private static final String ALLOWED_PROCESSORS = "Cpus_allowed_list:";

  private final Plan plan;
  private final Path folder;
  private final PrintWriter out;

  ScaleTrial(Plan plan, Path folder, PrintWriter out) {
    this.plan = plan;
    this.folder = folder;
    this.out = out;
  }

  /** Prints the shares of the threads for a node with each of these numbers of loops. */
  void threads(List<Integer> loopCounts) throws IOException, InterruptedException {
    print("Shares of the node's CPU time: %d processors, %d regions, %,d keys, 50 clients, pipeline 16, sync = never",
        Runtime.getRuntime().availableProcessors(), ScaleNode.REGIONS, plan.keys);
    for (int loops : loopCounts) {
      try (ScaleNode node = new ScaleNode(folder, loops, List.of())) {
        node.split();
        boolean concurrentInserts = node.insertsConcurrently();
        node.recordMonitors();
        node.bench(plan.seconds, List.of("--load-only", "--keys=" + plan.keys));
        for (String command : List.of("SET", "GET")) measureThreads(node, loops, command, concurrentInserts);
        node.requireRegions();
      }
    }
    print(
        "%nNot measured, and not in the estimates: the time for which locks are held, waits for java.util.concurrent locks%n"
            + "and inside RocksDB, contention on shared counters, memory bandwidth, and the limits of disk and network.%n");
  }

  private void measureThreads(ScaleNode node, int loops, String command, boolean concurrentInserts)
      throws IOException, InterruptedException {
    List<String> load = List.of("--test=" + command, "--keys=" + plan.keys, PIPELINE);
    node.bench(plan.warmUpSeconds, load);
    Instant from = Instant.now();
    ThreadTimes before = ThreadTimes.of(node.pid());
    JsonObject result = node.bench(plan.seconds, load);
    ThreadTimes after = ThreadTimes.of(node.pid());
    Map<String, Long> waitNanos = node.monitorWaitNanos(from, Instant.now());
    ThreadTimes used = after.since(before, node.jcmd("Thread.print"));
    CpuShares shares = CpuShares.of(used, loops, concurrentInserts);
    double operations = result.getDouble("replies");
    Map.Entry<String, Double> largest = shares.largestSerial();

    print("%n%s, event-loops = %d: %,.0f per second, %.2f µs of CPU each", command, loops,
        result.getDouble("perSecond"),
        used.processNanos() / 1e3 / operations);
    print("  threads   %s", percentages(shares.threads()));
    print("  serial    %.1f %%: %s%s", 100 * shares.serialSum(), percentages(shares.serial()),
        loops == 1 ? " (the serial part of a single loop is unknown)" : "");
    print("  largest   %s %.1f %%; goal: at most %.0f %%, %s", largest.getKey(), 100 * largest.getValue(),
        100 * SERIAL_SHARE_GOAL, largest.getValue() <= SERIAL_SHARE_GOAL ? "met" : "MISSED");
    print("  monitors  %.3f µs of waiting per operation; longest: %s",
        waitNanos.values().stream().mapToLong(Long::longValue).sum() / 1e3 / operations,
        waitNanos.entrySet().stream().sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .limit(MONITORS_SHOWN)
            .map(Map.Entry::getKey).toList());
    print(
        "  estimate  speed-up on 16; 32 processors: %.1f; %.1f by Amdahl's law, at most %.1f; %.1f by the largest serial part",
        shares.amdahl(16), shares.amdahl(32), shares.bound(16), shares.bound(32));
  }

  private static String percentages(Map<String, Double> shares) {
    return shares.entrySet().stream()
        .map(each -> String.format(Locale.ROOT, "%s %.1f %%", each.getKey(), 100 * each.getValue()))
        .collect(Collectors.joining(", "));
  }

  /** Compares a node on one processor with a node on two. */
  void pinned() throws IOException, InterruptedException {
    int[] processors = allowedProcessors(Files.readString(Path.of("/proc/self/status")));
    int sets = (int) Math.sqrt(plan.keys);
    try (ScaleNode one = new ScaleNode(folder, 1, List.of("taskset", "-c", Integer.toString(processors[0])));
        ScaleNode two = new ScaleNode(folder, 2, List.of("taskset", "-c", processors[0] + "," + processors[1]))) {
      prepare(one, sets);
      String sha = prepare(two, sets);
      print(
          "Measured: one processor and one loop; two processors and two loops. %d regions, medians of %d turns of %d s",
          ScaleNode.REGIONS, plan.rounds, plan.turnSeconds);
      compare("script of 10,000 additions", one, two,
          List.of("--command=EVALSHA " + sha + " 1 {key}", "--keys=" + plan.keys));
      compare("ZADD into " + sets + " sets of " + sets + " members", one, two,
          List.of("--command=ZADD set:{n} {n} member:{n}", "--keys=" + sets, PIPELINE));
      one.requireRegions();
      two.requireRegions();
    }
  }

  /** Fills the sorted sets, so that they do not grow faster on the faster node. Returns the SHA1 of the script. */
  private static String prepare(ScaleNode node, int sets) throws IOException, InterruptedException {
    node.split();
    List<String> numbers = IntStream.range(0, sets).mapToObj(n -> String.format(Locale.ROOT, "%012d", n)).toList();
    try (HeavyClient client = new HeavyClient(RespWire.connect(node.port()), why -> HeavyClient.check(false, why))) {
      for (String set : numbers)
        client.fill("ZADD set:" + set, sets, i -> List.of(numbers.get(i), "member:" + numbers.get(i)));
      return client.text("SCRIPT", "LOAD", SCRIPT);
    }
  }

  private void compare(String name, ScaleNode one, ScaleNode two, List<String> load) throws InterruptedException {
    for (ScaleNode node : List.of(one, two)) turn(node, plan.warmUpSeconds, load, 0);
    List<JsonObject> ofOne = new ArrayList<>();
    List<JsonObject> ofTwo = new ArrayList<>();
    for (int round = 1; round <= plan.rounds; round++) {
      for (ScaleNode node : round % 2 == 0 ? List.of(two, one) : List.of(one, two))
        (node.equals(one) ? ofOne : ofTwo).add(turn(node, plan.turnSeconds, load, round));
    }
    print("  %s: %,.0f; %,.0f per second, ratio %.2f", name, median(ofOne, "perSecond"), median(ofTwo, "perSecond"),
        median(ofTwo, "perSecond") / median(ofOne, "perSecond"));
    print("    µs of CPU per operation: node %.1f; %.1f, client %.1f; %.1f", median(ofOne, "serverCpuMicrosPerRequest"),
        median(ofTwo, "serverCpuMicrosPerRequest"), median(ofOne, "clientCpuMicrosPerRequest"),
        median(ofTwo, "clientCpuMicrosPerRequest"));
  }

  /** Each round has its own seed: a repeated ZADD would find its score unchanged, and write nothing. */
  private static JsonObject turn(ScaleNode node, int seconds, List<String> load, int round)
      throws InterruptedException {
    List<String> seeded = new ArrayList<>(load);
    seeded.add("--seed=" + round);
    JsonObject result = node.bench(seconds, seeded);
    node.awaitIdle();
    return result;
  }

  static double median(List<JsonObject> turns, String figure) {
    return Median.of(turns.stream().mapToDouble(turn -> turn.getDouble(figure)));
  }

  /** The numbers of the processors that a process may use, from its file {@code status} in /proc. */
  static int[] allowedProcessors(String status) {
    String list = status.lines().filter(line -> line.startsWith(ALLOWED_PROCESSORS)).findFirst().orElseThrow();
    return Arrays.stream(list.substring(ALLOWED_PROCESSORS.length()).strip().split(",")).map(range -> range.split("-"))
        .flatMapToInt(ends -> IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1])))
        .toArray();
  }

  private void print(String format, Object... values) {
    out.println(String.format(Locale.ROOT, format, values));
  }
}
