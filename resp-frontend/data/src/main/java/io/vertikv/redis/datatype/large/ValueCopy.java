package io.vertikv.redis.datatype.large;

import io.vertikv.redis.datatype.DataType;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.ExpiringName;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.Removals;
import io.vertikv.redis.type.string.RedisString;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.StagedWrite;
import io.vertikv.txn.Tx;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * A value put under another key, TTL included: COPY, and RENAME and MOVE, which then remove the source. Rows lie under their key, so all are copied:
 * in this transaction, or in steps before it if they are many.
 */
public final class ValueCopy {
  private static final CommandError TOO_LARGE = new CommandError("ERR a value of more than "
      + RedisString.WHOLE_BYTES_MAX
      + " bytes cannot be copied after BEGIN, or after a flush in the same transaction");

  private final Tx tx;
  private final DataType type;
  private final KeyEntry source;
  private final KeyEntry target;
  private final Header header;
  private final List<KeyRange> parts;
  private long copiedBytes;

  private ValueCopy(Tx tx, DataType type, KeyEntry source, KeyEntry target) {
    this.tx = tx;
    this.type = type;
    this.source = source;
    this.target = target;
    header = source.header();
    parts = RedisKeys.parts(source.key(), header.generation());
  }

  /** Replaces whatever the target holds by the source's value, which is of this type; the two are not the same key. */
  public static void run(Tx tx, DataType type, KeyEntry source, KeyEntry target) {
    if (source.header().encoding().hasParts()) {
      new ValueCopy(tx, type, source, target).run();
      if (target.exists()) Removals.afterCopy(tx, target);
    } else {
      target.write(source.header());
    }
  }

  static boolean mayStage(Tx tx) {
    return tx.execution().bytesAtOnceMax() != Long.MAX_VALUE;
  }

  private void run() {
    if (mayStage(tx) && !isLarge()) {
      copyAtOnce(_ -> {});
      return;
    }
    StagedWrite.Done staged = mayStage(tx) ? tx.execution().stage(derivation()) : null;
    if (staged == null) {
      copyAtOnce(this::limit);
      return;
    }
    RowCopy.checkNames(staged);
    for (OverlayCursor.Entry row : ownWrites()) put(row.key(), row.value(), staged.id());
    target.write(header.under(staged.id()));
    type.leaveCopiedGarbage(tx, target);
    type.afterStagedCopy(tx, source, target);
  }

  private void limit(long bytes) {
    copiedBytes += bytes;
    if (copiedBytes > RedisString.WHOLE_BYTES_MAX) throw TOO_LARGE;
  }

  /** Whether the value's committed rows are too many for one transaction. */
  private boolean isLarge() {
    long bytesMax = tx.execution().bytesAtOnceMax();
    if (hasLongDescription(bytesMax)) return true;
    if (tx.execution().writtenIn(RedisKeys.all(source.key())).isEmpty()) return exceeds(bytesMax, type.rows(header));
    return exceeds(bytesMax + ownWrites().stream().mapToLong(row -> RowWeight.of(row.key(), row.value())).sum(), 0);
  }

  /** Only committed rows can be staged, and a source with new rows may have none. */
  private boolean hasLongDescription(long bytesMax) {
    return type.describedBytes(header) > bytesMax && ownWrites().isEmpty();
  }

  /** @param elementRows see {@link RowWeight#add} */
  private boolean exceeds(long bytesMax, long elementRows) {
    RowWeight weight = new RowWeight(tx, bytesMax);
    KeyRange elements = RedisKeys.elements(source.key(), header.generation());
    weight.add(elements, elementRows, 1);
    for (KeyRange range : parts) if (!range.equals(elements)) weight.add(range, 0, 1);
    return weight.isExceeded();
  }

  private List<OverlayCursor.Entry> ownWrites() {
    return parts.stream().flatMap(range -> tx.execution().writtenIn(range).stream()).toList();
  }

  /** A source that this transaction has staged itself is not committed, so it is made once more of its own sources. */
  private DerivedValue derivation() {
    for (StagedWrite.Done earlier : tx.execution().staged())
      if (earlier.id() == header.generation()) return ((DerivedValue) earlier.write()).into(target.key());
    return new RowCopy(type, source.key(), target.key());
  }

  private void copyAtOnce(LongConsumer weigh) {
    if (type.copy(tx, source, target, weigh)) return;
    long generation = tx.newGeneration();
    for (KeyRange range : parts) {
      try (Cursor rows = tx.scan(range, Direction.FORWARD)) {
        while (rows.next()) {
          weigh.accept(rows.key().length + rows.value().length);
          put(rows.key(), rows.value(), generation);
        }
      }
    }
    target.write(header.under(generation));
    type.leaveCopiedGarbage(tx, target);
  }

  /** @param value null: the row is deleted */
  private void put(byte[] sourceRow, byte[] value, long generation) {
    byte[] key = RedisKeys.moved(sourceRow, source.key(), target.key(), generation);
    long dueMillis = value == null ? 0 : type.dueMillis(value);
    ExpiringName.check(key, dueMillis);
    if (value == null) tx.delete(key);
    else tx.put(key, value);
    if (dueMillis != 0) tx.remind(key, 0, dueMillis);
  }
}
