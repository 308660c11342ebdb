package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.TrialFailed;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Clients that run TPC-B until they are closed: one process of pgbench for each node, whose reports of progress are read. */
final class PgbenchCrowd implements AutoCloseable {
  private static final Pattern PROGRESS = Pattern.compile("progress: ([\\d.]+) s, ([\\d.]+) tps.*, (\\d+) failed");
  /** An hour, because pgbench needs a time. */
  private static final String SECONDS_MAX = "3600";
  /** A thread of pgbench polls all its sockets for each reply, and shares the processors with the nodes. */
  private static final int CLIENTS_PER_THREAD = 20;
  /** A client prepares its statements in its first transaction. After so many for each client, nearly all have done so. */
  private static final int FIRST_ROUNDS = 2;

  /** What a process has done until its last report. */
  private record Progress(double seconds, double transactions) {}

  private final List<Process> processes = new ArrayList<>();
  private final List<Thread> readers = new ArrayList<>();
  private final List<Progress> progress = new ArrayList<>();
  private final Map<String, Long> errors = new TreeMap<>();
  private final int clients;
  private List<Progress> atMark;
  /** The reports only count failed transactions, so those of one report all get the text of the last one. */
  private String lastFailure = "a serialization failure or a deadlock";

  /** Starts the processes, and divides the clients among them. */
  PgbenchCrowd(String pgbench, List<String> urls, int clients) throws IOException {
    this.clients = clients;
    for (int node = 0; node < Math.min(urls.size(), clients); node++) {
      int share = Math.ceilDiv(clients - node, urls.size());
      processes.add(new ProcessBuilder(pgbench, "--no-vacuum", "--builtin=tpcb-like", "--protocol=prepared",
          "--verbose-errors", "--progress=1", "--time=" + SECONDS_MAX, "--client=" + share,
          "--jobs=" + Math.ceilDiv(share, CLIENTS_PER_THREAD), urls.get(node)).redirectErrorStream(true)
          .start());
      progress.add(new Progress(0, 0));
    }
    for (Process process : processes) readers.add(Thread.ofPlatform().daemon().start(() -> read(process)));
  }

  private void read(Process process) {
    try (BufferedReader lines = process.inputReader()) {
      for (String line = lines.readLine(); line != null; line = lines.readLine())
        note(processes.indexOf(process), line);
    } catch (IOException lost) {
      throw new UncheckedIOException(lost);
    }
  }

  private synchronized void note(int process, String line) {
    Matcher report = PROGRESS.matcher(line);
    if (report.find()) {
      Progress last = progress.get(process);
      double seconds = Double.parseDouble(report.group(1));
      progress.set(process,
          new Progress(seconds, last.transactions + (seconds - last.seconds) * Double.parseDouble(report.group(2))));
      long failed = Long.parseLong(report.group(3));
      if (failed > 0) errors.merge(lastFailure, failed, Long::sum);
    } else if (line.contains(" got an error in command ")) {
      lastFailure = line.replaceFirst("client \\d+", "a client");
    } else if (line.startsWith("pgbench: error")) {
      errors.merge(line.replaceFirst("client \\d+", "a client"), 1L, Long::sum);
    }
  }

  /** Waits until the clients have logged in and prepared their statements. */
  void awaitStart() throws IOException, InterruptedException {
    await("pgbench's first transactions", this::haveStarted);
  }

  private synchronized boolean haveStarted() {
    return progress.stream().allMatch(each -> each.seconds > 0)
        && progress.stream().mapToDouble(Progress::transactions).sum() >= FIRST_ROUNDS * clients;
  }

  /** Begins the time that {@link #perSecond} measures. */
  synchronized void mark() {
    atMark = List.copyOf(progress);
  }

  /** Transactions a second since the mark. Waits for a report of each process. */
  double perSecond() throws IOException, InterruptedException {
    await("a report of pgbench", this::haveAllReported);
    return rate();
  }

  private synchronized double rate() {
    double sum = 0;
    for (int i = 0; i < progress.size(); i++)
      sum += (progress.get(i).transactions - atMark.get(i).transactions)
          / (progress.get(i).seconds - atMark.get(i).seconds);
    return sum;
  }

  private void await(String what, BooleanSupplier condition) throws IOException, InterruptedException {
    Contenders.await(what, () -> {
      if (!readers.stream().allMatch(Thread::isAlive)) throw new TrialFailed("pgbench has ended: " + errors());
      return condition.getAsBoolean();
    });
  }

  private synchronized boolean haveAllReported() {
    for (int i = 0; i < progress.size(); i++) if (progress.get(i).seconds <= atMark.get(i).seconds) return false;
    return true;
  }

  /** By their texts, since the start. */
  synchronized Map<String, Long> errors() {
    return new TreeMap<>(errors);
  }

  /** The handle ends a process without closing the stream under its reader. */
  @Override
  public void close() {
    for (Process process : processes) process.toHandle().destroyForcibly();
    for (Process process : processes) process.onExit().join();
  }
}
