package io.vertikv.proof.scale.cluster;

import io.vertikv.server.admin.PlacementJson;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv trial scale nodes}. */
@Command(name = "nodes", header = "Measure how costs grow with the number of nodes.",
    description = "Compares the CPU for SET and GET on a small and a large cluster, with plain clients and with cluster clients. "
        + "A second table compares the large cluster with as many nodes in small clusters. "
        + "Then kills two nodes of the large cluster, and checks what the others still serve. "
        + ClusterScaleCommand.OUTCOME)
public final class NodeScaleCommand extends ClusterScaleCommand {
  private static final int NODES_MAX = 64;

  @Option(names = "--small", paramLabel = "N", defaultValue = "3",
      description = "Nodes of the first cluster. Default: ${DEFAULT-VALUE}.")
  private int small;
  @Option(names = "--large", paramLabel = "N", defaultValue = "12",
      description = "Nodes of the second cluster. Each takes up to 1 GiB of memory. Default: ${DEFAULT-VALUE}.")
  private int large;
  @Option(names = "--regions", paramLabel = "N", defaultValue = "8",
      description = "Regions for each node. Default: ${DEFAULT-VALUE}.")
  private int regions;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    checkRange("--small", small, MeasuredCluster.FOUNDERS, NODES_MAX - 1);
    checkRange("--large", large, small + 1, NODES_MAX);
    // The trial reads the replicas of all regions from one page of placement.
    checkRange("--regions", regions, 1, PlacementJson.ROWS_MAX / large);
    ScalePlan plan = plan(large);
    CostTable table = new CostTable(NodeScale.COSTS, small + " nodes", large + " nodes");
    int clusters = large / small;
    CostTable sameProcesses = new CostTable(NodeScale.OF_REQUESTS, clusters + " x " + small + " nodes",
        large + " nodes");
    return report(clusters > 1 ? List.of(table, sameProcesses) : List.of(table), out, folder -> {
      new MeasuredCluster.Setup(plan, small, small * regions, table.small(), out).run(folder,
          cluster -> NodeScale.measure(cluster, () -> {}));
      if (clusters > 1)
        new SeparateClusters(plan, clusters, small, small * regions, out).measure(folder, sameProcesses.small());
      new MeasuredCluster.Setup(plan, large, large * regions, table.large(), out).run(folder, cluster -> {
        NodeScale.measure(cluster, () -> {});
        for (ScaleCost cost : NodeScale.OF_REQUESTS) sameProcesses.large().put(cost, table.large().get(cost));
        new TwoNodesDown(cluster).run();
      });
    });
  }
}
