package io.vertikv.store.engine.rocks;

import io.vertikv.store.engine.Family;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.TableProperties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the list of one family's tables, with what RocksDB's own list lacks: the blobs of each table, and the counts of its entries, which
 * RocksDB reads for only twenty tables at a time and otherwise gives as 0. Each table is examined once. Any thread; calls block.
 */
final class TableCatalog {
  private static final Logger LOG = LoggerFactory.getLogger(TableCatalog.class);
  /** Listing so many tables, or sampling so many entries, takes about a twentieth of a second. The list then stays for a second. */
  private static final int TABLES_PER_REST_SECOND = 4_000;
  private static final int ENTRIES_PER_REST_SECOND = 200_000;
  private static final int REST_SECONDS_MAX = 20;
  /** Opening a table reads its index, so the counts of more tables come from one call for all. */
  private static final int OPENED_FOR_COUNTS_MAX = 32;

  private record Counts(long entries, long deletions) {
    Counts(TableProperties properties) { this(properties.getNumEntries(), properties.getNumDeletions()); }
  }

  private final RocksDB db;
  private final ColumnFamilyHandle family;
  private final Path folder;
  private final Options reading;
  private final SampleFiles samples;
  private final ReentrantLock listing = new ReentrantLock();
  private final AtomicInteger restSeconds = new AtomicInteger();
  /** Null until the first listing. */
  private volatile TableList list;
  private volatile long newestTable;
  /** The following fields are guarded by {@link #listing}. */
  private Map<Long, LiveTable> examined = Map.of();
  private long version = -1;
  private long sampledEntries;

  TableCatalog(RocksDB db, ColumnFamilyHandle family, Path folder, Options reading) {
    this.db = db;
    this.family = family;
    this.folder = folder;
    this.reading = reading;
    samples = new SampleFiles(folder);
  }

  /** For estimates. The list of a large family may be some seconds old, and no caller waits for another one's listing. */
  TableList recent() throws RocksDBException {
    TableList known = list;
    if (known == null) return current();
    if (restSeconds.get() > 0 || !listing.tryLock()) return known;
    try {
      return refreshed();
    } finally {
      listing.unlock();
    }
  }

  TableList current() throws RocksDBException {
    listing.lock();
    try {
      return refreshed();
    } finally {
      listing.unlock();
    }
  }

  /** The list as it was made last. Does not block. */
  TableList known() {
    TableList known = list;
    return known == null ? TableList.EMPTY : known;
  }

  /** A table with this number or a lower one holds nothing that is written after this call. Does not block. */
  long newestTable() {
    return newestTable;
  }

  void secondPassed() { restSeconds.updateAndGet(left -> Math.max(0, left - 1)); }

  private TableList refreshed() throws RocksDBException {
    long now = property("current-super-version-number");
    if (now == version) return list;
    // Before the tables, or the blobs of a flush in between would count as garbage.
    long blobFileBytes = property("live-blob-file-size");
    List<LiveTable> tables = LiveTables.of(db, family);
    long blobFiles = property("num-blob-files");
    newestTable = tables.stream().mapToLong(LiveTable::number).max().orElse(newestTable);
    sampledEntries = 0;
    boolean complete = examine(tables, blobFiles > 0 ? new BlobFolder(folder) : null);
    if (family.getID() == Family.WRITE.id()) samples.keepOnly(examined.keySet());
    list = new TableList(tables, blobFiles, blobFileBytes, complete);
    version = now;
    restSeconds.set((int) Math.min(REST_SECONDS_MAX,
        tables.size() / TABLES_PER_REST_SECOND + sampledEntries / ENTRIES_PER_REST_SECOND));
    return list;
  }

  /**
   * Replaces each table by one with its counts and blobs. False: a table could not be read.
   *
   * @param blobFolder null if the family has no blob files
   */
  private boolean examine(List<LiveTable> tables, BlobFolder blobFolder) {
    // The tables of the upper levels are the first to be compacted away.
    tables.sort(Comparator.comparingInt(LiveTable::level));
    Map<Long, Counts> counts = missingCounts(tables);
    Map<Long, LiveTable> next = new HashMap<>();
    boolean complete = true;
    for (int i = 0; i < tables.size(); i++) {
      LiveTable table = tables.get(i);
      LiveTable before = examined.get(table.number());
      try {
        if (before == null) before = examined(table, counts.get(table.number()), blobFolder);
      } catch (RocksDBException unread) {
        // A read of a damaged table reports the damage, and so does the scrub.
        LOG.debug("{} is gone or damaged: {}", table.name(), unread.getMessage());
        complete = false;
        continue;
      }
      tables.set(i, table.with(before.numEntries(), before.numDeletions(), before.blobs()));
      next.put(table.number(), tables.get(i));
    }
    examined = next;
    return complete;
  }

  private Map<Long, Counts> missingCounts(List<LiveTable> tables) {
    Set<Long> missing = tables.stream().filter(table -> table.numEntries() == 0).map(LiveTable::number)
        .filter(number -> !examined.containsKey(number)).collect(Collectors.toSet());
    Map<Long, Counts> counts = new HashMap<>();
    if (missing.size() <= OPENED_FOR_COUNTS_MAX) return counts;
    try {
      db.getPropertiesOfAllTables(family)
          .forEach((path, properties) -> counts.put(LiveTable.numberOf(path), new Counts(properties)));
    } catch (RocksDBException oneIsDamaged) {
      LOG.debug("the tables are counted one by one: {}", oneIsDamaged.getMessage());
    }
    return counts;
  }

  private LiveTable examined(LiveTable table, Counts known, BlobFolder blobFolder) throws RocksDBException {
    Counts counts = table.numEntries() > 0
        ? new Counts(table.numEntries(), table.numDeletions())
        : known != null ? known : counts(table);
    BlobSample blobs = blobFolder == null ? BlobSample.NONE : samples.read(table);
    if (blobs == null) {
      blobs = BlobSampler.of(folder.resolve(table.name()), reading, blobFolder);
      samples.write(table, blobs);
      sampledEntries += counts.entries;
    }
    return table.with(counts.entries, counts.deletions, blobs);
  }

  private Counts counts(LiveTable table) throws RocksDBException {
    try (SstFileReader reader = new SstFileReader(reading)) {
      reader.open(folder.resolve(table.name()).toString());
      return new Counts(reader.getTableProperties());
    }
  }

  private long property(String name) throws RocksDBException { return db.getLongProperty(family, "rocksdb." + name); }
}
