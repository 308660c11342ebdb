package io.vertikv.store.os;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;

/** Gives one thread the C library's default locale until {@link #close}, for native code that reads or writes numbers. Without POSIX it does nothing. */
public final class PosixLocale implements AutoCloseable {
  private static final CFunction USE = CFunction.find("uselocale", FunctionDescriptor.of(ADDRESS, ADDRESS));
  /** Null without POSIX. */
  private static final MemorySegment POSIX = USE == null ? null : create();

  private final Object before;

  private PosixLocale(Object before) { this.before = before; }

  /** A virtual thread must not block before {@link #close}, because the locale belongs to its carrier. */
  public static PosixLocale use() {
    return new PosixLocale(POSIX == null ? null : USE.call(POSIX));
  }

  /** The masks of the categories differ between systems. Without a mask and a base, all categories are those of POSIX. */
  private static MemorySegment create() {
    try (Arena arena = Arena.ofConfined()) {
      return (MemorySegment) CFunction.find("newlocale", FunctionDescriptor.of(ADDRESS, JAVA_INT, ADDRESS, ADDRESS))
          .call(0, arena.allocateFrom("C"), MemorySegment.NULL);
    }
  }

  @Override
  public void close() {
    if (before != null) USE.call(before);
  }
}
