package io.vertikv.proof.sql;

import io.vertikv.proof.run.ChaosPorts;
import io.vertikv.proof.run.Median;
import io.vertikv.proof.run.NodeProcess;
import io.vertikv.proof.run.ScratchFolder;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.trial.TrialCommand;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv trial pgbench}. */
@Command(name = "pgbench", header = "Measure pgbench's loads on one node beside PostgreSQL.",
    description = "Needs PostgreSQL's programs, on the PATH or where Debian has them. Both servers sync every commit and have "
        + "the same isolation level. Prints medians, and ratios beside their floors and goals. Fails if a load or a sum is wrong.")
public final class PgbenchCommand extends TrialCommand {
  private static final Pattern RATE = Pattern.compile("tps = ([\\d.]+)");
  private static final String SUMS_AGREE = """
      select (select sum(abalance) from pgbench_accounts) = (select sum(delta) from pgbench_history)
        and (select sum(bbalance) from pgbench_branches) = (select sum(delta) from pgbench_history)""";
  private static final WantedRatio INITIALIZATION = new WantedRatio(4, 2);
  private static final List<PgbenchLoad> LOADS = List.of(
      new PgbenchLoad("select-only", "prepared", new WantedRatio(0.7, 1)),
      new PgbenchLoad("tpcb-like", "prepared", new WantedRatio(0.4, 0.8)),
      new PgbenchLoad("tpcb-like", "simple", new WantedRatio(0.4, 0.8)));

  /** Of our figure to PostgreSQL's. For a time, the goal is below the floor. */
  private record WantedRatio(double floor, double goal) {
    String verdict(double ratio) {
      double better = Math.signum(goal - floor);
      return (ratio - goal) * better >= 0 ? "goal met" : (ratio - floor) * better >= 0 ? "floor met" : "missed";
    }
  }

  private record PgbenchLoad(String script, String protocol, WantedRatio wanted) {}

