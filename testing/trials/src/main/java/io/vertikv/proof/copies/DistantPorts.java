package io.vertikv.proof.copies;

import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.chaos.net.FaultProxy;
import io.vertikv.proof.chaos.net.Links;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.transfer.copy.ReplyParts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Proxies in front of a cluster's Redis ports, which stand for the link to another data centre. */
final class DistantPorts implements AutoCloseable {
  private final Links links = new Links(CopiedCluster.NODES);
  private final List<FaultProxy> proxies = new ArrayList<>();

  /** Restarts the nodes so that they advertise the proxies. Otherwise a standby would learn their own ports, and avoid the link. */
  void putBefore(CopiedCluster cluster) throws IOException, InterruptedException {
    for (ChaosNode node : cluster.nodes()) {
      proxies.add(FaultProxy.open(node.index(), node.redisPort(), links));
      node.configure("--server-advertise", addresses().getLast());
      node.kill();
    }
    for (ChaosNode node : cluster.nodes()) node.start();
    for (ChaosNode node : cluster.nodes()) node.awaitReady();
    if (!Poll.until(Duration.ofMinutes(1), 100, () -> advertised(cluster).equals(Set.copyOf(addresses()))))
      throw new TrialFailed("the primary advertises " + advertised(cluster) + " instead of " + addresses());
  }

  private static Set<String> advertised(CopiedCluster cluster) throws IOException {
    Set<String> addresses = new TreeSet<>();
    for (RespReply each : ReplyParts.items(cluster.call("STANDBY", "NODES"))) addresses.add(ReplyParts.text(each));
    return addresses;
  }

  List<String> addresses() { return proxies.stream().map(proxy -> "127.0.0.1:" + proxy.port()).toList(); }

  void delay(int roundTripMillis) { links.strangerLatency(roundTripMillis / 2); }

  @Override
  public void close() throws IOException {
    links.close();
    for (FaultProxy proxy : proxies) proxy.close();
  }
}
