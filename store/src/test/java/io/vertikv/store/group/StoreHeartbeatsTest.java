package io.vertikv.store.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.raft.RaftConfig;
import io.vertikv.raft.message.Heartbeat;
import io.vertikv.raft.message.HeartbeatReply;
import io.vertikv.raft.message.RaftMessage;
import io.vertikv.raft.support.StoreSupport;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.snapshot.VirtualLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StoreHeartbeatsTest {
  private static final long OTHER = 2;
  private static final long INCARNATION = 5;
  private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);

  private final VirtualLoop home = new VirtualLoop();
  private final HandLoop second = new HandLoop();
  private final List<RaftMessage> sent = new ArrayList<>();
  private final List<Long> lost = new ArrayList<>();
  private final StoreSupports supports = new StoreSupports(1);
  private final StoreSupport support = supports.of(OTHER);
  private boolean asks = true;
  private final StoreHeartbeats heartbeats = new StoreHeartbeats(new StoreHeartbeats.Environment(1, INCARNATION,
      List.of(home, second),
      new GroupWire(home, new Wire(), new OtherStores(_ -> true, new StoreSupports(0), new Succession(0))),
      RaftConfig.defaults(),
      () -> List.of(OTHER), () -> asks, lost::add), supports);

  private void rounds(int count) {
    for (int i = 0; i < count; i++) {
      home.runForMillis(250);
      second.run();
      home.runForMillis(0);
    }
  }

  private long ask(long incarnation) {
    heartbeats.received(OTHER, new Heartbeat(OTHER, incarnation, 0, 0, 42));
    return ((HeartbeatReply) sent.getLast()).epoch();
  }

  @Test
  void supportCountsFromTheRequestAndAllowsForDrift() {
    long sentNanos = home.nanoTime();
    home.runForMillis(300);
    heartbeats.received(OTHER, new HeartbeatReply(OTHER, INCARNATION, 0, sentNanos, 7));
    assertTrue(support.isReceived(7, sentNanos + 899 * MILLI));
    assertFalse(support.isReceived(7, sentNanos + 900 * MILLI));
  }

  @Test
  void theRoundTripsOfHeartbeatsTellWhetherTheStoresAreNear() {
    heartbeats.start();
    rounds(1);
    heartbeats.received(OTHER, new HeartbeatReply(OTHER, INCARNATION, 0, home.nanoTime() - 11 * MILLI, 7));
    rounds(1);
    assertFalse(heartbeats.near().areMostNear());
    heartbeats.received(OTHER, new HeartbeatReply(OTHER, INCARNATION, 0, home.nanoTime() - 9 * MILLI, 7));
    rounds(1);
    assertTrue(heartbeats.near().areMostNear());
  }

  @Test
  void anAnswerToAnEarlierIncarnationGivesNoSupport() {
    heartbeats.received(OTHER, new HeartbeatReply(OTHER, INCARNATION - 1, 0, home.nanoTime(), 7));
    assertFalse(support.isReceived(7, home.nanoTime()));
  }

  @Test
  void aStoreDoesNotAskWhileALoopIsBlockedOrItMustNot() {
    heartbeats.start();
    for (int i = 0; i < 4; i++) home.runForMillis(250);
    assertEquals(List.of(), sent);
    second.run();
    home.runForMillis(0);
    assertEquals(1, sent.size());
    rounds(4);
    assertEquals(5, sent.size());
    asks = false;
    rounds(4);
    assertEquals(5, sent.size());
  }

  @Test
  void aPauseKeepsTheEpochAndALongSilenceEndsItOnce() {
    asks = false;
    heartbeats.start();
    long epoch = ask(1);
    rounds(8);
    assertEquals(0, support.givenNanosLeft(epoch, home.nanoTime()));
    assertEquals(epoch, ask(1));
    rounds(30);
    assertEquals(List.of(OTHER), lost);
    assertNotEquals(epoch, ask(1));
  }

  @Test
  void aRestartEndsTheEpochButNotItsLastExtension() {
    long epoch = ask(1);
    home.runForMillis(400);
    long next = ask(2);
    assertNotEquals(epoch, next);
    assertEquals(List.of(OTHER), lost);
    assertEquals(600 * MILLI, support.givenNanosLeft(epoch, home.nanoTime()));
    sent.clear();
    heartbeats.received(OTHER, new Heartbeat(OTHER, 1, 0, 0, 42));
    assertEquals(List.of(), sent, "a late request of the earlier incarnation");
    assertEquals(next, support.openEpoch());
  }

  private final class Wire implements Transport {
    @Override
    public void send(long store, GroupMessage message) { sent.add(message.message()); }

    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      throw new AssertionError("heartbeats are no requests");
    }

    @Override
    public void flush() {}
  }
}
