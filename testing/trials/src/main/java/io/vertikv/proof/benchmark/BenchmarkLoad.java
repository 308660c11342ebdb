package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.Executables;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.tools.bench.BenchCommand;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** What clients send, and the program that sends it: redis-benchmark where it can, otherwise {@code vertikv bench}. */
final class BenchmarkLoad {
  record Speed(double perSecond, double p99Millis) {}

  static final int CLIENTS = 50;
  static final String VALUE = new Random(1).ints(BenchmarkSettings.VALUE_BYTES, 'a', 'z' + 1)
      .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append).toString();
  /** Columns of redis-benchmark's CSV, counted from the end because the first one is the command. */
  private static final int RATE_FROM_END = 7;
  private static final int P99_FROM_END = 2;
  /** Without its first digit, this number plus a key's number has the twelve digits of redis-benchmark's keys. */
  private static final long KEY_PADDING = 1_000_000_000_000L;

  private final String request;
  private final List<String> options = new ArrayList<>();
  private int keys;
  private int clients = CLIENTS;
  private int pipeline = 1;
  private boolean needsBench;
  private boolean atAllNodes;
  private String partner;
  private String growingKey;
  /** Of each node, in the last turn at all nodes. */
  private List<Speed> lastSpeeds = List.of();

  /** @param request as for {@code vertikv bench --command}; empty if an option names the test */
  BenchmarkLoad(String request, int keys) {
    this.request = request;
    this.keys = keys;
  }

  /** The key of this number, as both load generators write it. */
  static String key(int number) {
    return "key:" + Long.toString(KEY_PADDING + number).substring(1);
  }

  BenchmarkLoad clients(int count) {
    clients = count;
    return this;
  }

  BenchmarkLoad pipeline(int depth) {
    pipeline = depth;
    return this;
  }

  /** Uses {@code vertikv bench}, with these further options. */
  BenchmarkLoad bench(String... more) {
    needsBench = true;
    options.addAll(List.of(more));
    return this;
  }

  /** Each client has a key of its own, and a partner at the contender's other port that sends this request as often. */
  BenchmarkLoad partner(String partnerRequest) {
    partner = partnerRequest;
    keys = clients;
    return bench("--distribution=sequential");
  }

  /** The clients are divided among the nodes. Not together with {@link #bench}. */
  BenchmarkLoad atAllNodes() {
    atAllNodes = true;
    return this;
  }

  /** Names a key that the load makes longer without limit. */
  BenchmarkLoad growing(String key) {
    growingKey = key;
    return this;
  }

  Optional<String> growingKey() { return Optional.ofNullable(growingKey); }

  /** The requests that are under way at once. */
  int window() { return clients * pipeline; }

  /** Sends so many requests as fast as the replies come. An error reply is a {@link TrialFailed}. */
  Speed send(Contender to, long requests, Optional<Path> redisBenchmark) throws IOException, InterruptedException {
    if (atAllNodes && to.allPorts().size() > 1) return sendToAll(to, requests, redisBenchmark);
    if (!needsBench && redisBenchmark.isPresent()) return redisBenchmark(redisBenchmark.get(), to, requests);
    String count = "--requests=" + requests;
    if (partner == null) return run(to, count);
    CompletableFuture<Speed> partners = CompletableFuture.supplyAsync(
        () -> run(to.as(to.name(), to.otherPort()), partner, List.of(count)), task -> Thread.ofPlatform().start(task));
    Speed speed = run(to, count);
    partners.join();
    return speed;
  }

  /**
   * The rate is that of all requests until the slowest node has ended. The nodes share the requests in the ratio of their last rates,
   * so that the clients of a leading node, which are faster, do not end early.
   */
  private Speed sendToAll(Contender to, long requests, Optional<Path> redisBenchmark) throws InterruptedException {
    int nodes = to.allPorts().size();
    long[] shares = shares(requests, lastSpeeds.isEmpty() ? Collections.nCopies(nodes, new Speed(1, 0)) : lastSpeeds);
    List<Callable<Speed>> senders = IntStream.range(0, nodes)
        .<Callable<Speed>>mapToObj(i -> () -> new BenchmarkLoad(request, keys).clients((clients + i) / nodes)
            .pipeline(pipeline).send(to.as(to.name(), to.allPorts().get(i)), shares[i], redisBenchmark))
        .toList();
    try (ExecutorService threads = Executors.newFixedThreadPool(nodes)) {
      List<Speed> speeds = new ArrayList<>();
      for (Future<Speed> each : threads.invokeAll(senders)) speeds.add(each.get());
      // redis-benchmark reports an infinite rate for a run of under a millisecond.
      if (speeds.stream().allMatch(speed -> Double.isFinite(speed.perSecond))) lastSpeeds = speeds;
      return together(shares, speeds);
    } catch (ExecutionException failed) {
      throw new TrialFailed("the load on " + to.name() + " failed: " + failed.getCause().getMessage(), failed);
    }
  }

  /** Divides the requests in the ratio of these rates. Each node gets enough to use all its clients. */
  long[] shares(long requests, List<Speed> speeds) {
    double total = speeds.stream().mapToDouble(Speed::perSecond).sum();
    return speeds.stream().mapToLong(
        speed -> Math.max(Math.ceilDiv(window(), speeds.size()), Math.round(requests * speed.perSecond / total)))
        .toArray();
  }

  /** The speed of loads that began together, each with its share of the requests. */
  static Speed together(long[] shares, List<Speed> speeds) {
    double seconds = IntStream.range(0, shares.length).mapToDouble(i -> shares[i] / speeds.get(i).perSecond).max()
        .orElseThrow();
    return new Speed(LongStream.of(shares).sum() / seconds,
        speeds.stream().mapToDouble(Speed::p99Millis).max().orElseThrow());
  }

  private Speed redisBenchmark(Path program, Contender to, long requests) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(program.toString(), "-h", "127.0.0.1", "-p", "" + to.port(), "--csv",
        "-c", "" + clients, "-P", "" + pipeline, "-r", "" + keys, "-n", "" + requests));
    command.addAll(loginOptions(to.login()));
    command.addAll(List.of(request.replace("{key}", "key:{n}").replace("{n}", "__rand_int__").replace("{value}", VALUE)
        .split(" ")));
    String[] columns = Executables.output(command).replace("\"inf\"", "Infinity").replace("\"", "").split(",");
    return new Speed(Double.parseDouble(columns[columns.length - RATE_FROM_END]),
        Double.parseDouble(columns[columns.length - P99_FROM_END]));
  }

  /** Both load generators take these options. */
  private static List<String> loginOptions(Credentials login) {
    if (!login.isNeeded()) return List.of();
    return login.user().equals(Credentials.DEFAULT.user())
        ? List.of("-a", login.password())
        : List.of("--user", login.user(), "-a", login.password());
  }

  /** Runs {@code vertikv bench} with these options, which must say for how long. */
  Speed run(Contender to, String... extent) {
    return run(to, request, List.of(extent));
  }

  private Speed run(Contender to, String text, List<String> extent) {
    List<String> all = new ArrayList<>(
        List.of("--json", "--keys=" + keys, "--clients=" + clients, "--pipeline=" + pipeline,
            "--value-size=" + BenchmarkSettings.VALUE_BYTES));
    if (!text.isEmpty()) all.add("--command=" + text);
    if (extent.stream().noneMatch(option -> option.startsWith("--warm-up"))) all.add("--warm-up=0");
    all.addAll(options);
    all.addAll(extent);
    JsonObject report = new JsonObject(execute(to, all));
    return new Speed(report.getDouble("perSecond"), report.getJsonObject("latencyMillis").getDouble("p99"));
  }

  /** Returns what {@code vertikv bench} prints. It runs in this process, so that it stays compiled. */
  static String execute(Contender to, List<String> options) {
    List<String> all = new ArrayList<>(
        List.of("--quiet", "--port=" + to.port(), "--subscriber-port=" + to.otherPort()));
    all.addAll(loginOptions(to.login()));
    all.addAll(options);
    StringWriter report = new StringWriter();
    PrintWriter writer = new PrintWriter(report, true);
    if (BenchCommand.commandLine().setOut(writer).setErr(writer).execute(all.toArray(String[]::new)) != 0)
      throw new TrialFailed("the load on " + to.name() + " failed: " + report);
    return report.toString().strip();
  }
}
