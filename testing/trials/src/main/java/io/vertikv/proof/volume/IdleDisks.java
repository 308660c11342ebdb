package io.vertikv.proof.volume;

import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.TrialFailed;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Waits for the end of the flushes and compactions that follow a load. */
public final class IdleDisks {
  private static final int IDLE_MILLIS = 2_000;
  /** An idle node still exchanges heartbeats, and writes its reports. */
  private static final long IDLE_BYTES = 1 << 20;
  private static final Duration PATIENCE = Duration.ofHours(1);

  private IdleDisks() {}

  /** Blocks until the nodes that are up have hardly used their files for two seconds. */
  public static void await(List<ChaosNode> nodes) throws IOException, InterruptedException {
    long beganNanos = System.nanoTime();
    long before;
    do {
      before = fileBytes(nodes);
      if (System.nanoTime() - beganNanos > PATIENCE.toNanos()) throw new TrialFailed("the nodes do not become idle");
      Thread.sleep(IDLE_MILLIS);
    } while (fileBytes(nodes) - before > IDLE_BYTES);
  }

  private static long fileBytes(List<ChaosNode> nodes) throws IOException {
    long bytes = 0;
    for (ChaosNode node : nodes) {
      if (!node.isUp()) continue;
      FileTraffic traffic = FileTraffic.of(node.pid());
      bytes += traffic.readBytes() + traffic.writtenBytes();
    }
    return bytes;
  }
}
