package io.vertikv.txn.action;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Participant;
import io.vertikv.txn.Participant.Held;
import io.vertikv.txn.Participant.LockRank;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Keeps others from changing units before a transaction reads them: it waits its turn, and adds them to what the transaction has locked in the
 * region. Only the leader's memory knows of it, and only as long as the transaction is heard of ({@link TransactionHeartbeat}): what was read is compared
 * all the same when it is prewritten.
 *
 * <pre>
 * body:    wish u8 | transaction, 16 bytes | count varint, unit sized*      FREE: any key of the region
 * outcome: only of TRY: count varint, busy unit sized*
 * </pre>
 */
public final class Lock extends Action {
  /** The order is on the wire. */
  public enum Intent {
    /** All of them, or none yet: it waits. */
    TAKE,
    /** Those that nobody else has taken: the region had forgotten them. */
    RETAKE,
    /** Whatever the transaction has locked in the region is free again. */
    FREE,
    /** As {@link #TAKE}, with {@link LockRank#BREAKABLE}. */
    TAKE_BREAKABLE,
    /** As {@link #TAKE}, with {@link LockRank#IN_TURN}. */
    TAKE_IN_TURN,
    /** Locks the free units with {@link LockRank#BREAKABLE}, and does not wait for the others. Needs {@link Feature#TRIED_LOCKS}. */
    TRY
  }

  private final Intent wish;
  private final TransactionId transaction;
  private final List<byte[]> units;
  private List<byte[]> busy = List.of();

  /** @param units in order, so that the transactions that lock in one region do not wait for each other there; at least one */
  public Lock(Intent wish, TransactionId transaction, List<byte[]> units) {
    this.wish = wish;
    this.transaction = transaction;
    this.units = units;
  }

  public Intent intent() { return wish; }

  /** The units that {@link Intent#TRY} has not locked, because other transactions have them. */
  public List<byte[]> busy() {
    return busy;
  }

  @Override
  public boolean writes() { return false; }

  @Override
  public void keys(Consumer<byte[]> each) { units.forEach(each); }

  @Override
  public void run(Tx tx) {
    LeaderDuties.of(tx).actFor(transaction.name());
    Participant region = LeaderDuties.of(tx).participant();
    switch (wish) {
      case TAKE -> take(region, LockRank.ORDINARY);
      case TAKE_BREAKABLE -> take(region, LockRank.BREAKABLE);
      case TAKE_IN_TURN -> take(region, LockRank.IN_TURN);
      case RETAKE -> region.lock(units.stream().filter(unit -> isFree(region, unit)).toList());
      case TRY -> takeFree(region);
      case FREE -> region.unlock();
    }
  }

  private void take(Participant region, LockRank rank) {
    region.lockAs(rank);
    region.awaitUnlocked(units);
    region.lock(units);
  }

  private void takeFree(Participant region) {
    region.lockAs(LockRank.BREAKABLE);
    Map<Boolean, List<byte[]>> byFree = units.stream().collect(Collectors.partitioningBy(unit -> isFree(region, unit)));
    busy = byFree.get(false);
    region.lock(byFree.get(true));
  }

  private static boolean isFree(Participant region, byte[] unit) {
    return region.isFree(List.of(new Held(unit, true)));
  }

  @Override
  public void writeTo(ByteWriter out) {
    out.u8(LOCK).u8(wish.ordinal()).raw(transaction.toByteArray());
    ActionCodec.keys(units, out);
  }

  static Lock readFrom(ByteReader in) {
    int wish = in.u8();
    TransactionId transaction = TransactionId.read(in);
    List<byte[]> units = ActionCodec.keys(in);
    if (wish >= Intent.values().length || units.isEmpty()) throw new MalformedBytes("a lock of nothing");
    return new Lock(Intent.values()[wish], transaction, units);
  }

  @Override
  public void writeOutcome(ByteWriter out) {
    if (wish == Intent.TRY) ActionCodec.keys(busy, out);
  }

  @Override
  public void readOutcome(ByteReader in) {
    if (wish == Intent.TRY) busy = ActionCodec.keys(in);
  }
}
