package io.vertikv.proof.copies;

import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.volume.SeededKeys;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.txn.lease.RetentionLease;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * An RDB file of {@link SeededKeys}, and the check that a cluster has exactly those keys. The check reads a snapshot in the order of
 * storage, and compares the sum of a checksum of each key, which does not depend on the order.
 */
record SeededDump(Path file, long keys) {
  private static final SeededKeys KEYS = SeededKeys.spread(1);
  private static final byte[] PREFIX = KEYS.prefix().getBytes(StandardCharsets.US_ASCII);
  private static final long MB = 1_000_000;
  private static final int BUFFER_BYTES = 1 << 20;
  private static final int SELECT_DB = 0xFE;
  private static final int STRING = 0;
  private static final int END = 0xFF;
  private static final long NO_CHECKSUM = 0;
  /** A length from here on takes two bytes, and has this bit in the first. */
  private static final int LENGTH_14 = 0x40;
  /** The version and the checksum at the end of a payload of DUMP. */
  private static final int TRAILER_BYTES = 10;

  @FunctionalInterface
  private interface KeySink {
    void accept(byte[] name, byte[] value, int valueBytes) throws IOException;
  }

  private static final class KeySum {
    private final CRC32C checksum = new CRC32C();
    private long count;
    private long sum;

    void add(byte[] name, byte[] value, int from, int to) {
      checksum.reset();
      checksum.update(name);
      checksum.update(value, from, to - from);
      sum += checksum.getValue();
      count++;
    }
  }

  /** Writes the file, unless an earlier run has left it in the folder. */
  static SeededDump in(Path folder, int megabytes) throws IOException {
    SeededDump dump = new SeededDump(folder.resolve("keys-" + megabytes + "-MB.rdb"), KEYS.countFor(megabytes * MB));
    if (Files.exists(dump.file)) return dump;
    Path draft = Path.of(dump.file + ".new");
    dump.writeTo(draft);
    Files.move(draft, dump.file);
    return dump;
  }

  /** The size of the names and values. */
  long bytes() { return KEYS.bytesOf(keys); }

  private void writeTo(Path draft) throws IOException {
    try (DataOutputStream out = new DataOutputStream(
        new BufferedOutputStream(Files.newOutputStream(draft), BUFFER_BYTES))) {
      out.writeBytes("REDIS0011" + (char) SELECT_DB + "\0");
      forEachKey((name, value, valueBytes) -> {
        out.write(STRING);
        out.write(name.length);
        out.write(name);
        if (valueBytes < LENGTH_14) out.write(valueBytes);
        else out.writeShort((LENGTH_14 << Byte.SIZE) | valueBytes);
        out.write(value, 0, valueBytes);
      });
      out.write(END);
      out.writeLong(NO_CHECKSUM);
    }
  }

  private void forEachKey(KeySink sink) throws IOException {
    byte[] name = Arrays.copyOf(PREFIX, PREFIX.length + SeededKeys.DIGITS);
    byte[] value = new byte[SeededKeys.LARGE_BYTES];
    for (long index = 0; index < keys; index++) {
      KEYS.putDigits(index, name, PREFIX.length);
      sink.accept(name, value, KEYS.putValue(index, value, 0));
    }
  }

  /** Ignores keys with another prefix. @throws TrialFailed a key is missing, extra or wrong */
  void requireIn(CopiedCluster cluster) throws IOException {
    KeySum expected = new KeySum();
    forEachKey((name, value, valueBytes) -> expected.add(name, value, 0, valueBytes));
    KeySum found = new KeySum();
    try (ClusterLink link = cluster.link();
        LeaseKeeper lease = LeaseKeeper.create(cluster.opener(), LeaseKeeper.newName("check"), LeaseKeeper.SHORT,
            RetentionLease.Kind.SNAPSHOT)) {
      PastReader.snapshot(link, lease.ts(), PastReader.ALL, page -> page.commands().forEach(each -> add(each, found)));
    }
    if (found.count != keys) throw new TrialFailed("the cluster has " + found.count + " of the " + keys + " keys");
    if (found.sum != expected.sum) throw new TrialFailed("the cluster has " + keys + " keys, but not those of " + file);
  }

  private static void add(WriteCommand command, KeySum sum) {
    if (!command.name().equals("RESTORE-PART") || !command.text(1).startsWith(KEYS.prefix())) return;
    byte[] payload = command.words().getLast();
    int valueStart = (payload[1] & LENGTH_14) == 0 ? 2 : 3;
    sum.add(command.words().get(1), payload, valueStart, payload.length - TRAILER_BYTES);
  }
}
