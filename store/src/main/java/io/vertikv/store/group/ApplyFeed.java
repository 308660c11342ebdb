package io.vertikv.store.group;

import io.vertikv.raft.log.EntryKind;
import io.vertikv.raft.log.IndexRange;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.raftlog.GroupLog;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Hands committed entries to the state machine, in order and each once, and only as many as it may have under way. Those
 * still held go from memory; the others (found at the start, or dropped to save memory) are read from the log by the
 * apply worker. An {@link ApplyGate} can hold an entry back, and one of the {@link ProvisionalEntries} waits for its next entry.
 *
 * <pre>
 *   applied ≤ handed ≤ committed
 *      | window  | waits here
 * </pre>
 */
final class ApplyFeed {
  /** @param toReport the entries, if a membership is among them */
  private record Task(long lastIndex, long bytes, List<LogEntry> toReport) {}

  private final GroupHost host;
  private final GroupListener listener;
  private final ApplyTarget target;
  private final ApplyWorker.Past log;
  private final HeldEntries held;
  private final ArrayDeque<Task> underWay = new ArrayDeque<>();
  private final Consumer<List<LogEntry>> recorded;
  private final Runnable replayStopped;
  private long bytesUnderWay;
  private long committed;
  private long handed;
  private long applied;
  /** Up to here the worker was told to hurry. */
  private long hurried;
  private boolean stopped;
  private ApplyGate gate = ApplyGate.NONE;
  /** The next entry, which waits at the gate; null: none does. */
  private LogEntry gated;
  private boolean preparing;
  private ProvisionalEntries provisional = ProvisionalEntries.NONE;
  /** The last provisional entry that was found to be the last committed one; 0: none was. */
  private long provisionalIndex;
  /** Nothing is handed over before this entry is applied: it has passed the gate, or a replay up to it may stop there. */
  private long aloneUntil;

  /**
   * @param recorded hears of committed entries with memberships among them, once these are in the engine; on the loop
   * @param replayStopped runs when a replay has ended early, which may leave the feed {@link #idle} although nothing was applied
   */
  ApplyFeed(GroupHost host, RaftGroup.Machine machine, ApplyWorker.Past log, HeldEntries held,
      Consumer<List<LogEntry>> recorded, Runnable replayStopped) {
    this.replayStopped = replayStopped;
    this.recorded = recorded;
    this.host = host;
    this.listener = machine.listener();
    this.target = machine.target();
    this.log = log;
    this.held = held;
    restart(machine.appliedIndex());
  }

  void gate(ApplyGate before) { gate = before; }

  void provisional(ProvisionalEntries entries) { provisional = entries; }

  long applied() { return applied; }

  /** True while the last committed entry is provisional, and all earlier ones are handed over. */
  boolean awaitsNextEntry() {
    return provisionalIndex == committed && handed < committed;
  }

  /** True for the last entry that {@link #awaitsNextEntry awaited its next one}. */
  boolean hasWaitedAt(long index) {
    return provisionalIndex == index;
  }

  /** The last entry that can be applied without a further commit, as far as is known. */
  long applicable() {
    return awaitsNextEntry() ? committed - 1 : committed;
  }

  /** Nothing is under way in the state machine. */
  boolean idle() {
    return underWay.isEmpty() && (gated == null || stopped);
  }

  /** The state machine is so far behind that what waits for it should not grow. */
  boolean full() {
    return handed < applicable();
  }

  /** The committed entries that are not handed over yet. */
  long heldBack() {
    return applicable() - handed;
  }

  /** Whether committed entries wait for more than the usual delay, in memory or in the log. */
  boolean isBehind() {
    return full() || applied < aloneUntil;
  }

  void committed(IndexRange range) {
    committed = range.last();
    feed();
  }

  void applied(long index) {
    applied = index;
    while (!underWay.isEmpty() && underWay.peekFirst().lastIndex <= index) {
      Task task = underWay.poll();
      bytesUnderWay -= task.bytes;
      if (!task.toReport.isEmpty()) recorded.accept(task.toReport);
    }
    feed();
  }

  /** What was handed over is to be written without waiting for more. */
  void hurry() {
    if (underWay.isEmpty() || hurried == handed) return;
    hurried = handed;
    host.apply().hurry();
  }

  void urge(WriteBehind.Urgency urgency) {
    if (urgency == WriteBehind.Urgency.NOW) hurry();
    else if (urgency == WriteBehind.Urgency.SOON) host.apply().endSoon();
  }

  /** Nothing more is handed over; what is under way ends. */
  void stop() { stopped = true; }

  /** The state is now a snapshot's: what had been committed before is part of it. */
  void restart(long appliedIndex) {
    committed = appliedIndex;
    handed = appliedIndex;
    applied = appliedIndex;
  }

