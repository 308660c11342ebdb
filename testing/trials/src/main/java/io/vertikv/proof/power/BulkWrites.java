package io.vertikv.proof.power;

import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.RespWire;
import java.io.IOException;
import java.util.Base64;
import java.util.random.RandomGenerator;

/**
 * Overwrites a few keys with large values until the node ends. The audited writes are small, and would take many seconds to fill a segment
 * or a memtable. These values are not checked, so a refused write is of no concern; {@link CutTally} shows if the cuts meet too little.
 */
final class BulkWrites {
  private static final String PREFIX = "bulk-";
  private static final int KEYS = 8;
  /** Base64 makes 64 KiB of these. */
  private static final int RANDOM_BYTES = 48 << 10;
  /** The disks lie in the heap. */
  private static final int WRITES_MAX = 320;

  private BulkWrites() {}

  static boolean owns(String key) { return key.startsWith(PREFIX); }

  /** Blocks until the connection breaks, or the most has been written. */
  static void run(int port, RandomGenerator random) {
    byte[] value = new byte[RANDOM_BYTES];
    try (RespWire wire = Credentials.APP.connect(port)) {
      for (int write = 0; write < WRITES_MAX; write++) {
        random.nextBytes(value);
        wire.ask("SET", PREFIX + write % KEYS, Base64.getEncoder().encodeToString(value));
      }
    } catch (IOException cut) {
      // The cut has killed the node. The audited clients notice any other end.
    }
  }
}
