package io.vertikv.proof.benchmark;

import io.vertikv.client.VertikvException;
import io.vertikv.proof.run.Executables;
import io.vertikv.proof.run.Median;
import io.vertikv.proof.run.ScratchFolder;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.trial.TrialCommand;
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
import picocli.CommandLine.Option;

/** A trial that runs YCSB's workloads on VertiKV and on etcd in turns. A subclass supplies the clients. */
abstract class EtcdComparison extends TrialCommand {
  private static final int CLIENTS_MAX = 4_096;
  private static final int IDLE_SECONDS_MAX = 3;
  private static final double NANOS_PER_SECOND = 1e9;
  private static final double NANOS_PER_MICRO = 1e3;

  @Option(names = "--etcd", paramLabel = "PROGRAM", description = "Default: the etcd on the PATH.")
  private Path etcd;
  @Option(names = "--records", paramLabel = "N", defaultValue = "100000",
      description = "Records of 1,000 bytes. Default: ${DEFAULT-VALUE}.")
  int records;
  @Option(names = "--clients", paramLabel = "N", defaultValue = "128",
      description = "Operations under way. Default: ${DEFAULT-VALUE}.")
  int clients;
  @Option(names = "--rounds", paramLabel = "N", defaultValue = "3",
      description = "Turns of each database in a case. Default: ${DEFAULT-VALUE}.")
  private int rounds;
  @Option(names = "--seconds", paramLabel = "S", defaultValue = "3",
      description = "Length of a turn. Default: ${DEFAULT-VALUE}.")
  private double seconds;
  @Option(names = "--warm-up", paramLabel = "S", defaultValue = "10",
      description = "Seconds of a case's load before its turns. Default: ${DEFAULT-VALUE}.")
  private double warmUp;

  interface Turn {
    YcsbLoad.Result run(YcsbWorkload workload, Duration length) throws IOException, InterruptedException;
  }

  record Side(Contender servers, Turn turn) {
    YcsbLoad.Result run(YcsbWorkload workload, double seconds) throws IOException, InterruptedException {
      YcsbLoad.Result result = turn.run(workload, Duration.ofNanos((long) (seconds * NANOS_PER_SECOND)));
      servers.awaitIdle(Math.min(IDLE_SECONDS_MAX, (int) seconds));
      return result;
    }
  }

  /** Starts the servers and prints the table. The caller stops them. */
  abstract void measure(Vertx vertx, Contenders servers, PrintWriter out) throws IOException, InterruptedException;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    checkAtLeast("--records", records, 1);
    checkRange("--clients", clients, 1, CLIENTS_MAX);
    checkAtLeast("--rounds", rounds, 1);
    check(seconds > 0, "--seconds = " + seconds + ": must be above 0");
    check(warmUp >= 0, "--warm-up = " + warmUp + ": must be at least 0");
    etcd = installed("etcd", etcd);
    return ScratchFolder.use("vertikv-ycsb", out, folder -> {
      Contenders servers = new Contenders(folder, 0, 0);
      return servers.stoppingAfter(() -> measureAndReport(servers, out));
    });
  }

  private boolean measureAndReport(Contenders servers, PrintWriter out) throws IOException, InterruptedException {
    Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    try {
      measure(vertx, servers, out);
      return true;
    } catch (TrialFailed | VertikvException failed) {
      out.println("the run failed: " + failed.getMessage());
      return false;
    } finally {
      vertx.close().await();
    }
  }

  /** @param given null: the first on the PATH */
  final Path installed(String name, Path given) {
    Path found = given != null
        ? given
        : Executables.find(Executables.searchPath(), name).stream().findFirst().orElse(null);
    check(found != null && Files.isExecutable(found), name + " was not found: put it on the PATH, or give --" + name);
    return found;
  }

  /** @param target where the clients connect */
  final BenchmarkTable newTable(PrintWriter out, String target) {
    return new BenchmarkTable(out, String.format(Locale.ROOT,
        "Operations per second on %d processors: %,d records, %d clients at %s. Medians of %d turns of %s s.",
        Runtime.getRuntime().availableProcessors(), records, clients, target, rounds,
        seconds));
  }

  /** Returns the cluster with its load at the leader. */
  final Contender startEtcd(Vertx vertx, Contenders servers) throws IOException, InterruptedException {
    Contender cluster = servers.etcd(etcd);
    List<Integer> ports = servers.clientPorts(cluster);
    EtcdCalls all = new EtcdCalls(vertx, ports);
    List<Integer> leader = new ArrayList<>();
    Contenders.await("a leader of etcd", () -> {
      if (cluster.pids().stream().anyMatch(pid -> ProcessHandle.of(pid).isEmpty()))
        throw new TrialFailed("a member of etcd has ended");
      return leader.addAll(ports.stream().filter(port -> all.leads(port).await()).toList());
    });
    return cluster.as(cluster.name(), leader.getFirst());
  }

  /** The CPU time includes the background work that a turn leaves behind. */
  final List<Figure> alternate(List<Side> sides, YcsbWorkload workload)
      throws IOException, InterruptedException {
    for (Side side : sides) side.run(workload, warmUp);
    double[][] perSecond = new double[sides.size()][rounds];
    double[][] cpuMicros = new double[sides.size()][rounds];
    for (int round = 0; round < rounds; round++) {
      for (int i = 0; i < sides.size(); i++) {
        int next = (round + i) % sides.size(); // each round starts with another side
        Side side = sides.get(next);
        long cpuNanos = side.servers().cpuNanos();
        YcsbLoad.Result result = side.run(workload, seconds);
        perSecond[next][round] = result.operations() * NANOS_PER_SECOND / result.nanos();
        cpuMicros[next][round] = (side.servers().cpuNanos() - cpuNanos) / NANOS_PER_MICRO / result.operations();
      }
    }
    return IntStream.range(0, sides.size()).mapToObj(i -> new Figure(sides.get(i).servers().name(),
        Median.of(Arrays.stream(perSecond[i])), Median.of(Arrays.stream(cpuMicros[i])))).toList();
  }
}
