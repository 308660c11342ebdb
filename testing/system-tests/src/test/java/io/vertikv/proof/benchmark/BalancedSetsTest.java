package io.vertikv.proof.benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.Installed;
import io.vertikv.proof.run.PeerProgram;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.RedisProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Two Valkeys stand for the nodes of a cluster. */
class BalancedSetsTest {
  private static final int PER_SECOND = 2_000;

  @Test
  void clientsLeaveAnAvoidedNodeAndARefusedSetIsNotServed() throws IOException, InterruptedException {
    Path valkey = Installed.orSkip(PeerProgram.VALKEY_9);
    try (RedisProcess full = RedisProcess.start(valkey, "--maxmemory", "1");
        RedisProcess healthy = RedisProcess.start(valkey)) {
      Contender cluster = new Contender("two", true, healthy.port(), full.port(), List.of(),
          List.of(full.port(), healthy.port()), Credentials.NONE);
      BalancedSets load = new BalancedSets(cluster, 100, PER_SECOND);
      try (load) {
        await("error replies", () -> load.errors() > 0);
        load.avoid(0);
        await("all clients at one node", () -> hasClients(cluster, BenchmarkLoad.CLIENTS));
        load.useAllNodes();
        await("half of the clients back", () -> hasClients(cluster, BenchmarkLoad.CLIENTS / 2));
        load.requireRunning();
      }
      long served = IntStream.rangeClosed(0, load.second()).mapToLong(load::servedIn).sum();
      assertEquals("cmdstat_set:calls=" + served, cluster.info("commandstats").lines()
          .filter(line -> line.startsWith("cmdstat_set:")).findFirst().orElseThrow().split(",")[0]);
      assertTrue(served <= (load.second() + 1L) * PER_SECOND, served + " SETs are more than were due");
    }
  }

  /** The connection that asks is one more. */
  private static boolean hasClients(Contender server, int count) throws IOException {
    return server.info("clients").lines().anyMatch(("connected_clients:" + (count + 1))::equals);
  }

  private static void await(String what, Poll.Condition<IOException> condition)
      throws IOException, InterruptedException {
    assertTrue(Poll.until(Duration.ofSeconds(30), 20, condition), what);
  }
}
