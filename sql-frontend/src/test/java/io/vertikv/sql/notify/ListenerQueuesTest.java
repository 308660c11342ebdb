package io.vertikv.sql.notify;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.assertEquals;
import org.junit.jupiter.api.Test;
import io.vertikv.sql.error.SqlError;
import java.util.Set;
import java.util.ArrayList;
import java.util.List;

class ListenerQueuesTest {
  private static final int BATCHES_THAT_FIT = 30;

  private final ListenerQueues queues = new ListenerQueues(BATCHES_THAT_FIT * 4 / 3 * batch("flood", 0).heapBytes());
  private final List<ListenerQueues.Listener> listeners = new ArrayList<>();
  private final List<String> ended = new ArrayList<>();
  private long serial;

  @Test
  void aSenderEndsNoListenerThatReadsAFullQueueInTime() {
    ListenerQueues.Listener reader = listen("flood");
    assertEquals(BATCHES_THAT_FIT, fill("flood"));
    for (int i = 0; i < 1_000; i++) {
      queues.tick();
      assertEquals(i, reader.poll().serial());
      assertEquals(1, fill("flood"));
    }
    assertEquals(List.of(), ended);
  }

  @Test
  void aListenerThatFillsTheQueuesIsEndedAfterItsTime() {
    listen("flood");
    fill("flood");
    tick(ListenerQueues.PATIENCE_TICKS - 1);
    assertFalse(offer("flood"));
    tick(1);
    assertTrue(offer("flood"));
    assertEquals(List.of("flood"), ended);
  }

  @Test
  void aFloodOnAnotherChannelEndsNoListenerInALongTransaction() {
    for (int i = 0; i < BATCHES_THAT_FIT; i++) listen("quiet");
    listen("flood");
    assertTrue(offer("quiet"));
    tick(ListenerQueues.PATIENCE_TICKS);
    assertEquals(BATCHES_THAT_FIT - 1, fill("flood"));
    assertEquals(List.of(), ended);
  }

  @Test
  void aFloodLeavesRoomForAListenerWithAnEmptyQueue() {
    listen("quiet");
    listen("flood");
    fill("flood");
    assertEquals(1, fill("quiet"));
  }

  private static NotificationBatch batch(String channel, long serial) {
    return new NotificationBatch(1, serial, List.of(new Notification(channel, "x".repeat(1_000))));
  }

  private boolean offer(String channel) {
    boolean taken = queues.offer(batch(channel, serial), listeners);
    if (taken) serial++;
    return taken;
  }

  /** Returns how many batches were taken. */
  private int fill(String channel) {
    int taken = 0;
    while (offer(channel)) taken++;
    return taken;
  }

  private void tick(int times) {
    for (int i = 0; i < times; i++) queues.tick();
  }

  private ListenerQueues.Listener listen(String channel) {
    listeners.add(queues.open(new NotificationClient() {
      @Override
      public void wake() {}

      @Override
      public void dismiss(SqlError why) { ended.add(channel); }
    }));
    listeners.getLast().listenTo(Set.of(channel));
    return listeners.getLast();
  }
}
