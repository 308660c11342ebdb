package io.vertikv.store.loop;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandleProxies;

/**
 * Monotonic time that goes on while the machine is suspended. {@link System#nanoTime} stands still then (Linux: CLOCK_MONOTONIC): a
 * leader that wakes up would think its lease valid, long after others have elected another one. CLOCK_BOOTTIME counts everything,
 * has the same origin, and costs the same. Other systems do without. A node reads no other monotonic clock, because the two clocks differ by the time of
 * all suspensions.
 *
 * <p>An instance is for one thread: what the kernel writes to belongs to the instance.
 */
public final class SystemClock {
  private static final int CLOCK_BOOTTIME = 7;
  private static final long NANOS_PER_SECOND = 1_000_000_000;
  /** Of a {@code struct timespec}: seconds, nanoseconds. */
  private static final int TIME_BYTES = 16;
  /** Null on other systems. */
  private static final Read READ = find();
  /** Loops read the time for every command that they run for another loop, and a new clock costs native memory. */
  private static final ThreadLocal<SystemClock> OF_THREAD = ThreadLocal.withInitial(SystemClock::new);

  private final MemorySegment time = Arena.ofAuto().allocate(TIME_BYTES, Long.BYTES);

  SystemClock() {}

  /** {@code clock_gettime}; returns 0 when it has written the time. Public for the proxy that calls it. */
  public interface Read {
    int into(int clock, MemorySegment time);
  }

  @SuppressWarnings("restricted")
  private static Read find() {
    if (!System.getProperty("os.name").equals("Linux")) return null;
    Linker linker = Linker.nativeLinker();
    return MethodHandleProxies.asInterfaceInstance(Read.class,
        linker.downcallHandle(linker.defaultLookup().findOrThrow("clock_gettime"),
            FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.ADDRESS),
            Linker.Option.critical(false)));
  }

  static boolean exists() { return READ != null; }

  /** The time of {@link Loop#nanoTime}, for any thread. */
  public static long nanos() {
    return OF_THREAD.get().nanoTime();
  }

  long nanoTime() {
    if (!exists()) return System.nanoTime();
    if (READ.into(CLOCK_BOOTTIME, time) != 0)
      throw new IllegalStateException("the clock of the machine cannot be read");
    return time.get(ValueLayout.JAVA_LONG, 0) * NANOS_PER_SECOND + time.get(ValueLayout.JAVA_LONG, Long.BYTES);
  }
}
