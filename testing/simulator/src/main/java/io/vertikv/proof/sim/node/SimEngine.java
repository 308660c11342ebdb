package io.vertikv.proof.sim.node;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.sim.profile.Swarm;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.engine.SortedRun;
import io.vertikv.store.engine.TableFolder;
import io.vertikv.store.engine.TableFormat;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * The engine of one incarnation of a store: a part of the keys is not in memory until something has read them from the
 * disk. The checks look at the engine below, and so warm nothing.
 */
public final class SimEngine implements Engine {
  /** A due time below 16. */
  private static final byte[] LIST = new byte[7];
  private static final int INGESTIONS_PER_WAIT = 3;
  private static final int TABLES_PER_REFUSAL = 6;
  private static final int WRITES_PER_CHANGE_OF_RATE = 20;
  private static final long PACED_BYTES_PER_SECOND_MIN = 16 << 10;
  private static final int PACED_RATE_DOUBLINGS = 6;
  private static final KeyRange NOTHING = new KeyRange(new byte[1], new byte[1]);

  private final SimStore store;
  private final MemoryEngine engine;
  private final RandomGenerator random;
  /** The share of reads of keys not yet read that find them on the disk only. */
  private final double cold;
  private final Swarm swarm;
  private final Mutation mutation;
  private final CostCounter costs;
  private final SimCpu cpu;
  private final SimDisk disk;
  private final CheckScope scope;
  private final Set<Bytes> warm = new TreeSet<>();
  private final ChangedRow changedRow;
  private final ForgottenRecords forgotten;
  private boolean skipsFlush;
  private boolean full;
  private long pacedRate;
  private boolean countsSnapshots;
  private int countedSnapshots;

  SimEngine(SimStore store, RandomGenerator random, SimCluster cluster) {
    this.store = store;
    engine = store.held();
    this.random = random;
    cold = cluster.profile().cold;
    swarm = cluster.profile().swarm();
    mutation = cluster.mutation();
    costs = cluster.costs();
    cpu = cluster.node(store.id()).cpu();
    disk = cluster.node(store.id()).disk();
    scope = cluster.scope();
    changedRow = new ChangedRow(engine);
    forgotten = new ForgottenRecords(mutation);
  }

  public ChangedRow changedRow() { return changedRow; }

  /** Everything leaves the memory. */
  public void chill() { warm.clear(); }

  @Override
  public byte[] get(Family family, byte[] key, ReadTier tier) {
    costs.visited(VisitKind.ENGINE_READS, 1);
    cpu.spend(CpuCost.ENGINE_READ, 1);
    if (family == Family.WRITE) touch(key, tier);
    byte[] value = engine.get(family, key, tier);
    if (family == Family.META) return forgotten.read(key, value);
    return value != null && family == Family.WRITE ? mutation.row(key, value) : value;
  }

  private void touch(byte[] key, ReadTier tier) {
    if (cold == 0 || !warm.add(Bytes.of(key)) || tier != ReadTier.MEMORY || random.nextDouble() >= cold) return;
    warm.remove(Bytes.of(key));
    swarm.acts(SimFeature.COLD_READS);
    throw NotInMemory.INSTANCE;
  }

  @Override
  public EngineCursor cursor(Family family, KeyRange range, ReadTier tier) {
    costs.visited(VisitKind.ENGINE_READS, 1);
    cpu.spend(CpuCost.ENGINE_READ, 1);
    if (tier == ReadTier.MEMORY && random.nextDouble() < cold) throw NotInMemory.INSTANCE;
    boolean hidden = isTransactions(family, range) && mutation == Mutation.HOLDS_FORGOTTEN;
    EngineCursor cursor = engine.cursor(family, hidden ? NOTHING : range, tier, key -> {
      cpu.spend(CpuCost.CURSOR_ROW, 1);
      touch(key, tier);
    });
    return family == Family.META ? forgotten.read(cursor) : cursor;
  }

