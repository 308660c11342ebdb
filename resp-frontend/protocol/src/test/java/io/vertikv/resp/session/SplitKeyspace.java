package io.vertikv.resp.session;

import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.ChangePosition;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Execution;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.RegionAccess;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Version;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.route.ActionOperation;
import io.vertikv.txn.route.CrossRegionExecutor;
import io.vertikv.txn.route.WalkingOperation;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.wire.OperationReader;
import io.vertikv.txn.route.wire.PortableOperation;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** A key space in memory that is cut into regions; what is asked of them travels as bytes. Sends each operation where its keys are. */
public final class SplitKeyspace implements RegionGateway {
  /** As the region's executor sees it. */
  private static final class Outside extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private final MemoryTx data = new MemoryTx();
  private final OperationReader reader;
  private final RouteCache routes = new RouteCache();
  private final List<Region> regions = new ArrayList<>();
  private final TreeMap<byte[], Region> byStart = new TreeMap<>(java.util.Arrays::compareUnsigned);
  private final List<KeyRange> deletedRanges = new ArrayList<>();
  private final List<RegionOperation> waiting = new ArrayList<>();
  private final List<RegionOperation> toWalk = new ArrayList<>();
  /** Null: nobody runs operations over several regions. */
  private CrossRegionExecutor wide;
  private RegionFailure failing;
  private int failsAfter;
  private Runnable interrupting;
  private int interruptedAfter;
  private int asked;
  private int refusable;
  private boolean walking;
  private boolean reversed;
  /** Null: no operation is run in a batch. */
  private Predicate<byte[]> batched;
  private final List<Runnable> batches = new ArrayList<>();
  private int roundTrips;
  private int batchedOperations;

  public SplitKeyspace(OperationReader reader) {
    this.reader = reader;
    add(new Region(KeyRange.ALL, 1, 1));
    routes.put(List.of(regions.getFirst().route()));
  }

  private void add(Region region) {
    regions.add(region);
    byStart.put(region.range.start(), region);
  }

  /** The ranges that regions have deleted so far. */
  public List<KeyRange> deletedRanges() { return deletedRanges; }

  public RouteCache routes() { return routes; }

  /** Stores a row that no command writes. */
  public void put(byte[] key, byte[] value) { data.put(key, value); }

  public List<KeyRange> ranges() { return regions.stream().map(Region::range).toList(); }

  /** Of all regions, each once. */
  public List<SharedSettings> settings() {
    return regions.stream().map(Region::settings).distinct().toList();
  }

  public void split(byte[] at) {
    splitSecretly(at);
    routes.put(regions.stream().map(Region::route).toList());
  }

  /** Nobody is told. */
  public void splitSecretly(byte[] at) {
    Region old = of(at);
    if (java.util.Arrays.equals(old.range.start(), at)) return;
    old.version++;
    Region split = new Region(new KeyRange(at, old.range.end()), regions.size() + 1, old.version);
    split.settings = old.settings;
    add(split);
    old.range = new KeyRange(old.range.start(), at);
  }

  /** Joins the region that starts at the key to its left neighbour, without a notification. */
  public void mergeSecretly(byte[] at) {
    Region right = of(at);
    Region left = regions.stream().filter(each -> java.util.Arrays.equals(each.range.end(), at)).findFirst()
        .orElseThrow();
    left.range = new KeyRange(left.range.start(), right.range.end());
    for (int i = 0; i < left.counters.length; i++) left.counters[i] += right.counters[i];
    regions.remove(right);
    byStart.remove(at);
  }

  /** Operations that are sent together run from the last to the first. */
  public void reverseOrder() {
    reversed = true;
  }

  /** Gives a lease to the key's region alone. */
  public void retain(byte[] key, RetentionLease lease) {
    of(key).leases = RetentionLeases.NONE.with(lease);
  }

  /** Gives settings to the key's region alone. */
  public void settle(byte[] key, SharedSettings settings) {
    of(key).settle(settings);
  }

  /** Operations so far; one that walks is many. */
  public int asked() { return asked; }

  /** The operations so far that a router's limit on operations could have refused. */
  public int refusable() {
    return refusable;
  }

  /** Batches run the operations of the keys that pass the test, at the next flush. */
  public void runInBatches(Predicate<byte[]> keys) {
    batched = keys;
  }

  /** The flushes so far that have had something to send. */
  public int roundTrips() { return roundTrips; }

  public int batchedOperations() { return batchedOperations; }

