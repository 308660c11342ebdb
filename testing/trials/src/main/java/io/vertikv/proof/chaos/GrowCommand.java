package io.vertikv.proof.chaos;

import io.vertikv.proof.workload.WorkloadKind;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv trial grow}. */
@Command(name = "grow", header = "Let a cluster split, grow by a node and lose another, under load.",
    description = "Fails when a request fails that was not lost with the killed node, or when data is missing in the end.")
public final class GrowCommand extends ClusterTrialCommand {
  private static final int MEGABYTES_MAX = 65_536;
  private static final int REGIONS_MAX = 900;

  @Option(names = "--megabytes", paramLabel = "N", defaultValue = "512",
      description = "How much is loaded. Default: ${DEFAULT-VALUE}.")
  private int megabytes;

  @Option(names = "--regions", paramLabel = "N", defaultValue = "16",
      description = "Into how many regions at least, from 2 to "
          + REGIONS_MAX + ". Default: ${DEFAULT-VALUE}.")
  private int regions;

  @Option(names = "--kills", paramLabel = "N", defaultValue = "0",
      description = "Instead, move replicas all the time, and kill nodes so often while they transfer or ingest snapshots.")
  private int kills;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    checkRange("--megabytes", megabytes, 1, MEGABYTES_MAX);
    checkRange("--regions", regions, 2, REGIONS_MAX);
    checkAtLeast("--kills", kills, 0);
    TrialPlan plan = plan(WorkloadKind.BASIC,
        "grow --megabytes " + megabytes + " --regions " + regions + (kills == 0 ? "" : " --kills " + kills));
    if (kills > 0)
      return finish(plan, SnapshotKills.run(plan.in(plan.shape().withRegions(regions)), megabytes, kills, out));
    // The data must split the first region.
    return finish(plan, GrowTrial.run(plan.in(plan.shape().withRegions(1)), megabytes, regions, out));
  }
}
