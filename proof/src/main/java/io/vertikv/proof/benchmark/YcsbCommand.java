package io.vertikv.proof.benchmark;

import io.vertikv.client.ClientOptions;
import io.vertikv.client.RawClient;
import io.vertikv.client.VertikvClient;
import io.vertikv.client.VertikvException;
import io.vertikv.client.tcp.TcpOptions;
import io.vertikv.proof.benchmark.BenchmarkTable.Unit;
import io.vertikv.proof.run.Executables;
import io.vertikv.proof.run.Median;
import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.ScratchFolder;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.trial.TrialCommand;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.tools.bench.keys.BenchKeys;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv trial ycsb}. */
@Command(name = "ycsb", header = "Measure YCSB's workloads through the Java client, beside etcd.",
    description = "Starts three nodes and three members of etcd on temporary data, loads them in turns, and prints medians "
        + "and their ratios. docs/testing.md explains the method.",
    footer = {"", "Exit codes: 0 all was measured; 1 an operation failed; 2 command line refused."})
public final class YcsbCommand extends TrialCommand {
  private static final int KEY_BYTES = 17;
  /** YCSB's defaults: ten fields of 100 bytes, and this skew. */
  private static final int VALUE_BYTES = 1_000;
  private static final double ZIPF_EXPONENT = 0.99;
  private static final int CLIENTS_MAX = 4_096;
  private static final int IDLE_SECONDS_MAX = 3;
  private static final double NANOS_PER_SECOND = 1e9;
  private static final double NANOS_PER_MICRO = 1e3;

  @Option(names = "--etcd", paramLabel = "PROGRAM", description = "Default: the etcd on the PATH.")
  private Path etcd;
  @Option(names = "--workloads", paramLabel = "LETTER", split = ",", defaultValue = "A,B,C,E,F",
      description = "Default: ${DEFAULT-VALUE}.")
  private List<YcsbWorkload> workloads;
  @Option(names = "--records", paramLabel = "N", defaultValue = "100000",
      description = "Records of 1,000 bytes. Default: ${DEFAULT-VALUE}.")
  private int records;
  @Option(names = "--clients", paramLabel = "N", defaultValue = "128",
      description = "Operations under way. Default: ${DEFAULT-VALUE}.")
  private int clients;
  @Option(names = "--leader", description = "Send everything to the leader. Default: to all three in turn.")
  private boolean leaderOnly;
  @Option(names = "--rounds", paramLabel = "N", defaultValue = "3",
      description = "Turns of each database in a case. Default: ${DEFAULT-VALUE}.")
  private int rounds;
  @Option(names = "--seconds", paramLabel = "S", defaultValue = "3",
      description = "Length of a turn. Default: ${DEFAULT-VALUE}.")
  private double seconds;
  @Option(names = "--warm-up", paramLabel = "S", defaultValue = "10",
      description = "Seconds of a case's load before its turns. Default: ${DEFAULT-VALUE}.")
  private double warmUp;

