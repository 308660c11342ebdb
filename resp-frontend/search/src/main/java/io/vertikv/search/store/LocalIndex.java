package io.vertikv.search.store;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.search.index.DamagedIndex;
import io.vertikv.search.index.SearchIndex;
import io.vertikv.search.index.SearchView;
import io.vertikv.store.background.BackgroundRate;
import io.vertikv.store.background.BackgroundShare;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.loop.Loop;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One index on this store, with its waiting queries. Any thread; the work is done in <em>rounds</em>, of which one runs at a time.
 *
 * <p>A round takes a snapshot of the engine, and updates the documents of all lists in it from the snapshot's rows. The index is then
 * exactly what the snapshot says, apart from the ranges that are not built. The queries that waited when the round began get both. While no
 * further list is begun, later queries use that view with a snapshot of their own, and need no round.
 */
public final class LocalIndex {
  private static final Logger LOG = LoggerFactory.getLogger(LocalIndex.class);
  /** Writers are delayed while the listed keys are so much work, and until half of it is done. */
  private static final long BACKLOG_NANOS_MAX = 1_000_000_000;
  /** The cost of a key until it is measured. */
  private static final long FIRST_KEY_NANOS = 500_000;
  /** The newest measurement of that cost counts like one list among so many keys. */
  private static final int AVERAGED_KEYS = 1024;
  /** A round that no query waits for ends after so many keys, and releases its snapshot. */
  private static final int ROUND_KEYS_MAX = 4096;
  private static final int RETRY_SECONDS = 5;
  private static final int VERIFY_SECONDS = 24 * 3600;

  /** @param arriving the ranges that snapshots are replacing. @param paceChanged runs when {@link #lags} may have changed */
  record Environment(LocalStore store, SearchPorts ports, Loop clock, Supplier<List<KeyRange>> arriving,
      Runnable paceChanged, DocumentMemory documents, Verifications verifications, EngineFlushes flushes) {}

  /** @param upTo the last list that the view has */
  private record Current(Counted<SearchView> view, long upTo, RangeSet pending, long validFromMillis) {
    boolean holdsAt(long nowMillis) {
      return nowMillis >= validFromMillis && nowMillis <= view.get().fieldDeadlineMillis();
    }
  }

  private enum Ending {
    STOP, DROP
  }

  private final IndexedKeys keys;
  private final Environment environment;
  private final ChangeLists lists;
  private final BackgroundRate buildRate;
  /** Null: the next query needs a round. */
  private volatile Current current;
  private volatile long keyNanos = FIRST_KEY_NANOS;
  private volatile boolean lags;
  private volatile double built;
  private volatile boolean buildRests;
  private volatile boolean commitDue;
  private volatile boolean verifyDue;
  private volatile boolean verifies;
  private volatile boolean retryDue;
  /** True from the discarding of damaged files until the new ones have served a query, or are built and committed. */
  private volatile boolean isOnTrial;
  /** Why the files must be discarded; null: they need not. */
  private volatile RuntimeException damage;
  /** Why the index is closed until its next retry; null: it has not failed. */
  private volatile RuntimeException failure;
  private volatile Ending ending;
  /** Who removes a query answers it. Queries are added under the lock, so none is added once the index is ending. */
  private final Queue<StoreQuery> waiting = new ConcurrentLinkedQueue<>();
  private long seconds;

  // Guarded by this.
  private final List<Runnable> whenEnded = new ArrayList<>();
  private boolean started;
  private boolean running;
  private boolean woken;
  private boolean ended;

  // For the round.
  private boolean isRecorded;
  /** Null: it is not open. */
  private OpenIndex open;

  /** @param isRecorded true: it is from the last run, so the apply threads list its keys from their start */
  LocalIndex(IndexedKeys keys, Environment environment, long lastList, boolean isRecorded) {
    this.keys = keys;
    this.environment = environment;
    this.isRecorded = isRecorded;
    started = isRecorded;
    lists = new ChangeLists(keys.spec().id(), lastList, this::listWritten);
    buildRate = new BackgroundRate(BackgroundRate.ONE_THREAD, environment.store.background()::claim);
  }

  public IndexedKeys keys() { return keys; }

  /** True while the writers of its keys should wait. */
  public boolean lags() { return lags; }

  /** True while a query might have to wait for a build. */
  public boolean builds() { return built < 1; }

  public IndexStatus status() {
    RuntimeException last = failure;
    return new IndexStatus(keys.db(), keys.spec().name(), built, lists.backlog(), lags,
        last == null ? null : last.toString());
  }

