package io.vertikv.sql.notify;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * What the sessions of one server share for LISTEN and NOTIFY. It has no timer and sends no request while no session uses it. Any thread
 * may call it; its state is on the server's event loop.
 */
public final class NotificationHub {
  private static final long QUEUED_BYTES_MAX = 64 << 20;
  /** The queues may take this part of the memory limit, on top of it. */
  private static final int QUEUES_PART = 4;

  private final Context loop;
  private final long queuedBytesMax;
  private final ListenerQueues queues;
  /** Both by user, so that the limits of one user delay no other. */
  private final Map<String, NotificationFeed> feeds = new HashMap<>();
  private final Map<String, SharedRuns> publishing = new HashMap<>();
  private long timer = -1;

  public NotificationHub(Context loop, long memoryBytes) {
    this.loop = loop;
    queuedBytesMax = Math.min(QUEUED_BYTES_MAX, memoryBytes / QUEUES_PART);
    queues = new ListenerQueues(queuedBytesMax);
  }

  /** So the notifications of one transaction never fill the queues alone. */
  long transactionBytesMax() {
    return queuedBytesMax / 2;
  }

  /** The listener wants no channel yet. */
  ListenerQueues.Listener join(String user, NotificationLog log, NotificationClient client) {
    ListenerQueues.Listener listener = queues.open(client);
    loop.runOnContext(_ -> {
      feeds.compute(user, (_, feed) -> feed == null || feed.isEmpty() ? new NotificationFeed(loop, queues) : feed)
          .add(listener, log);
      if (timer < 0) timer = loop.owner().setPeriodic(NotificationFeed.TICK_MILLIS, _ -> tick());
    });
    return listener;
  }

  void leave(String user, ListenerQueues.Listener listener) {
    listener.close();
    loop.runOnContext(_ -> {
      if (feeds.containsKey(user)) feeds.get(user).remove(listener);
    });
  }

  private void tick() {
    queues.tick();
    feeds.values().removeIf(NotificationFeed::isEmpty);
    feeds.values().forEach(NotificationFeed::tick);
    if (!feeds.isEmpty()) return;
    loop.owner().cancelTimer(timer);
    timer = -1;
  }

  /** See {@link NotificationFeed#catchUp}. */
  Future<Void> catchUp(String user) {
    return onLoop(() -> catchUpOnLoop(user));
  }

  private Future<Void> catchUpOnLoop(String user) {
    return feeds.containsKey(user) ? feeds.get(user).catchUp() : Future.succeededFuture();
  }

  /** Moves the outbox to the log. The listeners of this server read the log at once, and the future waits for those of the user. */
  Future<Void> publish(String user, NotificationLog log) {
    return onLoop(() -> {
      SharedRuns runs = publishing.computeIfAbsent(user, _ -> new SharedRuns(loop));
      return runs.join(log::publish).andThen(_ -> {
        if (runs.isIdle()) publishing.remove(user, runs);
      }).compose(_ -> {
        for (String other : feeds.keySet()) if (!other.equals(user)) catchUpOnLoop(other);
        // A feed repeats a read that has failed.
        return catchUpOnLoop(user).otherwiseEmpty();
      });
    });
  }

  private Future<Void> onLoop(Supplier<Future<Void>> work) {
    Promise<Void> done = Promise.promise();
    loop.runOnContext(_ -> work.get().onComplete(done));
    return done.future();
  }
}
