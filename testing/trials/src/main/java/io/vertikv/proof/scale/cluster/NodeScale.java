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

  private NodeScale() {}

  /**
   * The idle cost is subtracted, because all nodes share this machine: the number of requests does not rise with the nodes, so each
   * request would bear the idle cost of more nodes. That cost is measured last, when the code is compiled.
   */
  static void measure(MeasuredCluster cluster) throws IOException, InterruptedException {
    Map<ScaleCost, List<CostRound>> measured = new EnumMap<>(ScaleCost.class);
    measured.put(ScaleCost.PLAIN_GET, cluster.rounds(Request.GET, ClientKind.PLAIN));
    measured.put(ScaleCost.MAPPED_GET, cluster.rounds(Request.GET, ClientKind.CLUSTER));
    measured.put(ScaleCost.PLAIN_SET, cluster.rounds(Request.SET, ClientKind.PLAIN));
    measured.put(ScaleCost.MAPPED_SET, cluster.rounds(Request.SET, ClientKind.CLUSTER));
    cluster.readBack(cluster.processes().nodes().getLast());
    double idle = cluster.idleProcessors();

    CostTable.Column figures = cluster.figures();
    measured
        .forEach((cost, rounds) -> figures.put(cost, CostRound.median(rounds, round -> round.cpuMicrosAbove(idle))));
    figures.put(ScaleCost.IDLE_OF_ALL, 100 * idle);
    figures.put(ScaleCost.GET_RATE, CostRound.median(measured.get(ScaleCost.PLAIN_GET), CostRound::perSecond));
  }
}
