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
 * A front-end loop's gateway to all regions: each operation goes to the {@link LeaderChannel} of the one that its keys lie in. Regions split
 * and move meanwhile, and nobody who submits is bothered with it.
 *
 * <p><b>When a region is not what was thought</b>, because a store said so or another loop of this process learned it, its
 * line leaves: what is under way comes back, and what has no outcome then is placed again by its keys, in its
 * order. As long as that takes, operations on any key of the <em>old</em> range join the leaving line. So at any time
 * there is one line for each key, and operations on one key set out in the order in which they were submitted. What may have
 * been done under a name keeps it: a region that was split off knows the requests of the one that it was part of.
 *
 * <p><b>The order of a lane</b>, which is one connection's: every operation is done as if all before it had been done and nothing behind it had
 * begun, as far as the connection itself can tell. For that,
 * <ul>
 * <li>those on one region set out for it, and run there, in the order of their submission, however often they are sent back;
 * <li>those on different regions have no key in common, and are under way at the same time. So others may see the second before the first;
 * <li>one over several regions, and one that may need keys it does not name, stands alone: see {@link LaneOrder}.
 * </ul>
 * One that is refused was not done, and keeps nobody waiting.
 *
 * <p>Operations on keys of which nobody has told wait here while a {@link RouteSource} is asked, as long as they would for a
 * leader. Those with keys in several regions are run by {@link CrossRegionExecutor}, or go through them by themselves
 * ({@link WalkingOperation}). Those that cannot be are refused with {@link RegionFailure.SeveralRegions}.
 *
 * <p>While one region is all there is, its channel gets everything and no key is looked at.
 */
public final class RegionRouter implements RegionGateway {
  /** After so long an unanswered question for routes is asked again. */
  private static final long LOAD_NANOS_MAX = 1_000_000_000;

  private final Loop loop;
  private final Transport transport;
  private final ChannelContext context;
  private final RouteCache cache;
  private final RouteSource source;
  private final Events events = new Events();
  private final Placement placement = new Placement();
  private final OpenChannels channels;
  /** The channels whose lines still have what was placed by an old range. */
  private final List<LeaderChannel> leaving = new ArrayList<>();
  /** The channels that got something since the last flush. */
  private final List<LeaderChannel> touched = new ArrayList<>();
  /** Of keys that no known region has, in the order of submission. */
  private ArrayDeque<PendingOperation> homeless = new ArrayDeque<>();
  private final LaneOrder order = new LaneOrder(new LaneSink());
  private final RegionGateway steps = new Steps();
  private final DirectReader directReader;
  /** Null: there is nobody who could. */
  private CrossRegionExecutor wide;
  /** Null: no store is asked for its disk. */
  private StoreSyncs syncs;
  /** Null: no operation is sent in a batch. */
  private OperationBatchSender batches;
  private RouteMap map = RouteMap.EMPTY;
  private long channelsUpdated;
  /** The channel of the region that is all there is; null: look at the keys. */
  private LeaderChannel sole;
  private long loadedNanos;
  private boolean loading;
  private Loop.Cancellable timer;

  /**
   * @param transport of the same loop
   * @param cache     one for the process
   */
  public RegionRouter(Loop loop, Transport transport, Replicas replicas, RouteCache cache, RouteSource source,
      RouteConfig config, RandomGenerator random) {
    this.loop = loop;
    this.cache = cache;
    this.source = source;
    this.transport = transport;
    this.context = new ChannelContext(loop, replicas, config, new InFlightOperations(loop, config, this::ended),
        new RemoteSender(transport, config.limits().windowBytes()), events, random);
    this.channels = new OpenChannels(context);
    this.directReader = new DirectReader(loop, this::sharedRows, random);
  }

  /** Before anything is submitted: who runs operations whose keys lie in several regions. */
  public void runWide(CrossRegionExecutor by) {
    wide = by;
  }

  /** Before anything is submitted: who knows what is on the disks of all stores. */
  public void askDisks(StoreSyncs of) {
    syncs = of;
  }

