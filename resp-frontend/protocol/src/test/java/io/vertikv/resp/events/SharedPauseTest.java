package io.vertikv.resp.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.GroupMessage;
import io.vertikv.store.rpc.Transport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Two stores on one loop, in virtual time. */
class SharedPauseTest {
  private record Task(long atMillis, Runnable work) {}

  private final List<Task> tasks = new ArrayList<>();
  private long nowMillis;
  private final Loop loop = new Loop() {
    @Override
    public void execute(Runnable task) { schedule(0, task); }

    @Override
    public Cancellable schedule(long delayMillis, Runnable work) {
      Task task = new Task(nowMillis + delayMillis, work);
      tasks.add(task);
      return () -> tasks.remove(task);
    }

    @Override
    public long nanoTime() { return TimeUnit.MILLISECONDS.toNanos(nowMillis); }

    @Override
    public long wallMillis() { return nowMillis; }

    @Override
    public boolean inLoop() { return true; }
  };
  private final Store[] stores = {new Store(0), new Store(1)};

  private final class Store implements Transport {
    final RemovalPause removals = new RemovalPause();
    final SharedPause shared;
    final long id;
    long pausedUntilMillis;

    Store(long id) {
      this.id = id;
      shared = new SharedPause(removals, new SharedPause.Ports(id, loop, this, () -> List.of(1 - id),
          () -> Math.max(0, pausedUntilMillis - nowMillis)));
    }

    /** Returns whether the client has its reply. */
    AtomicBoolean pause(long millis) {
      pausedUntilMillis = nowMillis + millis;
      AtomicBoolean answered = new AtomicBoolean();
      removals.announce(loop, () -> answered.set(true));
      pass(0);
      return answered;
    }

    @Override
    public void send(long store, GroupMessage message) { throw new UnsupportedOperationException(); }

    @Override
    public void request(long store, byte[] payload, long deadlineNanos, ReplyTarget reply) {
      loop.execute(() -> stores[(int) store].shared.asked(id, payload, reply::answered));
    }

    @Override
    public void flush() {}
  }

  private void pass(long millis) {
    long untilMillis = nowMillis + millis;
    while (tasks.stream().anyMatch(task -> task.atMillis <= untilMillis)) {
      Task next = tasks.stream().min(Comparator.comparingLong(Task::atMillis)).orElseThrow();
      tasks.remove(next);
      nowMillis = next.atMillis;
      next.work.run();
    }
    nowMillis = untilMillis;
  }

  @Test
  void theReplyWaitsForARemovalThatIsUnderWayAtAnotherStore() {
    assertTrue(stores[1].removals.tryBegin());
    AtomicBoolean answered = stores[0].pause(500);
    pass(100);
    assertFalse(answered.get());
    assertFalse(stores[1].removals.tryBegin());
    stores[1].removals.end();
    pass(1);
    assertTrue(answered.get());
    pass(400);
    assertTrue(stores[0].removals.tryBegin() && stores[1].removals.tryBegin());
  }

  @Test
  void theEndOfOnePauseLeavesThatOfAnotherNode() {
    stores[0].pause(5_000);
    stores[1].pause(5_000);
    stores[0].pause(0);
    assertTrue(stores[0].removals.isPaused());
    stores[1].pause(0);
    assertFalse(stores[0].removals.isPaused() || stores[1].removals.isPaused());
  }

  @Test
  void aLongPauseReachesARestartedStoreAndEndsWithItsNode() {
    stores[0].pause(3_600_000);
    stores[1] = new Store(1);
    for (int second = 0; second < 30; second++) {
      stores[0].shared.tick();
      pass(1_000);
      assertTrue(stores[1].removals.isPaused());
    }
    pass(SharedPause.HOLD_MILLIS_MAX);
    assertFalse(stores[1].removals.isPaused());
  }

  @Test
  void aRestartedStoreHearsOfAPauseWhenItConnects() {
    stores[0].pause(5_000);
    stores[1] = new Store(1);
    stores[0].shared.connected(1);
    pass(0);
    assertTrue(stores[1].removals.isPaused());
  }

  @Test
  void theBytesOfARequestArePinned() { assertEquals("2101ac02", HexFormat.of().formatHex(SharedPause.request(300))); }
}