  private record Side(Contender servers, YcsbLoad load, YcsbStore raw, YcsbStore transactional) {
    YcsbLoad.Result run(YcsbWorkload workload, boolean inTransactions, double seconds) throws InterruptedException {
      YcsbLoad.Result result = load.run(inTransactions ? transactional : raw, workload,
          Duration.ofNanos((long) (seconds * NANOS_PER_SECOND)));
      servers.awaitIdle(Math.min(IDLE_SECONDS_MAX, (int) seconds));
      return result;
    }
  }

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    checkAtLeast("--records", records, 1);
    checkRange("--clients", clients, 1, CLIENTS_MAX);
    checkAtLeast("--rounds", rounds, 1);
    check(seconds > 0, "--seconds = " + seconds + ": must be above 0");
    check(warmUp >= 0, "--warm-up = " + warmUp + ": must be at least 0");
    Path program = etcd != null
        ? etcd
        : Executables.find(Executables.searchPath(), "etcd").stream().findFirst().orElse(null);
    check(program != null && Files.isExecutable(program), "etcd was not found: put it on the PATH, or give --etcd");
    return ScratchFolder.use("vertikv-ycsb", out, folder -> measure(program, new Contenders(folder, 0, 0), out));
  }

  private boolean measure(Path program, Contenders servers, PrintWriter out) throws IOException, InterruptedException {
    Thread onSignal = new Thread(servers::abort);
    Runtime.getRuntime().addShutdownHook(onSignal);
    Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    try {
      List<Side> sides = List.of(startVertikv(vertx, servers), startEtcd(vertx, servers, program));
      for (Side side : sides) side.load().insertRecords(side.raw());
      BenchmarkTable table = new BenchmarkTable(out, String.format(Locale.ROOT,
          "Operations per second on %d processors: %,d records, %d clients at %s. Medians of %d turns of %s s.",
          Runtime.getRuntime().availableProcessors(), records, clients, leaderOnly ? "the leader" : "all nodes", rounds,
          seconds));
      for (boolean inTransactions : List.of(false, true)) {
        table.section(inTransactions ? "transactional" : "raw");
        for (YcsbWorkload workload : workloads)
          table.add(workload.title(), Unit.PER_SECOND, alternate(sides, workload, inTransactions));
      }
      return true;
    } catch (TrialFailed | VertikvException failed) {
      out.println("the run failed: " + failed.getMessage());
      return false;
    } finally {
      vertx.close().await();
      servers.stopAll();
      Runtime.getRuntime().removeShutdownHook(onSignal);
    }
  }

  private Side startVertikv(Vertx vertx, Contenders servers) throws IOException, InterruptedException {
    Contender cluster = servers.replicated(Competitor.thisBuild());
    List<Integer> ports = leaderOnly ? List.of(cluster.port()) : servers.clientPorts(cluster);
    TcpOptions tcp = TcpOptions.of(ports.stream().map(port -> "127.0.0.1:" + port).toArray(String[]::new));
    RawClient raw = VertikvClient.connect(vertx, tcp.withSessionsMax(clients), ClientOptions.defaults()).await().raw();
    // A new cluster takes a moment to reach its version.
    for (int port : ports) Contenders.await("range transactions", () -> scansInTransactions(port));
    return new Side(cluster, newLoad(vertx), new YcsbVertikv(raw, false), new YcsbVertikv(raw, true));
  }

  private static boolean scansInTransactions(int port) throws IOException {
    try (RespWire wire = RespWire.connect(port)) {
      wire.ask("BEGIN");
      return !(wire.ask("RAW.SCAN", "a", "b") instanceof WireReply.Failure);
    }
  }

  private Side startEtcd(Vertx vertx, Contenders servers, Path program) throws IOException, InterruptedException {
    Contender cluster = servers.etcd(program);
    List<Integer> ports = servers.clientPorts(cluster);
    EtcdCalls all = new EtcdCalls(vertx, ports);
    List<Integer> leader = new ArrayList<>();
    Contenders.await("a leader of etcd", () -> {
      if (cluster.pids().stream().anyMatch(pid -> ProcessHandle.of(pid).isEmpty()))
        throw new TrialFailed("a member of etcd has ended");
      return leader.addAll(ports.stream().filter(port -> all.leads(port).await()).toList());
    });
    EtcdCalls calls = new EtcdCalls(vertx, leaderOnly ? leader : ports);
    return new Side(cluster, newLoad(vertx), new YcsbEtcd(calls, false), new YcsbEtcd(calls, true));
  }

  private YcsbLoad newLoad(Vertx vertx) {
    return new YcsbLoad(vertx.getOrCreateContext(), new BenchKeys(records, KEY_BYTES, VALUE_BYTES, ZIPF_EXPONENT),
        clients);
  }

  /** The CPU time includes the background work that a turn leaves behind. */
  private List<Figure> alternate(List<Side> sides, YcsbWorkload workload, boolean inTransactions)
      throws InterruptedException {
    for (Side side : sides) side.run(workload, inTransactions, warmUp);
    double[][] perSecond = new double[sides.size()][rounds];
    double[][] cpuMicros = new double[sides.size()][rounds];
    for (int round = 0; round < rounds; round++) {
      for (int i = 0; i < sides.size(); i++) {
        int next = (round + i) % sides.size(); // each round starts with another side
        Side side = sides.get(next);
        long cpuNanos = side.servers().cpuNanos();
        YcsbLoad.Result result = side.run(workload, inTransactions, seconds);
        perSecond[next][round] = result.operations() * NANOS_PER_SECOND / result.nanos();
        cpuMicros[next][round] = (side.servers().cpuNanos() - cpuNanos) / NANOS_PER_MICRO / result.operations();
      }
    }
    return IntStream.range(0, sides.size()).mapToObj(i -> new Figure(sides.get(i).servers().name(),
        Median.of(Arrays.stream(perSecond[i])), Median.of(Arrays.stream(cpuMicros[i])))).toList();
  }
}