  ChangeLists lists() { return lists; }

  /** Every apply thread lists the index's keys by now. */
  synchronized void start() {
    started = true;
    wake();
  }

  /** On the home loop. */
  void everySecond() {
    seconds++;
    // The id spreads the commits of many indexes, which would otherwise occupy all workers at once.
    if ((seconds + keys.spec().id()) % environment.ports.commitSeconds() == 0) commitDue = true;
    if (seconds % VERIFY_SECONDS == 0) verifyDue = true;
    if (seconds % RETRY_SECONDS == 0 && (failure != null || builds())) retryDue = true;
    // A round of a build may take longer than the query's client waits, and so may the wait for a worker.
    refuseLate();
    boolean keepsOldFiles = current instanceof Current now && now.view.get().isSuperseded();
    if (seconds == 1 || commitDue || verifyDue || retryDue || keepsOldFiles || !waiting.isEmpty()) wake();
  }

  /** The files cannot be trusted. */
  void discard(RuntimeException evidence) {
    damage = evidence;
    wake();
  }

  /** A query has failed in a way that damage could explain. */
  public void suspect() {
    verifyDue = true;
    wake();
  }

  /** Commits and closes the index; its keys are still listed. */
  void stop(Runnable then) { end(Ending.STOP, then); }

  /** Deletes the index, whose keys no apply thread lists any more. */
  void drop(Runnable then) {
    end(Ending.DROP, then);
  }

  private void end(Ending how, Runnable then) {
    boolean isOver;
    synchronized (this) {
      isOver = ended;
      if (ending == null) ending = how;
      if (!isOver) whenEnded.add(then);
      start();
    }
    // The last round may have to wait for a worker that builds the index's successor.
    for (StoreQuery query = waiting.poll(); query != null; query = waiting.poll()) query.refused(null);
    if (isOver) then.run();
  }

  // ---- queries

  /** Never blocks. */
  public void submit(StoreQuery query) {
    Current seen = current;
    if (seen != null && seen.upTo == lists.last() && !seen.view.get().isSuperseded())
      environment.ports.queries().execute(() -> readIfCurrent(query, seen));
    else await(query);
  }

  private void readIfCurrent(StoreQuery query, Current seen) {
    if (seen.pending.overlapsAny(query.ranges()) || !seen.view.retain()) {
      await(query);
      return;
    }
    try (EngineSnapshot snapshot = environment.store.engine().snapshot()) {
      long nowMillis = environment.clock.wallMillis();
      // The number is read after the snapshot was taken, so the snapshot has no later list.
      if (seen.upTo == lists.last() && damage == null && seen.holdsAt(nowMillis))
        read(query, seen.view.get(), snapshot, nowMillis, 1);
      else await(query);
    } finally {
      seen.view.release();
    }
  }

  private void read(StoreQuery query, SearchView view, EngineSnapshot snapshot, long nowMillis, double share) {
    try {
      query.read(view, snapshot, nowMillis, share);
      if (isOnTrial && isCurrent(view)) isOnTrial = false;
    } catch (DamagedIndex evidence) {
      // An older view may be of files that were discarded already.
      if (isCurrent(view)) discard(evidence);
      else suspect();
      query.refused(null);
    }
  }

  private boolean isCurrent(SearchView view) { return current instanceof Current now && now.view.get() == view; }

  private void await(StoreQuery query) {
    synchronized (this) {
      if (ending == null) {
        waiting.add(query);
        wake();
        return;
      }
    }
    query.refused(null);
  }

  // ---- rounds

  private void listWritten() {
    notePace();
    wake();
  }

  private void notePace() {
    long backlog = lists.backlog() * (lags ? 2 : 1);
    // Writers are delayed by the names of their keys, and those do not tell a new series from any other write.
    boolean now = failure == null && ending == null && !keys.isOfLabels()
        && (backlog * keyNanos > BACKLOG_NANOS_MAX || backlog > environment.ports.backlogMax());
    if (now == lags) return;
    lags = now;
    environment.paceChanged.run();
  }

  synchronized void wake() {
    woken = true;
    if (!started || running || ended) return;
    running = true;
    environment.ports.indexers().execute(this::run);
  }

  private void run() {
    List<StoreQuery> queries;
    synchronized (this) {
      woken = false;
      queries = List.copyOf(waiting);
    }
    Ending how = ending;
    boolean more = false;
    try {
      if (how == null) more = round(queries);
      else finish(how);
    } catch (DamagedIndex | MalformedBytes evidence) {
      damage = evidence;
      more = true;
      close();
    } catch (RuntimeException thrown) {
      LOG.error("index {} has failed; it is opened again as of its last commit", keys.spec().name(), thrown);
      failure = thrown;
      close();
    }
    notePace();
    refuseLate();
    afterRound(more, how != null);
  }