  /** Reminders of those that are under way, as {@code TransactionRecord} has them. */
  private static boolean isTransactions(Family family, KeyRange range) {
    byte[] start = range.start();
    int last = start.length - 1;
    return family == Family.TTL && last > LIST.length && (start[last] == 2 || start[last] == 3)
        && Arrays.equals(start, last - LIST.length, last, LIST, 0, LIST.length);
  }

  @Override
  public EngineSnapshot snapshot() {
    EngineSnapshot snapshot = engine.snapshot();
    int counted = countsSnapshots ? 1 : 0;
    countedSnapshots += counted;
    return changedRow.seenIn(snapshot, mutation == Mutation.CHECKSUM_AT_WRONG_INDEX ? engine : snapshot,
        () -> countedSnapshots -= counted);
  }

  /** Runs the task. Its snapshots are among the {@link #countedSnapshots} until they are closed. */
  void countSnapshotsOf(Runnable task) {
    countsSnapshots = true;
    task.run();
    countsSnapshots = false;
  }

  int countedSnapshots() { return countedSnapshots; }

  @Override
  public void write(EngineBatch batch) {
    skipsFlush = mutation.skipsFlushAfter(batch);
    charge(batch);
    engine.write(mutation.written(batch));
    scope.written(store, batch);
    changedRow.afterWrite();
  }

  @Override
  public void writeDurably(EngineBatch batch) {
    skipsFlush = false;
    charge(batch);
    engine.writeDurably(mutation.writtenDurably(batch));
    scope.written(store, batch);
    changedRow.afterWrite();
  }

  private void charge(EngineBatch batch) {
    cpu.spend(CpuCost.ENGINE_WRITE, batch.count());
    cpu.spend(CpuCost.BYTE, batch.sizeBytes());
    disk.writeEngine(batch.sizeBytes());
  }

  @Override
  public long writeBytesPerSecond() {
    if (!swarm.has(SimFeature.PACED_WRITES) || swarm.isHealed()) return 0;
    if (random.nextInt(WRITES_PER_CHANGE_OF_RATE) == 0)
      pacedRate = pacedRate > 0 ? 0 : PACED_BYTES_PER_SECOND_MIN << random.nextInt(PACED_RATE_DOUBLINGS);
    if (pacedRate > 0) swarm.acts(SimFeature.PACED_WRITES);
    return pacedRate;
  }

  @Override
  public double writePressure() {
    return pacedRate == 0 || swarm.isHealed() ? 0 : (double) PACED_BYTES_PER_SECOND_MIN / pacedRate;
  }

  /** Whether flushes fail for want of room. */
  void full(boolean isFull) { full = isFull; }

  @Override
  public void flush() {
    if (full) throw new EngineFailure(EngineFailure.Kind.DISK_FULL, "no room for a flush", null);
    if (!skipsFlush) engine.flush();
    skipsFlush = false;
  }

  @Override
  public TableFormat tableFormat() { return engine.tableFormat(); }

  @Override
  public void examine(FamilyRange place, TableFolder from, List<String> tables) { engine.examine(place, from, tables); }

  /** Compactions are often behind, so that other events come between the steps of a restoration. */
  @Override
  public int ingest(FamilyRange place, TableFolder from, List<String> tables) {
    if (random.nextInt(INGESTIONS_PER_WAIT) != 0)
      return engine.ingest(place, from, tables.subList(0, 1 + random.nextInt(tables.size())));
    store.cluster().faultPoints().snapshotStep(store.id(), FaultPoints.INGESTION);
    return 0;
  }

  /** The replicas of a region decide differently, and must agree all the same. */
  @Override
  public boolean hasRoomForTable(Family family) { return random.nextInt(TABLES_PER_REFUSAL) != 0; }

  @Override
  public boolean ingestRun(EngineBatch batch, SortedRun run) {
    boolean ingested = random.nextInt(TABLES_PER_REFUSAL) != 0 && engine.ingestRun(batch, run);
    if (ingested) store.trace("ingests a table of rows:", run.count(), 0);
    return ingested;
  }

  @Override
  public void close() { engine.close(); }
}
