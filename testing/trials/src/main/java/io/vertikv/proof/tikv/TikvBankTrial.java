package io.vertikv.proof.tikv;

import io.vertikv.proof.percolator.DeathStep;
import io.vertikv.proof.percolator.PercolatorBank;
import io.vertikv.proof.percolator.SwapCounters;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.tikv.call.TikvApi;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** A {@link TikvBankLoad}, while the caller's thread brings the faults. */
final class TikvBankTrial {
  private static final long REST_MILLIS = 20;
  private static final int CUTS_PER_ROUND = 4;

  private final TikvCluster cluster;
  private final RandomGenerator random;
  private final TikvBankLoad bank;

  /** @param commits between two faults */
  record Plan(Shape shape, long seed, int clients, int kills, int commits) {}

  private TikvBankTrial(TikvCluster cluster, TikvBankLoad bank, long seed) {
    this.cluster = cluster;
    this.bank = bank;
    random = new SimRandom(seed).of("faults");
  }

  static boolean run(Plan plan, Path folder, PrintWriter out) throws IOException, InterruptedException {
    try (TikvCluster cluster = TikvCluster.start(plan.shape, folder, TikvBankLoad.SETTINGS)) {
      cluster.split(SwapCounters.KEYS, TikvApi.RAW);
      TikvBankLoad bank = TikvBankLoad.start(cluster, plan.seed, plan.clients, REST_MILLIS);
      try {
        return new TikvBankTrial(cluster, bank, plan.seed).run(plan, out);
      } finally {
        bank.abandon();
      }
    }
  }

  private boolean run(Plan plan, PrintWriter out) throws IOException, InterruptedException {
    for (int kill = 0; kill < plan.kills; kill++) {
      round(kill % TikvCluster.NODES, plan.commits);
      out.printf(Locale.ROOT, "kill %d of %d: %,d commits%n", kill + 1, plan.kills, bank.committed());
    }
    bank.await("a death at each step",
        () -> Stream.of(DeathStep.values()).map(DeathStep::label).allMatch(bank.events()::containsKey));
    String summary = bank.finish();
    out.println("how often a client");
    bank.events().forEach((what, count) -> out.printf(Locale.ROOT, "%,9d  %s%n", count, what));
    out.println(summary);
    return bank.problems().isEmpty();
  }

  private void round(int node, int commits) throws IOException, InterruptedException {
    List<String> cuts = random.ints(0, TikvBankLoad.ACCOUNTS).distinct().limit(CUTS_PER_ROUND)
        .mapToObj(PercolatorBank::account)
        .toList();
    cluster.split(cuts, TikvApi.TXN);
    awaitCommits(commits);
    cluster.lead(node, TikvApi.RAW, SwapCounters.KEYS.getFirst());
    cluster.lead(node, TikvApi.TXN, cuts.getFirst());
    cluster.kill(node);
    awaitCommits(commits);
    cluster.restart(node);
    cluster.merge(cuts, TikvApi.TXN);
    awaitCommits(commits);
  }

  private void awaitCommits(int more) throws InterruptedException {
    for (long seen = bank.committed(), goal = seen + more; seen < goal; seen = bank.committed()) {
      long before = seen;
      bank.await("a commit", () -> bank.committed() > before);
    }
  }
}
