package io.vertikv.resp.filter;

import io.vertikv.resp.type.GarbageCollection;
import io.vertikv.resp.type.Key;
import io.vertikv.resp.type.KeyChange;
import io.vertikv.resp.type.RedisKeys;
import io.vertikv.resp.type.WriteCommand;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.Tx;
import io.vertikv.txn.lease.RetentionLease;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Carries the commands that change a filter to the change feed.
 *
 * <p>Other types derive their commands from the rows of a commit. A filter's rows do not reveal its items, and Redis has no command that
 * sets the counts of an existing filter. So each edit writes its commands into a row that is garbage from the start: only the commit needs it.
 * These rows lie under the complement of the filter's generation, so COPY and backups do not see them.
 *
 * <pre>
 * number of the edit  ->  version u8 = 1 | {@link WriteCommand}*
 * </pre>
 */
final class FilterJournal {
  private static final int VERSION = 1;

  private FilterJournal() {}

  static void record(Tx tx, Key key, long generation, long edit, Supplier<List<WriteCommand>> commands) {
    // Only the leader knows that the region will still have no change log at the commit.
    if (tx.region().leader().isPresent() && !tx.region().leases().keep(RetentionLease.Kind.CHANGES)) return;
    ByteWriter out = new ByteWriter().u8(VERSION);
    for (WriteCommand command : commands.get()) command.writeTo(out);
    KeyRange row = range(key, generation, edit, edit + 1);
    tx.put(row.start(), out.finish());
    GarbageCollection.leave(tx, row);
  }

  /** Emits the commands of the edits from one number up to another. False, with nothing emitted, if the commit lacks any. */
  static boolean replay(KeyChange change, long from, long to) {
    Collection<byte[]> rows = change.rows(range(change.key(), change.after().generation(), from, to)).values();
    if (rows.stream().filter(Objects::nonNull).count() != to - from) return false;
    for (byte[] row : rows) {
      ByteReader in = new ByteReader(row);
      if (in.u8() != VERSION) throw new MalformedBytes("a filter's journal of an unknown version");
      while (in.remaining() > 0) change.emit(WriteCommand.readFrom(in).words());
    }
    return true;
  }

  private static KeyRange range(Key key, long generation, long from, long to) {
    return new KeyRange(RedisKeys.numbered(key, ~generation, from), RedisKeys.numbered(key, ~generation, to));
  }
}
