package io.vertikv.store.group;

import io.vertikv.raft.log.LogEntry;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.TableIngestion;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.group.member.LostPeers;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.SerialWork;
import io.vertikv.store.loop.SerialWorker;
import io.vertikv.store.raftlog.GroupLog;
import io.vertikv.store.raftlog.StoredEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jctools.queues.MpscUnboundedArrayQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes committed entries of one loop's groups into the engine, each group's in order, on a lane of its own:
 * everything that waits goes into one engine batch, and every loop gets one task that says so. Small entries of a group are joined
 * ({@link #take}), so that among many groups each is visited once for a batch.
 *
 * <p>Producers are event loops and must not wait, so the queue takes whatever comes. What bounds it is that every group
 * has only a window of entries under way ({@link GroupLimits#applyTasksMax}, {@link GroupLimits#applyBytesMax}) and holds
 * the rest back itself.
 *
 * <p><b>Write-behind.</b> No reply waits for the engine, so entries gather ({@link WriteBehind}) and are written sorted, with only the
 * newest row of each key. A group that needs the engine calls {@link #hurry}. After a small batch the lane still rests for a moment:
 * waking it for the next few entries would cost more than writing them. The wait is extended if the last batch had small rows, the load stays
 * heavy, and no group has called {@link #endSoon}.
 *
 * <p><b>Pacing.</b> While the engine asks for a lower rate, batches are smaller and the lane rests after each. The groups' windows then
 * fill, and clients are slowed evenly.
 *
 * <p><b>Long entries.</b> A target may stop before an entry that needs long work ({@link Postponement}). That work runs on a
 * {@link PreparationLane}, and only the tasks of the entry's group wait for it. A stop does not wait for them: the log has their entries.
 *
 * <p><b>A full disk.</b> A batch that the engine has no room for is tried again until there is; what is committed
 * meanwhile waits behind it, within every group's window. A stop does not wait for that: the log has it all.
 */
public final class ApplyWorker {
  private static final Logger LOG = LoggerFactory.getLogger(ApplyWorker.class);
  private static final int QUEUE_CHUNK = 1024;
  private static final int BATCH_BYTES_MAX = 6 << 20;
  /** With larger rows on average, the engine's work for each key is small beside that for the bytes. */
  private static final int SMALL_ROW_BYTES = 1 << 10;
  private static final int REPLAY_BYTES = 4 << 20;
  private static final int SMALL_BATCH_BYTES = 64 << 10;
  private static final int TAKEN_MAX = 1 << 15;
  private static final int JOINED_BYTES_MAX = 64 << 10;
  private static final long REST_NANOS = 500_000;
  private static final int PACED_BATCHES_PER_SECOND = 50;
  private static final long PACED_REST_NANOS_MAX = 250_000_000;
  private static final long FULL_DISK_RETRY_NANOS = 200_000_000;

  private final SerialWorker.Factory lanes;
  private final Engine engine;
  private final WriteBehind behind;
  private final ApplyMarks allMarks;
  private final ApplyMarks.Lane marks;
  private final Consumer<RuntimeException> failed;
  private final MpscUnboundedArrayQueue<Task> queue = new MpscUnboundedArrayQueue<>(QUEUE_CHUNK);
  /** From the queue, and not yet applied. */
  private final ArrayDeque<Task> taken = new ArrayDeque<>();
  private final EngineBatch batch = new EngineBatch();
  private final EngineBatch sorted = new EngineBatch();
  private final List<Applied> done = new ArrayList<>();
  /** By group, the tasks that wait for a preparation. The first task begins with the postponed entry. */
  private final Map<Long, List<Task>> postponed = new HashMap<>();
  /** The preparations that begin when the engine has the batch. */
  private final List<PreparationLane.Job> toPrepare = new ArrayList<>();
  /** Null until the first entry is postponed. */
  private PreparationLane preparations;
  private String name;
  private int writtenBytes;
  /** The rate that the engine asked for after the last write; 0: any. */
  private long pacedRate;
  /** The engine had no room for the batch. */
  private boolean held;
  private SerialWorker lane;
  private volatile Pause pause = Pause.NONE;
  private volatile boolean hurried;
  private volatile boolean mayExtend;
  /** The number of delays that the entries in the queue have waited, with the present one. */
  private volatile int delays;
  private long bytesBeforeDelay;
  private long batchBytesMax = BATCH_BYTES_MAX;
  /** Of the entries in the queue. */
  private final AtomicLong queuedBytes = new AtomicLong();
  private volatile boolean closing;
  /** Taken from the queue and not finished: the next step goes on with it. */
  private Replayed replaying;

  /** What a group's log holds, as its members are to know it. */
  record Past(GroupLog log, LostPeers lost) {}

  /** The target of entries that are read from the log. */
  interface Replay extends ApplyTarget {
    /** On the apply thread: the entry, or another one in its place. Null: the replay ends before this entry. */
    LogEntry toApply(LogEntry entry);

    /** On the loop, after {@link #applied} for all earlier entries. */
    void stopped(LogEntry before);
  }

  /** Tells of the end of a replay, in order with what was applied. */
  private record Stopped(Replay replay) implements ApplyTarget {
    @Override
    public void apply(List<LogEntry> entries, EngineBatch batch) {}

    @Override
    public void applied(List<LogEntry> entries) { replay.stopped(entries.getFirst()); }
  }

  /** Why the lane sleeps. After each pause it comes back by itself. */
  private enum Pause {
    NONE, GATHERING, RESTING
  }

  private sealed interface Task {}

  /** @param group 0: its entries are not marked */
  private record Applied(long group, ApplyTarget target, Loop loop, List<LogEntry> entries) implements Task {
    Applied with(List<LogEntry> part) { return new Applied(group, target, loop, List.copyOf(part)); }
  }

  /** A taken task to which later entries of its group are added. */
  private static final class Joined {
    final Applied task;
    long bytes;

    Joined(Applied first) { task = new Applied(first.group, first.target, first.loop, new ArrayList<>()); }
  }

  private record Replayed(Replay target, Loop loop, Past past, long next, long last) implements Task {}

  /** The group's postponed entry is prepared. */
  private record Prepared(long group) implements Task {}

  private record Stop() implements Task {}

  /** Without marks that outlive the process. */
  public ApplyWorker(SerialWorker.Factory lanes, Engine engine, WriteBehind behind, Consumer<RuntimeException> failed) {
    this(lanes, engine, behind, ApplyMarks.inHeap(), failed);
  }

  /** @param failed told once, on the lane, that nothing will be applied any more */
  public ApplyWorker(SerialWorker.Factory lanes, Engine engine, WriteBehind behind, ApplyMarks marks,
      Consumer<RuntimeException> failed) {
    this.allMarks = marks;
    this.marks = marks.newLane();
    this.lanes = lanes;
    this.engine = engine;
    this.behind = behind;
    this.failed = failed;
  }

  /** Before the first entry is submitted. @param name of the thread */
  public void start(String name) {
    this.name = name;
    lane = lanes.start(name, new Work(), this::fail);
  }

  /**
   * Applies the entries; the target hears of it on the loop. No entries: only a chance to collect garbage. The task does not wait for
   * postponed entries, and postpones none.
   */
  public void submit(ApplyTarget target, Loop loop, List<LogEntry> entries) {
    submit(0, target, loop, entries);
  }

  /** Submits the entries of a group, which get {@link ApplyMarks} and may be postponed. Its {@link GroupRecord} is written with them. */
  public void submit(long group, ApplyTarget target, Loop loop, List<LogEntry> entries) {
    queue.offer(new Applied(group, target, loop, entries));
    long bytesMax = mayExtend ? behind.extendedBytesMax() : behind.bytesMax();
    if (queuedBytes.addAndGet(bytesOf(entries)) >= bytesMax || entries.isEmpty()) hurry();
    else if (pause == Pause.NONE) lane.wake();
  }

  /** What was submitted so far does not wait for more. Any thread. */
  void hurry() {
    hurried = true;
    if (pause != Pause.RESTING) lane.wake();
  }

  /** What was submitted so far waits at most until the present delay ends. Any thread. */
  void endSoon() {
    if (mayExtend) mayExtend = false;
  }

  /** True while entries wait only because the wait was extended. Any thread. */
  public boolean isWaitExtended() {
    return delays > 1;
  }

  /** The entries of all groups that wait in memory, less what an extended wait may add. Any thread. */
  long backlogBytes() {
    return queuedBytes.get() - (behind.extendedBytesMax() - behind.bytesMax());
  }

  private static long bytesOf(List<LogEntry> entries) {
    long bytes = 0;
    for (int i = 0; i < entries.size(); i++) bytes += entries.get(i).sizeBytes();
    return bytes;
  }

  /** Reads committed entries from the log and applies them. */
  void replay(Replay target, Loop loop, Past past, long first, long last) {
    add(new Replayed(target, loop, past, first, last));
  }

  /** Applies what was submitted, unless there is no room for it, then ends the lane; returns when it has ended. */
  public void close() {
    closing = true;
    add(new Stop());
    lane.join();
    if (preparations != null) preparations.join();
  }

  private void add(Task task) {
    queue.offer(task);
    hurry();
  }

  private void fail(Throwable failure) {
    failed.accept(failure instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(failure));
  }

  private final class Work implements SerialWork {
    @Override
    public long step() {
      boolean gathered = pause == Pause.GATHERING;
      pause = Pause.NONE;
      if (held) {
        write();
        return rest();
      }
      if (!hasTasks()) return NEVER;
      if (!hurried && behind.delayNanos() > 0 && (!gathered || extendsWait())) {
        pause = Pause.GATHERING;
        bytesBeforeDelay = queuedBytes.get();
        delays = gathered ? delays + 1 : 1;
        return behind.delayNanos();
      }
      endWait();
      Task task = replaying != null ? replaying : next();
      replaying = null;
      return gather(task) ? rest() : ENDED;
    }

    private boolean extendsWait() {
      return mayExtend && delays < behind.delaysMax() && behind.isHeavy(queuedBytes.get() - bytesBeforeDelay);
    }

    /** Before the first entry is taken, so that a group's call for a later entry holds for the next wait. */
    private void endWait() {
      // Rows take more room in the batch than in their entries.
      batchBytesMax = Math.max(BATCH_BYTES_MAX, mayExtend || delays > 1 ? 3 * behind.extendedBytesMax() / 2 : 0);
      delays = 0;
      hurried = false;
      mayExtend = true;
    }

    private long rest() {
      if (pacedRate > 0 && !held && !closing) {
        pause = Pause.RESTING;
        return Math.clamp((long) (1e9 * writtenBytes / pacedRate), REST_NANOS, PACED_REST_NANOS_MAX);
      }
      if (!held && (writtenBytes >= SMALL_BATCH_BYTES || replaying != null)) return 0;
      pause = Pause.RESTING;
      if (!held) return REST_NANOS;
      return closing ? ENDED : FULL_DISK_RETRY_NANOS;
    }

    @Override
    public boolean hasWork() {
      return switch (pause) {
        case NONE -> hasTasks();
        case GATHERING -> hurried;
        case RESTING -> false;
      };
    }
  }

  private boolean hasTasks() { return replaying != null || !taken.isEmpty() || !queue.isEmpty(); }

  private Task next() {
    if (taken.isEmpty()) take();
    return taken.poll();
  }

  /** Entries pass only those of other groups: any other task ends the joining. */
  private void take() {
    Map<Long, Joined> open = new HashMap<>();
    for (int i = 0; i < TAKEN_MAX; i++) {
      Task task = queue.poll();
      if (!(task instanceof Applied applied) || applied.group == 0 || applied.entries.isEmpty()) {
        if (task != null) taken.add(task);
        return;
      }
      long bytes = bytesOf(applied.entries);
      Joined joined = open.get(applied.group);
      if (joined == null || joined.task.target != applied.target || joined.bytes + bytes > JOINED_BYTES_MAX) {
        joined = new Joined(applied);
        open.put(applied.group, joined);
        taken.add(joined.task);
      }
      joined.task.entries.addAll(applied.entries);
      joined.bytes += bytes;
    }
  }

  /** Takes this task and what waits behind it into one write: after a start thousands of groups have a little to replay. False at the end. */
  private boolean gather(Task first) {
    boolean more = true;
    for (Task task = first; task != null; task = more && hasRoom() ? next() : null) {
      switch (task) {
        case Applied applied -> {
          applyOrKeep(applied);
          queuedBytes.addAndGet(-bytesOf(applied.entries()));
        }
        case Replayed replayed -> {
          if (!keeps(replayed.past().log().id(), replayed)) replay(replayed);
        }
        case Prepared prepared -> resume(prepared.group());
        case Stop stop -> more = false;
      }
    }
    if (!hasRoom()) hurried = true;
    write();
    return more;
  }

  private void applyOrKeep(Applied task) {
    if (keeps(task.group(), task)) return;
    List<LogEntry> entries = task.entries();
    int from = 0;
    do {
      int to = from + mark(task.group(), entries, from);
      Postponement postponement = apply(task, to - from == entries.size() ? entries : entries.subList(from, to));
      if (postponement != null) {
        postpone(task, from + postponement.applied(), postponement.preparation());
        return;
      }
      from = to;
    } while (from < entries.size());
    done.add(task);
  }

  /** Returns how many entries from this position on may be applied together. */
  private int mark(long group, List<LogEntry> entries, int from) {
    if (entries.isEmpty()) return 0;
    long first = entries.get(from).index();
    long last = entries.getLast().index();
    long marked = marks.mark(group, first, last);
    return marked == last ? entries.size() - from : (int) (marked - first + 1);
  }

  private Postponement apply(Applied task, List<LogEntry> entries) {
    if (task.group() == 0) {
      task.target().apply(entries, batch);
      return null;
    }
    Postponement postponement = task.target().applyOrPostpone(entries, batch);
    if (Postponement.PASSED_OVER.equals(postponement)) return null;
    GroupRecord.put(task.group(), postponement == null ? entries : entries.subList(0, postponement.applied()), batch);
    return postponement;
  }

  /** True if the task must wait for a postponed entry of its group. It is then kept until {@link #resume}. */
  private boolean keeps(long group, Task task) {
    List<Task> waiting = postponed.isEmpty() ? null : postponed.get(group);
    if (waiting != null) waiting.add(task);
    return waiting != null;
  }

  private void postpone(Applied task, int position, Postponement.Preparation preparation) {
    List<LogEntry> entries = task.entries();
    if (position > 0) done.add(task.with(entries.subList(0, position)));
    postponed.put(task.group(), new ArrayList<>(List.of(task.with(entries.subList(position, entries.size())))));
    toPrepare.add(new PreparationLane.Job(task.group(), entries.get(position).index(), preparation));
  }

  private void resume(long group) {
    for (Task task : postponed.remove(group).reversed()) {
      if (task instanceof Applied applied) queuedBytes.addAndGet(bytesOf(applied.entries()));
      taken.addFirst(task);
    }
  }

  private void beginPreparations() {
    if (preparations == null) {
      preparations = new PreparationLane(allMarks.newLane(), () -> closing, group -> add(new Prepared(group)));
      preparations.start(lanes, name + "-long", this::fail);
    }
    toPrepare.forEach(preparations::submit);
    toPrepare.clear();
  }

  private boolean hasRoom() {
    long bytesMax = pacedRate == 0 ? batchBytesMax : Math.min(BATCH_BYTES_MAX, pacedRate / PACED_BATCHES_PER_SECOND);
    return replaying == null && batch.sizeBytes() < bytesMax;
  }

  private void replay(Replayed task) {
    List<LogEntry> entries = new ArrayList<>();
    GroupLog log = task.past().log();
    LogEntry stop = null;
    long last = marks.mark(log.id(), task.next(), task.last());
    for (StoredEntry stored : log.entries(task.next(), last + 1, REPLAY_BYTES)) {
      LogEntry entry = task.past().lost().entry(stored);
      LogEntry applied = task.target().toApply(entry);
      if (applied == null) {
        stop = entry;
        break;
      }
      entries.add(applied);
    }
    if (!entries.isEmpty()) applyOrKeep(new Applied(log.id(), task.target(), task.loop(), entries));
    if (stop != null) {
      Applied stopped = new Applied(log.id(), new Stopped(task.target()), task.loop(), List.of(stop));
      if (!keeps(log.id(), stopped)) done.add(stopped);
      return;
    }
    long next = entries.getLast().index() + 1;
    if (next > task.last()) return;
    Replayed rest = new Replayed(task.target(), task.loop(), task.past(), next, task.last());
    if (!keeps(log.id(), rest)) replaying = rest;
  }

  private void write() {
    writtenBytes = batch.sizeBytes();
    // A write may stall for long, so its last entry stays marked only if that has made the batch large.
    if (writtenBytes < 2 * batchBytesMax) marks.clear();
    boolean smallRows = writtenBytes < (long) SMALL_ROW_BYTES * batch.count();
    TableIngestion.ingestRuns(engine, batch);
    hold(!tookBatch());
    marks.clear();
    if (!smallRows || pacedRate > 0) endSoon();
    if (held) return;
    batch.clear();
    sorted.clear();
    for (int i = 0; i < done.size(); i++) {
      if (i == 0 || done.get(i).loop() != done.get(i - 1).loop()) tell(i);
    }
    done.clear();
    if (!toPrepare.isEmpty()) beginPreparations();
  }

  private boolean tookBatch() {
    if (batch.isEmpty()) return true;
    try {
      engine.write(batch.sorted(sorted, batchBytesMax + BATCH_BYTES_MAX));
      pacedRate = engine.writeBytesPerSecond();
      return true;
    } catch (EngineFailure failure) {
      if (failure.kind() != EngineFailure.Kind.DISK_FULL) throw failure;
      return false;
    }
  }

  private void hold(boolean full) {
    if (full && !held) LOG.warn("the disk has no room for what is committed: applying it waits");
    if (!full && held) LOG.info("committed entries are applied again");
    held = full;
  }

  /** One task for this and the following ones of the same loop. */
  private void tell(int from) {
    Loop loop = done.get(from).loop();
    int to = from;
    while (to < done.size() && done.get(to).loop() == loop) to++;
    List<Applied> part = List.copyOf(done.subList(from, to));
    loop.execute(() -> {
      for (Applied applied : part) applied.target().applied(applied.entries());
    });
  }
}
