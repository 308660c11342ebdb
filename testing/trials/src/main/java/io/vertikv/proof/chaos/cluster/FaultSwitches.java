package io.vertikv.proof.chaos.cluster;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Switches the faults of the {@link FaultLibrary} in one node, through a file that both processes map. A change takes
 * effect at once, and outlasts a restart of the node. Thread-safe.
 */
public final class FaultSwitches {
  private static final int SYNC_DELAY_OFFSET = 0;
  private static final int CLOCK_SHIFT_OFFSET = Long.BYTES;
  private static final int READ_DELAY_OFFSET = 2 * Long.BYTES;
  private static final int DELAYED_READS_OFFSET = 3 * Long.BYTES;
  private static final int BYTES = 4 * Long.BYTES;

  private final FaultLibrary library;
  private final Path file;
  private final ByteBuffer switches;

  public FaultSwitches(FaultLibrary library, Path file) throws IOException {
    this.library = library;
    this.file = Files.write(file, new byte[BYTES]).toAbsolutePath();
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      switches = channel.map(FileChannel.MapMode.READ_WRITE, 0, BYTES).order(ByteOrder.nativeOrder());
    }
  }

  /** Put before a command, these words run it with the library, under the same process id. */
  public List<String> commandPrefix() {
    return List.of("env", "LD_PRELOAD=" + library.file(), "FAULT_SWITCHES=" + file);
  }

  /** Each sync takes so much longer. 0 ends the fault, also for syncs that are waiting. */
  public void delaySyncs(long millis) {
    switches.putLong(SYNC_DELAY_OFFSET, millis);
  }

  /** No sync returns until the fault ends. */
  public void hangSyncs() { delaySyncs(Long.MAX_VALUE); }

  /** The wall clock is so far ahead of the true time, or behind it if negative. */
  public void shiftClock(long millis) {
    switches.putLong(CLOCK_SHIFT_OFFSET, millis);
  }

  /** Each read at an offset of a file takes so much longer. RocksDB reads its tables and blob files in that way. */
  public void delayReads(long millis) {
    switches.putLong(READ_DELAY_OFFSET, millis);
  }

  /** How many reads are being delayed at this moment. */
  public long delayedReads() {
    return switches.getLong(DELAYED_READS_OFFSET);
  }

  /** Ends all faults. */
  public void heal() {
    delaySyncs(0);
    delayReads(0);
    shiftClock(0);
  }
}
