package io.vertikv.resp.evict;

import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.SweepBatch;
import io.vertikv.resp.evict.RoundAnswer.Measured;
import io.vertikv.resp.evict.VictimSearch.Sample;
import io.vertikv.resp.evict.VictimSearch.Victim;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.execute.RegionJournal;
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
 * A region that is neither written nor sampled for {@link #VIEW_NANOS_MAX} becomes idle: it leaves its figures with {@link LedRegions},
 * and holds no view until its next write or visit. On the region's loop.
 */
final class RegionEviction {
  private static final Logger LOG = LoggerFactory.getLogger(RegionEviction.class);
  /** An older view is no reason to evict, and is replaced or released so that the engine can drop overwritten rows. */
  static final long VIEW_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);
  private static final int LOCKED_KEYS_MAX = 1024;

  private final long id;
  private final Loop loop;
  private final RegionGateway gateway;
  private final RegionJournal journal;
  private final StoreEviction.Ports store;
  private final LedRegions led;
  private final LongAdder evictedBytes;
  private final VictimSearch search;
  /** Victims that transactions held; they would be chosen again and again. */
  private final Set<Bytes> locked = new HashSet<>();
  /** Null: the region has to be counted. Read by any thread. */
  private volatile LiveSize size;
  private RegionView view;
  private long viewNanos;
  private WrittenRows written;
  /** In which the view was measured; 0: in none. */
  private long round;
  private List<Victim> victims = List.of();
  private boolean suspended;
  private boolean idle;
  private boolean busy;
  private boolean ended;

  RegionEviction(RegionHost.Hosted region, RegionGateway gateway, StoreEviction.Ports store, LedRegions led,
      LongAdder evictedBytes) {
    id = region.id();
    loop = region.loop();
    journal = region.executor().runner().journal();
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
  void visit(RoundRequest request, Consumer<Measured> then) {
    becomeActive();
    if (!busy && !journal.isContinuous()) forget();
    if (busy || size == null) {
      then.accept(null);
      return;
    }
    int ordered = round == request.number() - 1 ? request.orders().getOrDefault(id, 0) : 0;
    List<Victim> chosen = victims.subList(0, Math.clamp(ordered, 0, victims.size()));
    victims = List.of();
    if (chosen.isEmpty() && !request.samples() && written.isEmpty() && (isViewRecent() || mayBecomeIdle())) {
      round = request.number();
      Measured unchanged = measured(request, 0, Sample.NONE);
      if (!isViewRecent() && mayBecomeIdle()) becomeIdle(unchanged);
      then.accept(unchanged);
      return;
    }
    busy = true;
    evict(chosen, request.limit(), () -> submit(new Measurement(request, then)));
  }

  /** The end of a suspension writes no row, so only a measurement notices it. */
  private boolean mayBecomeIdle() {
    return store.sumsIdle().getAsBoolean() && !suspended && journal.isApplied();
  }

  private void becomeIdle(Measured figures) {
    idle = true;
    view.close();
    view = null;
    journal.onNextChange(this::becomeActive);
    led.becameIdle(id, SizeSum.of(figures));
  }

  /** The engine does not have the write that ends the idle time yet, so its rows are still those that were measured. */
  private void becomeActive() {
    if (!idle) return;
    idle = false;
    if (journal.isContinuous()) view = journal.appliedView();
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

  private Measured measured(RoundRequest request, long leastBytes, Sample sample) {
    return new Measured(id, view.range(), size.bytes(), leastBytes,
        suspended ? 0 : size.evictableKeys(request.limit().policy()), sample.keys(),
        sample.victims().stream().map(Victim::candidate).toList());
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

    Measurement(RoundRequest request, Consumer<Measured> then) {
      this.request = request;
      this.then = then;
    }

    @Override
    public Mode mode() { return Mode.READ; }

    @Override
    public void keys(Consumer<byte[]> each) {}

    /**
     * Only figures that may lead to an eviction are worth waking a sleeping group. A round has one operation in each region, and needs
     * them all: the limit on operations would refuse the same regions in every round, and no excess would be proven.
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
          long keys = suspended ? 0 : measuring.evictableKeys(request.limit().policy());
          sample = search.sample(after, request, keys, leftOut, wallMillis);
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

    @Override
    public void completed() {
      committed = true;
      step();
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
      Measured result = known ? measured(request, round == request.number() - 1 ? leastBytes : 0, sample) : null;
      round = known ? request.number() : 0;
      victims = sample.victims();
      if (overflowed || view == null) forget();
      then.accept(result);
    }
  }
}