  @Option(names = "--scale", paramLabel = "N", defaultValue = "10",
      description = "Branches, each with 100,000 accounts. Default: ${DEFAULT-VALUE}.")
  private int scale;
  @Option(names = "--clients", paramLabel = "N", defaultValue = "16", description = "Default: ${DEFAULT-VALUE}.")
  private int clients;
  @Option(names = "--rounds", paramLabel = "N", defaultValue = "3",
      description = "Turns of each load. Default: ${DEFAULT-VALUE}.")
  private int rounds;
  @Option(names = "--seconds", paramLabel = "N", defaultValue = "5",
      description = "Of one turn. Default: ${DEFAULT-VALUE}.")
  private int seconds;
  @Option(names = "--warm-up", paramLabel = "SECONDS", defaultValue = "30",
      description = "Of each load on VertiKV, for its compiler. Default: ${DEFAULT-VALUE}.")
  private int warmUpSeconds;
  @Option(names = "--read-committed", negatable = true, defaultValue = "true", fallbackValue = "true",
      description = "Use READ COMMITTED on both servers, which is the default. Otherwise they use SERIALIZABLE, "
          + "a transaction is tried until it commits, and the floors and goals do not apply.")
  private boolean readCommitted;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    checkAtLeast("--scale", scale, 1);
    checkAtLeast("--clients", clients, 1);
    checkAtLeast("--rounds", rounds, 1);
    checkAtLeast("--seconds", seconds, 1);
    checkAtLeast("--warm-up", warmUpSeconds, 1);
    return ScratchFolder.use("vertikv-pgbench", out, folder -> {
      int port = ChaosPorts.free(1).getFirst().admin();
      try (PostgresProcess postgres = PostgresProcess.start();
          NodeProcess node = NodeProcess.launch(Main.class, folder.resolve("data"), folder.resolve("node.log"),
              List.of("--sync", "always", "--sql-port", Integer.toString(port), "--sql-read-committed",
                  Boolean.toString(readCommitted)))) {
        node.awaitPort();
        postgres.run("psql", "-X", "-c",
            "alter database postgres set default_transaction_isolation = '" + level() + "'", postgres.url());
        compare(postgres, "postgresql://default@127.0.0.1:" + port + "/vertikv", out);
        node.kill();
      }
      return true;
    });
  }

  String level() { return readCommitted ? "read committed" : "serializable"; }

  private void compare(PostgresProcess postgres, String ours, PrintWriter out)
      throws IOException, InterruptedException {
    require(postgres, postgres.url(), "fsync", "on");
    require(postgres, postgres.url(), "synchronous_commit", "on");
    for (String url : List.of(ours, postgres.url())) require(postgres, url, "transaction_isolation", level());
    out.printf(Locale.ROOT, "%s; %d processors, scale %d, %d clients, %s. Medians of %d turns of %d s.%n",
        postgres.run("postgres", "--version"),
        Runtime.getRuntime().availableProcessors(), scale, clients, level(), rounds, seconds);
    out.printf("%-30s%12s%12s%8s%8s%8s%n", "", "VertiKV", "PostgreSQL", "ratio", "floor", "goal");
    for (String name : List.of("pgbench -i, seconds", "pgbench -i again, seconds"))
      row(out, name, initialize(postgres, ours), initialize(postgres, postgres.url()), INITIALIZATION);
    for (PgbenchLoad load : LOADS) {
      rate(postgres, ours, load, load.protocol.equals("prepared") ? warmUpSeconds : Math.ceilDiv(warmUpSeconds, 3));
      double[] own = new double[rounds];
      double[] theirs = new double[rounds];
      for (int round = 0; round < rounds; round++) {
        own[round] = rate(postgres, ours, load, seconds);
        theirs[round] = rate(postgres, postgres.url(), load, seconds);
      }
      row(out, load.script + ", " + load.protocol, Median.of(Arrays.stream(own)), Median.of(Arrays.stream(theirs)),
          load.wanted);
    }
    if (!postgres.run("psql", "-XAt", "-c", SUMS_AGREE, ours).equals("t"))
      throw new TrialFailed("the balances do not match the history");
    out.println("the balances of accounts and branches match the history");
  }

  private static void require(PostgresProcess postgres, String url, String setting, String value)
      throws IOException, InterruptedException {
    String found = postgres.run("psql", "-XAt", "-c", "show " + setting, url);
    if (!found.equals(value)) throw new TrialFailed(setting + " is " + found + " at " + url);
  }

  private void row(PrintWriter out, String name, double own, double theirs, WantedRatio wanted) {
    out.printf(Locale.ROOT, "%-30s%,12.1f%,12.1f%8.2f%8.1f%8.1f  %s%n", name, own, theirs, own / theirs, wanted.floor,
        wanted.goal, readCommitted ? wanted.verdict(own / theirs) : "not judged");
    out.flush();
  }

  private double initialize(PostgresProcess postgres, String url) throws IOException, InterruptedException {
    long began = System.nanoTime();
    postgres.run("pgbench", "--initialize", "--quiet", "--scale=" + scale, url);
    return (System.nanoTime() - began) / 1e9;
  }

  /** Transactions per second. */
  private double rate(PostgresProcess postgres, String url, PgbenchLoad load, int time)
      throws IOException, InterruptedException {
    String printed = postgres.run("pgbench", "--no-vacuum", "--builtin=" + load.script,
        "--protocol=" + load.protocol, "--client=" + clients, "--time=" + time,
        "--max-tries=" + (readCommitted ? 1 : 0), url);
    // With unlimited tries, pgbench counts a transaction as failed if the time ends between two tries.
    if (readCommitted && !printed.contains("number of failed transactions: 0 "))
      throw new TrialFailed("transactions have failed: " + printed);
    Matcher rate = RATE.matcher(printed);
    if (!rate.find()) throw new TrialFailed("pgbench has printed no rate: " + printed);
    return Double.parseDouble(rate.group(1));
  }
}
