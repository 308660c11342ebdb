package io.vertikv.proof.clients;

import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.run.TestFolders;
import io.vertikv.resp.script.TcpTarget;
import io.vertikv.tools.Main;
import io.vertikv.tools.folder.Folders;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Gives tests a {@link ChaosCluster} of three processes, with three loops each, and eight regions: one for the whole run, emptied before each test. Tests
 * hold the {@code @ResourceLock} {@link #LOCK}, and leave its nodes, users and settings as they are. Its logs stay in
 * {@link TestFolders}.
 */
final class SharedCluster extends SharedServer<ChaosCluster> {
  static final String LOCK = "shared cluster";
  static final int NODES = 3;
  private static final int REGIONS = 8;
  private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(SharedCluster.class);

  /** Closed by JUnit at the end of the run. */
  private record Running(ChaosCluster cluster) implements AutoCloseable {
    @Override
    public void close() throws IOException {
      cluster.close();
      for (ChaosNode node : cluster.nodes()) Folders.delete(node.data());
    }
  }

  SharedCluster() { super(ChaosCluster.class, SharedCluster::cluster); }

  @Override
  TcpTarget connect(ChaosCluster cluster) throws IOException {
    return new TcpTarget("127.0.0.1", cluster.node(0).redisPort());
  }

  static ChaosCluster cluster(ExtensionContext context) {
    return context.getRoot().getStore(NAMESPACE).computeIfAbsent(Running.class, _ -> start(), Running.class).cluster();
  }

  private static Running start() {
    try {
      Running running = new Running(
          ChaosCluster.of(Shape.BARE, NODES, Main.class, TestFolders.create("SharedCluster"),
              List.of("--sync", "never", "--server-event-loops", "3")));
      boolean ready = false;
      try {
        running.cluster().start();
        YoungCluster.awaitVersion(running.cluster());
        running.cluster().split(REGIONS);
        ready = true;
        return running;
      } finally {
        if (!ready) running.close();
      }
    } catch (IOException | InterruptedException failed) {
      throw new IllegalStateException("the shared cluster did not start", failed);
    }
  }
}
