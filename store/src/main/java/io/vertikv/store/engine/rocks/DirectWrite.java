package io.vertikv.store.engine.rocks;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.vertikv.store.engine.EngineBatch;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import org.rocksdb.RocksDB;
import org.rocksdb.WriteOptions;

/**
 * Writes a batch through the C API, which copies the batch once. The Java API copies a whole array three times, which costs a load of
 * large values about 3 % of its CPU. Only if {@link RocksC#AVAILABLE}.
 */
final class DirectWrite {
  /** The copies of a smaller batch cost little, and a node that has only such batches never links the functions. */
  static final int BYTES_MIN = 64 << 10;

  /** Public for the proxy that implements it. */
  public interface CreateBatch {
    long call(MemorySegment bytes, long length);
  }

  /** Public for the proxy that implements it. */
  public interface Write {
    void call(long db, long options, long batch, long error);
  }

  private static final CreateBatch CREATE = RocksC.typed(CreateBatch.class, "rocksdb_writebatch_create_from",
      FunctionDescriptor.of(JAVA_LONG, ADDRESS, JAVA_LONG), Linker.Option.critical(true));
  private static final Write WRITE = RocksC.typed(Write.class, "rocksdb_write",
      FunctionDescriptor.ofVoid(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG));
  private static final RocksC.Free DESTROY = RocksC.freeing("rocksdb_writebatch_destroy");

  private DirectWrite() {}

  /**
   * False if the write has failed. The C API gives only a text then, so the caller repeats the write with the Java API. Without a log,
   * RocksDB either has refused the batch before its first change, or refuses all later batches.
   */
  static boolean wrote(RocksDB db, WriteOptions withoutLog, EngineBatch batch) {
    long copy = CREATE.call(MemorySegment.ofArray(batch.buffer()), batch.sizeBytes());
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment error = arena.allocate(JAVA_LONG);
      WRITE.call(RocksC.database(db, arena).address(), withoutLog.getNativeHandle(), copy, error.address());
      long text = error.get(JAVA_LONG, 0);
      if (text != 0) RocksC.FREE.call(text);
      return text == 0;
    } finally {
      DESTROY.call(copy);
    }
  }
}