  private void afterRound(boolean more, boolean isLast) {
    synchronized (this) {
      running = false;
      ended = isLast;
      if (more || woken) wake();
      if (!isLast) return;
    }
    whenEnded.forEach(Runnable::run);
  }

  /** Returns whether another round has work. @param queries those that waited before it began */
  private boolean round(List<StoreQuery> queries) {
    boolean retries = retryDue;
    retryDue = false;
    if (damage != null && isOnTrial && failure == null) {
      LOG.warn("index {} is damaged again, and is closed for some seconds: {}", keys.spec().name(), damage.toString());
      failure = damage;
      close();
    }
    if (failure != null && !retries) return false;
    if (damage != null) discardFiles();
    if (open == null) openFiles();
    if (retries) open.build().retryPostponed();
    long writtenUpTo = lists.writtenUpTo();
    long beganNanos = environment.clock.nanoTime();
    Counted<EngineSnapshot> snapshot = new Counted<>(environment.store.engine().snapshot(), EngineSnapshot::close);
    try {
      boolean isComplete = follow(snapshot.get(), writtenUpTo, queries.isEmpty() ? ROUND_KEYS_MAX : Long.MAX_VALUE);
      if (!queries.isEmpty()) open.restoreFields(environment.clock.wallMillis());
      boolean hasBuilt = build(queries, snapshot.get(), environment.clock.nanoTime() - beganNanos);
      built = PendingBuild.builtShare(open.build().pending(), keys.ranges());
      if (isComplete) serve(queries, snapshot);
      if (isComplete) maintain(snapshot.get());
      else if (commitDue) commit();
      return !isComplete || hasBuilt;
    } finally {
      snapshot.release();
    }
  }

  /**
   * Builds slices, and returns whether there was one. A build that a query waits for is that client's work, and any other is background work.
   *
   * @param followNanos the round's time for written keys. Many writers must not keep the build below the background's floor
   */
  private boolean build(List<StoreQuery> queries, EngineSnapshot snapshot, long followNanos) {
    List<KeyRange> wanted = queries.stream().flatMap(query -> query.ranges().stream()).toList();
    boolean isAwaited = open.build().pending().overlapsAny(wanted);
    if (buildRests && !isAwaited) return false;
    long beganNanos = environment.clock.nanoTime();
    if (!buildSlice(wanted, snapshot)) return false;
    long floorNanos = followNanos / (BackgroundShare.SLOWDOWN_MAX - 1);
    boolean more = true;
    while (more && environment.clock.nanoTime() - beganNanos < floorNanos) more = buildSlice(wanted, snapshot);
    if (!isAwaited) restAfterBuild(beganNanos);
    return true;
  }

  private boolean buildSlice(List<KeyRange> wanted, EngineSnapshot snapshot) {
    KeyRange next = open.build().next(wanted, environment.arriving.get());
    if (next != null) open.buildSlice(next, snapshot);
    return next != null;
  }

  private void restAfterBuild(long beganNanos) {
    Loop loop = environment.clock;
    long nowNanos = loop.nanoTime();
    long restMillis = buildRate.restMillis(nowNanos - beganNanos, beganNanos, nowNanos);
    if (restMillis == 0) return;
    buildRests = true;
    loop.execute(() -> loop.schedule(restMillis, () -> {
      buildRests = false;
      wake();
    }));
  }

  private boolean follow(EngineSnapshot snapshot, long writtenUpTo, long keysMax) {
    // A superseded view keeps merged files on the disk, also while no query comes.
    if (current != null && (current.upTo != lists.last() || current.view.get().isSuperseded())) dropView();
    long[] done = {0};
    long[] sinceNanos = {environment.clock.nanoTime()};
    return open.follow(snapshot, writtenUpTo, count -> {
      long nowNanos = environment.clock.nanoTime();
      keyNanos = (keyNanos * AVERAGED_KEYS + nowNanos - sinceNanos[0]) / (AVERAGED_KEYS + count);
      sinceNanos[0] = nowNanos;
      notePace();
      done[0] += count;
      return done[0] < keysMax && ending == null;
    });
  }

