package io.vertikv.search.store;

import io.vertikv.redis.index.IndexCatalog;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.search.label.LabelIndex;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.apply.RowObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The indexes of a store, which follow the catalogs that its node knows. For the home loop, apart from the {@link RowObserver} and lookups. */
public final class StoreIndexes implements RowObserver {
  private static final Logger LOG = LoggerFactory.getLogger(StoreIndexes.class);

  /** Called on any thread; must not block. */
  public interface Listener {
    /** A replica here has applied a change of the stored database's catalog, or may have. */
    void catalogChanged(int db);

    /** {@link LocalIndex#lags} may have changed. */
    void paceChanged();

    /** A replica here has applied labels in a stored database that has no {@link LabelIndex} on this store. */
    void labelsAppeared(int db);
  }

  /** Immutable. */
  private record Followed(List<LocalIndex> all, Map<Long, LocalIndex> byId, CoveredKeys covered) {
    static Followed of(List<LocalIndex> all) {
      return new Followed(all,
          all.stream().collect(Collectors.toMap(index -> index.keys().spec().id(), index -> index)),
          new CoveredKeys(all.stream().map(LocalIndex::keys).toList()));
    }
  }

  private final LocalStore store;
  private final Listener listener;
  private final LocalIndex.Environment environment;
  /** The ranges that snapshots are replacing. Guarded by itself. */
  private final RangeSet arriving = new RangeSet(List.of());
  private final List<LocalIndex> dropping = new ArrayList<>();
  /** The indexes for which the heap has no room, by id. Their keys are not listed. Any thread may read it. */
  private final Map<Long, IndexedKeys> leftOut = new ConcurrentSkipListMap<>();
  private volatile Followed followed;
  private volatile boolean stopped;

  /** Finds the indexes of the last run. Before any entry is applied; blocks. */
  public StoreIndexes(LocalStore store, SearchPorts ports, Loop home, Listener listener) {
    this.store = store;
    this.listener = listener;
    environment = new LocalIndex.Environment(store, ports, home, this::arrivingRanges, listener::paceChanged,
        new DocumentMemory(store.memory()), new Verifications(ports.queries()),
        new EngineFlushes(store.engine()::flush));
    List<IndexedKeys> found = admit(IndexRecords.recover(store.engine()), List.of());
    // An index that misses changes must be built anew, so its files go first.
    for (long id : leftOut.keySet()) {
      ports.storage().discard(id);
      IndexRecords.remove(store.engine(), id);
    }
    followed = Followed.of(found.stream()
        .map(keys -> new LocalIndex(keys, environment, IndexRecords.lastNumber(store.engine(), keys.spec().id()), true))
        .toList());
    for (long id : ports.storage().ids()) if (find(id) == null) ports.storage().discard(id);
    store.replicas().observers().add(this);
  }

  /** Returns the indexes that have room beside the open ones, and notes the others as left out. */
  private List<IndexedKeys> admit(List<IndexedKeys> wanted, List<LocalIndex> open) {
    long max = environment.ports().openIndexesMax();
    long room = max - open.stream().filter(index -> !index.keys().isOfLabels()).count();
    boolean hadRoom = leftOut.isEmpty();
    List<IndexedKeys> admitted = new ArrayList<>();
    for (IndexedKeys keys : wanted) {
      if (keys.isOfLabels() || room-- > 0) admitted.add(keys);
      else leftOut.put(keys.spec().id(), keys);
    }
    if (hadRoom && !leftOut.isEmpty())
      LOG.warn("the heap has room for {} indexes, so further ones are not built, and their queries fail; "
          + "give the node more memory, or drop indexes", max);
    return admitted;
  }

  /** Any thread. Without those that are left out. */
  public List<LocalIndex> all() { return followed.all; }

  /** Any thread. */
  public boolean isLeftOut(long id) { return leftOut.containsKey(id); }

  /** Any thread. Also of the indexes that are left out. */
  public List<IndexStatus> statuses() {
    String failure = "the heap has room for only " + environment.ports().openIndexesMax() + " indexes";
    return Stream.concat(all().stream().map(LocalIndex::status),
        leftOut.values().stream().map(keys -> new IndexStatus(keys.db(), keys.spec().name(), 1, 0, false, failure)))
        .toList();
  }

  /** Any thread. Null: this store does not have it. */
  public LocalIndex find(long id) {
    return followed.byId.get(id);
  }

  public void everySecond() {
    for (LocalIndex index : all()) index.everySecond();
  }

  /** Begins and drops indexes. @param catalog is newer than all that were given before */
  public void adopt(int db, IndexCatalog catalog) {
    if (stopped || store.isGateway()) return;
    Set<Long> wanted = catalog.indexes().values().stream().map(IndexSpec::id).collect(Collectors.toSet());
    List<LocalIndex> gone = all().stream()
        .filter(index -> index.keys().db() == db && !index.keys().isOfLabels())
        .filter(index -> !wanted.contains(index.keys().spec().id())).toList();
    leftOut.values().removeIf(keys -> keys.db() == db && !wanted.contains(keys.spec().id()));
    Stream<IndexedKeys> unknown = catalog.indexes().values().stream()
        .filter(spec -> find(spec.id()) == null && !isLeftOut(spec.id())).map(spec -> new IndexedKeys(db, spec));
    List<IndexedKeys> admitted = admit(Stream.concat(leftOut.values().stream(), unknown).toList(),
        all().stream().filter(index -> !gone.contains(index)).toList());
    if (gone.isEmpty() && admitted.isEmpty()) return;
    replace(gone, admitted.stream().map(keys -> new LocalIndex(keys, environment, 0, false)).toList());
    admitted.forEach(keys -> leftOut.remove(keys.spec().id()));
  }

