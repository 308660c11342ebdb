package io.vertikv.store.engine.rocks;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksIterator;

/**
 * Iterators that read a blob only when asked; until then its value appears empty. The C API has the option, but only C++ has the method
 * that loads the blob, so that is called by its symbol: every iterator of a database is an {@code ArenaWrappedDBIter}. Where the library
 * does not export the symbol, iterators read each blob as they arrive at it.
 */
final class LazyBlobs {
  private static final String PREPARE_VALUE = "_ZN7rocksdb18ArenaWrappedDBIter12PrepareValueEv";
  static final boolean AVAILABLE = RocksC.exports(PREPARE_VALUE);

  /** Public for the proxy that implements it. */
  public interface SetOption {
    void call(long options, byte value);
  }

  /** Public for the proxy that implements it. */
  public interface PrepareValue {
    byte call(long iterator);
  }

  private static final SetOption ALLOW = AVAILABLE
      ? RocksC.typed(SetOption.class, "rocksdb_readoptions_set_allow_unprepared_value",
          FunctionDescriptor.ofVoid(JAVA_LONG, JAVA_BYTE))
      : null;
  private static final PrepareValue PREPARE = AVAILABLE
      ? RocksC.typed(PrepareValue.class, PREPARE_VALUE, FunctionDescriptor.of(JAVA_BYTE, JAVA_LONG))
      : null;

  private LazyBlobs() {}

  /** Gets are not affected. */
  static void allow(ReadOptions options) {
    ALLOW.call(options.getNativeHandle(), (byte) 1);
  }

  /** Loads the blob of a valid iterator's entry, if it has one. False: the iterator is not valid any more, and its status says why. */
  static boolean load(RocksIterator iterator) {
    return PREPARE.call(iterator.getNativeHandle()) != 0;
  }
}
