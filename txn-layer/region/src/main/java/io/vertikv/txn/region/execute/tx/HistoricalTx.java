package io.vertikv.txn.region.execute.tx;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.region.Region;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.ChangePosition;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.ReadOnlyTx;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Version;
import io.vertikv.txn.change.ChangeLog;
import io.vertikv.txn.mvcc.HistoryScope;
import io.vertikv.txn.mvcc.MvccReader;
import io.vertikv.txn.mvcc.PastCursor;
import io.vertikv.txn.region.KeyOutsideRegion;
import io.vertikv.txn.region.apply.AppliedState;
import io.vertikv.txn.region.apply.InheritedLogs;
import java.util.random.RandomGenerator;

/** A region as it was at a timestamp, its clock included. Only keys have a past: counters and due times are known as of now. Blocks. */
public final class HistoricalTx extends ReadOnlyTx {
  /** What is asked for is not kept any more. Control flow: let it pass. */
  public static final class Gone extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private Gone() { super("it is not kept", null, false, false); }
  }

  private final EngineReader engine;
  private final long region;
  private final KeyRange range;
  private final AppliedState state;
  private final long ts;
  private final long nowMillis;
  private final RandomGenerator random;
  private final ClusterVersion version;
  private boolean ignoresDeletions;

  /** @param state as the engine has it, but with the leases that {@linkplain io.vertikv.txn.lease.KnownLeases#holding hold} */
  public HistoricalTx(EngineReader engine, Region region, AppliedState state, long ts, long nowMillis,
      RandomGenerator random, ClusterVersion version) {
    this.version = version;
    this.engine = engine;
    this.region = region.id();
    this.range = region.range();
    this.state = state;
    this.ts = ts;
    this.nowMillis = nowMillis;
    this.random = random;
  }

  /** A cursor in a reply may be sent to any other store. */
  @Override
  public boolean supports(Feature feature) {
    return version.supports(feature);
  }

  private void require(byte[] key) {
    if (!range.contains(key)) throw KeyOutsideRegion.INSTANCE;
    requireHistory(HistoryScope.RAW_KEYS.contains(key));
  }

  private void requireHistory(boolean ofRawKeys) {
    if (!ignoresDeletions && ts < (ofRawKeys ? state.rawHistoryFloor : state.historyFloor)) throw new Gone();
  }

  /** The floors alone make the read safe, so a store that does not know the lease's name yet need not refuse it. */
  @Override
  public boolean ignoreDeletions(Bytes lease) {
    boolean isLeased = state.leases.all().stream().anyMatch(
        kept -> (kept.name().equals(lease) || kept.isUnknown()) && kept.outlastsDeletions() && kept.fromTs() <= ts);
    if (!isLeased || ts < state.changesFloor || ts < state.versionsFloor) throw new Gone();
    ignoresDeletions = true;
    return ts < state.historyFloor;
  }

  @Override
  public Cursor changes(ChangePosition from, long afterTs) {
    if (afterTs < state.changesFloor) throw new Gone();
    return ChangeLog.read(engine, InheritedLogs.read(engine, region).starts(range), from, afterTs, ts);
  }

  @Override
  protected byte[] stored(byte[] key) {
    require(key);
    return MvccReader.at(engine, key, ts, ReadTier.DISK).value();
  }

  @Override
  protected Cursor storedIn(KeyRange wanted, Direction direction) {
    KeyRange here = range.intersect(wanted);
    requireHistory(here.isEmpty() || HistoryScope.RAW_KEYS.contains(here));
    return new PastCursor(engine, here, direction, ts);
  }

  @Override
  public Version version(byte[] key) {
    require(key);
    long commitTs = MvccReader.at(engine, key, ts, ReadTier.DISK).commitTs();
    return () -> commitTs;
  }

  /** The newest ones. Each key that can still be read at the timestamp had the same place then. */
  @Override
  protected SharedSettings agreed() {
    if (ts < state.rawHistoryFloor) throw new Gone();
    return state.settings;
  }

  @Override
  public KeyRange range() { return range; }

  @Override
  public long nowMillis() { return nowMillis; }

  @Override
  public RandomGenerator random() { return random; }

  /** Only steps of transactions, backups and change feeds run here, and {@link WorkMemory} does not limit those. */
  @Override
  public void keep(long bytes) {}

  @Override
  public void dropKept() {}
}
