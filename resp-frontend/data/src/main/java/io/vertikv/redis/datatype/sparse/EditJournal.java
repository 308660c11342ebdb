package io.vertikv.redis.datatype.sparse;

import io.vertikv.redis.type.GarbageCollection;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyChange;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.Tx;
import io.vertikv.txn.lease.RetentionLease;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Carries the commands that change a filter or a sketch to the change feed.
 *
 * <p>Other types derive their commands from the rows of a commit. These rows do not reveal their items, and Redis has no command that
 * sets the counts of an existing value. So each edit writes its commands into a row that is garbage from the start: only the commit needs it.
 * Journal rows lie under generation 0, which no value has, so COPY and backups do not see them.
 *
 * <pre>
 * the value's generation u64 | number of the edit u64  ->  version u8 = 1 | {@link WriteCommand}*, without their key
 * </pre>
 */
public final class EditJournal {
  /**
   * A larger value has a journal even without a lease. The leader may learn of the first lease between an edit and its entry, and
   * the feed gets the whole value if that edit has no journal.
   */
  private static final long UNJOURNALED_BYTES_MAX = 16 << 20;
  private static final int VERSION = 1;

  private EditJournal() {}

  /** @param sizeBytes of the value after the edit */
  public static void record(Tx tx, Key key, long generation, long edit, long sizeBytes,
      Supplier<List<WriteCommand>> commands) {
    if (sizeBytes <= UNJOURNALED_BYTES_MAX && expectsNoChangeLog(tx)) return;
    ByteWriter out = new ByteWriter().u8(VERSION);
    for (WriteCommand command : commands.get()) command.writeTo(out);
    put(tx, range(key, generation, edit, edit + 1), out.finish());
  }

  /** Only the leader knows that the region has no change log. */
  private static boolean expectsNoChangeLog(Tx tx) {
    return tx.region().leader().isPresent() && !tx.region().leases().keep(RetentionLease.Kind.CHANGES);
  }

  /** The feed describes a staged copy as a COPY of the committed source, so this transaction's edits of the source must follow it. */
  public static void carryOver(Tx tx, KeyEntry source, KeyEntry target) {
    KeyRange all = range(source.key(), source.header().generation(), 0, Long.MAX_VALUE);
    for (OverlayCursor.Entry row : tx.execution().writtenIn(all)) {
      long edit = new ByteReader(row.key(), row.key().length - Long.BYTES, Long.BYTES).u64();
      put(tx, range(target.key(), target.header().generation(), edit, edit + 1), row.value());
    }
  }

  private static void put(Tx tx, KeyRange row, byte[] value) {
    tx.put(row.start(), value);
    GarbageCollection.leave(tx, row);
  }

  /** Emits the commands of the edits from one number up to another. False, with nothing emitted, if the commit lacks any. */
  public static boolean replay(KeyChange change, long from, long to) {
    Collection<byte[]> rows = change.rows(range(change.key(), change.after().generation(), from, to)).values();
    if (rows.stream().filter(Objects::nonNull).count() != to - from) return false;
    for (byte[] row : rows) {
      ByteReader in = new ByteReader(row);
      if (in.u8() != VERSION) throw new MalformedBytes("a journal of an unknown version");
      while (in.remaining() > 0) emit(change, WriteCommand.readFrom(in));
    }
    return true;
  }

  /** @param command without its key */
  public static void emit(KeyChange change, WriteCommand command) {
    change.emit(command.name(), change.key().name(), command.words().subList(1, command.words().size()));
  }

  private static KeyRange range(Key key, long generation, long from, long to) {
    byte[] prefix = RedisKeys.numbered(key, 0, generation);
    return new KeyRange(new ByteWriter().raw(prefix).u64(from).finish(), new ByteWriter().raw(prefix).u64(to).finish());
  }
}
