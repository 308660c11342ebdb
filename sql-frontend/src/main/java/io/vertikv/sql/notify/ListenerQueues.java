package io.vertikv.sql.notify;

import io.vertikv.sql.error.SqlState;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The notifications that the listeners of one server have yet to send to their clients. A batch counts once, however many queues have it.
 * While the queues are full they take nothing, and the log keeps the rest. A listener is ended only if it is far behind. Any thread.
 */
final class ListenerQueues {
  /** Of a batch's place in a queue. */
  private static final int PLACE_BYTES = 8;
  private static final int RESERVED_PART = 4;
  /** Five seconds, for which a listener that does not read can delay the others. */
  static final int PATIENCE_TICKS = 100;

  private final class Held {
    final NotificationBatch batch;
    final long bytes;
    final long sinceTick = ticks;
    int queues;

    Held(NotificationBatch batch) {
      this.batch = batch;
      bytes = batch.heapBytes();
    }
  }

  /** The queue of one session. Once it is closed it stays empty, so a client gets nothing that follows a lost notification. */
  final class Listener {
    private final NotificationClient client;
    private final Deque<Held> queue = new ArrayDeque<>();
    private volatile Set<String> channels = Set.of();
    private long queuedBytes;

    private Listener(NotificationClient client) { this.client = client; }

    void listenTo(Set<String> wanted) { channels = wanted; }

    private boolean wants(Set<String> offered) { return offered.stream().anyMatch(channels::contains); }

    int size() {
      synchronized (ListenerQueues.this) {
        return queue.size();
      }
    }

    /** Null if the queue is empty. */
    NotificationBatch poll() {
      synchronized (ListenerQueues.this) {
        Held held = queue.poll();
        if (held == null) return null;
        queuedBytes -= held.bytes;
        bytes -= PLACE_BYTES + (--held.queues == 0 ? held.bytes : 0);
        if (held.queues == 0) queued.remove(held.batch);
        return held.batch;
      }
    }

    /** False if it was closed before. */
    boolean close() {
      synchronized (ListenerQueues.this) {
        while (!queue.isEmpty()) poll();
        return open.remove(this);
      }
    }

    /** On the server's loop. */
    void end(String why) {
      if (close())
        client.dismiss(
            SqlState.CONNECTION_FAILURE.error("terminating connection because notifications may be lost: " + why));
    }
  }

  private final long bytesMax;
  private final Set<Listener> open = new LinkedHashSet<>();
  /** Each user reads its own copy of a batch, and the queues keep only the first. */
  private final Map<NotificationBatch, Held> queued = new HashMap<>();
  private long bytes;
  private long ticks;

  ListenerQueues(long bytesMax) { this.bytesMax = bytesMax; }

  synchronized Listener open(NotificationClient client) {
    Listener listener = new Listener(client);
    open.add(listener);
    return listener;
  }

  /** Every {@link NotificationFeed#TICK_MILLIS}. */
  synchronized void tick() { ticks++; }

  /** On the server's loop. Queues the batch for those of the listeners that want any of its channels. False if there is no room. */
  boolean offer(NotificationBatch batch, Collection<Listener> listeners) {
    Set<String> channels = batch.notifications().stream().map(Notification::channel).collect(Collectors.toSet());
    List<Listener> wanting = listeners.stream().filter(listener -> listener.wants(channels)).toList();
    if (wanting.isEmpty()) return true;
    for (Listener overdue; (overdue = overdueIfFull()) != null;)
      overdue.end("the session has not taken them, and the server keeps at most " + bytesMax + " bytes of them");
    if (!add(batch, wanting)) return false;
    wanting.forEach(listener -> listener.client.wake());
    return true;
  }

  private synchronized boolean add(NotificationBatch batch, List<Listener> listeners) {
    if (bytes >= (listeners.stream().allMatch(each -> each.queue.isEmpty()) ? bytesMax : sharedBytesMax()))
      return false;
    Held held = null;
    for (Listener listener : listeners) {
      if (!open.contains(listener)) continue;
      if (held == null) held = queued.computeIfAbsent(batch, Held::new);
      listener.queue.add(held);
      listener.queuedBytes += held.bytes;
      bytes += PLACE_BYTES + (held.queues++ == 0 ? held.bytes : 0);
    }
    return true;
  }

  /** The rest is for listeners with empty queues, so that a flood for one user does not take all room from another. */
  private long sharedBytesMax() {
    return bytesMax - bytesMax / RESERVED_PART;
  }

  /**
   * Of the listeners that have left a batch waiting for too long, the one with the longest queue. Null while these leave half of the room
   * to the others.
   */
  private synchronized Listener overdueIfFull() {
    if (bytes < sharedBytesMax()) return null;
    List<Listener> overdue = open.stream()
        .filter(each -> !each.queue.isEmpty() && ticks - each.queue.peek().sinceTick >= PATIENCE_TICKS).toList();
    long overdueBytes = PLACE_BYTES * overdue.stream().mapToLong(each -> each.queue.size()).sum()
        + overdue.stream().flatMap(each -> each.queue.stream()).distinct().mapToLong(held -> held.bytes).sum();
    return overdueBytes < bytesMax / 2
        ? null
        : Collections.max(overdue, Comparator.comparingLong(each -> each.queuedBytes));
  }
}
