package io.vertikv.redis.rdb;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A value of several {@link KeyPart}s on its way into an RDB file. There its counts come first, so the parts wait in a file of their own until the last
 * one is there. Blocks.
 */
final class LargeValue implements Closeable {
  /** Takes what is made of the parts. */
  interface Sink {
    void write(byte[] bytes) throws IOException;
  }

  private final Path file;
  private final ValueJoiner joiner;
  private final DataOutputStream parked;
  private long parts;

  LargeValue(Path file, ValueJoiner joiner) throws IOException {
    this.joiner = joiner;
    this.file = file;
    parked = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)));
  }

  void add(byte[] payload) throws IOException {
    parked.writeInt(payload.length);
    parked.write(payload);
    parts++;
    joiner.measure(decode(payload));
  }

  static RdbValue decode(byte[] payload) { return RdbPayload.decode(payload, Integer.MAX_VALUE); }

  /** The joiner, which has measured the added parts. */
  ValueJoiner joiner() { return joiner; }

  /** What follows the key. */
  void writeTo(Sink sink) throws IOException {
    parked.flush();
    sink.write(joiner.begin());
    try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
      for (long left = parts; left > 0; left--) sink.write(joiner.write(decode(in.readNBytes(in.readInt()))));
    }
    sink.write(joiner.end());
  }

  @Override
  public void close() throws IOException {
    parked.close();
    Files.delete(file);
  }
}