  @Override
  public void runInBatch(List<? extends RegionOperation> operations, Consumer<BitSet> then,
      Consumer<RegionFailure> failed) {
    BitSet done = new BitSet();
    if (batched == null) {
      then.accept(done);
      return;
    }
    batches.add(() -> {
      for (int i = 0; i < operations.size(); i++) {
        List<byte[]> keys = new ArrayList<>();
        operations.get(i).routingKeys(keys::add);
        if (!batched.test(keys.getFirst())) continue;
        interruptIfDue();
        travel((PortableOperation) operations.get(i), of(keys.getFirst()));
        data.commit();
        done.set(i);
      }
      batchedOperations += done.cardinality();
      then.accept(done);
    });
  }

  public void runWide(CrossRegionExecutor by) { wide = by; }

  /** Done before the next operation but so many is run. */
  public void interruptAfter(int operations, Runnable by) {
    interruptedAfter = operations;
    interrupting = by;
  }

  /** So many operations from now on are run, and the next one fails. */
  public void failAfter(int operations, RegionFailure failure) {
    failsAfter = operations;
    failing = failure;
  }

  private Region of(byte[] key) { return byStart.floorEntry(key).getValue(); }

  @Override
  public OpenTransaction begin() { return wide.begin(); }

  @Override
  public void submit(RegionOperation operation) {
    if (!(operation instanceof ActionOperation) && !operation.is(OperationTrait.PART_OF_FAN_OUT)) refusable++;
    waiting.add(operation);
  }

  @Override
  public void submitWalk(RegionOperation operation) {
    toWalk.add(operation);
    submit(operation);
  }

  @Override
  public void flush() {
    List<RegionOperation> together = List.copyOf(waiting);
    List<Runnable> sentBatches = List.copyOf(batches);
    waiting.clear();
    batches.clear();
    if (!together.isEmpty() || !sentBatches.isEmpty()) roundTrips++;
    for (RegionOperation each : reversed ? together.reversed() : together) {
      if (walking && each.lane() != null) waiting.add(each);
      else send(each);
    }
    sentBatches.forEach(Runnable::run);
  }

  /** There is one connection, and nothing of it passes by. */
  private void walk(WalkingOperation operation) {
    walking = true;
    operation.walk(() -> {
      walking = false;
      operation.completed();
      flush();
    });
  }

  private void send(RegionOperation operation) {
    List<Region> its = new ArrayList<>();
    operation.routingKeys(key -> {
      if (!its.contains(of(key))) its.add(of(key));
    });
    if (its.isEmpty()) throw new AssertionError(operation + " says nothing about where it runs");
    if ((toWalk.remove(operation) || its.size() > 1) && operation instanceof WalkingOperation walker
        && walker.walks()) {
      walk(walker);
      return;
    }
    asked++;
    // The interruption may have split or merged the region.
    if (interruptIfDue() && its.size() == 1) operation.routingKeys(key -> its.set(0, of(key)));
    if (its.size() > 1 && mayBeWide(operation)) {
      runWide(operation);
      return;
    }
    RegionFailure failure = its.size() > 1 ? new RegionFailure.SeveralRegions() : null;
    if (failing != null && failsAfter-- == 0) {
      failure = failing;
      failing = null;
    }
    if (failure != null) {
      operation.failed(failure);
      return;
    }
    try {
      boolean step = operation instanceof ActionOperation;
      if (!step && operation instanceof PortableOperation portable) travel(portable, its.getFirst());
      else operation.run(its.getFirst());
    } catch (Outside outside) {
      data.rollbackTo(0);
      if (operation instanceof WalkingOperation walker && walker.walks()) walk(walker);
      else if (mayBeWide(operation)) runWide(operation);
      else operation.failed(new RegionFailure.SeveralRegions());
      return;
    } catch (SharedSettings.Differ differ) {
      operation.failed(new RegionFailure.OtherSettings(differ.there()));
      return;
    }
    data.commit();
    operation.completed();
  }

  private boolean interruptIfDue() {
    if (interrupting == null || interruptedAfter-- != 0) return false;
    Runnable now = interrupting;
    interrupting = null;
    now.run();
    return true;
  }

  private boolean mayBeWide(RegionOperation operation) {
    boolean admissible = operation.mode() != RegionOperation.Mode.EXCLUSIVE
        || operation.is(OperationTrait.MAY_CLOSE_REGIONS);
    return wide != null && admissible && !(operation instanceof ActionOperation);
  }

