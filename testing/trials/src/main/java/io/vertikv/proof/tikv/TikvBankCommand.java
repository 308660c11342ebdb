package io.vertikv.proof.tikv;

import io.vertikv.proof.run.ScratchFolder;
import io.vertikv.proof.run.ShapeOption;
import io.vertikv.proof.trial.TrialCommand;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code vertikv trial tikv-bank}. */
@Command(name = "tikv-bank", header = "Move money by TiKV's protocol, with clients that die at each step of a commit.",
    description = "Regions split and merge, and three nodes are killed in turn. "
        + "Fails if the history breaks snapshot isolation, if a raw counter is wrong, or if a lock stays.")
public final class TikvBankCommand extends TrialCommand {
  private static final int CLIENTS_MAX = 200;
  /** These two bound the history, which is kept in memory. */
  private static final int KILLS_MAX = 100;
  private static final int COMMITS_MAX = 1_000;

  @Option(names = "--clients", paramLabel = "N", defaultValue = "12",
      description = "How many clients share the " + TikvBankLoad.ACCOUNTS + " accounts. Default: ${DEFAULT-VALUE}.")
  private int clients;

  @Option(names = "--kills", paramLabel = "N", defaultValue = "6",
      description = "How many kills, each after splits and before merges. Default: ${DEFAULT-VALUE}.")
  private int kills;

  @Option(names = "--commits", paramLabel = "N", defaultValue = "100",
      description = "How many commits between two faults. Default: ${DEFAULT-VALUE}.")
  private int commits;

  @Option(names = "--seed", paramLabel = "N", description = "Of the clients and the splits. Default: a new one.")
  private Long seed;

  @Mixin
  private ShapeOption shape;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    checkRange("--clients", clients, 1, CLIENTS_MAX);
    checkRange("--kills", kills, 1, KILLS_MAX);
    checkRange("--commits", commits, 1, COMMITS_MAX);
    TikvBankTrial.Plan plan = new TikvBankTrial.Plan(shape.shape(), seedOrNew(seed), clients, kills, commits);
    out.println("seed " + plan.seed());
    return ScratchFolder.use("vertikv-tikv-bank", out, folder -> TikvBankTrial.run(plan, folder, out));
  }
}
