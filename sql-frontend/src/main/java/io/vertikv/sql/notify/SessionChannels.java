package io.vertikv.sql.notify;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.memory.ConnectionMemory;
import io.vertikv.sql.memory.MemoryLease;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/** The channels that a session listens to, and what its transaction will do with channels. For the connection's thread. */
public final class SessionChannels {
  private static final int CHANNELS_MAX = 10_000;

  /** Takes a notification with the process id of its sender. */
  public interface Receiver {
    void accept(int processId, Notification notification);
  }

  private final NotificationLink link;
  private final List<ChannelStep> steps = new ArrayList<>();
  /** The notifications among the steps. */
  private final Set<Notification> raised = new LinkedHashSet<>();
  private final MemoryLease ofSteps;
  private final MemoryLease ofChannels;
  /** In the order of their LISTENs. A set is never changed, because the server's loop reads it. */
  private Set<String> channels = Set.of();
  /** The channels after the commit; null until {@link #prepare}. */
  private Set<String> prepared;
  private boolean areInTransaction;

  /** @param link null for a session that runs no statement on channels */
  public SessionChannels(NotificationLink link, ConnectionMemory memory) {
    this.link = link;
    ofSteps = memory.newLease();
    ofChannels = memory.newLease();
  }

  /** As of the last commit. */
  public Set<String> names() { return channels; }

  public void listen(String channel) { add(new ChannelStep.Listen(channel)); }

  /** @param channel null: all */
  public void unlisten(String channel) {
    if (!channels.isEmpty() || !steps.isEmpty()) add(new ChannelStep.Unlisten(channel));
  }

  public void raise(String channel, String payload) {
    Notification notification = Notification.checked(channel, payload);
    if (raised.contains(notification)) return;
    if (ofSteps.held() + notification.heapBytes() > link.transactionBytesMax())
      throw SqlState.PROGRAM_LIMIT_EXCEEDED
          .error("the notifications of a transaction may take " + link.transactionBytesMax() + " bytes of memory");
    add(notification);
    raised.add(notification);
  }

  private void add(ChannelStep step) {
    ofSteps.hold(step.heapBytes());
    steps.add(step);
  }

  /** For {@link #returnTo}. */
  public int mark() { return steps.size(); }

  public void returnTo(int mark) {
    while (steps.size() > mark) {
      ChannelStep step = steps.removeLast();
      ofSteps.release(step.heapBytes());
      if (step instanceof Notification notification) raised.remove(notification);
    }
  }

  /**
   * Before each try of the commit. From here on, the new channels miss no notification.
   *
   * @param transaction takes keys and values that commit with the transaction; null if that writes nothing
   */
  public void prepare(BiConsumer<Buffer, Buffer> transaction) {
    if (steps.isEmpty()) return;
    prepared = steps.size() == raised.size() ? channels : channelsAfterSteps();
    if (!channels.containsAll(prepared)) {
      Set<String> both = new HashSet<>(channels);
      both.addAll(prepared);
      ofChannels.resize(both.size() * ChannelStep.NAME_BYTES);
      link.catchUp();
      link.listenTo(both);
    }
    areInTransaction = transaction != null;
    if (areInTransaction && !raised.isEmpty())
      link.entries(raised).forEach(entry -> transaction.accept(entry.key(), entry.value()));
  }

  private Set<String> channelsAfterSteps() {
    Set<String> after = new LinkedHashSet<>(channels);
    for (ChannelStep step : steps) {
      switch (step) {
        case ChannelStep.Listen(String channel) -> after.add(channel);
        case ChannelStep.Unlisten(String channel) when channel == null -> after.clear();
        case ChannelStep.Unlisten(String channel) -> after.remove(channel);
        case Notification _ -> {}
      }
    }
    if (after.size() > CHANNELS_MAX)
      throw SqlState.PROGRAM_LIMIT_EXCEEDED.error("a session may listen to " + CHANNELS_MAX + " channels");
    return after;
  }

  /** After {@link #prepare} and the commit in the cluster. It stores the notifications of a transaction that has written nothing. */
  public void submit() {
    if (!raised.isEmpty() && !areInTransaction) link.submit(raised);
  }

  /** After {@link #submit}. It cannot fail. */
  public void commit() {
    if (steps.isEmpty()) return;
    boolean notifies = !raised.isEmpty();
    channels = prepared;
    endTransaction();
    if (notifies) link.publish();
  }

  /** Drops the steps that have not been committed. */
  public void endTransaction() {
    returnTo(0);
    if (prepared == null) return;
    prepared = null;
    link.listenTo(channels);
    ofChannels.resize(channels.size() * ChannelStep.NAME_BYTES);
  }

  /** Between transactions: passes on the notifications that wait. */
  public void deliver(Receiver receiver) {
    if (channels.isEmpty()) return;
    link.drain(batch -> {
      for (Notification each : batch.notifications())
        if (channels.contains(each.channel())) receiver.accept(batch.processId(), each);
    });
  }

  public void close() {
    if (link != null) link.listenTo(Set.of());
  }
}
