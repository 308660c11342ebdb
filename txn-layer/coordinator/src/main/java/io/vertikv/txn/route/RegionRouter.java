package io.vertikv.txn.route;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.region.DirectRead;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.ReplicationWaitHandle;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.WaitHandle;
import io.vertikv.txn.region.WaitingOperation;
import io.vertikv.txn.region.WrittenRanges;
import io.vertikv.txn.region.cache.SharedRows;
import io.vertikv.txn.region.direct.DirectReader;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.cache.RouteMap;
import io.vertikv.txn.route.cache.RouteSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * A front-end loop's gateway to all regions. Each operation goes to the {@link LeaderChannel} of the region that has its keys. Splits, merges and
 * changes of leaders are hidden from the caller.
 *
 * <p><b>One line for each key.</b> A channel keeps its operations in order, in its {@link OrderedLine}. When the region's range changes, the line
 * <em>leaves</em>: it waits for the operations that are under way, and the router places all without an outcome again, in their order. Until then, new
 * operations on any key of the <em>old</em> range join the leaving line. So operations on one key are sent in the order of their submission. A write that
 * may have been done keeps its request id, since a region that was split off knows the requests of its parent.
 *
 * <p><b>The order of a lane.</b> A lane is the operations of one connection. To that connection they seem to run one after the other:
 * <ul>
 * <li>Operations on one region run there in the order of their submission, however often they are sent back.
 * <li>Operations on different regions share no key, and are under way at the same time. So other clients may see the second before the first.
 * <li>An operation over several regions, or one that may need keys which it does not name, <em>stands alone</em>; see {@link LaneOrder}.
 * </ul>
 *
 * <p><b>Keys in several regions.</b> The {@link CrossRegionExecutor} runs such an operation, unless the operation visits the regions itself
 * ({@link WalkingOperation}). If neither is possible, it fails with {@link RegionFailure.SeveralRegions}.
 *
 * <p><b>Keys without a known region.</b> The operation waits here while the {@link RouteLoader} asks, as long as it would wait for a leader.
 *
 * <p>If there is only one region, its channel gets every operation, and no key is looked up.
 */
public final class RegionRouter implements RegionGateway {
  private final Loop loop;
  private final Transport transport;
  private final ChannelContext context;
  private final RouteCache cache;
  private final RouteLoader loader;
  private final Events events = new Events();
  private final Placement placement = new Placement();
  private final OpenChannels channels;
  /** The channels whose lines still have operations that were placed by an old range. */
  private final List<LeaderChannel> leaving = new ArrayList<>();
  /** The channels that have got an operation since the last flush. */
  private final List<LeaderChannel> unflushed = new ArrayList<>();
  /** The operations with a key in no known region, in the order of their submission. */
  private ArrayDeque<PendingOperation> unrouted = new ArrayDeque<>();
  private final LaneOrder order = new LaneOrder(new LaneSink());
  private final RegionGateway steps = new Steps();
  private final DirectReader directReader;
  /** Null: operations over several regions are refused. */
  private CrossRegionExecutor coordinator;
  /** Null: waits for disks cannot ask the stores. */
  private StoreSyncs syncs;
  /** Null: no operation is sent in a batch. */
  private OperationBatchSender batches;
  /** The routes by which operations are placed. The cache may have newer ones, until {@link #adoptRoutes}. */
  private RouteMap map = RouteMap.EMPTY;
  private long channelsUpdated;
  /** The channel of the only region; null: each operation is placed by its keys. */
  private LeaderChannel soleChannel;
  private Loop.Cancellable retryTimer;

  /**
   * @param transport of the same loop
   * @param cache     one for the process
   */
  public RegionRouter(Loop loop, Transport transport, Replicas replicas, RouteCache cache, RouteSource source,
      RouteConfig config, RandomGenerator random) {
    this.loop = loop;
    this.cache = cache;
    this.loader = new RouteLoader(loop, source, this::routesLoaded);
    this.transport = transport;
    this.context = new ChannelContext(loop, replicas, config, new InFlightOperations(loop, config, this::ended),
        new RemoteSender(transport, config.limits().windowBytes()), events, random);
    this.channels = new OpenChannels(context);
    this.directReader = new DirectReader(loop, this::sharedRows, random);
  }

  /** Sets the executor of operations over several regions. Call it before the first operation. */
  public void runWide(CrossRegionExecutor by) {
    coordinator = by;
  }

  /** Sets the way to ask all stores what they have synced. Call it before the first operation. */
  public void askDisks(StoreSyncs of) {
    syncs = of;
  }

