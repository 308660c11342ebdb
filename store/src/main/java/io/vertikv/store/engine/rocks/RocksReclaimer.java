package io.vertikv.store.engine.rocks;

import static io.vertikv.store.engine.rocks.LiveTable.LAST_LEVEL;
import static io.vertikv.store.engine.rocks.LiveTable.size;

import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReclaimOutcome;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactionOptions;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Snapshot;

/**
 * Gives back the space of what was deleted on a disk that is nearly full. A compaction writes its whole result before it
 * lets go of what it read, and RocksDB's own begins with all of level 0 and the level below: half a gigabyte. Without room for
 * that it refuses, picks the same one again, and no deletion frees anything. So while there is little room RocksDB picks none,
 * and this class does, always the smallest:
 *
 * <ol>
 * <li>Tables in which nothing lives any more are dropped, without writing anything.
 * <li>The oldest table of level 0 goes to an empty level above the data, cut into small tables.
 * <li>Those go down one by one, each with the few tables that it meets there; likewise tables with deletions further down.
 * <li>When no deletion is left, the tables that refer to the oldest blob files are rewritten, with the blobs that live there.
 * </ol>
 *
 * <p>One thread at a time, a worker: a step blocks for as long as it writes. Nobody may ingest tables meanwhile.
 */
final class RocksReclaimer {
  private static final long MIB = 1 << 20;
  private static final long TABLE_BYTES_MAX = 8 * MIB;
  private static final long TABLE_BYTES_MIN = 8 << 10;
  /** What a new table should meet at the next level, on average: the smaller, the smaller its own compaction. */
  private static final long MET_BYTES = 16 * MIB;
  private static final int TOO_MUCH = 4;
  /** Left for RocksDB's own small files. */
  private static final long SPARE_BYTES = 2 * MIB;
  /** Once it has met a full disk, RocksDB wants to see twice the room of what a compaction reads. */
  private static final int ROOM_FACTOR = 2;
  private static final int PATH = 0;
  private static final int LOOKS_PER_DROP = 10;
  private static final int BLOB_REST_LOOKS = 30;

  private final RocksDB db;
  private final List<ColumnFamilyHandle> families;
  private final List<TableCatalog> catalogs;
  private final RocksTuning tuning;
  private final LongSupplier freeBytes;
  /** By name, with their families: the damaged tables of level 0, which no compaction may read. */
  private final Map<String, Family> damagedAtTop;
  /** While this class picks: where each family's level 0 goes. */
  private final Map<ColumnFamilyHandle, Integer> entries = new ConcurrentHashMap<>();
  private final Set<String> whole = new HashSet<>();
  /** The last step did not fit. */
  private boolean blocked;
  private int looks;
  /** There were steps since dead tables were looked for last. */
  private boolean stepped;
  private int ends;
  private int blobRestLooks;

  /**
   * @param level that takes the result
   * @param together what is read: a table, and those that it meets at that level
   * @param belowBytes what it meets at the level after that
   */
  private record Step(ColumnFamilyHandle family, int level, List<LiveTable> together, long belowBytes) {
    long bytes() { return size(together); }

    /** A thousand deletions may meet all that there is: the more, the smaller they are cut. */
    long tableBytes() {
      long fit = belowBytes == 0 ? TABLE_BYTES_MAX : (long) ((double) bytes() * MET_BYTES / belowBytes);
      return Math.clamp(fit, TABLE_BYTES_MIN, TABLE_BYTES_MAX);
    }

    /** Of one that only cuts a table into smaller ones, since it would meet too much below. */
    boolean isWorthIt() {
      return belowBytes > TOO_MUCH * MET_BYTES && bytes() > TOO_MUCH * tableBytes();
    }
  }

  /** @param freeBytes on the engine's disk; may block */
  RocksReclaimer(RocksDB db, List<ColumnFamilyHandle> families, List<TableCatalog> catalogs, RocksTuning tuning,
      LongSupplier freeBytes, Map<String, Family> damagedAtTop) {
    this.damagedAtTop = damagedAtTop;
    this.catalogs = catalogs;
    this.tuning = tuning;
    this.db = db;
    this.families = families;
    this.freeBytes = freeBytes;
  }

  /** Any thread. */
  boolean picks() { return !entries.isEmpty(); }

  /** From here on this class picks compactions, or else RocksDB. */
  void pick(boolean here) throws RocksDBException {
    if (here == picks()) return;
    for (Family family : Family.values()) fitCompactions(family, here);
    entries.clear();
    whole.clear();
    if (!here) return;
    for (ColumnFamilyHandle family : families) {
      int data = LiveTables.of(db, family).stream().mapToInt(LiveTable::level).filter(level -> level > 0).min()
          .orElse(LAST_LEVEL);
      entries.put(family, Math.max(1, data - 1));
    }
  }

