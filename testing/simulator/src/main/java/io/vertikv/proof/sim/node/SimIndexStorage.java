package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.type.Key;
import io.vertikv.search.index.DamagedIndex;
import io.vertikv.search.index.IndexStorage;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.index.SearchIndex;
import io.vertikv.search.index.SearchMatch;
import io.vertikv.search.index.SearchView;
import io.vertikv.search.index.WordCounts;
import io.vertikv.search.query.SearchQuery;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Tx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** The indexes' files as one incarnation of a store sees them: with damage, and with a disk that fails at times. */
public final class SimIndexStorage implements IndexStorage {
  /** One access in so many meets the damage, or the failing disk. */
  private static final int ACCESSES_PER_FAULT = 3;

  /** The cause of each failure of the disk, which the store logs as an error and survives. */
  private static final class DiskFails extends IOException {
    private static final long serialVersionUID = 1L;
  }

  private final SimStore store;
  private final SimIndexFolder folder;
  private final RandomGenerator random;
  private final Set<Long> open = new TreeSet<>();
  private int openViews;
  private long failsUntilNanos;

  SimIndexStorage(SimStore store, SimIndexFolder folder, RandomGenerator random) {
    this.store = store;
    this.folder = folder;
    this.random = random;
  }

  public static boolean isInjected(Throwable logged) { return logged.getCause() instanceof DiskFails; }

  /** The files of one index change, if there is any. */
  public void damageOne() {
    List<Long> ids = ids();
    if (!ids.isEmpty()) folder.damaged().add(ids.get(random.nextInt(ids.size())));
  }

  /** Some writes fail during this time. */
  public void failFor(long nanos) {
    failsUntilNanos = store.cluster().time().nowNanos() + nanos;
  }

  int openViews() { return openViews; }

  private void read(long id) {
    if (random.nextInt(ACCESSES_PER_FAULT) == 0) readAll(id);
  }

  private void readAll(long id) {
    if (!folder.damaged().contains(id)) return;
    store.trace("finds an index damaged", 0, 0);
    throw new DamagedIndex("a checksum differs", null);
  }

  private void write() {
    if (store.cluster().time().nowNanos() >= failsUntilNanos || random.nextInt(ACCESSES_PER_FAULT) != 0) return;
    store.trace("cannot write an index", 0, 0);
    throw new UncheckedIOException(new DiskFails());
  }

  @Override
  public SearchIndex open(IndexSpec definition) {
    SimViolation.check(!open.contains(definition.id()), "store %s opens index %s twice", store.id(), definition.name());
    write();
    read(definition.id());
    SearchIndex index = folder.commits().open(definition);
    if (index.committedRecord() != null) store.trace("resumes an index from its commit", 0, 0);
    open.add(definition.id());
    return new Index(definition.id(), index);
  }

  @Override
  public void discard(long id) {
    SimViolation.check(!open.contains(id), "store %s discards the files of an open index", store.id());
    folder.commits().discard(id);
    folder.damaged().remove(id);
  }

  @Override
  public List<Long> ids() { return folder.commits().ids(); }

  private final class Index implements SearchIndex {
    private final long id;
    private final SearchIndex whole;

    Index(long id, SearchIndex whole) {
      this.id = id;
      this.whole = whole;
    }

    @Override
    public void update(Key key, Tx rows) {
      write();
      whole.update(key, rows);
    }

    @Override
    public void delete(KeyRange range) {
      write();
      whole.delete(range);
    }

    @Override
    public SearchView view() {
      write();
      return new View(id, whole.view());
    }

    /** A commit that fails may have reached the disk. */
    @Override
    public void commit(byte[] record) {
      read(id);
      write();
      whole.commit(record);
      write();
    }

    @Override
    public byte[] committedRecord() { return whole.committedRecord(); }

    @Override
    public void close() {
      open.remove(id);
      whole.close();
    }
  }

  private final class View implements SearchView {
    private final long id;
    private final SearchView whole;
    private boolean closed;

    View(long id, SearchView whole) {
      this.id = id;
      this.whole = whole;
      openViews++;
    }

    private SearchView opened() {
      SimViolation.check(!closed, "store %s uses a closed view of an index", store.id());
      return whole;
    }

    private SearchView readable() {
      read(id);
      return opened();
    }

    @Override
    public Figures figures(QueryScope scope) { return readable().figures(scope); }

    @Override
    public WordCounts count(QueryScope scope, SearchQuery query) { return readable().count(scope, query); }

    @Override
    public void search(QueryScope scope, SearchQuery query, Consumer<SearchMatch> visitor) {
      readable().search(scope, query, visitor);
    }

    @Override
    public void tags(QueryScope scope, int field, Consumer<Bytes> visitor) { readable().tags(scope, field, visitor); }

    @Override
    public long fieldDeadlineMillis() { return opened().fieldDeadlineMillis(); }

    @Override
    public void withExpiredFields(long nowMillis, Consumer<Key> visitor) {
      readable().withExpiredFields(nowMillis, visitor);
    }

    @Override
    public void verify(BooleanSupplier isCancelled) { if (!isCancelled.getAsBoolean()) readAll(id); }

    @Override
    public void close() {
      opened().close();
      closed = true;
      openViews--;
    }
  }
}
