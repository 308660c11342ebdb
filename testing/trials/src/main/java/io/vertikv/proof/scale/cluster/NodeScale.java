package io.vertikv.proof.scale.cluster;

import io.vertikv.proof.scale.cluster.MeasuredCluster.ClientKind;
import io.vertikv.proof.scale.load.RequestLoad.Request;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The steps of {@code trial scale nodes} that run at both sizes. */
final class NodeScale {
  static final List<ScaleCost> COSTS = List.of(ScaleCost.PLAIN_SET, ScaleCost.PLAIN_GET, ScaleCost.MAPPED_SET,
      ScaleCost.MAPPED_GET, ScaleCost.IDLE_OF_ALL, ScaleCost.GET_RATE, ScaleCost.ERRORS);
  static final List<ScaleCost> OF_REQUESTS = List.of(ScaleCost.PLAIN_SET, ScaleCost.PLAIN_GET, ScaleCost.MAPPED_SET,
      ScaleCost.MAPPED_GET);

  private record Load(ScaleCost cost, Request request, ClientKind client) {}

  private static final List<Load> LOADS = List.of(new Load(ScaleCost.PLAIN_GET, Request.GET, ClientKind.PLAIN),
      new Load(ScaleCost.MAPPED_GET, Request.GET, ClientKind.CLUSTER),
      new Load(ScaleCost.PLAIN_SET, Request.SET, ClientKind.PLAIN),
      new Load(ScaleCost.MAPPED_SET, Request.SET, ClientKind.CLUSTER));

  private NodeScale() {}

  /**
   * The idle cost is subtracted, because all nodes share this machine: the number of requests does not rise with the nodes, so each
   * request would bear the idle cost of more nodes. That cost is measured last, when the code is compiled.
   *
   * @param awaitOthers blocks until the other clusters on this machine have come as far, so that all have the same load at a time
   */
  static void measure(MeasuredCluster cluster, Runnable awaitOthers) throws IOException, InterruptedException {
    Map<ScaleCost, List<CostRound>> measured = new EnumMap<>(ScaleCost.class);
    for (Load load : LOADS) {
      awaitOthers.run();
      measured.put(load.cost, cluster.rounds(load.request, load.client));
    }
    awaitOthers.run();
    cluster.readBack(cluster.processes().nodes().getLast());
    awaitOthers.run();
    double idle = cluster.idleProcessors();
    awaitOthers.run();

    CostTable.Column figures = cluster.figures();
    measured
        .forEach((cost, rounds) -> figures.put(cost, CostRound.median(rounds, round -> round.cpuMicrosAbove(idle))));
    figures.put(ScaleCost.IDLE_OF_ALL, 100 * idle);
    figures.put(ScaleCost.GET_RATE, CostRound.median(measured.get(ScaleCost.PLAIN_GET), CostRound::perSecond));
  }
}
