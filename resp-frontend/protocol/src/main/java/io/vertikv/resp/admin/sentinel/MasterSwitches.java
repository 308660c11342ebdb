package io.vertikv.resp.admin.sentinel;

import io.vertikv.resp.cluster.ClusterMap;
import io.vertikv.resp.cluster.ClusterMap.Node;
import io.vertikv.resp.pubsub.Channels;
import io.vertikv.resp.pubsub.Subscriber;
import io.vertikv.store.bytes.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Publishes {@code +switch-master} to this node's subscribers. For one thread. */
public final class MasterSwitches {
  private static final Bytes CHANNEL = Bytes.utf8("+switch-master");

  private final List<String> names;
  private final Channels channels;
  private final boolean onSentinelPort;
  /** The last one with a majority; null before the first. */
  private ClusterMap known;

  public MasterSwitches(List<String> names, Channels channels, boolean onSentinelPort) {
    this.onSentinelPort = onSentinelPort;
    this.names = names;
    this.channels = channels;
  }

  /** Call it whenever the map may have changed. */
  public void update(ClusterMap now) {
    if (!now.reachesMajority()) return;
    if (known != null) replaced(known, now).ifPresent(old -> publish(old, now));
    known = now;
  }

  /**
   * Any lost node counts. It may have named itself just before it stopped, and a client such as Jedis keeps that master until it is
   * told another. A move of the leaders between healthy nodes does not count, because clients would close working connections.
   */
  private static Optional<Node> replaced(ClusterMap before, ClusterMap now) {
    Node master = before.master();
    boolean hasLostRank = master.store() == before.senior().store() && master.store() != now.senior().store();
    if (hasLostRank && master.store() != now.master().store()) return Optional.of(master);
    return Stream.concat(Stream.of(master), before.nodes().stream())
        .filter(node -> node.reached() && now.node(node.store()).filter(Node::reached).isEmpty()).findFirst();
  }

  private void publish(Node old, ClusterMap now) {
    for (String name : names) {
      for (boolean overTls : List.of(false, true)) {
        byte[] text = String.join(" ", name, address(old, overTls), address(now.master(), overTls))
            .getBytes(StandardCharsets.UTF_8);
        channels.publishHere(CHANNEL, text,
            (subscriber, subscription) -> subscriber.usesTls() == overTls && isWanted(subscriber, subscription));
      }
    }
  }

  /** On a Redis port, a program that subscribes to a wide pattern expects only what programs publish. */
  private boolean isWanted(Subscriber subscriber, Bytes subscription) {
    return onSentinelPort || subscriber.expectsSentinelEvents(subscription)
        || new String(subscription.array(), StandardCharsets.ISO_8859_1).contains("switch-master");
  }

  private static String address(Node node, boolean overTls) { return node.host() + " " + node.port(overTls); }
}
