package io.vertikv.proof.chaos.service;

import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.chaos.load.LoadSession;
import io.vertikv.proof.chaos.load.RespSession;
import io.vertikv.proof.run.EvenSplit;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.wire.WireReply;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One client for each node and each region of the cluster's shape. It writes and reads its key again and again, and
 * never moves to another node. So one region that hangs at one node shows, however well the rest is served. Thread-safe.
 */
public final class ServiceProbes implements AutoCloseable {
  private static final int POLL_MILLIS = 100;
  /** Longer than the default limit of a gap. */
  private static final int ANSWER_MILLIS = 15_000;

  private final ServiceGaps gaps;
  private final LoadSession.Opener opener;
  private final Duration pause;
  private final List<Thread> clients = new ArrayList<>();

  /** Starts the clients. @param pause between two requests of a client; it is part of every gap */
  public ServiceProbes(ChaosCluster cluster, Duration pause) {
    this(cluster, pause, cluster.shape().regions());
  }

  /** Starts clients with the keys that so many regions would have, for a cluster that has too many regions to probe each. */
  public ServiceProbes(ChaosCluster cluster, Duration pause, int regions) {
    this.pause = pause;
    gaps = new ServiceGaps(cluster.nodes().size(), regions, System.nanoTime());
    opener = RespSession.within(ANSWER_MILLIS, cluster.login());
    for (ChaosNode node : cluster.nodes()) {
      IntStream.range(0, regions).forEach(region -> {
        String key = EvenSplit.keyIn("service:" + node.index() + ":", region, regions);
        clients.add(Thread.ofVirtual().start(() -> probe(node, region, key)));
      });
    }
  }

  /** @param sick the nodes whose clients cannot expect service during this fault */
  public void faultBegins(String name, List<ChaosNode> sick) {
    gaps.faultBegins(name, sick.stream().map(ChaosNode::index).collect(Collectors.toSet()), System.nanoTime());
  }

  public void faultEnds() { gaps.faultEnds(System.nanoTime()); }

  public ServiceGaps.Gap longestGap() { return gaps.longest(System.nanoTime()); }

  /** Blocks until each healthy node has served a new request for each region; false if that takes longer. */
  public boolean awaitAllServed(Duration timeout) throws InterruptedException {
    long beganNanos = System.nanoTime();
    return Poll.until(timeout, POLL_MILLIS, () -> gaps.allServedSince(beganNanos));
  }

  /** The failure to report, if a gap was longer than this. */
  public Optional<String> problem(Duration bound) {
    return Optional.of(longestGap()).filter(gap -> gap.exceeds(bound))
        .map(gap -> "a gap in service is longer than " + bound.toSeconds() + " s: " + gap);
  }

  private void probe(ChaosNode node, int region, String key) {
    try {
      while (true) {
        try (LoadSession session = opener.open(node.redisPort())) {
          while (true) {
            ask(session, node.index(), region, key);
            Thread.sleep(pause);
          }
        } catch (IOException broken) {
          gaps.failed(node.index(), region, broken.toString());
        }
        Thread.sleep(pause);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private void ask(LoadSession session, int node, int region, String key) throws IOException {
    long sentNanos = System.nanoTime();
    for (WireReply reply : session.ask(List.of(List.of("SET", key, "served"), List.of("GET", key)))) {
      if (reply instanceof WireReply.Text) continue;
      gaps.failed(node, region, reply instanceof WireReply.Failure(String message) ? message : reply.toString());
      return;
    }
    gaps.served(node, region, sentNanos, System.nanoTime());
  }

  /** An interrupt also ends a virtual thread's wait at a socket. */
  @Override
  public void close() {
    clients.forEach(Thread::interrupt);
  }
}
