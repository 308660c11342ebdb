package io.vertikv.placement.tso;

import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.ReplyCallbacks;
import io.vertikv.store.rpc.TimestampLink;
import io.vertikv.store.rpc.Transport;

/**
 * Carries the requests of a {@link TimestampClient} on the timestamp loop. That loop has a connection only to the store that last gave it
 * timestamps. Other requests go through the home loop, which has connections or relays to all stores: while the client searches for a new leader,
 * and while the direct link is cut.
 */
public final class OracleTransport implements Transport {
  private final TimestampLink link;
  private final Loop home;
  private final Transport ofHome;

  public OracleTransport(TimestampLink link, Loop home, Transport ofHome) {
    this.link = link;
    this.home = home;
    this.ofHome = ofHome;
  }

  @Override
  public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
    if (link.reaches(store)) {
      link.transport().request(store, payload, deadlineNanos, reply);
      return;
    }
    Loop loop = link.loop();
    home.execute(() -> {
      ofHome.request(store, payload, deadlineNanos,
          new ReplyCallbacks(answer -> loop.execute(() -> answered(store, answer, reply)),
              failure -> loop.execute(() -> reply.failed(failure))));
      ofHome.flush();
    });
  }

  private void answered(long store, byte[] answer, ReplyTarget reply) {
    if (hasTimestamps(answer)) link.connectTo(store);
    reply.answered(answer);
  }

  private static boolean hasTimestamps(byte[] answer) {
    try {
      return TimestampWire.answer(answer) instanceof TimestampWire.Answer.Given;
    } catch (MalformedBytes reportedByTheClient) {
      return false;
    }
  }

  @Override
  public void send(long store, GroupMessage message) {
    throw new UnsupportedOperationException("no Raft group runs on the timestamp loop");
  }

  @Override
  public void flush() { link.transport().flush(); }
}
