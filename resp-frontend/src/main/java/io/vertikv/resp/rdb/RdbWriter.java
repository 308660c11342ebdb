package io.vertikv.resp.rdb;

import io.vertikv.resp.type.WriteCommand;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;

/**
 * Writes the commands of a snapshot as an RDB file of Redis 7.2, version 11. Hashes whose fields expire have the type of 7.4: that reads them in a
 * file of any version, and older servers refuse them. Valkey 9 has a type and a version of its own for them. Raw keys have no place in it. Blocks.
 */
public final class RdbWriter implements Closeable {
  public enum Dialect { REDIS, VALKEY_9 }

  private final OutputStream file;
  private final Dialect dialect;
  private final Path scratch;
  private final RdbEncoder out = new RdbEncoder();
  private long checksum;
  private int db = WriteCommand.NO_DATABASE;
  /** The latest part of a key that may have more; null: none. */
  private KeyPart latest;
  /** Null: it is the only one so far. */
  private LargeValue large;

  /** @param scratch a file for large values, which is made and deleted as needed */
  public RdbWriter(OutputStream file, Dialect dialect, Path scratch, Map<String, String> fields) throws IOException {
    this.dialect = dialect;
    this.file = file;
    this.scratch = scratch;
    String magic = dialect == Dialect.REDIS ? "REDIS%04d".formatted(RdbPayload.VERSION_OF_7_2) : "VALKEY080";
    out.raw(magic.getBytes(StandardCharsets.US_ASCII));
    fields.forEach((name, value) -> {
      out.code(RdbReader.FIELD);
      out.string(name.getBytes(StandardCharsets.UTF_8));
      out.string(value.getBytes(StandardCharsets.UTF_8));
    });
    write(out.take());
  }

  public void add(WriteCommand command) throws IOException {
    KeyPart part = KeyPart.of(command);
    if (part == null || part.isFirst()) {
      endKey();
    } else {
      park();
      large.add(part.payload());
    }
    latest = part;
    if (part == null && command.name().equals("FUNCTION")) writeBody(command.words().get(2), 0);
  }

  private void park() throws IOException {
    if (large == null) (large = new LargeValue(scratch, dialect)).add(latest.payload());
  }

  private void endKey() throws IOException {
    if (latest == null) return;
    if (dialect == Dialect.VALKEY_9 && RdbDecoder.hasFieldTimes(latest.payload()[0])) park();
    if (db != latest.db()) {
      out.code(RdbReader.DATABASE);
      out.length(db = latest.db());
    }
    if (latest.expireAtMillis() != 0) {
      out.code(RdbReader.EXPIRY_MILLIS);
      out.millis(latest.expireAtMillis());
    }
    out.code(large == null ? latest.payload()[0] : large.code());
    out.string(latest.key());
    write(out.take());
    if (large == null) writeBody(latest.payload(), 1);
    else large.writeTo(this::write);
    close();
  }

  private void writeBody(byte[] payload, int from) throws IOException {
    write(Arrays.copyOfRange(payload, from, payload.length - RdbPayload.FOOTER));
  }

  private void write(byte[] bytes) throws IOException {
    checksum = Crc64.next(checksum, bytes, 0, bytes.length);
    file.write(bytes);
  }

  /** Without it the file is none. */
  public void finish() throws IOException {
    endKey();
    write(new byte[]{(byte) RdbReader.END});
    out.millis(checksum);
    file.write(out.take());
    file.flush();
  }

  /** Drops what waits; the stream stays open. */
  @Override
  public void close() throws IOException {
    if (large != null) large.close();
    large = null;
    latest = null;
  }
}