  /** Sets the sender for {@link #runInBatch}. Call it before the first operation. */
  public void sendBatches(OperationBatchSender sender) {
    batches = sender;
  }

  @Override
  public void runInBatch(List<? extends RegionOperation> operations, Consumer<BitSet> then,
      Consumer<RegionFailure> failed) {
    if (batches == null) then.accept(new BitSet());
    else batches.send(operations, this, then, failed);
  }

  /** Null: writes have no request ids. */
  RequestId nextBatchRequestId() {
    return context.config.requestIds() ? new RequestId(context.batchStream, context.nextSequence(), false) : null;
  }

  @Override
  public void submit(RegionOperation operation) {
    adoptRoutes();
    PendingOperation pending = context.intake.take(operation);
    if (pending == null) return;
    if (soleChannel != null && soleChannel.isClosed()) updateSoleChannel();
    if (soleChannel == null) place(pending);
    else soleChannel.line().take(pending);
  }

  @Override
  public void submitWalk(RegionOperation operation) {
    adoptRoutes();
    PendingOperation pending = context.intake.take(operation);
    if (pending == null) return;
    pending.spreads = true;
    place(pending);
  }

  @Override
  public boolean readNow(DirectRead read) {
    return map == cache.map() && directReader.read(read);
  }

  @Override
  public Predicate<DirectRead> readerForThread(RandomGenerator random) {
    return new DirectReader(loop, key -> rowsIfLed(cache.find(key)), random)::read;
  }

  @Override
  public KeyRange ledHere(byte[] key) {
    RegionRoute route = cache.map().find(key);
    LocalReplica own = route == null ? null : context.replicas.find(route.region());
    return own != null && own.leads() ? route.range() : null;
  }

  /** Null: the key's region is not led in this process, as far as is known. A direct read opens no channel. */
  private SharedRows sharedRows(byte[] key) {
    RegionRoute route = soleChannel != null ? soleChannel.route() : routeOfLine(key);
    if (route == null || !leaving.isEmpty() && leaving.contains(channels.find(route.region()))) return null;
    return rowsIfLed(route);
  }

  /** Any thread. @param route may be null */
  private SharedRows rowsIfLed(RegionRoute route) {
    LocalReplica own = route == null ? null : context.replicas.find(route.region());
    return own != null && own.leads() ? own.rows() : null;
  }

  @Override
  public void submitAgain(RegionOperation operation, RequestId name) {
    adoptRoutes();
    place(context.intake.takeAgain(operation, name));
  }

  @Override
  public WaitHandle await(WaitingOperation operation) {
    adoptRoutes();
    placement.lookAtKeys(operation);
    if (placement.several) return RefusedWait.of(loop, operation, new RegionFailure.SeveralRegions());
    if (placement.owner != null) return channels.of(placement.owner).await(operation);
    // The client's next look may be handed over, and would then load no route here.
    loader.loadMissing(operation, map);
    return RefusedWait.of(loop, operation, new RegionFailure.NotLeader(0));
  }

  @Override
  public ReplicationWaitHandle awaitCopies(Lane lane, int wanted, IntConsumer told) {
    WrittenRanges written = lane.written();
    ReplicationWait wait = new ReplicationWait(loop, this, wanted, copies -> {
      int ofAll = written.copies(copies);
      if (copies >= wanted) written.has(copies);
      told.accept(ofAll);
    });
    wait.begin(written.ranges(wanted), cache);
    return wait;
  }

  @Override
  public ReplicationWaitHandle awaitDisks(Lane lane, int wanted, IntConsumer told) {
    SyncedWait wait = new SyncedWait(loop, this, syncs, wanted, told);
    wait.begin(lane.written().rangesWithForgotten(), cache);
    return wait;
  }

  /** Waits until all that any region has committed is on the disks of a majority of its replicas. */
  public ReplicationWaitHandle awaitDurable(List<Long> allStores, Runnable done) {
    DurableWait wait = new DurableWait(loop, this::awaitDurableRegions, done);
    wait.begin(syncs, allStores);
    return wait;
  }

  private ReplicationWaitHandle awaitDurableRegions(Runnable done) {
    SyncedWait wait = new SyncedWait(loop, this, syncs, SyncedWait.MAJORITY, _ -> done.run());
    wait.begin(List.of(KeyRange.ALL), cache);
    return wait;
  }

  @Override
  public RegionGateway steps() {
    return steps;
  }

  @Override
  public OpenTransaction begin() { return coordinator.begin(); }

  @Override
  public void flush() {
    flushChannels();
    if (soleChannel != null) {
      LeaderChannel only = soleChannel;
      only.line().pump();
      only.flushLocal();
    }
    context.remote.flush();
    context.intake.turnEnds();
  }

