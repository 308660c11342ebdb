package io.vertikv.sql.notify;

import io.vertikv.client.KeyValue;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the log for the listeners that one user has at this server. Each user has a feed of its own, because the reads have that user's
 * rights and limits. A feed also publishes what a dead sender has left in the outbox. On the server's event loop.
 */
final class NotificationFeed {
  static final long TICK_MILLIS = 50;
  static final int TICKS_PER_OUTBOX_CHECK = 20;
  /** Thirty seconds, after which the clients are better off at another server. */
  static final int FAILING_TICKS_MAX = 600;

  private static final Logger LOG = LoggerFactory.getLogger(NotificationFeed.class);

  private final Context loop;
  private final ListenerQueues queues;
  private final SharedRuns reads;
  /** The log of the first listener is the one that is read. */
  private final SequencedMap<ListenerQueues.Listener, NotificationLog> listeners = new LinkedHashMap<>();
  /** The number of the next batch; negative until the end of the log is known. */
  private long position = -1;
  private long ticks;
  private long lastReadTick;
  /** When the outbox was last found empty, or with another first entry. */
  private long lastOutboxTick;
  private KeyValue firstUnpublished;
  private boolean checksOutbox;
  private String lastFailure = "no answer";

  NotificationFeed(Context loop, ListenerQueues queues) {
    this.loop = loop;
    this.queues = queues;
    reads = new SharedRuns(loop);
  }

  void add(ListenerQueues.Listener listener, NotificationLog log) { listeners.put(listener, log); }

  void remove(ListenerQueues.Listener listener) { listeners.remove(listener); }

  boolean isEmpty() { return listeners.isEmpty(); }

  /** Every {@link #TICK_MILLIS}, while the feed has listeners. */
  void tick() {
    ticks++;
    if (ticks - lastReadTick > FAILING_TICKS_MAX) endAll("the server cannot read them (" + lastFailure + ")");
    else if (ticks - lastOutboxTick > FAILING_TICKS_MAX)
      endAll("the server cannot publish those that a sender has left (" + lastFailure + ")");
    else {
      if (reads.isIdle()) catchUp();
      if (ticks % TICKS_PER_OUTBOX_CHECK == 0 && !checksOutbox) checkOutbox();
    }
  }

  /**
   * Succeeds when all that was in the log at the call has been offered to the listeners, or when the queues are full. The caller may be a
   * listener, which empties its queue only afterwards.
   */
  Future<Void> catchUp() {
    return reads.join(this::readToEnd);
  }

  private Future<Void> readToEnd() {
    if (isEmpty()) return Future.succeededFuture();
    NotificationLog log = listeners.firstEntry().getValue();
    Promise<Void> read = Promise.promise();
    onLoop(log.end()).onComplete(end -> {
      if (position < 0) position = end;
      if (end < position) lose("the cluster's log of them was replaced by an older one", read);
      else readUpTo(end, log, read);
    }, read::fail);
    return read.future().onFailure(this::failed);
  }

  private void readUpTo(long end, NotificationLog log, Promise<Void> read) {
    if (position == end) lastReadTick = ticks;
    if (position == end || isEmpty()) {
      read.complete();
      return;
    }
    onLoop(log.read(position, end)).onComplete(batches -> {
      if (batches.isEmpty()) {
        lose("some have expired before the server has read them", read);
        return;
      }
      lastReadTick = ticks;
      if (offer(batches)) readUpTo(end, log, read);
      else read.complete();
    }, read::fail);
  }

  /** False if the queues are full. The next tick reads the rest again. */
  private boolean offer(List<NotificationBatch> batches) {
    for (NotificationBatch batch : batches) {
      if (!queues.offer(batch, listeners.keySet())) return false;
      position++;
    }
    return true;
  }

  /** An entry that is still the first at the next check has been left by its sender. */
  private void checkOutbox() {
    checksOutbox = true;
    NotificationLog log = listeners.firstEntry().getValue();
    onLoop(log.firstUnpublished()).<Void>compose(first -> {
      if (first != null && first.equals(firstUnpublished)) return onLoop(log.publish());
      firstUnpublished = first;
      lastOutboxTick = ticks;
      return Future.succeededFuture();
    }).onFailure(this::failed).onComplete(_ -> checksOutbox = false);
  }

  /** The next try uses the log of another listener, because this one's session may have ended. */
  private void failed(Throwable failure) {
    LOG.debug("a request for notifications has failed, and will be repeated", failure);
    lastFailure = failure.getMessage();
    Map.Entry<ListenerQueues.Listener, NotificationLog> first = listeners.pollFirstEntry();
    if (first != null) listeners.put(first.getKey(), first.getValue());
  }

  private void lose(String why, Promise<Void> read) {
    endAll(why);
    read.fail(why);
  }

  /** The feed is then empty, and an empty feed is never used again. */
  private void endAll(String why) {
    listeners.keySet().forEach(listener -> listener.end(why));
    listeners.clear();
  }

  private <T> Future<T> onLoop(Future<T> future) {
    Promise<T> here = Promise.promise();
    future.onComplete(result -> loop.runOnContext(_ -> here.handle(result)));
    return here.future();
  }
}