  /** Begins the stored database's {@link LabelIndex}, unless this store has it. No such index is ever dropped. */
  public void beginLabels(int db) {
    if (stopped || store.isGateway() || find(LabelIndex.id(db)) != null) return;
    replace(List.of(), List.of(new LocalIndex(new IndexedKeys(db, LabelIndex.definition(db)), environment, 0, false)));
  }

  private void replace(List<LocalIndex> gone, List<LocalIndex> added) {
    followed = Followed
        .of(Stream.concat(all().stream().filter(index -> !gone.contains(index)), added.stream()).toList());
    dropping.addAll(gone);
    listener.paceChanged();
    // A batch that was begun before has no list for a new index, so the build must see its rows.
    store.afterApplies().accept(() -> {
      added.forEach(LocalIndex::start);
      gone.forEach(index -> index.drop(() -> environment.clock().execute(() -> dropping.remove(index))));
    });
  }

  /** Commits and closes the indexes. @param then runs on any thread */
  public void stop(Runnable then) {
    stopped = true;
    AtomicInteger open = new AtomicInteger(all().size() + dropping.size() + 1);
    Runnable closed = () -> {
      if (open.decrementAndGet() == 0) then.run();
    };
    Stream.concat(all().stream(), dropping.stream()).forEach(index -> index.stop(closed));
    closed.run();
  }

  /** Any thread. */
  public boolean isStopped() { return stopped; }

  @Override
  public boolean follows(Span key, Span value) {
    return followed.covered.follows(key, value) || RedisKeys.isCatalog(key.bytes(), key.at(), key.length())
        || LabelIndex.isLabelsRow(key.bytes(), key.at(), key.length());
  }

  @Override
  public void applied(List<byte[]> rows, List<KeyRange> deletedRanges, EngineBatch batch) {
    Followed now = followed;
    if (!deletedRanges.isEmpty()) now.all.forEach(index -> listDeleted(index, deletedRanges, batch));
    now.covered.changedHeaders(rows)
        .forEach((keys, headers) -> now.byId.get(keys.spec().id()).lists().add(headers, List.of(), batch));
    for (byte[] row : rows)
      if (RedisKeys.isCatalog(row)) batch.whenCleared(() -> listener.catalogChanged(RedisKeys.databaseAt(row)));
    rows.stream().filter(row -> LabelIndex.isLabelsRow(row, 0, row.length)).map(RedisKeys::databaseAt).distinct()
        .filter(db -> find(LabelIndex.id(db)) == null)
        .forEach(db -> batch.whenCleared(() -> listener.labelsAppeared(db)));
  }

  private void listDeleted(LocalIndex index, List<KeyRange> deletedRanges, EngineBatch batch) {
    int db = index.keys().db();
    List<KeyRange> deleted = deletedRanges.stream().filter(RedisKeys.database(db)::overlaps).toList();
    if (!deleted.isEmpty()) index.lists().add(List.of(), deleted, batch);
    if (deleted.stream().anyMatch(range -> range.contains(RedisKeys.catalog(db))))
      batch.whenCleared(() -> listener.catalogChanged(db));
  }

  /** The list before the snapshot is for a crash after which the store's start completes the snapshot. */
  @Override
  public void beforeSnapshot(KeyRange range, Runnable ready) {
    KeyRange ofKeys = range.intersect(RedisKeys.chosenDatabases());
    synchronized (arriving) {
      arriving.add(ofKeys);
    }
    if (all().isEmpty()) {
      ready.run();
      return;
    }
    store.workers().execute(() -> {
      distrust(ofKeys);
      ready.run();
    });
  }

  @Override
  public void afterSnapshot(KeyRange range, boolean replaced) {
    KeyRange ofKeys = range.intersect(RedisKeys.chosenDatabases());
    if (replaced) distrust(ofKeys);
    synchronized (arriving) {
      arriving.remove(ofKeys);
    }
    for (LocalIndex index : all()) index.wake();
  }

  /** Lists the range durably, since a snapshot's rows are durable at once. Blocks. */
  private void distrust(KeyRange range) {
    List<LocalIndex> indexes = all().stream().filter(index -> RedisKeys.database(index.keys().db()).overlaps(range))
        .toList();
    if (indexes.isEmpty()) return;
    EngineBatch batch = new EngineBatch();
    for (LocalIndex index : indexes) index.lists().add(List.of(), List.of(range), batch);
    try {
      store.engine().writeDurably(batch);
    } catch (EngineFailure failure) {
      LOG.warn("a snapshot cannot be recorded for the indexes: {}", failure.toString());
      indexes.forEach(index -> index.discard(failure));
    }
    batch.clear();
  }

  private List<KeyRange> arrivingRanges() {
    synchronized (arriving) {
      return arriving.ranges();
    }
  }
}