  /** Sets the sender for {@link #runInBatch}. Before anything is submitted. */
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
    adopt();
    PendingOperation pending = context.intake.take(operation);
    if (pending == null) return;
    if (sole != null && sole.isClosed()) settle();
    if (sole == null) place(pending);
    else sole.line().take(pending);
  }

  @Override
  public void submitWalk(RegionOperation operation) {
    adopt();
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
    RegionRoute route = sole != null ? sole.route() : owner(key);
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
    adopt();
    place(context.intake.takeAgain(operation, name));
  }

  @Override
  public WaitHandle await(WaitingOperation operation) {
    adopt();
    placement.lookAtKeys(operation);
    if (placement.several) return RefusedWait.of(loop, operation, new RegionFailure.SeveralRegions());
    if (placement.owner == null) return RefusedWait.of(loop, operation, new RegionFailure.NotLeader(0));
    return channels.of(placement.owner).await(operation);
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
  public OpenTransaction begin() { return wide.begin(); }

  @Override
  public void flush() {
    flushTouched();
    if (sole != null) {
      LeaderChannel only = sole;
      only.line().pump();
      only.flushLocal();
    }
    context.remote.flush();
    context.intake.turnEnds();
  }

  private void flushTouched() {
    if (touched.isEmpty()) return;
    // All first, so that each other loop gets one task.
    for (int i = 0; i < touched.size(); i++) touched.get(i).line().pump();
    // Whoever is answered at once may submit more.
    for (int i = 0; i < touched.size(); i++) {
      LeaderChannel channel = touched.get(i);
      channel.line().pump();
      channel.flushLocal();
    }
    touched.clear();
    transport.flush();
  }

  /** For what is only done where this region is led: elsewhere it is refused with {@link RegionFailure.NotLeader}. */
  public RegionGateway whereLed(long region) {
    return new RegionGateway() {
      @Override
      public void submit(RegionOperation operation) {
        adopt();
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
    touch(channel);
  }

  // ---- steps of transactions, which need no order

  private final class Steps implements RegionGateway {
    @Override
    public void submit(RegionOperation step) {
      adopt();
      PendingOperation pending = context.intake.take(step);
      if (pending == null) return;
      pending.unordered = true;
      place(pending);
    }

    @Override
    public void submitAgain(RegionOperation step, RequestId name) {
      adopt();
      PendingOperation pending = context.intake.takeAgain(step, name);
      pending.unordered = true;
      place(pending);
    }

    @Override
    public void flush() { RegionRouter.this.flush(); }
  }

  /** An unordered operation waits for no leaving line, so it goes by the newest routes. */
  private void placeUnordered(PendingOperation pending) {
    RegionRoute[] last = new RegionRoute[1];
    boolean[] unknown = new boolean[1];
    boolean[] several = new boolean[1];
    pending.routingKeys(key -> {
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
      touch(channel);
    }
  }

  // ---- one line for each key

  private void place(PendingOperation pending) {
    if (pending.unordered) {
      placeUnordered(pending);
      return;
    }
    placement.look(pending);
    if (!order.keeps(pending, placement.alone)) open(pending);
    if (order.isEmpty() || sole == null) return;
    // What follows in its lane must not take the short way past it. What has taken it in this turn still needs a flush.
    touch(sole);
    sole = null;
  }

  /** By what {@link Placement#look} has just found. */
  private void open(PendingOperation pending) {
    if (pending.lane() != null) pending.lane().goesBy(pending.settings);
    if (placement.several) {
      spread(pending);
    } else if (placement.owner == null) {
      awaitRoutes(pending);
    } else {
      LeaderChannel channel = channels.of(placement.owner);
      channel.line().take(pending);
      touch(channel);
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
      if (wide == null || !wide.collects(pending.lane())) return false;
      placement.look(pending);
      return placement.several && pending.settings == pending.lane().settings() && isCoordinated(pending);
    }

    @Override
    public void open(PendingOperation pending) {
      context.intake.beginsLate(pending);
      RegionRouter.this.open(pending);
    }
  }

  /** It was told its outcome. */
  private void ended(PendingOperation pending) {
    if (order.isEmpty()) return;
    if (order.ended(pending)) {
      loop.execute(() -> {
        order.advance(pending.lane());
        settle();
        flush();
      });
    }
    if (order.isEmpty()) settle();
  }

  private void spread(PendingOperation pending) {
    if (!pending.reads() && pending.lane() != null) pending.lane().written().anywhere();
    if (isDoneOnce(pending) && pending.operation() instanceof WalkingOperation walking && walking.walks()) {
      walking.walk(() -> {
        if (walking.walks()) pending.succeed();
        else spread(pending);
      });
    } else if (isCoordinated(pending)) {
      wide.run(pending.operation(), failure -> {
        if (failure == null) pending.succeed();
        else if (failure instanceof RegionFailure.OtherSettings) placeAnew(pending);
        else pending.fail(failure);
      });
    } else {
      loop.execute(() -> pending.fail(new RegionFailure.SeveralRegions()));
    }
  }

  /** One that may have been done, when its keys lay in one region, cannot be done again without its name. */
  private static boolean isDoneOnce(PendingOperation pending) {
    return pending.reads() || !pending.uncertain;
  }

  private boolean isCoordinated(PendingOperation pending) {
    boolean walks = pending.operation() instanceof WalkingOperation walking && walking.walks();
    return wide != null && isDoneOnce(pending) && !walks && !pending.ofOneLeader && mayBeWide(pending.operation());
  }

  /** By other settings its keys may lie elsewhere, and even in one region. */
  private void placeAnew(PendingOperation pending) {
    pending.spreads = false;
    context.intake.beginsLate(pending);
    place(pending);
    flush();
  }

  private static boolean mayBeWide(RegionOperation operation) {
    return operation.mode() != RegionOperation.Mode.EXCLUSIVE || operation.is(OperationTrait.MAY_CLOSE_REGIONS);
  }

  /** Looks whose line the keys of one operation belong to. */
  private final class Placement implements Consumer<byte[]> {
    private boolean none;
    private boolean many;
    boolean several;
    /** Nothing else of its lane may be under way. */
    boolean alone;
    /** The route by which the last key belongs to a line; null: its region is not known. */
    RegionRoute owner;

    void lookAtKeys(RegionOperation operation) {
      none = true;
      many = false;
      several = false;
      owner = null;
      operation.routingKeys(this);
    }

    void look(PendingOperation pending) {
      pending.settings = cache.settings().number();
      lookAtKeys(pending);
      if (none) owner = map.only();
      several |= pending.spreads || none && owner == null;
      // A key that lies elsewhere since has a line of its own there: what is before it in its lane may still be in the old one.
      Lane lane = pending.lane();
      boolean resettled = lane != null && lane.underWay() > 1 && lane.settings() != pending.settings;
      // Who names the first and the last key means all between them, those that are known too.
      boolean lost = many && owner == null;
      // After a merge, keys between those that it names may still stand in the line of the region that they were in.
      boolean spansOldLine = (none || many) && !leaving.isEmpty();
      alone = several || lost || resettled || spansOldLine || pending.is(OperationTrait.MAY_NEED_OTHER_KEYS);
    }

    @Override
    public void accept(byte[] key) {
      RegionRoute its = owner(key);
      several |= !none && !isSameRegion(its, owner);
      many |= !none;
      none = false;
      owner = its;
    }
  }

  /** The route of the region whose line has the key: a leaving line keeps the keys of its old range. Null: none is known. */
  private RegionRoute owner(byte[] key) {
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
  private void touch(LeaderChannel channel) {
    if (touched.isEmpty() || touched.getLast() != channel) touched.add(channel);
  }

  // ---- what changes

  /** Takes up what this process has learned. */
  private void adopt() {
    if (cache.map() != map) adopt(cache.map());
  }

  private void adopt(RouteMap now) {
    List<LeaderChannel> changed = new ArrayList<>();
    for (RegionRoute old : now.changesSince(map).removed()) {
      LeaderChannel channel = channels.find(old.region());
      if (channel != null) changed.add(channel);
    }
    map = now;
    changed.sort(Comparator.comparingLong(LeaderChannel::serial));
    for (LeaderChannel channel : changed) {
      if (!channel.line().isLeaving()) update(channel);
    }
    ArrayDeque<PendingOperation> waiting = homeless;
    homeless = new ArrayDeque<>();
    waiting.forEach(this::place);
    settle();
  }

  /** The route of the channel's region was replaced or removed. */
  private void update(LeaderChannel channel) {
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

  /** Of this router's loop. */
  public DirectReader directReader() { return directReader; }

  /** How often a channel was visited because routes had changed. */
  long channelsUpdated() { return channelsUpdated; }

  int channelsOpen() { return channels.count(); }

  private void settle() {
    boolean nobodyWaits = leaving.isEmpty() && homeless.isEmpty() && order.isEmpty();
    sole = map.only() != null && nobodyWaits ? channels.of(map.only()) : null;
  }

  /** What the channels report. */
  private final class Events implements ChannelEvents {
    @Override
    public void learned(List<RegionRoute> routes) {
      cache.put(routes);
      adopt();
      flushTouched();
    }

    @Override
    public void settled(LeaderChannel channel, SharedSettings current) {
      cache.learn(current);
      leave(channel);
    }

    @Override
    public void doubted(RegionRoute route) { ask(route.range()); }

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
      settle();
      flushTouched();
    }

    @Override
    public void returned(List<PendingOperation> operations) {
      adopt();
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

  // ---- what nobody has told of

  private void awaitRoutes(PendingOperation pending) {
    homeless.add(pending);
    load();
  }

  private void load() {
    if (timer == null) timer = loop.schedule(context.config.retryMillis(), this::tick);
    if (asksStill()) return;
    homeless.getFirst().routingKeys(key -> {
      if (map.find(key) == null) source.load(map.gap(key), routes -> loop.execute(() -> loaded(routes)));
    });
  }

  private void ask(KeyRange range) {
    if (!asksStill()) source.load(range, routes -> loop.execute(() -> loaded(routes)));
  }

  /** False: it is said that a question is asked now. */
  private boolean asksStill() {
    long nowNanos = loop.nanoTime();
    if (loading && nowNanos - loadedNanos < LOAD_NANOS_MAX) return true;
    loading = true;
    loadedNanos = nowNanos;
    return false;
  }

  private void loaded(List<RegionRoute> routes) {
    loading = false;
    events.learned(routes);
    flush();
  }

  private void tick() {
    timer = null;
    adopt();
    long nowNanos = loop.nanoTime();
    while (!homeless.isEmpty() && homeless.getFirst().deadlineNanos - nowNanos <= 0) {
      homeless.removeFirst().fail(new RegionFailure.Unavailable("the region of the data is not known yet"));
    }
    if (!homeless.isEmpty()) load();
    flush();
  }
}
