package io.vertikv.proof.clients;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.run.Shape;
import io.vertikv.resp.script.EventScript;
import io.vertikv.resp.script.TcpTarget;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Keyspace notifications of a cluster: asked for at one node, heard at any, whichever node leads a key. */
@Tag("slow")
class NotifyingClusterTest {
  private static final Path EVENTS = Path.of("../../resp-frontend/protocol/src/test/resources/events.txt");
  private static final int REGIONS = 8;
  private static final int KEYS = 200;
  /** Keys that lie in all regions. */
  private static final int PROBES = 64;
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

  @TempDir
  private Path folder;

  private static List<byte[]> words(String line) {
    return List.of(line.split(" ")).stream().map(String::getBytes).toList();
  }

  private static TcpTarget to(ChaosNode node) throws IOException {
    return new TcpTarget("127.0.0.1", node.redisPort());
  }

  @Test
  @Timeout(480)
  void whatAnyNodeDoesIsHeardAtAnyOther() throws Exception {
    try (ChaosCluster cluster = ChaosCluster.of(Shape.BARE, 3, Main.class, folder, List.of("--sync", "never"))) {
      cluster.start();
      cluster.spreadLeaders();
      cluster.awaitLeader();
      // One region, led by one of them: events of all commands, in order, at each.
      for (ChaosNode node : cluster.nodes()) {
        awaitEvents(cluster, node);
        try (TcpTarget server = to(node)) {
          assertEquals(List.of(), new EventScript(EVENTS).run(server), node.name());
        }
      }
      cluster.split(REGIONS);
      hear(cluster, cluster.node(0), cluster.node(1));
      ChaosNode anew = cluster.node(2);
      anew.kill();
      anew.start();
      anew.awaitReady();
      await("the node learns what is set", () -> ask(anew, "CONFIG GET notify-keyspace-events").contains("2) \"$E\""));
      hear(cluster, cluster.node(1), anew);
    }
  }

  /** A young cluster, and a busy one, may not know yet who has subscribed when that is answered. */
  private static void awaitEvents(ChaosCluster cluster, ChaosNode hears) throws Exception {
    try (TcpTarget listener = to(hears)) {
      subscribe(cluster, listener);
    }
  }

  private static void subscribe(ChaosCluster cluster, TcpTarget listener) throws Exception {
    listener.send(1, words("CONFIG SET notify-keyspace-events E$"));
    listener.send(1, words("SUBSCRIBE __keyevent@0__:set"));
    awaitAllPublishers(cluster, listener);
  }

  /** Keys of all regions are written at one node, by themselves and together. */
  private static void hear(ChaosCluster cluster, ChaosNode writes, ChaosNode hears) throws Exception {
    try (TcpTarget writer = to(writes); TcpTarget listener = to(hears)) {
      subscribe(cluster, listener);
      StringBuilder together = new StringBuilder("MSET");
      Set<String> expected = new HashSet<>();
      for (int i = 0; i < KEYS; i++) {
        writer.send(1, words("SET one" + i + " 1"));
        together.append(" all").append(i).append(" 1");
        expected.add("3) \"one" + i + "\"");
        expected.add("3) \"all" + i + "\"");
      }
      assertEquals(List.of("OK"), writer.send(1, words(together.toString())));
      while (!expected.isEmpty()) {
        String key = listener.receive(1).getLast();
        assertTrue(key.contains("probe") || expected.remove(key), key + " is told twice");
      }
    }
  }

  /** Events leave from the leaders of regions, and those of a transaction from the node that was asked, which may lead none. */
  private static void awaitAllPublishers(ChaosCluster cluster, TcpTarget listener) throws Exception {
    Set<String> silent = new HashSet<>();
    for (int i = 0; i < PROBES; i++) silent.add("3) \"probe" + i + "\"");
    AtomicBoolean over = new AtomicBoolean();
    List<Thread> writers = new ArrayList<>();
    for (ChaosNode node : cluster.nodes()) {
      silent.add("3) \"probe-" + node.redisPort() + "\"");
      writers.add(Thread.ofVirtual().start(() -> probe(node, over)));
    }
    while (!silent.isEmpty()) silent.remove(listener.receive(1).getLast());
    over.set(true);
    for (Thread writer : writers) writer.join();
  }

  private static void probe(ChaosNode node, AtomicBoolean over) {
    try (TcpTarget server = to(node)) {
      for (int i = 0; !over.get(); i++) {
        server.send(1, words("SET probe" + i % PROBES + " 1"));
        server.send(1, words("PUBLISH __keyevent@0__:set probe-" + node.redisPort()));
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static List<String> ask(ChaosNode node, String command) throws IOException {
    try (TcpTarget server = to(node)) {
      return server.send(1, words(command));
    }
  }

  private interface Condition {
    boolean holds() throws Exception;
  }

  private static void await(String what, Condition condition) throws Exception {
    long deadline = System.nanoTime() + PATIENCE_NANOS;
    while (true) {
      try {
        if (condition.holds()) return;
      } catch (IOException notYet) {
        // It is tried again.
      }
      assertTrue(System.nanoTime() < deadline, what);
      Thread.onSpinWait();
    }
  }
}
