package io.vertikv.proof.scale.cluster;

import io.vertikv.redis.type.KeyHash;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv trial scale regions}. */
@Command(name = "regions", header = "Measure how costs grow with the number of regions.",
    description = "Runs three nodes with the same keys in few regions and in many. Compares the CPU for commands and at rest, the "
        + "messages between the nodes, the recovery from kill -9, and the CPU for a SET into a full cache. "
        + ClusterScaleCommand.OUTCOME)
public final class RegionScaleCommand extends ClusterScaleCommand {
  @Option(names = "--small", paramLabel = "N", defaultValue = "16",
      description = "Regions of the first cluster; 0: run only the second. Default: ${DEFAULT-VALUE}.")
  private int small;
  @Option(names = "--large", paramLabel = "N", defaultValue = "10000",
      description = "Regions of the second cluster. Default: ${DEFAULT-VALUE}.")
  private int large;
  @Option(names = "--only", paramLabel = "PARTS", split = ",", defaultValue = "commands,counts,messages,kills,cache",
      description = "Some of ${COMPLETION-CANDIDATES}. Default: all.")
  private Set<RegionScale.Part> parts;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    if (small != 0) checkRange("--small", small, 2, KeyHash.SLOTS - 1);
    checkRange("--large", large, Math.max(2, small + 1), KeyHash.SLOTS);
    ScalePlan plan = plan(RegionScale.NODES);
    CostTable table = new CostTable(RegionScale.costs(parts), small == 0 ? "not run" : title(small), title(large));
    MeasuredCluster.Steps steps = cluster -> RegionScale.measure(cluster, parts);
    return report(List.of(table), out, folder -> {
      if (small != 0) new MeasuredCluster.Setup(plan, RegionScale.NODES, small, table.small(), out).run(folder, steps);
      new MeasuredCluster.Setup(plan, RegionScale.NODES, large, table.large(), out).run(folder, steps);
    });
  }

  private static String title(int regions) { return String.format(Locale.ROOT, "%,d regions", regions); }
}