  /** After the family's damaged tables have changed. */
  void fitCompactions(Family family) throws RocksDBException {
    fitCompactions(family, picks());
  }

  private void fitCompactions(Family family, boolean pickedHere) throws RocksDBException {
    boolean disabled = pickedHere || damagedAtTop.containsValue(family);
    RocksOptions.change(db, families.get(family.ordinal()),
        MutableColumnFamilyOptions.builder().setDisableAutoCompactions(disabled).build());
  }

  /** False: RocksDB ends what it had begun, and takes tables away meanwhile that a step here would read. */
  boolean isAlone() throws RocksDBException {
    return db.getLongProperty("rocksdb.num-running-compactions") == 0;
  }

  /** Whether to flush and look for dead tables: not every second where nothing comes of it, since each flush leaves a table. */
  boolean isDropDue() {
    return !blocked || ++looks % LOOKS_PER_DROP == 0;
  }

  /**
   * Whether to look for dead tables when no step is left or fits: the steps may have made some, and somebody else may have flushed the deletions by
   * which others died.
   */
  boolean isLastLookDue() { return stepped || ++ends % LOOKS_PER_DROP == 0; }

  /**
   * Drops tables without anything that lives, and returns whether there were any. Flushes in between: what is deleted only in memory would come back with a crash.
   * From the bottom up, and only where nothing lies below: a deletion that goes must not let rise what it hides.
   */
  boolean dropDead(RocksCall flush) throws RocksDBException {
    stepped = false;
    boolean dropped = false;
    Snapshot now = db.getSnapshot();
    try (ReadOptions then = new ReadOptions().setSnapshot(now).setTotalOrderSeek(true).setFillCache(false)) {
      // Snapshots are counted after this one is taken, because any older one may read what is dead for it.
      boolean quiet = db.getLongProperty("rocksdb.num-snapshots") == 1 && isAlone();
      flush.run();
      // A flush that RocksDB has begun by itself may hold the deletions, and on a full disk it may not end.
      if (!quiet || db.getAggregatedLongProperty("rocksdb.num-immutable-mem-table") > 0) return false;
      // Some records are always in memory, so the caller does not flush for their deletions. Steps free their tables.
      for (Family family : Family.values())
        if (family != Family.META) dropped |= dropDead(families.get(family.ordinal()), then);
    } finally {
      db.releaseSnapshot(now);
    }
    return dropped;
  }

  private boolean dropDead(ColumnFamilyHandle family, ReadOptions then) throws RocksDBException {
    boolean dropped = false;
    TableList tables = new TableList(LiveTables.of(db, family), 0, 0, false);
    try (RocksIterator living = db.newIterator(family, then)) {
      for (int level = LAST_LEVEL; level > 0; level--) {
        if (!askToDrop(family, tables, level, living)) continue;
        // RocksDB silently keeps a table that shares a key with its neighbour, and the deletions above that table must stay too.
        int before = tables.level(level).size();
        tables = new TableList(LiveTables.of(db, family), 0, 0, false);
        dropped |= tables.level(level).size() < before;
      }
    }
    return dropped;
  }

  /** False: the level has no dead table that may go. */
  private boolean askToDrop(ColumnFamilyHandle family, TableList tables, int level, RocksIterator living)
      throws RocksDBException {
    boolean asked = false;
    for (LiveTable table : tables.level(level)) {
      if (lives(living, table)) continue;
      boolean alone = tables.meeting(table.range()).stream()
          .filter(other -> other.level() > 0 && other.number() != table.number())
          .noneMatch(other -> isInside(other, table) || other.level() > level);
      if (!alone) continue;
      db.deleteFilesInRanges(family, Arrays.asList(table.smallestKey(), table.largestKey()), true);
      asked = true;
    }
    return asked;
  }

  /** Also true if the seek meets damage, which must break only the replica that reads it. */
  private static boolean lives(RocksIterator living, LiveTable table) throws RocksDBException {
    living.seek(table.smallestKey());
    try {
      living.status();
    } catch (RocksDBException unread) {
      if (RocksFailures.kind(unread.getStatus()) != EngineFailure.Kind.CORRUPTION) throw unread;
      return true;
    }
    return living.isValid() && Arrays.compareUnsigned(living.key(), table.largestKey()) <= 0;
  }

