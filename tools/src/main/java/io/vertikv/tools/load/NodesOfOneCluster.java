package io.vertikv.tools.load;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.copy.TimelinePosition;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Connects to one node, and to the next when that is down or stalled, but never to a node of another cluster. A node belongs to the cluster if it
 * knows a position of the timeline that the first node has just handed out. Unlike a cluster's id, that also tells a copy of the data
 * folders from its original. Any thread; blocks.
 */
final class NodesOfOneCluster implements RespLink.Opener {
  /** Longer than an election. */
  private static final Duration PATIENCE = Duration.ofSeconds(15);
  /** A node that is slower than this is passed over, and compared when it is needed, so that a stalled node does not delay the work. */
  private static final int SILENCE_MILLIS = 2_000;
  /** If the nodes cannot be compared, a mere pause must not lead to another one. A node that is silent for so long counts as down. */
  private static final int FROZEN_MILLIS = 15_000;

  /** @param source the node that has handed out the position */
  record Reference(RedisServer source, TimelinePosition position) {}

  private final List<RedisServer> servers;
  /** Null: the nodes are not compared. */
  private final Reference reference;
  /** A node that takes longer for a PING is passed over. */
  private final int pingMillisMax;
  /** The index of the node that was used last. Every change of it is checked against the reference. */
  private volatile int current;

  NodesOfOneCluster(List<RedisServer> servers) { this(servers, null, FROZEN_MILLIS); }

  NodesOfOneCluster(List<RedisServer> servers, Reference reference) { this(servers, reference, SILENCE_MILLIS); }

  NodesOfOneCluster(List<RedisServer> servers, Reference reference, int pingMillisMax) {
    this.pingMillisMax = pingMillisMax;
    this.servers = servers.stream().distinct().toList();
    this.reference = reference;
  }

  /**
   * @param discovered only for when the given nodes fail, because their addresses may mean something else from here
   * @throws IOException one of the given nodes answers, and belongs to another cluster
   */
  RespLink.Opener checkedWith(List<RedisServer> discovered) throws IOException {
    if (servers.size() == 1 && discovered.isEmpty()) return this;
    TimelinePosition position;
    try (ClusterLink link = new ClusterLink(this, PATIENCE)) {
      position = TimelinePosition.now(link);
    } catch (Refusal refusal) {
      // A cluster that lacks a leader cannot be recognized later. A user without the permission must still get failovers.
      if (refusal.isPassing()) return servers.get(current);
      position = TimelinePosition.withoutId(0);
    }
    RedisServer first = servers.get(current);
    List<RedisServer> all = Stream.of(List.of(first), servers, discovered).flatMap(List::stream).toList();
    if (position.timeline().equals(TimelinePosition.UNKNOWN)) return new NodesOfOneCluster(all);
    NodesOfOneCluster checked = new NodesOfOneCluster(all, new Reference(first, position));
    for (RedisServer server : servers)
      if (!server.equals(first) && checked.isKnownToDiffer(server)) throw checked.differs(server);
    return checked;
  }

  private boolean isKnownToDiffer(RedisServer server) {
    try (RespLink link = server.open(SILENCE_MILLIS, SILENCE_MILLIS)) {
      return !isOfCluster(link);
    } catch (IOException unanswered) {
      // The nodes of one cluster have the same users.
      return unanswered instanceof Refusal refusal
          && Stream.of("WRONGPASS", "NOAUTH").anyMatch(refusal.getMessage()::startsWith);
    }
  }

  private boolean isOfCluster(RespLink link) throws IOException {
    try {
      link.call("RETENTION", "TIMELINE", reference.position.ts(), reference.position.timeline());
      return true;
    } catch (Refusal refusal) {
      if (refusal.is(ErrorKind.OTHER_TIMELINE) || refusal.isUnknownCommand()) return false;
      throw refusal;
    }
  }

  private IOException differs(RedisServer server) {
    return new IOException(reference.source + " and " + server + " are not nodes of the same cluster; see --nodes");
  }

  @Override
  public RespLink open() throws IOException {
    IOException first = null;
    int last = current;
    for (int tried = 0, at = firstThatAnswers(last); tried < servers.size(); tried++, at = (at + 1) % servers.size()) {
      try {
        RespLink link = servers.get(at).open();
        if (at != last && reference != null) requireOfCluster(servers.get(at), link);
        current = at;
        return link;
      } catch (IOException failure) {
        if (first == null) first = failure;
      }
    }
    throw first;
  }

  /** The kernel accepts the connections of a frozen process, so only a reply shows that a node runs. Returns {@code from} if none answers in time. */
  private int firstThatAnswers(int from) {
    if (servers.size() == 1) return from;
    return IntStream.range(from, from + servers.size()).map(at -> at % servers.size())
        .filter(at -> answers(servers.get(at))).findFirst().orElse(from);
  }

  private boolean answers(RedisServer server) {
    try (RespLink link = server.open(Math.min(pingMillisMax, RedisServer.CONNECT_MILLIS), pingMillisMax)) {
      link.call("PING");
      return true;
    } catch (IOException failure) {
      return failure instanceof Refusal;
    }
  }

  private void requireOfCluster(RedisServer server, RespLink link) throws IOException {
    try {
      if (!isOfCluster(link)) throw differs(server);
    } catch (IOException failure) {
      link.close();
      throw failure;
    }
  }
}
