package io.vertikv.proof.sim.mutation;

import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.Participant;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Version;
import io.vertikv.txn.WatchedRange;
import io.vertikv.txn.action.Action;
import io.vertikv.txn.action.CheckRanges;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.action.ReadRange;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.mvcc.CommitRecord;
import io.vertikv.txn.region.ForwardingOperation;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.role.OperationTrait;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** An operation that breaks one rule of transactions over ranges at its region; see {@link Mutation}. */
final class RangeSabotage extends ForwardingOperation {
  private static final Bytes NO_TRANSACTION = Bytes.of(new byte[TransactionId.BYTES]);

  private final UnaryOperator<Tx> sabotage;
  private boolean namesKeys;

  private RangeSabotage(RegionOperation operation, UnaryOperator<Tx> sabotage) {
    super(operation);
    this.sabotage = sabotage;
  }

  private static boolean is(RegionOperation operation, Class<? extends Action> step) {
    return operation.toString().equals(step.getSimpleName());
  }

  private static Participant region(Tx tx) { return LeaderDuties.of(tx).participant(); }

  /** In steps of this kind, the method does nothing and returns the answer. */
  static RegionOperation without(RegionOperation operation, Class<? extends Action> step, String method,
      Object answer) {
    if (!is(operation, step)) return operation;
    return new RangeSabotage(operation, tx -> InterceptedTx.of(tx, method, _ -> answer));
  }

  /** The writes of a step pass the ranges unnoticed, and here those of a client's command do too. */
  static RegionOperation writingAsStep(RegionOperation operation) {
    if (!operation.is(OperationTrait.OF_CLIENT) || operation.mode() != Mode.WRITE) return operation;
    return new RangeSabotage(operation, tx -> {
      tx.region().leader().ifPresent(leader -> leader.actFor(NO_TRANSACTION));
      return tx;
    });
  }

  private static RegionOperation confirming(RegionOperation operation, BiPredicate<Tx, WatchedRange> believed) {
    if (!is(operation, Prewrite.class) && !is(operation, CheckRanges.class)) return operation;
    return new RangeSabotage(operation, tx -> InterceptedTx.of(tx, "isUnchanged", arguments -> {
      WatchedRange watched = (WatchedRange) arguments[0];
      return region(tx).isUnchanged(watched) || believed.test(tx, watched);
    }));
  }

  static RegionOperation confirmingOtherEras(RegionOperation operation) {
    return confirming(operation, (tx, watched) -> tx.region().range().contains(watched.range())
        && region(tx).watch(watched.range(), tx.random()::nextLong).era() != watched.era());
  }

  static RegionOperation confirmingOtherRegions(RegionOperation operation) {
    return confirming(operation, (tx, watched) -> !tx.region().range().contains(watched.range()));
  }

  /** Of a transaction; a raw key has no other rows than its first. */
  private static boolean isRecord(byte[] key) {
    return KeySpaces.UNITS.ordered().contains(key) && !Arrays.equals(KeySpaces.UNITS.startOf(key), key);
  }

  /** A row as the engine stores it. If it is the record of a transaction, the ranges at its end are left out. */
  static byte[] withoutRanges(byte[] key, byte[] stored) {
    if (!isRecord(key)) return stored;
    List<KeyRange> ranges = TransactionRecord.decode(CommitRecord.value(stored)).ranges();
    if (ranges.isEmpty()) return stored;
    ByteWriter tail = new ByteWriter();
    KeyRange.writeList(ranges, tail);
    byte[] head = Arrays.copyOf(stored, stored.length - tail.toByteArray().length);
    return new ByteWriter().raw(head).varint(0).toByteArray();
  }

  /** A read of the past then waits for the transactions that hold its first key, and for no others. */
  static RegionOperation namingFirstKey(RegionOperation operation) {
    if (!is(operation, ReadRange.class) || operation.asOf() == 0) return operation;
    RangeSabotage read = new RangeSabotage(operation, UnaryOperator.identity());
    read.namesKeys = true;
    return read;
  }

  /** A second read finds the rows that the replica's last scan of each key has found. */
  static RegionOperation repeatingRows(RegionOperation operation, MutatedReplica replica) {
    if (!is(operation, ReadRange.class) || operation.asOf() != 0) return operation;
    // Only the second read asks for so many rows that it takes time.
    boolean[] again = new boolean[1];
    UnaryOperator<Tx> noting = tx -> InterceptedTx.of(tx, "takeTime", _ -> again[0] = true);
    return new RangeSabotage(operation, tx -> InterceptedTx.of(noting.apply(tx), "scan", arguments -> {
      KeyRange range = (KeyRange) arguments[0];
      Direction direction = (Direction) arguments[1];
      Map<byte[], byte[]> scanned = replica.scannedRows().subMap(range.start(), range.end());
      if (!again[0]) {
        scanned.clear();
        try (Cursor rows = tx.scan(range, direction)) {
          while (rows.next()) scanned.put(rows.key(), rows.value());
        }
        return tx.scan(range, direction);
      }
      return new OverlayCursor(
          scanned.entrySet().stream().map(row -> new OverlayCursor.Entry(row.getKey(), row.getValue())).toList(),
          tx.scan(new KeyRange(range.start(), range.start()), direction), direction);
    }));
  }

  /** All raw keys have the same version. A record keeps its own, which is the timestamp of the prewrite. */
  static RegionOperation withoutVersions(RegionOperation operation) {
    if (!is(operation, Prewrite.class) && !is(operation, ReadUnits.class)) return operation;
    return new RangeSabotage(operation, tx -> InterceptedTx.of(tx, "version", arguments -> {
      byte[] key = (byte[]) arguments[0];
      return KeySpaces.UNITS.ordered().contains(key) && !isRecord(key) ? (Version) () -> 1 : tx.version(key);
    }));
  }

  /** The method of an open transaction does nothing and returns the answer. */
  static OpenTransaction without(OpenTransaction transaction, String dropped, Object answer) {
    return (OpenTransaction) Proxy.newProxyInstance(OpenTransaction.class.getClassLoader(),
        new Class<?>[]{OpenTransaction.class},
        (_, method, arguments) -> method.getName().equals(dropped) ? answer : method.invoke(transaction, arguments));
  }

  @Override
  public void run(Tx tx) { operation.run(sabotage.apply(tx)); }

  @Override
  public void keys(Consumer<byte[]> each) {
    if (namesKeys) operation.routingKeys(each);
    else operation.keys(each);
  }
}