  /** Runs the smallest compaction that may free something. */
  ReclaimOutcome step() throws RocksDBException {
    long roomBytes = freeBytes.getAsLong() - SPARE_BYTES;
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < families.size(); i++) steps(families.get(i), catalogs.get(i).current(), steps);
    Optional<Step> least = steps.stream().min(Comparator.comparingLong(Step::bytes));
    blocked = least.isPresent() && ROOM_FACTOR * least.get().bytes() > roomBytes;
    if (least.isEmpty()) return blobStep(roomBytes);
    if (blocked) return ReclaimOutcome.NO_ROOM;
    tuning.collectBlobs(0);
    run(least.get());
    return ReclaimOutcome.SOME;
  }

  /** If there is garbage, rewrites a table that refers to the oldest blob file. */
  private ReclaimOutcome blobStep(long roomBytes) throws RocksDBException {
    if (!tuning.mayCollect() || damagedAtTop.containsValue(Family.WRITE)) return ReclaimOutcome.NOTHING;
    TableCatalog catalog = catalogs.get(Family.WRITE.ordinal());
    TableList tables = catalog.current();
    long garbageMin = Math.max(MIB, (long) (tables.blobFileBytes() * BlobCollection.STOP_SHARE_IF_SHORT));
    Optional<LiveTable> oldest = tables.all().stream()
        .min(Comparator.comparingLong(table -> table.blobs().oldestFile()));
    if (oldest.isEmpty() || !tables.isComplete() || tables.blobGarbageBytes() < garbageMin)
      return ReclaimOutcome.NOTHING;
    if (blobRestLooks > 0) {
      blobRestLooks--;
      return ReclaimOutcome.NOTHING;
    }
    LiveTable table = oldest.get();
    double share = BlobCollection.shareThatFits(tables, roomBytes);
    long copiedBytes = (long) (share * Math.min(tables.sums().blobBytes(), ROOM_FACTOR * table.blobs().bytes()));
    blocked = ROOM_FACTOR * table.size() + copiedBytes > roomBytes;
    if (blocked) return ReclaimOutcome.NO_ROOM;
    tuning.collectBlobs(share);
    run(new Step(families.get(Family.WRITE.ordinal()), table.level(), List.of(table), 0));
    // A version that only a snapshot can read is in no sample, and may keep an older file. Then the step has copied nothing.
    long file = table.blobs().oldestFile();
    if (referring(catalog.current(), file) >= referring(tables, file)) blobRestLooks = BLOB_REST_LOOKS;
    return ReclaimOutcome.SOME;
  }

  private static long referring(TableList tables, long blobFile) {
    return tables.all().stream().filter(table -> table.blobs().oldestFile() == blobFile).count();
  }

  private void run(Step step) throws RocksDBException {
    List<String> names = step.together().stream().map(LiveTable::fileName).toList();
    try (CompactionOptions options = new CompactionOptions().setOutputFileSizeLimit(step.tableBytes())) {
      List<String> made = db.compactFiles(options, step.family(), names, step.level(), PATH, null);
      if (made.size() == 1) whole.add(made.getFirst());
    }
    stepped = true;
  }

  private void steps(ColumnFamilyHandle family, TableList tables, List<Step> steps) {
    int entry = entries.get(family);
    int before = steps.size();
    for (LiveTable table : tables.all()) {
      if (table.level() == 0 || table.level() > entry && table.numDeletions() == 0) continue;
      int next = below(tables, table, table.level());
      if (next > LAST_LEVEL) continue;
      Step cut = step(family, tables, table, table.level());
      steps.add(cut.isWorthIt() && !isWhole(table) ? cut : step(family, tables, table, next));
    }
    if (steps.size() > before) return;
    tables.level(0).stream().min(Comparator.comparingLong(LiveTable::largestSeqno))
        .filter(oldest -> !damagedAtTop.containsKey(oldest.name()))
        .ifPresent(oldest -> steps.add(step(family, tables, oldest, entry)));
  }

  /** Cutting it left one table again: there is one large entry in it. */
  private boolean isWhole(LiveTable table) {
    return whole.stream().anyMatch(path -> path.endsWith(table.fileName()));
  }

  private static Step step(ColumnFamilyHandle family, TableList tables, LiveTable table, int level) {
    List<LiveTable> together = new ArrayList<>(List.of(table));
    if (level > table.level()) together.addAll(tables.meeting(table.range(), level));
    int next = below(tables, table, level);
    return new Step(family, level, together, next > LAST_LEVEL ? 0 : size(tables.meeting(table.range(), next)));
  }

  /** The first level below this one at which the table meets others; one more than the last: it meets none. */
  private static int below(TableList tables, LiveTable table, int level) {
    int next = level + 1;
    while (next <= LAST_LEVEL && tables.meeting(table.range(), next).isEmpty()) next++;
    return next;
  }

  private static boolean isInside(LiveTable one, LiveTable other) {
    return Arrays.compareUnsigned(one.smallestKey(), other.smallestKey()) >= 0
        && Arrays.compareUnsigned(one.largestKey(), other.largestKey()) <= 0;
  }
}
