package io.vertikv.sql.store;

import io.vertikv.client.RawRange;
import io.vertikv.client.tuple.Tuple;
import io.vertikv.client.tuple.TupleReader;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.storage.StorageTransaction;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * All keys of the layer. They are tuples.
 *
 * <pre>
 * ("sql", "version")                      a hash of the catalog, which a transaction reads unless its process has a {@link SchemaLease}
 * ("sql", "changing")                     a mark, while a change of the schema commits; see {@link CatalogVersion#commitChange}
 * ("sql", "catalog", 8)                   the format of a catalog that admits leases, by which older programs refuse it
 * ("sql", "catalog", kind, schema, name)  a {@link CatalogEntry}
 * ("sql", "counter", id)                  the next number of a sequence or of a table's row ids; id 0 counts the ids
 * ("sql", "counter", id, process)         which block of that counter a process has, see {@link StoredCounters}
 * ("sql", "build", id)                    a lease, while a session builds this index or loads this table
 * ("sql", "garbage", id)                  the keys of this id are still to be deleted
 * ("sql", "moved", id, hash, identity)    for a day, the new key and identity of a row whose primary key was changed
 * ("sql", "notify", ...)                  notifications, see {@code NotificationKeys}
 * ("sql", id, column, ...)                a row or an index entry, see {@link IndexLayout}
 * </pre>
 *
 * A node knows these too ({@code SqlRange}): it checks the right to them, and lets the schema change on a full disk.
 */
final class SqlKeys {
  private static final Tuple ROOT = Tuple.of("sql");
  static final Buffer VERSION = ROOT.with("version").pack();
  static final Buffer CHANGING = ROOT.with("changing").pack();
  static final Tuple CATALOG = ROOT.with("catalog");
  /** It lies among the entries of the database itself, which a restore does not count as data. */
  static final Buffer CATALOG_FORMAT = CATALOG.with(8).pack();
  static final Tuple GARBAGE = ROOT.with("garbage");

  /** It is read to keep a transaction alive. */
  static final Buffer UNUSED = ROOT.with("unused").pack();
  static final Comparator<Buffer> ORDER = SqlKeys::compare;

  private static final Tuple MOVED = ROOT.with("moved");
  private static final RawRange MOVES = RawRange.prefix(MOVED);
  /** Only statements and cursors that began before a move need its record. */
  private static final long MOVE_KEPT_MILLIS = 24 * 3_600_000L;

  private SqlKeys() {}

  static Buffer moved(long id, long keyHash, long identity) { return MOVED.with(id, keyHash, identity).pack(); }

  /** Writes any of these keys. @param value null deletes the key */
  static Future<Void> write(StorageTransaction transaction, Buffer key, Buffer value) {
    if (value == null) return transaction.delete(key);
    return expires(key) ? transaction.put(key, value, MOVE_KEPT_MILLIS) : transaction.put(key, value);
  }

  static boolean expires(Buffer key) { return compare(key, MOVES.from()) >= 0 && compare(key, MOVES.to()) < 0; }

  private static int compare(Buffer a, Buffer b) {
    for (int i = 0, common = Math.min(a.length(), b.length()); i < common; i++)
      if (a.getByte(i) != b.getByte(i)) return Byte.compareUnsigned(a.getByte(i), b.getByte(i));
    return Integer.compare(a.length(), b.length());
  }

  /** Of the table or index that has the key; 0 for any other key. */
  static long idOf(Buffer key) {
    TupleReader reader = new TupleReader(key.getBytes());
    reader.next();
    return reader.next() && reader.value() instanceof Long id ? id : 0;
  }

  static Buffer counter(long id) { return ROOT.with("counter", id).pack(); }

  static Buffer block(long counterId, long process) { return ROOT.with("counter", counterId, process).pack(); }

  /** The blocks of all processes, without the counter. */
  static RawRange blocks(long counterId) {
    return new RawRange(block(counterId, Long.MIN_VALUE), ROOT.with("counter", counterId).packEnd());
  }

  static Buffer garbage(long id) { return GARBAGE.with(id).pack(); }

  static Buffer build(long id) { return ROOT.with("build", id).pack(); }

  static Buffer entry(long id, List<Object> fields) {
    Object[] all = new Object[fields.size() + 2];
    all[0] = "sql";
    all[1] = id;
    for (int i = 2; i < all.length; i++) all[i] = fields.get(i - 2);
    return Tuple.packed(all);
  }

  static RawRange entries(long id) { return RawRange.prefix(ROOT.with(id)); }

  /** Behind the key and all tuples that begin with it. */
  static Buffer behind(Buffer key) {
    return key.copy().appendByte((byte) 0xFF);
  }

  /** Unlike {@link Tuple#get}, it gives bytes as an array. */
  static List<Object> fields(Buffer packed) {
    List<Object> fields = new ArrayList<>();
    for (TupleReader reader = new TupleReader(packed.getBytes()); !reader.atEnd(); fields.add(reader.value()))
      if (!reader.next()) throw SqlState.DATA_CORRUPTED.error("a value under the raw keys of SQL is not a tuple");
    return fields;
  }
}