  private void flushChannels() {
    if (unflushed.isEmpty()) return;
    // All lines are pumped before the first flush, so that each other loop gets one task.
    for (int i = 0; i < unflushed.size(); i++) unflushed.get(i).line().pump();
    // An operation that is answered within the flush may submit more, so the list can grow.
    for (int i = 0; i < unflushed.size(); i++) {
      LeaderChannel channel = unflushed.get(i);
      channel.line().pump();
      channel.flushLocal();
    }
    unflushed.clear();
    transport.flush();
  }

  /** A gateway for work that only this store should do, while it leads the region. Otherwise operations fail with {@link RegionFailure.NotLeader}. */
  public RegionGateway whereLed(long region) {
    return new RegionGateway() {
      @Override
      public void submit(RegionOperation operation) {
        adoptRoutes();
        RegionRoute route = map.region(region);
        LeaderChannel channel = route == null ? channels.find(region) : channels.of(route);
        if (channel == null) loop.execute(() -> operation.failed(new RegionFailure.NotLeader(0)));
        else submitWhereLed(channel, operation);
      }

      @Override
      public void flush() { RegionRouter.this.flush(); }
    };
  }

  private void submitWhereLed(LeaderChannel channel, RegionOperation operation) {
    channel.line().submitWhereLed(operation);
    markForFlush(channel);
  }

  // ---- steps of transactions, which need no order

  private final class Steps implements RegionGateway {
    @Override
    public void submit(RegionOperation step) {
      adoptRoutes();
      PendingOperation pending = context.intake.take(step);
      if (pending == null) return;
      pending.unordered = true;
      place(pending);
    }

    @Override
    public void submitAgain(RegionOperation step, RequestId name) {
      adoptRoutes();
      PendingOperation pending = context.intake.takeAgain(step, name);
      pending.unordered = true;
      place(pending);
    }

    @Override
    public void flush() { RegionRouter.this.flush(); }
  }

  /** An unordered operation waits for no leaving line, so it goes by the newest routes. */
  private void routingKeysOfUnordered(PendingOperation pending, Consumer<byte[]> each) {
    byte[] destination = pending.operation() instanceof Handover handover ? handover.takeFirstDestination() : null;
    if (destination != null && map.find(destination) != null) each.accept(destination);
    else pending.routingKeys(each);
  }

  private void placeUnordered(PendingOperation pending) {
    RegionRoute[] last = new RegionRoute[1];
    boolean[] unknown = new boolean[1];
    boolean[] several = new boolean[1];
    routingKeysOfUnordered(pending, key -> {
      RegionRoute route = map.find(key);
      unknown[0] |= route == null;
      several[0] |= last[0] != null && !isSameRegion(route, last[0]);
      last[0] = route;
    });
    if (unknown[0]) {
      awaitRoutes(pending);
    } else if (several[0]) {
      loop.execute(() -> pending.fail(new RegionFailure.SeveralRegions()));
    } else {
      LeaderChannel channel = channels.of(last[0]);
      channel.sendUnordered(pending);
      markForFlush(channel);
    }
  }

  // ---- one line for each key

  /** Sends an operation that is new or has come back, unless earlier operations of its lane must end first. */
  private void place(PendingOperation pending) {
    if (pending.unordered) {
      placeUnordered(pending);
      return;
    }
    placement.look(pending);
    if (!order.keeps(pending, placement.alone)) dispatch(pending);
    if (order.isEmpty() || soleChannel == null) return;
    // Later operations of the lane must not overtake this one through the only channel, which may still need a flush.
    markForFlush(soleChannel);
    soleChannel = null;
  }

  /** Sends the operation to where {@link Placement#look} has just placed it. */
  private void dispatch(PendingOperation pending) {
    if (pending.lane() != null) pending.lane().goesBy(pending.settings);
    pending.standsAlone = placement.alone;
    if (placement.several) {
      runOverSeveralRegions(pending);
    } else if (placement.owner == null) {
      awaitRoutes(pending);
    } else {
      LeaderChannel channel = channels.of(placement.owner);
      channel.line().take(pending);
      markForFlush(channel);
    }
  }

  private final class LaneSink implements LaneOrder.Sink {
    @Override
    public boolean standsAlone(PendingOperation pending) {
      placement.look(pending);
      return placement.alone;
    }

    @Override
    public boolean joins(PendingOperation pending) {
      if (coordinator == null || !coordinator.collects(pending.lane())) return false;
      placement.look(pending);
      return placement.several && pending.settings == pending.lane().settings() && isCoordinated(pending);
    }

