package io.vertikv.resp.evict;

import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.SweepBatch;
import io.vertikv.resp.evict.RoundAnswer.Measured;
import io.vertikv.resp.evict.VictimSearch.Sample;
import io.vertikv.resp.evict.VictimSearch.Victim;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.execute.RegionJournal;
import io.vertikv.txn.region.execute.SettledWatch;
import io.vertikv.txn.region.journal.RegionView;
import io.vertikv.txn.region.journal.WrittenRows;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.region.role.OperationTrait;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A region's part in the rounds while it is led here: it evicts what was ordered, takes a view, and has a worker measure that.
 * A measured region is idle until its next write: it leaves its figures with {@link LedRegions}, and releases its view after
 * {@link #VIEW_NANOS_MAX}. On the region's loop.
 */
final class RegionEviction {
  private static final Logger LOG = LoggerFactory.getLogger(RegionEviction.class);
  /** An older view is no reason to evict, and is replaced or released so that the engine can drop overwritten rows. */
  static final long VIEW_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);
  private static final int LOCKED_KEYS_MAX = 1024;
  private static final long NEVER = Long.MAX_VALUE;

  private final long id;
  private final Loop loop;
  private final RegionGateway gateway;
  private final RegionJournal journal;
  private final SettledWatch settled;
  private final Runnable unsettled;
  private final StoreEviction.Ports store;
  private final LedRegions led;
  private final LongAdder evictedBytes;
  private final VictimSearch search;
  /** Victims that transactions held; they would be chosen again and again. */
  private final Set<Bytes> locked = new HashSet<>();
  /** Null: the region has to be counted. Read by any thread. */
  private volatile LiveSize size;
  /** Null also while the region is idle and the engine has all its rows. */
  private RegionView view;
  private KeyRange range;
  private long viewNanos;
  private WrittenRows written;
  /** In which the view was measured; 0: in none. */
  private long round;
  /** The store's count of answers when the view was measured and committed; see {@link LedRegions}. */
  private long measuredAtAnswer = NEVER;
  /** The policy of the latest visit, which may be newer than a measurement that is still under way. */
  private EvictionPolicy policy = EvictionPolicy.NOEVICTION;
  private List<Victim> victims = List.of();
  private boolean releaseScheduled;
  private boolean suspended;
  private boolean idle;
  private boolean busy;
  private boolean ended;

  RegionEviction(RegionHost.Hosted region, RegionGateway gateway, StoreEviction.Ports store, LedRegions led,
      LongAdder evictedBytes) {
    id = region.id();
    loop = region.loop();
    journal = region.executor().runner().journal();
    settled = region.executor().settledWatch();
    unsettled = () -> led.becameUnsettled(id);
    this.gateway = gateway;
    this.store = store;
    this.led = led;
    this.evictedBytes = evictedBytes;
    RegionUsage usage = new RegionUsage(store.eviction(), loop::nanoTime);
    journal.recordUsageIn(usage);
    search = new VictimSearch(usage);
  }

  /** Any thread. */
  Loop loop() { return loop; }

  /** Any thread. */
  boolean needsCount() { return size == null; }

  /** Scans the region. */
  void count(Runnable then) {
    if (busy || ended || size != null) {
      then.run();
      return;
    }
    busy = true;
    size = new LiveSize();
    submit(new Measurement(null, _ -> then.run()));
  }

  /** @param then gets null if the size is not known */
  void visit(LedRegions.Visit visit, Consumer<Measured> then) {
    RoundRequest request = visit.request();
    policy = request.limit().policy();
    if (!busy && !journal.isContinuous()) forget();
    if (busy || size == null) {
      then.accept(null);
      return;
    }
    int ordered = round == request.number() - 1 ? request.orders().getOrDefault(id, 0) : 0;
    List<Victim> chosen = victims.subList(0, Math.clamp(ordered, 0, victims.size()));
    victims = List.of();
    boolean unchanged = written.isEmpty() && (view == null || isViewRecent());
    if (unchanged && chosen.isEmpty() && visit.sampleKeys() == 0
        && (!request.samples() || isSizeLowerBound() && settled.isSettledUnderLease())) {
      round = request.number();
      then.accept(report(request.samples() && isOldEnoughToProve(visit) ? size.bytes() : 0, Sample.NONE));
      return;
    }
    becomeActive();
    busy = true;
    evict(chosen, request.limit(), () -> submit(new Measurement(visit, then)));
  }

  private boolean isSizeLowerBound() { return measuredAtAnswer != NEVER && !size.mayHideRows(); }

  private boolean isOldEnoughToProve(LedRegions.Visit visit) { return measuredAtAnswer < visit.answersSoFar(); }

  /** A transaction that is prepared here may have committed elsewhere, so the lease is given only while the region is settled. */
  private void becomeIdle(Measured figures) {
    idle = true;
    journal.onNextChange(this::becomeActive);
    led.becameIdle(id, SizeSum.of(figures), isSizeLowerBound() ? settled.watch(unsettled) : null);
    if (view != null) releaseViewLater();
  }

  private void releaseViewLater() {
    if (releaseScheduled) return;
    releaseScheduled = true;
    long leftNanos = Math.max(0, VIEW_NANOS_MAX - (loop.nanoTime() - viewNanos));
    loop.schedule(TimeUnit.NANOSECONDS.toMillis(leftNanos) + 1, this::releaseView);
  }

  /** A view with rows that the engine lacks cannot be taken again later, so the next round has to replace it. */
  private void releaseView() {
    releaseScheduled = false;
    if (!idle || view == null) return;
    if (isViewRecent()) {
      releaseViewLater();
    } else if (journal.isApplied()) {
      view.close();
      view = null;
      victims = List.of();
    } else {
      becomeActive();
    }
  }

  /** The engine does not have the write that ends the idle time yet, so its rows are still those that were measured. */
  private void becomeActive() {
    if (!idle) return;
    idle = false;
    if (view == null && journal.isContinuous()) view = journal.appliedView();
    led.becameActive(id);
  }

  private void evict(List<Victim> chosen, SizeLimit limit, Runnable then) {
    if (chosen.isEmpty() || !store.expired().pause().tryBegin()) {
      then.run();
      return;
    }
    SweepBatch<Victim> batch = new SweepBatch<>(VictimRemoval.KEYS_MAX);
    for (int i = 0; i < chosen.size() && !batch.isFull(); i++)
      batch.add(chosen.get(i), chosen.get(i).candidate().bytes());
    BooleanSupplier isStillOrdered = () -> size != null && journal.isContinuous() && isViewRecent()
        && limit.equals(store.eviction().limit());
    submit(new VictimRemoval(batch.items(), limit.policy(), store.expired(), isStillOrdered, outcome -> {
      store.expired().pause().end();
      store.eviction().evicted(outcome.evictedKeys());
      store.expired().removed(outcome.expiredKeys());
      evictedBytes.add(outcome.bytes());
      if (locked.size() < LOCKED_KEYS_MAX) locked.addAll(outcome.locked());
      evict(chosen.subList(batch.items().size(), chosen.size()), limit, then);
    }));
  }

  private boolean isViewRecent() { return loop.nanoTime() - viewNanos < VIEW_NANOS_MAX; }

  /** Returns the figures for the round, and leaves them with the store for later rounds. */
  private Measured report(long leastBytes, Sample sample) {
    Measured figures = new Measured(id, range, size.bytes(), leastBytes, suspended ? 0 : size.evictableKeys(policy),
        sample.keys(), sample.victims().stream().map(Victim::candidate).toList());
    led.setEvictableKeys(id, figures.evictableKeys());
    // The end of a suspension writes no row, so only a measurement notices it.
    if (journal.isContinuous() && written.isEmpty() && !suspended && store.version().supports(Feature.IDLE_REGION_SUMS))
      becomeIdle(figures);
    return figures;
  }

  private void submit(RegionOperation operation) {
    gateway.submit(operation);
    gateway.flush();
  }

  /** Releases the view, and stops noting writes. */
  void forget() {
    if (size == null) return;
    journal.stop();
    size.cancel();
    if (view != null) {
      view.close();
      written.close();
    }
    size = null;
    view = null;
    round = 0;
    measuredAtAnswer = NEVER;
    victims = List.of();
    locked.clear();
  }

  void end() {
    ended = true;
    forget();
  }

  /** Takes the next view. Its figures are reported once a worker has them and the view's state is committed. */
  private final class Measurement implements RegionOperation {
    /** Null: this is the first view, which is counted. */
    private final LedRegions.Visit visit;
    private final RoundRequest request;
    private final Consumer<Measured> then;
    private final LiveSize measuring = size;
    /** A key that a transaction moves between regions must not count in both. Null before the first run. */
    private Deque<byte[]> prepared;
    private int stepsLeft = 1;
    private boolean committed;
    private boolean computed;
    private boolean overflowed;
    private long leastBytes;
    private Sample sample = Sample.NONE;

    Measurement(LedRegions.Visit visit, Consumer<Measured> then) {
      this.visit = visit;
      request = visit == null ? null : visit.request();
      this.then = then;
    }

    @Override
    public Mode mode() { return Mode.READ; }

    @Override
    public void keys(Consumer<byte[]> each) {}

    /**
     * Only figures that may lead to an eviction are worth waking a sleeping group. A round has one operation in each visited region, and
     * needs them all: the limit on operations would refuse the same regions in every round, and no excess would be proven.
     */
    @Override
    public boolean is(OperationTrait trait) {
      return trait == OperationTrait.PART_OF_FAN_OUT || trait == OperationTrait.NEEDS_NO_PROOF && !samples();
    }

    private boolean samples() { return request != null && request.samples(); }

    @Override
    public void run(Tx tx) {
      if (size == null || stepsLeft > 1 || computed || request != null && !journal.isContinuous()) return;
      overflowed = request != null && written.hasOverflowed();
      if (overflowed) return;
      if (prepared == null) prepared = journal.preparedUnits();
      if (samples()) journal.await(prepared);
      suspended = VictimRemoval.isSuspended(tx);
      locked.removeIf(key -> !LeaderDuties.of(tx).isHeld(key.array()));
      RegionView before = view;
      WrittenRows rows = written;
      written = new WrittenRows(RedisKeys.chosenDatabases(), store.eviction().freeJournalBytes());
      view = journal.view(written);
      range = view.range();
      viewNanos = loop.nanoTime();
      RegionView after = view.retain();
      Set<Bytes> leftOut = Set.copyOf(locked);
      long wallMillis = tx.nowMillis();
      stepsLeft++;
      store.workers().execute(() -> compute(before, after, rows, leftOut, wallMillis));
    }

    /** On a worker. */
    private void compute(RegionView before, RegionView after, WrittenRows rows, Set<Bytes> leftOut, long wallMillis) {
      try (before; after; rows) {
        if (request == null) measuring.count(after);
        else measuring.advance(before, after, rows.sorted());
        if (samples()) {
          leastBytes = measuring.leastBytes(after);
          if (!suspended) sample = search.sample(after, request, visit.sampleKeys(), leftOut, wallMillis);
        }
        computed = true;
      } catch (RuntimeException failure) {
        LOG.error("the size of region {} cannot be measured", id, failure);
      }
      loop.execute(() -> {
        if (!computed) forget();
        step();
      });
    }

    /** The region can say whether it is settled only between its tasks. */
    @Override
    public void completed() {
      committed = true;
      loop.execute(this::step);
    }

    @Override
    public void failed(RegionFailure failure) {
      LOG.debug("region {} is not measured in this round: {}", id, failure);
      step();
    }

    private void step() {
      if (--stepsLeft > 0) return;
      busy = false;
      // After an overflow the last size is reported, so that writers are slowed down if it is above the limit.
      boolean known = request != null && size != null && committed && (computed || overflowed);
      if (known && overflowed) store.eviction().credit().sizeRepeated();
      long provenBytes = known && isOldEnoughToProve(visit) ? leastBytes : 0;
      measuredAtAnswer = size != null && committed && computed ? led.measured(id) : NEVER;
      Measured result = known ? report(provenBytes, sample) : null;
      round = known ? request.number() : 0;
      victims = sample.victims();
      if (overflowed || view == null) forget();
      then.accept(result);
    }
  }
}
