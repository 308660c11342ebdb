package io.vertikv.search.store;

import io.vertikv.redis.index.IndexCatalog;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import java.util.ArrayList;
import java.util.List;

/**
 * The rows that a store keeps for its indexes. They are local: no snapshot or checksum covers them.
 *
 * <pre>
 * META  x | index id u64 | 00                version u8 = 1 | database u16 | definition
 * META  x | index id u64 | 01 | number u64   see {@link ChangeLists}
 * META  x | index id u64 | 02                the greatest number that a commit may cover u64
 * </pre>
 *
 * The definition is durable before the index's first commit, so from then on every start lists the index's keys before it applies an entry.
 */
final class IndexRecords {
  private static final int VERSION = 1;
  private static final int TAG = 'x';
  private static final int DEFINITION = 0;
  private static final int LIST = 1;
  private static final int COVERED = 2;
  private static final int NUMBER_AT = 1 + Long.BYTES + 1;

  private IndexRecords() {}

  private static ByteWriter prefix(long id) { return new ByteWriter().u8(TAG).u64(id); }

  private static KeyRange all(long id) { return KeyRange.prefix(prefix(id).toByteArray()); }

  static byte[] list(long id, long number) { return prefix(id).u8(LIST).u64(number).toByteArray(); }

  static KeyRange listsAfter(long id, long number) { return new KeyRange(list(id, number + 1), covered(id)); }

  private static byte[] covered(long id) { return prefix(id).u8(COVERED).toByteArray(); }

  static long numberOf(byte[] list) { return new ByteReader(list, NUMBER_AT, Long.BYTES).u64(); }

  /** Blocks. */
  static void add(Engine engine, IndexedKeys keys) {
    ByteWriter record = IndexCatalog.writeDefinition(keys.spec(), new ByteWriter().u8(VERSION).u16(keys.db()));
    engine.writeDurably(
        new EngineBatch().put(Family.META, prefix(keys.spec().id()).u8(DEFINITION).toByteArray(), record.finish()));
  }

  /** Before a commit. A crash may lose the lists that it covers, and their numbers must not be used again. Blocks. */
  static void cover(Engine engine, long id, long number) {
    engine.writeDurably(new EngineBatch().put(Family.META, covered(id), new ByteWriter().u64(number).finish()));
  }

  /** The number after which a new run's lists begin. Blocks. */
  static long lastNumber(Engine engine, long id) {
    byte[] record = engine.get(Family.META, covered(id), ReadTier.DISK);
    long number = record == null ? 0 : new ByteReader(record).u64();
    try (EngineCursor lists = engine.cursor(Family.META, listsAfter(id, number), ReadTier.DISK)) {
      return lists.seekBack(covered(id)) ? numberOf(lists.key()) : number;
    }
  }

  /** Blocks. A crash may bring the rows back, and the index is then dropped again. */
  static void remove(Engine engine, long id) {
    engine.write(new EngineBatch().deleteRange(Family.META, all(id)));
  }

  /** Reads the definitions, and removes lists whose definition a crash has kept from being written. Blocks. */
  static List<IndexedKeys> recover(Engine engine) {
    List<IndexedKeys> found = new ArrayList<>();
    try (EngineCursor rows = engine.cursor(Family.META, KeyRange.prefix(new byte[]{TAG}), ReadTier.DISK)) {
      for (boolean more = rows.next(); more;) {
        long id = new ByteReader(rows.key(), 1, Long.BYTES).u64();
        if (rows.key().length == NUMBER_AT) found.add(definition(new ByteReader(rows.value())));
        else remove(engine, id);
        more = rows.seek(all(id).end());
      }
    }
    return found;
  }

  private static IndexedKeys definition(ByteReader in) {
    in.expectVersion(VERSION, "record of an index");
    return new IndexedKeys(in.u16(), IndexCatalog.readDefinition(in));
  }
}
