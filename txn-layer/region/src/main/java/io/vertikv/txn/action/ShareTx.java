package io.vertikv.txn.action;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.BufferedTx;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.StagedWrite;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Version;
import io.vertikv.txn.split.KeyUnits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * What the commands of a {@link CommandShare} see at a region's leader: the rows of one unit at a time, under their own writes, which become
 * {@link Effects}. A step cannot leave the event loop, so whatever needs a worker, another unit or the region as a whole ends the run with
 * {@link NotInMemory}, and the coordinator runs the commands instead. For the region's loop.
 */
final class ShareTx extends BufferedTx {
  /** Of the rows that a share reads and writes. */
  private static final long BYTES_MAX = ReadUnits.BYTES_MAX;
  private static final KeyRange NOWHERE = new KeyRange(new byte[]{0}, new byte[]{0});

  private final Tx leader;
  private final KeyUnits units;
  private byte[] unit;
  private boolean missedRow;
  private long bytes;
  /** The part of {@link #bytes} that only the running command needs. */
  private long keptBytes;
  private long lastUniqueId;

  ShareTx(Tx leader, KeyUnits units) {
    this.leader = leader;
    this.units = units;
  }

  void beginCommand(byte[] ofUnit) {
    unit = ofUnit;
    missedRow = false;
  }

  /** True if the last command has missed a row, which the region loads before the step runs again. */
  boolean missedRow() {
    return missedRow;
  }

  Effects effects() {
    List<Effects.Count> counts = new ArrayList<>();
    for (int counter = 0; counter < counts().length; counter++)
      if (counted(counter) != 0) counts.add(new Effects.Count(counter, counted(counter)));
    return new Effects(Effects.writesOf(this, units), reminders(), counts, lastUniqueId);
  }

  private NotInMemory needsCoordinator() {
    missedRow = false;
    return NotInMemory.INSTANCE;
  }

  /** The prewrite holds only the units that the commands name. */
  private void requireInUnit(byte[] key) {
    if (!Arrays.equals(key, unit) && !Arrays.equals(units.startOf(key), unit)) throw needsCoordinator();
  }

  private void account(long more) {
    bytes += more;
    if (bytes > BYTES_MAX) throw needsCoordinator();
  }

  @Override
  protected byte[] stored(byte[] key) {
    requireInUnit(key);
    byte[] value;
    try {
      value = leader.get(key);
    } catch (NotInMemory cold) {
      missedRow = true;
      throw cold;
    }
    if (value != null) account(value.length);
    return value;
  }

  @Override
  protected Cursor storedIn(KeyRange range, Direction direction) {
    if (!range.isEmpty() && !new KeyRange(unit, units.endOf(unit)).contains(range)) throw needsCoordinator();
    return leader.scan(range, direction);
  }

  @Override
  protected void writes(byte[] key, byte[] value) {
    requireInUnit(key);
    account((long) key.length + value.length);
  }

  @Override
  protected void reminds(byte[] key, long newDueMillis) { account(key.length); }

  @Override
  public void keep(long more) {
    keptBytes += more;
    account(more);
  }

  @Override
  public void dropKept() {
    bytes -= keptBytes;
    keptBytes = 0;
  }

  @Override
  protected SharedSettings agreed() { return leader.region().settings(); }

  @Override
  public boolean supports(Feature feature) { return leader.supports(feature); }

  @Override
  public long nowMillis() { return leader.nowMillis(); }

  @Override
  public long expiryMillis() { return 0; }

  @Override
  public long uniqueId() {
    lastUniqueId = leader.uniqueId();
    return lastUniqueId;
  }

  @Override
  public RandomGenerator random() { return leader.random(); }

  @Override
  public long bytesAtOnceMax() { return leader.execution().bytesAtOnceMax(); }

  @Override
  public boolean spansRegions() { return true; }

  @Override
  public KeyRange range() { return NOWHERE; }

  @Override
  public boolean hasTime() { return false; }

  @Override
  public void takeTime() { throw needsCoordinator(); }

  @Override
  public StagedWrite.Done stage(StagedWrite write) { throw needsCoordinator(); }

  @Override
  public Version version(byte[] key) { throw needsCoordinator(); }

  @Override
  public Cursor due(long fromMillis, byte[] fromKey, long untilMillis) { throw needsCoordinator(); }

  @Override
  public long counter(int counter) { throw needsCoordinator(); }

  @Override
  public void deleteRange(KeyRange range) { throw needsCoordinator(); }

  @Override
  public void settle(SharedSettings next) { throw needsCoordinator(); }
}
