package io.vertikv.proof.chaos.large;

import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.NodeProcess;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.trial.TrialCommand;
import io.vertikv.tools.Main;
import io.vertikv.tools.folder.Folders;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code vertikv trial rename}. */
@Command(name = "rename",
    header = "Rename a large hash between regions, on three nodes with 1.5 GB each, and kill leaders meanwhile.",
    description = "Fails unless the hash is always whole under one name and absent under the other. Prints how long other clients wait.")
public final class RenameTrialCommand extends TrialCommand {
  private static final int NODES = 3;
  private static final int HEAP_MEGABYTES = 384;
  /** One region for the source, and one for the destination. */
  private static final Shape SHAPE = Shape.PRODUCTION.withRegions(RenameTrial.REGIONS);

  @Option(names = "--megabytes", paramLabel = "N", defaultValue = "1024",
      description = "The size of the hash. Default: ${DEFAULT-VALUE}.")
  private int megabytes;

  @Option(names = "--value-bytes", paramLabel = "N", defaultValue = "1024",
      description = "The size of each field's value. Default: ${DEFAULT-VALUE}.")
  private int valueBytes;

  @Option(names = "--folder", paramLabel = "FOLDER",
      description = "Where to put data and output; must be new. Default: a temporary folder, removed when all is well.")
  private Path folder;

  @Override
  protected boolean run(PrintWriter out) throws IOException, InterruptedException {
    checkRange("--megabytes", megabytes, 64, 16_384);
    checkRange("--value-bytes", valueBytes, 16, 8_192);
    Path place = newFolder(folder, "vertikv-rename");
    try (ChaosCluster cluster = ChaosCluster.of(SHAPE, NODES, Main.class, place, List.of())) {
      for (ChaosNode node : cluster.nodes()) node.useJavaFlags(NodeProcess.memoryFlags(HEAP_MEGABYTES, place));
      cluster.start();
      cluster.spreadLeaders();
      new RenameTrial(cluster, (int) (((long) megabytes << 20) / valueBytes), valueBytes, out).run();
    } catch (TrialFailed failed) {
      out.println(failed.getMessage());
      out.println("FAILED; data and output of the nodes are in " + place);
      return false;
    }
    out.println("everything held");
    if (folder == null) Folders.delete(place);
    return true;
  }
}