    @Override
    public void open(PendingOperation pending) {
      context.intake.beginsLate(pending);
      dispatch(pending);
    }
  }

  /** Called when an operation has its outcome. The next ones of its lane may then be sent. */
  private void ended(PendingOperation pending) {
    if (order.isEmpty()) return;
    if (order.ended(pending)) {
      loop.execute(() -> {
        order.advance(pending.lane());
        updateSoleChannel();
        flush();
      });
    }
    if (order.isEmpty()) updateSoleChannel();
  }

  private void runOverSeveralRegions(PendingOperation pending) {
    if (!pending.reads() && pending.lane() != null) pending.lane().written().anywhere();
    if (mayRunAnew(pending) && pending.operation() instanceof WalkingOperation walking && walking.walks()) {
      walking.walk(() -> {
        if (walking.walks()) pending.succeed();
        else runOverSeveralRegions(pending);
      });
    } else if (isCoordinated(pending)) {
      coordinator.run(pending.operation(), failure -> {
        if (failure == null) pending.succeed();
        else if (failure instanceof RegionFailure.OtherSettings) placeByNewSettings(pending);
        else pending.fail(failure);
      });
    } else {
      loop.execute(() -> pending.fail(new RegionFailure.SeveralRegions()));
    }
  }

  /** False for a write that may have been done while its keys lay in one region. A run over several regions would ignore its request id. */
  private static boolean mayRunAnew(PendingOperation pending) {
    return pending.reads() || !pending.uncertain;
  }

  private boolean isCoordinated(PendingOperation pending) {
    boolean walks = pending.operation() instanceof WalkingOperation walking && walking.walks();
    return coordinator != null && mayRunAnew(pending) && !walks && !pending.ofOneLeader
        && maySpanRegions(pending.operation());
  }

  /** Places an operation after a change of the shared settings. Its keys may lie elsewhere under the new ones, and even in one region. */
  private void placeByNewSettings(PendingOperation pending) {
    pending.spreads = false;
    context.intake.beginsLate(pending);
    place(pending);
    flush();
  }

  private static boolean maySpanRegions(RegionOperation operation) {
    return operation.mode() != RegionOperation.Mode.EXCLUSIVE || operation.is(OperationTrait.MAY_CLOSE_REGIONS);
  }

  /** Finds the line to which the keys of one operation belong. The router reuses one instance, so the fields are of the last operation. */
  private final class Placement implements Consumer<byte[]> {
    private boolean hasNoKey;
    private boolean hasSeveralKeys;
    /** The operation needs several regions. */
    boolean several;
    /** No other operation of its lane may be under way at the same time. */
    boolean alone;
    /** The route of the line that has the operation's last key; null: that key's region is not known. */
    RegionRoute owner;

    void lookAtKeys(RegionOperation operation) {
      hasNoKey = true;
      hasSeveralKeys = false;
      several = false;
      owner = null;
      operation.routingKeys(this);
    }

    void look(PendingOperation pending) {
      pending.settings = cache.settings().number();
      lookAtKeys(pending);
      if (hasNoKey) owner = map.only();
      several |= pending.spreads || hasNoKey && owner == null;
      // Under new settings a key may belong to another line, while earlier operations of the lane on that key are still in the old line.
      Lane lane = pending.lane();
      boolean settingsChanged = lane != null && lane.underWay() > 1 && lane.settings() != pending.settings;
      // An operation on a range names only its ends. If their regions are unknown, known regions may still lie between them.
      boolean hasUnknownEnd = hasSeveralKeys && owner == null;
      // After a merge, operations on keys within the range may still be in the line of a former region.
      boolean spansOldLine = (hasNoKey || hasSeveralKeys) && !leaving.isEmpty();
      alone = several || hasUnknownEnd || settingsChanged || spansOldLine
          || pending.is(OperationTrait.MAY_NEED_OTHER_KEYS);
    }

    @Override
    public void accept(byte[] key) {
      RegionRoute ofKey = routeOfLine(key);
      several |= !hasNoKey && !isSameRegion(ofKey, owner);
      hasSeveralKeys |= !hasNoKey;
      hasNoKey = false;
      owner = ofKey;
    }
  }

  /** The route of the region whose line has the key: a leaving line keeps the keys of its old range. Null: none is known. */
  private RegionRoute routeOfLine(byte[] key) {
    for (int i = 0; i < leaving.size(); i++) {
      if (leaving.get(i).route().range().contains(key)) return leaving.get(i).route();
    }
    return map.find(key);
  }

  /** Null stands for an unknown region. */
  private static boolean isSameRegion(RegionRoute one, RegionRoute other) {
    return one == null ? other == null : other != null && one.region() == other.region();
  }