  private void serve(List<StoreQuery> queries, Counted<EngineSnapshot> snapshot) {
    RangeSet pending = open.build().pending();
    long nowNanos = environment.clock.nanoTime();
    List<StoreQuery> ready = queries.stream().filter(query -> !pending.overlapsAny(query.ranges())
        || query.acceptsPart() && nowNanos - query.deadlineNanos() >= 0).toList();
    if (ready.isEmpty()) return;
    long nowMillis = environment.clock.wallMillis();
    Counted<SearchView> view = publish(snapshot.get(), nowMillis);
    for (StoreQuery query : ready) {
      double share = PendingBuild.builtShare(pending, query.ranges());
      // The view itself may have met a key that cannot be read.
      if (share < 1 && !query.acceptsPart() || !waiting.remove(query)) continue;
      view.retain();
      snapshot.retain();
      environment.ports.queries().execute(() -> {
        try {
          read(query, view.get(), snapshot.get(), nowMillis, share);
        } finally {
          snapshot.release();
          view.release();
        }
      });
    }
  }

  /** Tells the queries whose time is over of the build or the failure that they have waited for. Any thread. */
  private void refuseLate() {
    RuntimeException last = failure;
    double share = built;
    if (last == null && share == 1) return;
    long nowNanos = environment.clock.nanoTime();
    for (StoreQuery query : waiting) {
      boolean isLate = nowNanos - query.deadlineNanos() >= 0 && (last != null || !query.acceptsPart());
      if (!isLate || !waiting.remove(query)) continue;
      query.refused(last != null
          ? new CommandError(ErrorKind.TRY_AGAIN,
              "the index cannot be written at a node (" + last.getClass().getSimpleName() + ")")
          : new CommandError(ErrorKind.INDEX_BUILDING,
              "(" + (int) (100 * share) + " % at one node)" + (keys.isOfLabels() ? "" : "; see FT.INFO")));
    }
  }

  private Counted<SearchView> publish(EngineSnapshot snapshot, long nowMillis) {
    dropView();
    Counted<SearchView> view = new Counted<>(open.view(snapshot, nowMillis), SearchView::close);
    current = new Current(view, lists.doneUpTo(), new RangeSet(open.build().pending().ranges()),
        open.validFromMillis());
    return view;
  }

  private void maintain(EngineSnapshot snapshot) {
    if (commitDue) {
      open.clearDeparted(snapshot);
      commit();
    }
    if (!verifyDue || verifies) return;
    verifyDue = false;
    // After a start the clock may be wrong.
    Counted<SearchView> view = publish(snapshot, 0);
    OpenIndex verified = open;
    view.retain();
    verifies = true;
    environment.verifications.execute(() -> {
      try {
        view.get().verify(() -> ending != null || verified.isClosed());
      } catch (DamagedIndex evidence) {
        if (!verified.isClosed()) discard(evidence);
      } catch (UncheckedIOException unread) {
        LOG.warn("index {} cannot be verified: {}", keys.spec().name(), unread.toString());
      } finally {
        verifies = false;
        view.release();
      }
    });
  }

  private void commit() {
    commitDue = false;
    open.commit();
    if (!builds()) isOnTrial = false;
  }

  private void openFiles() {
    if (!isRecorded) {
      environment.ports.storage().discard(keys.spec().id());
      IndexRecords.add(environment.store.engine(), keys);
      isRecorded = true;
    }
    SearchIndex index = environment.ports.storage().open(keys.spec());
    verifyDue = index.committedRecord() != null;
    try {
      open = new OpenIndex(keys, environment, lists, index);
    } catch (MalformedBytes unreadable) {
      index.close();
      throw unreadable;
    }
    failure = null;
  }

  private void discardFiles() {
    LOG.warn("index {} is damaged, and is built again from the rows: {}", keys.spec().name(), damage.toString());
    close();
    environment.ports.storage().discard(keys.spec().id());
    damage = null;
    isOnTrial = true;
  }

  private void finish(Ending how) {
    if (how == Ending.STOP && damage != null) discardFiles();
    if (how == Ending.STOP && open != null) open.commit();
    close();
    if (how == Ending.STOP) return;
    environment.ports.storage().discard(keys.spec().id());
    IndexRecords.remove(environment.store.engine(), keys.spec().id());
  }

  private void close() {
    dropView();
    built = 0;
    OpenIndex closed = open;
    open = null;
    try {
      if (closed != null) closed.close();
    } catch (UncheckedIOException | DamagedIndex unclean) {
      LOG.warn("index {} was not closed in order: {}", keys.spec().name(), unclean.toString());
    }
  }

  private void dropView() {
    Current last = current;
    current = null;
    if (last != null) last.view.release();
  }
}
