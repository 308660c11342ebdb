package io.vertikv.store.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import org.junit.jupiter.api.Test;

class RemovalNoticesTest implements Transport {
  private final GroupCluster cluster = new GroupCluster();
  private final RemovalNotices notices = new RemovalNotices(cluster.loop, this, cluster.store(1).groups, null);
  private int requests;

  @Override
  public void send(long store, GroupMessage message) { throw new AssertionError("no Raft here"); }

  @Override
  public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
    requests++;
    cluster.loop.execute(() -> reply.answered(new byte[]{1}));
  }

  @Override
  public void flush() {}

  private int requestsForPeersUpTo(int last) {
    requests = 0;
    for (int peer = 1; peer <= last; peer++) notices.heardFrom(2, GroupCluster.GROUP + 1, peer);
    cluster.loop.run();
    return requests;
  }

  @Test
  void departuresBeyondThoseThatAreRememberedAreToldAgain() {
    assertEquals(1_100, requestsForPeersUpTo(1_100));
    assertEquals(0, requestsForPeersUpTo(1_100));
    cluster.loop.advance(5_000);
    assertEquals(1_100 - 1_024, requestsForPeersUpTo(1_100));
  }
}
