package io.vertikv.sql.notify;

import io.vertikv.client.KeyValue;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.store.Waits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One session's part in the {@link NotificationHub}: its queue and its keys in the outbox. For the connection's thread, which it blocks. */
public final class NotificationLink {
  private static final Logger LOG = LoggerFactory.getLogger(NotificationLink.class);
  private static final long BATCH_BYTES = 32 << 10;
  private static final long RETRY_MILLIS = 100;

  /** @param token a random number, which names the session's keys in the outbox */
  public record Sender(String user, int processId, long token) {}

  private final NotificationHub hub;
  private final Sender sender;
  private final NotificationLog log;
  private final NotificationClient client;
  private final Waits waits;
  /** Null unless the session listens. */
  private ListenerQueues.Listener listener;
  private long serial;
  /** Slots are used again, because each scan of the outbox passes over the deleted keys until the engine compacts them. */
  private long nextSlot;
  /** The slots below it belong to commits that have not reported success, and so may still take effect. */
  private long firstSlot;
  private boolean awaitsCommit;

  public NotificationLink(NotificationHub hub, Sender sender, NotificationLog log, NotificationClient client,
      Waits waits) {
    this.hub = hub;
    this.sender = sender;
    this.log = log;
    this.client = client;
    this.waits = waits;
  }

  long transactionBytesMax() { return hub.transactionBytesMax(); }

  /** Returns when the feed has passed all earlier notifications, so that channels which are added next get only the later ones. */
  void catchUp() {
    if (listener == null) listener = hub.join(sender.user, log, client);
    // If the reads go on failing, the feed ends the connection.
    while (!waits.await(hub.catchUp(sender.user).map(true).otherwise(false))) waits.sleep(RETRY_MILLIS);
  }

  /** A new channel needs {@link #catchUp} first. The set must not change afterwards. */
  void listenTo(Set<String> channels) {
    if (listener == null) return;
    listener.listenTo(channels);
    if (!channels.isEmpty()) return;
    hub.leave(sender.user, listener);
    listener = null;
  }

  /** Takes the batches that are queued at the call. */
  void drain(Consumer<NotificationBatch> taker) {
    for (int left = listener == null ? 0 : listener.size(); left > 0; left--) {
      NotificationBatch batch = listener.poll();
      if (batch == null) return;
      taker.accept(batch);
    }
  }

  /** The entries of the outbox, for one try of a commit. */
  List<KeyValue> entries(Collection<Notification> notifications) {
    if (awaitsCommit) firstSlot = nextSlot;
    awaitsCommit = true;
    List<KeyValue> entries = new ArrayList<>();
    for (Iterator<Notification> rest = notifications.iterator(); rest.hasNext();) {
      List<Notification> some = new ArrayList<>();
      for (long bytes = 0; bytes < BATCH_BYTES && rest.hasNext(); bytes += some.getLast().heapBytes())
        some.add(rest.next());
      entries.add(new KeyValue(NotificationKeys.outbox(sender.token, nextSlot++),
          new NotificationBatch(sender.processId, serial++, some).encode()));
    }
    return entries;
  }

  /** Commits the notifications of a transaction that has no other writes. */
  void submit(Collection<Notification> notifications) {
    waits.awaitToTheEnd(log.submit(entries(notifications)));
  }

  /** After the commit, which is why it never fails. The wait keeps a sender from filling the outbox. */
  void publish() {
    awaitsCommit = false;
    try {
      waits.await(hub.publish(sender.user, log));
      nextSlot = firstSlot;
    } catch (SqlError failure) {
      LOG.debug("committed notifications stay in the outbox until a listener or another sender publishes them",
          failure);
    }
  }
}