  /** Call it after the channel has its operation: an outcome that is reported meanwhile may lead to a flush. */
  private void markForFlush(LeaderChannel channel) {
    if (unflushed.isEmpty() || unflushed.getLast() != channel) unflushed.add(channel);
  }

  // ---- changes of routes

  /** Switches to the newest routes of the process, and places the operations that were waiting for routes. */
  private void adoptRoutes() {
    if (cache.map() != map) adoptRoutes(cache.map());
  }

  private void adoptRoutes(RouteMap now) {
    List<LeaderChannel> changed = new ArrayList<>();
    for (RegionRoute old : now.changesSince(map).removed()) {
      LeaderChannel channel = channels.find(old.region());
      if (channel != null) changed.add(channel);
    }
    map = now;
    changed.sort(Comparator.comparingLong(LeaderChannel::serial));
    for (LeaderChannel channel : changed) {
      if (!channel.line().isLeaving()) updateChannel(channel);
    }
    ArrayDeque<PendingOperation> waiting = unrouted;
    unrouted = new ArrayDeque<>();
    waiting.forEach(this::place);
    updateSoleChannel();
  }

  /** The route of the channel's region was replaced or removed. */
  private void updateChannel(LeaderChannel channel) {
    channelsUpdated++;
    RegionRoute now = map.region(channel.route().region());
    boolean keepsRange = now != null && now.range().equals(channel.route().range());
    if (!keepsRange && !channel.line().isIdle()) leave(channel);
    else if (now == null) channels.close(channel);
    else channel.route(now);
  }

  private void leave(LeaderChannel channel) {
    leaving.add(channel);
    directReader.forgetUpcoming();
    channel.leave();
  }

  /** The direct reader of this router's loop. */
  public DirectReader directReader() { return directReader; }

  /** How often a channel was visited because routes had changed. */
  long channelsUpdated() { return channelsUpdated; }

  int channelsOpen() { return channels.count(); }

  private void updateSoleChannel() {
    boolean noOperationWaits = leaving.isEmpty() && unrouted.isEmpty() && order.isEmpty();
    soleChannel = map.only() != null && noOperationWaits ? channels.of(map.only()) : null;
  }

  /** Handles what the channels report. */
  private final class Events implements ChannelEvents {
    @Override
    public void learned(List<RegionRoute> routes) {
      cache.put(routes);
      adoptRoutes();
      flushChannels();
    }

    @Override
    public void learned(SharedSettings current) { cache.learn(current); }

    @Override
    public void settled(LeaderChannel channel, SharedSettings current) {
      cache.learn(current);
      leave(channel);
    }

    @Override
    public void doubted(RegionRoute route) { loader.reload(route.range()); }

    @Override
    public void spreads(PendingOperation pending) {
      pending.spreads = true;
      place(pending);
    }

    @Override
    public void left(LeaderChannel channel, List<PendingOperation> operations) {
      leaving.remove(channel);
      RegionRoute now = map.region(channel.route().region());
      if (now == null) channels.close(channel);
      else channel.arrive(now);
      operations.forEach(RegionRouter.this::place);
      updateSoleChannel();
      flushChannels();
    }

    @Override
    public void returned(List<PendingOperation> operations) {
      adoptRoutes();
      long nowNanos = loop.nanoTime();
      for (PendingOperation each : operations) {
        if (each.deadlineNanos - nowNanos <= 0)
          each.fail(new RegionFailure.Unavailable("no leader was reached in time"));
        else placeUnordered(each);
      }
      flush();
    }

    @Override
    public void released(LeaderChannel channel) { channels.release(channel); }
  }

  // ---- keys without a known region

  private void awaitRoutes(PendingOperation pending) {
    unrouted.add(pending);
    loadMissingRoutes();
  }

  private void loadMissingRoutes() {
    if (retryTimer == null) retryTimer = loop.schedule(context.config.retryMillis(), this::retryUnrouted);
    loader.loadMissing(unrouted.getFirst(), map);
  }

  private void routesLoaded(List<RegionRoute> routes) {
    events.learned(routes);
    flush();
  }

  private void retryUnrouted() {
    retryTimer = null;
    adoptRoutes();
    long nowNanos = loop.nanoTime();
    while (!unrouted.isEmpty() && unrouted.getFirst().deadlineNanos - nowNanos <= 0) {
      unrouted.removeFirst().fail(new RegionFailure.Unavailable("the region of the data is not known yet"));
    }
    if (!unrouted.isEmpty()) loadMissingRoutes();
    flush();
  }
}
