package io.vertikv.proof.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.chaos.EvenSplit;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.TestFolders;
import io.vertikv.resp.script.TcpTarget;
import io.vertikv.tools.Main;
import io.vertikv.tools.folder.Folders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives tests a {@link ChaosCluster} of three processes and eight regions: one for the whole run, emptied before each test. Tests
 * hold the {@code @ResourceLock} {@link #LOCK}, and leave its nodes, users and settings as they are. Its logs stay in
 * {@link TestFolders}.
 */
final class SharedCluster implements ParameterResolver, BeforeEachCallback {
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

  @Override
  public void beforeEach(ExtensionContext context) throws IOException {
    try (TcpTarget server = new TcpTarget("127.0.0.1", cluster(context).node(0).redisPort())) {
      assertEquals(List.of("OK"), server.send(1, List.of("FLUSHALL".getBytes(StandardCharsets.UTF_8))));
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == ChaosCluster.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) { return cluster(context); }

  static ChaosCluster cluster(ExtensionContext context) {
    return context.getRoot().getStore(NAMESPACE).computeIfAbsent(Running.class, _ -> start(), Running.class).cluster();
  }

  private static Running start() {
    try {
      Running running = new Running(
          ChaosCluster.of(NODES, Main.class, TestFolders.create("SharedCluster"), List.of("--sync", "never")));
      boolean ready = false;
      try {
        running.cluster().start();
        YoungCluster.awaitVersion(running.cluster());
        EvenSplit.into(REGIONS, running.cluster(), NODES);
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
