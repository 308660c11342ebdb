package io.vertikv.store.engine.rocks;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.vertikv.store.os.CFunction;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandleProxies;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksObject;

/**
 * RocksDB's C API, for what its Java API lacks. Both are in one library, except on Windows, where the C API is missing. A struct of the
 * C API begins with the C++ object that the Java API has too, so the two can share objects. Each use has a test that fails if a release
 * changes that. The library must be loaded before this class is used.
 */
final class RocksC {
  static final boolean AVAILABLE = SymbolLookup.loaderLookup().find("rocksdb_livefiles").isPresent()
      && ADDRESS.byteSize() == Long.BYTES;

  /** A function that releases what RocksDB has allocated. Public for the proxy that implements it. */
  public interface Free {
    void call(long address);
  }

  /** Releases a text, such as that of an error. Null unless {@link #AVAILABLE}. */
  static final Free FREE = AVAILABLE ? freeing("rocksdb_free") : null;

  private RocksC() {}

  static Free freeing(String symbol) { return typed(Free.class, symbol, FunctionDescriptor.ofVoid(JAVA_LONG)); }

  /** Looking a function up takes milliseconds, so keep one that is called often. */
  static CFunction function(String name, FunctionDescriptor type) {
    return CFunction.at(SymbolLookup.loaderLookup().findOrThrow("rocksdb_" + name), type);
  }

  static boolean exports(String symbol) { return AVAILABLE && SymbolLookup.loaderLookup().find(symbol).isPresent(); }

  /** For a function on the path of a read: a public interface with its exact parameters boxes nothing. Keep it in a constant. */
  @SuppressWarnings("restricted")
  static <T> T typed(Class<T> signature, String symbol, FunctionDescriptor type, Linker.Option... options) {
    return MethodHandleProxies.asInterfaceInstance(signature,
        Linker.nativeLinker().downcallHandle(SymbolLookup.loaderLookup().findOrThrow(symbol), type, options));
  }

  /** For options, a cache or a write buffer manager. The function must touch nothing behind the struct's first field. */
  static MemorySegment struct(RocksObject object) {
    return MemorySegment.ofAddress(object.getNativeHandle());
  }

  /** A {@code rocksdb_t} begins with the pointer that the Java object has. */
  static MemorySegment database(RocksDB db, Arena arena) {
    return arena.allocateFrom(JAVA_LONG, db.getNativeHandle());
  }
}
