package io.vertikv.proof.scale.cluster;

import io.vertikv.proof.run.TrialFailed;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;

/**
 * Measures several small clusters at the same time. More processes on one machine cost each request more, whatever they do: they batch
 * less, and share the processors' caches. Small clusters with as many nodes as the large one have that cost too, and not the cost of its size.
 */
record SeparateClusters(ScalePlan plan, int clusters, int nodesOfEach, int regionsOfEach, PrintWriter out) {
  /** Enters the mean of the clusters' costs of requests. */
  void measure(Path folder, CostTable.Column figures) throws IOException, InterruptedException {
    Phaser loads = new Phaser(clusters);
    List<Callable<CostTable.Column>> runs = new ArrayList<>();
    for (int number = 1; number <= clusters; number++) {
      Path own = Files.createDirectory(folder.resolve("cluster-" + number));
      CostTable.Column column = new CostTable.Column("cluster " + number + " of " + clusters);
      runs.add(() -> measureOne(own, column, loads));
    }
    List<CostTable.Column> columns = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(clusters)) {
      for (Future<CostTable.Column> run : threads.invokeAll(runs)) {
        if (run.state() == Future.State.FAILED) throw new TrialFailed("a small cluster has failed", run.exceptionNow());
        columns.add(run.resultNow());
      }
    }
    for (ScaleCost cost : NodeScale.OF_REQUESTS)
      figures.put(cost, columns.stream().mapToDouble(column -> column.get(cost)).average().orElseThrow());
  }

  private CostTable.Column measureOne(Path folder, CostTable.Column column, Phaser loads)
      throws IOException, InterruptedException {
    try {
      new MeasuredCluster.Setup(plan, nodesOfEach, regionsOfEach, column, out).run(folder,
          cluster -> NodeScale.measure(cluster, loads::arriveAndAwaitAdvance));
      return column;
    } finally {
      loads.arriveAndDeregister();
    }
  }
}