  private void runWide(RegionOperation operation) {
    wide.run(operation, failure -> {
      if (failure == null) operation.completed();
      else if (failure instanceof RegionFailure.OtherSettings) send(operation);
      else operation.failed(failure);
    });
  }

  private void travel(PortableOperation operation, Region to) {
    ByteWriter out = new ByteWriter();
    operation.writeTo(out);
    RegionOperation there = reader.read(new ByteReader(out.toByteArray()));
    there.run(to);
    operation.recall(there.codec().outcome());
  }

  /** One region's transaction. */
  private final class Region implements Tx, RegionAccess {
    private final long id;
    private final long[] counters = new long[64];
    private KeyRange range;
    private long version;
    private SharedSettings settings = SharedSettings.NONE;
    private RetentionLeases leases = RetentionLeases.NONE;

    Region(KeyRange range, long id, long version) {
      this.range = range;
      this.id = id;
      this.version = version;
    }

    RegionRoute route() { return new RegionRoute(id, range, new RegionEpoch(version, 1), 1, List.of(1L)); }

    private byte[] mine(byte[] key) {
      if (!range.contains(key)) throw new Outside();
      return key;
    }

    @Override
    public KeyRange range() { return range; }

    @Override
    public byte[] get(byte[] key) { return data.get(mine(key)); }

    @Override
    public void put(byte[] key, byte[] value) { data.put(mine(key), value); }

    @Override
    public void delete(byte[] key) { data.delete(mine(key)); }

    @Override
    public Cursor scan(KeyRange wanted, Direction direction) { return data.scan(range.intersect(wanted), direction); }

    @Override
    public long nowMillis() { return data.nowMillis(); }

    @Override
    public long expiryMillis() { return nowMillis(); }

    @Override
    public void prefetch(Iterable<byte[]> keys) {}

    @Override
    public boolean supports(Feature feature) { return data.supports(feature); }

    @Override
    public Execution execution() { return data; }

    @Override
    public RegionAccess region() { return this; }

    @Override
    public Optional<LeaderDuties> leader() {
      if (leases.isEmpty()) return data.leader();
      InvocationHandler retains = (_, method, arguments) -> {
        if (method.getName().equals("leasesAreSealed")) return false;
        if (!method.getName().equals("retain")) throw new UnsupportedOperationException(method.getName());
        leases = (RetentionLeases) arguments[0];
        return null;
      };
      return Optional.of((LeaderDuties) Proxy.newProxyInstance(LeaderDuties.class.getClassLoader(),
          new Class<?>[]{LeaderDuties.class}, retains));
    }

    @Override
    public Optional<List<byte[]>> overdue(long nowMillis, int keysMax) { return Optional.empty(); }

    @Override
    public Cursor scanBounded(KeyRange range) { return scan(range, Direction.FORWARD); }

    @Override
    public void resetCounter(int counter) { counters[counter] = 0; }

    @Override
    public boolean settingsMayBeStale() { return false; }

    @Override
    public boolean spansRegions() { return false; }

    @Override
    public RetentionLeases leases() { return leases; }

    @Override
    public boolean ignoreDeletions(Bytes lease) { return data.ignoreDeletions(lease); }

    @Override
    public Cursor changes(ChangePosition from, long afterTs) { return data.changes(from, afterTs); }

    @Override
    public long uniqueId() { return data.uniqueId(); }

    @Override
    public long newGeneration() { return data.newGeneration(); }

    @Override
    public RandomGenerator random() { return data.random(); }

    @Override
    public void remind(byte[] key, long oldDueMillis, long newDueMillis) {
      data.remind(mine(key), oldDueMillis, newDueMillis);
    }

    @Override
    public Cursor due(long fromMillis, byte[] fromKey, long untilMillis) {
      return data.scan(KeyRange.prefix(new byte[]{'?'}), Direction.FORWARD);
    }

    @Override
    public void countKey(byte[] key, int counter, long delta) { count(counter, delta); }

    @Override
    public void count(int counter, long delta) { counters[counter] += delta; }

    @Override
    public long counter(int counter) { return counters[counter]; }

    @Override
    public Version version(byte[] key) { return data.version(mine(key)); }

    @Override
    public void deleteRange(KeyRange wanted) {
      deletedRanges.add(range.intersect(wanted));
      data.deleteRange(range.intersect(wanted));
    }

    @Override
    public SharedSettings settings() { return settings; }

    @Override
    public void settle(SharedSettings next) { settings = next; }
  }
}