  private void feed() {
    GroupLimits limits = host.limits();
    while (!stopped && handed < applicable() && gated == null && applied >= aloneUntil
        && underWay.size() < limits.applyTasksMax() && bytesUnderWay < limits.applyBytesMax()) {
      if (handed + 1 < held.firstIndex()) replay(Math.min(committed, held.firstIndex() - 1));
      else handOver(limits.applyBytesMax());
    }
    if (full()) hurry();
    if (gated == null || preparing || !underWay.isEmpty()) return;
    preparing = true;
    // In a task of its own, so that the state machine has taken up all earlier entries.
    host.loop().execute(() -> {
      if (!stopped) gate.prepare(gated, this::pass);
    });
  }

  private void pass() {
    if (stopped) return;
    LogEntry entry = gated;
    gated = null;
    preparing = false;
    if (held.firstIndex() == entry.index()) held.removeFirst();
    aloneUntil = entry.index();
    hand(List.of(entry), entry.sizeBytes());
    hurry();
    feed();
  }

  /** A replay has ended before this entry. */
  private void stopReplayAt(LogEntry entry) {
    underWay.clear();
    bytesUnderWay = 0;
    handed = entry.index() - 1;
    hurried = handed;
    aloneUntil = handed;
    if (provisional.isProvisional(entry)) provisionalIndex = entry.index();
    else gated = entry;
    feed();
    replayStopped.run();
  }

  private void replay(long last) {
    long first = handed + 1;
    handed = last;
    aloneUntil = last;
    // Read piece by piece by the worker: nothing of it is in memory now.
    underWay.add(new Task(last, 0, List.of()));
    host.apply().replay(new Replayer(last, committedTerm(last + 1)), host.loop(), log, first, last);
  }

  /** {@link GroupLog#NO_TERM}: the entry is not committed. */
  private long committedTerm(long index) {
    return index > committed ? GroupLog.NO_TERM : held.termOr(log.log(), index);
  }

  /** Returns what to apply for a provisional entry; null: it has no verdict yet. */
  private LogEntry withVerdict(LogEntry entry, long nextTerm) {
    if (nextTerm == GroupLog.NO_TERM) return null;
    return nextTerm == entry.term() ? entry : provisional.inDoubt(entry);
  }

  private void handOver(long bytesMax) {
    int count = (int) Math.min(committed - handed, held.lastIndex() - handed);
    List<LogEntry> entries = new ArrayList<>(count);
    long bytes = 0;
    for (int i = 0; i < count && bytes < bytesMax; i++) {
      LogEntry entry = held.at(held.firstIndex());
      if (gate.stopsAt(entry)) {
        gated = entry;
        break;
      }
      if (provisional.isProvisional(entry)) entry = withVerdict(entry, committedTerm(entry.index() + 1));
      if (entry == null) {
        provisionalIndex = committed;
        break;
      }
      held.removeFirst();
      bytes += entry.sizeBytes();
      entries.add(entry);
    }
    if (!entries.isEmpty()) hand(entries, bytes);
  }

  private void hand(List<LogEntry> entries, long bytes) {
    handed += entries.size();
    bytesUnderWay += bytes;
    underWay.add(new Task(handed, bytes, GroupRecord.concerns(entries) ? entries : List.of()));
    listener.apply(entries);
    // Elections and changes of membership wait for theirs.
    for (int i = 0; i < entries.size(); i++) if (entries.get(i).kind() != EntryKind.COMMAND) hurry();
  }

  /** Only the worker has the entries of a replay, so their memberships are reported here. */
  private final class Replayer implements ApplyWorker.Replay {
    private final long last;
    /** The entry behind the replay may be only in the loop's memory. */
    private final long termAfterLast;

    Replayer(long last, long termAfterLast) {
      this.last = last;
      this.termAfterLast = termAfterLast;
    }

    @Override
    public LogEntry toApply(LogEntry entry) {
      if (gate.stopsAt(entry)) return null;
      if (!provisional.isProvisional(entry)) return entry;
      return withVerdict(entry, entry.index() == last ? termAfterLast : log.log().term(entry.index() + 1));
    }

    @Override
    public void stopped(LogEntry before) { stopReplayAt(before); }

    @Override
    public void apply(List<LogEntry> entries, EngineBatch batch) { target.apply(entries, batch); }

    @Override
    public Postponement applyOrPostpone(List<LogEntry> entries, EngineBatch batch) {
      return target.applyOrPostpone(entries, batch);
    }

    @Override
    public void applied(List<LogEntry> entries) {
      if (GroupRecord.concerns(entries)) recorded.accept(entries);
      target.applied(entries);
    }
  }
}
