package io.vertikv.store.engine.rocks;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.vertikv.store.engine.NotInMemory;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * A get that reads only memory, through the C API. The Java API reports a miss with a C++ exception and a Java exception, which cost an
 * event loop three times as much as the lookup. Long keys, long values and failures are left to the Java API. Only if
 * {@link RocksC#AVAILABLE}.
 */
final class MemoryGet {
  static final int KEY_BYTES_MAX = 1 << 10;
  static final int VALUE_BYTES_MAX = 32 << 10;
  /** How RocksDB's text of the status Incomplete begins. */
  private static final String INCOMPLETE = "Result incomplete";

  // The places in a thread's buffer. The first two are the first fields of a rocksdb_t and a rocksdb_column_family_handle_t.
  private static final long DATABASE = 0;
  private static final long FAMILY = 8;
  private static final long LENGTH = 16;
  private static final long ERROR = 24;
  private static final long FOUND = 32;
  private static final long KEY = 40;
  private static final long VALUE = KEY + KEY_BYTES_MAX;

  /** Public for the proxy that implements it. Returns 1 if the value is in the buffer. */
  public interface GetIntoBuffer {
    byte call(long db, long options, long family, long key, long keyBytes, long buffer, long bufferBytes, long length,
        long found, long error);
  }

  private static final GetIntoBuffer GET = RocksC.typed(GetIntoBuffer.class, "rocksdb_get_into_buffer_cf",
      FunctionDescriptor.of(JAVA_BYTE, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG,
          JAVA_LONG, JAVA_LONG, JAVA_LONG));
  private static final ThreadLocal<MemorySegment> BUFFER = ThreadLocal
      .withInitial(() -> Arena.ofAuto().allocate(VALUE + VALUE_BYTES_MAX, Long.BYTES));

  private MemoryGet() {}

  /** Returns null for an absent key. The options must have the block cache as their tier. */
  static byte[] get(RocksDB db, ColumnFamilyHandle family, ReadOptions options, byte[] key) throws RocksDBException {
    if (key.length > KEY_BYTES_MAX) return db.get(family, options, key);
    MemorySegment buffer = BUFFER.get();
    buffer.set(JAVA_LONG, DATABASE, db.getNativeHandle());
    buffer.set(JAVA_LONG, FAMILY, family.getNativeHandle());
    buffer.set(JAVA_LONG, ERROR, 0);
    MemorySegment.copy(key, 0, buffer, JAVA_BYTE, KEY, key.length);
    long at = buffer.address();
    if (GET.call(at + DATABASE, options.getNativeHandle(), at + FAMILY, at + KEY, key.length, at + VALUE,
        VALUE_BYTES_MAX,
        at + LENGTH, at + FOUND, at + ERROR) != 0) {
      byte[] value = new byte[(int) buffer.get(JAVA_LONG, LENGTH)];
      MemorySegment.copy(buffer, JAVA_BYTE, VALUE, value, 0, value.length);
      return value;
    }
    long error = buffer.get(JAVA_LONG, ERROR);
    if (error == 0 && buffer.get(JAVA_BYTE, FOUND) == 0) return null;
    if (error != 0 && takeIncomplete(error)) throw NotInMemory.INSTANCE;
    return db.get(family, options, key);
  }

  /** Frees the error's text, and returns whether it says that the disk is needed. */
  @SuppressWarnings("restricted")
  private static boolean takeIncomplete(long error) {
    // A shorter text differs at its final zero, so nothing behind that is read.
    MemorySegment text = MemorySegment.ofAddress(error).reinterpret(INCOMPLETE.length());
    int same = 0;
    while (same < INCOMPLETE.length() && text.get(JAVA_BYTE, same) == INCOMPLETE.charAt(same)) same++;
    RocksC.FREE.call(error);
    return same == INCOMPLETE.length();
  }
}
