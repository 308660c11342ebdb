package io.vertikv.transfer.copy;

import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * How much an {@link Applier} puts into one window. A window costs each of its regions a log entry or two, so large windows are cheap. But readers
 * of its keys wait for it, so the size follows the time that the last window took. For one thread.
 */
public final class WindowSize {
  /** Of the tools and REPLICAOF. A restore checks in advance that the cluster takes requests of this size. */
  static final int TOOL_COMMANDS_MAX = 1_000;
  private static final int TOOL_COMMANDS_MIN = 16;
  private static final long TOOL_BYTES_MAX = 1 << 20;
  private static final long TOOL_SLOW_MILLIS = 150;

  /** A window is in memory several times over, and a standby holds the next one too. */
  public static final long STANDBY_BYTES_MAX = Math.min(8 << 20, Runtime.getRuntime().maxMemory() / 128);
  private static final int STANDBY_COMMANDS_MAX = 32_768;
  private static final long STANDBY_SLOW_MILLIS = 300;
  /** Where every commit is slow, as on a busy disk or with many regions, smaller windows would only add to the lag. */
  private static final int SLOW_COMMANDS_PER_REGION = 16;
  /** More would save little, and keep an event loop from its clients for longer. */
  private static final int COMMANDS_PER_REGION = 512;
  /** A cluster with fewer regions gets the windows of one with so many. */
  private static final int SLOW_REGIONS_MIN = 32;
  private static final int REGIONS_MIN = 8;

  private final IntSupplier slowCommands;
  private final IntSupplier commandsMax;
  private final long bytesMax;
  private final long slowNanos;
  private int commands;

  /** @param slowCommands the size below which only failures reduce a window */
  private WindowSize(IntSupplier slowCommands, IntSupplier commandsMax, int first, long bytesMax, long slowMillis) {
    this.slowCommands = slowCommands;
    this.commandsMax = commandsMax;
    this.bytesMax = bytesMax;
    slowNanos = TimeUnit.MILLISECONDS.toNanos(slowMillis);
    commands = first;
  }

  static WindowSize ofTool() {
    return new WindowSize(() -> TOOL_COMMANDS_MIN, () -> TOOL_COMMANDS_MAX, TOOL_COMMANDS_MAX, TOOL_BYTES_MAX,
        TOOL_SLOW_MILLIS);
  }

  /** @param regions of the standby */
  public static WindowSize ofStandby(IntSupplier regions) {
    IntSupplier slow = () -> Math.clamp((long) SLOW_COMMANDS_PER_REGION * regions.getAsInt(),
        SLOW_COMMANDS_PER_REGION * SLOW_REGIONS_MIN, STANDBY_COMMANDS_MAX / 2);
    IntSupplier most = () -> Math.clamp((long) COMMANDS_PER_REGION * regions.getAsInt(),
        COMMANDS_PER_REGION * REGIONS_MIN, STANDBY_COMMANDS_MAX);
    return new WindowSize(slow, most, SLOW_COMMANDS_PER_REGION * SLOW_REGIONS_MIN, STANDBY_BYTES_MAX,
        STANDBY_SLOW_MILLIS);
  }

  int commands() { return commands; }

  boolean isFull(int ofCommands, long ofBytes) { return ofCommands >= commands || ofBytes >= bytesMax; }

  void committed(long tookNanos) {
    int wanted = commands;
    if (tookNanos > slowNanos) wanted = commands / 2;
    else if (tookNanos < slowNanos / 2) wanted = 2 * commands;
    commands = Math.min(2 * commands, Math.min(commandsMax.getAsInt(), Math.max(wanted, slowCommands.getAsInt())));
  }

  /** A smaller window may succeed where this one never does. */
  void failed(int ofCommands) {
    commands = Math.max(1, Math.min(commands, ofCommands) / 2);
  }
}
