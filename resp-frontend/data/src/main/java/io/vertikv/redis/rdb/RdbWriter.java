package io.vertikv.redis.rdb;

import io.vertikv.redis.type.WriteCommand;
import io.vertikv.txn.split.KeyUnits;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the commands of a snapshot as an RDB file of version 11, which Redis 7.2, Valkey and all later servers read. Only if a value needs it does
 * the file get a later version of its {@link RdbDialect}, so that another server refuses it at its first bytes. Raw keys have no place in it. Blocks.
 */
public final class RdbWriter implements Closeable {
  /** Is told of a hash whose field TTLs {@link RdbDialect#REDIS72} leaves out, perhaps several times. It may end the writing by throwing. */
  @FunctionalInterface
  public interface DroppedTtls {
    void of(int db, byte[] key) throws IOException;
  }

  private static final Logger LOG = LoggerFactory.getLogger(RdbWriter.class);
  private static final int BUFFER_BYTES = 256 << 10;
  private static final int BEFORE_KEYS = 1;

  private final FileChannel channel;
  private final OutputStream file;
  private final RdbDialect dialect;
  private final ModuleForm.Lookup modules;
  private final DroppedTtls dropped;
  private final Path scratch;
  private final RdbEncoder out = new RdbEncoder();
  /** For each version that the first bytes may name in the end. */
  private final Map<RdbDialect, Long> checksums = new EnumMap<>(RdbDialect.class);
  private RdbDialect version = RdbDialect.REDIS72;
  private boolean warned;
  private final Set<String> neededServers = new HashSet<>();
  private int db = WriteCommand.NO_DATABASE;
  /** The latest part of a key that may have more; null: none. */
  private KeyPart latest;
  /** Null: it is the only one so far. */
  private LargeValue large;

  /** @param channel of an empty file. @param scratch a file for large values, which is made and deleted as needed */
  public RdbWriter(FileChannel channel, RdbDialect dialect, ModuleForm.Lookup modules, DroppedTtls dropped,
      Path scratch,
      Map<String, String> fields) throws IOException {
    this.channel = channel;
    this.dialect = dialect;
    this.modules = modules;
    this.dropped = dropped;
    this.scratch = scratch;
    file = new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES);
    file.write(magic(version));
    for (RdbDialect each : List.of(version, versionOfFieldTtls(), dialect))
      checksums.put(each, Crc64.of(magic(each), 0, magic(each).length));
    for (Map.Entry<String, String> field : fields.entrySet())
      addField(field.getKey(), field.getValue().getBytes(StandardCharsets.UTF_8));
  }

  /** Redis ignores a field that it does not know. */
  public void addField(String name, byte[] value) throws IOException {
    out.code(RdbReader.FIELD);
    out.string(name.getBytes(StandardCharsets.UTF_8));
    out.string(value);
    write(out.take());
  }

  /** Writes what a module loads before the keys, so it must come before them. A server without the module refuses the file. */
  public void addModuleData(ModuleId id, Consumer<ModuleOutput> items) throws IOException {
    out.code(RdbReader.OF_MODULE);
    out.length(id.bits());
    ModuleOutput module = new ModuleOutput(out);
    module.unsigned(BEFORE_KEYS);
    items.accept(module);
    out.length(ModuleInput.END);
    write(out.take());
  }

  private static byte[] magic(RdbDialect dialect) {
    return (switch (dialect) {
      case REDIS72 -> "REDIS0011";
      case REDIS74 -> "REDIS0012";
      case AUTO, REDIS88 -> "REDIS0014";
      case VALKEY9 -> "VALKEY080";
    }).getBytes(StandardCharsets.US_ASCII);
  }

  private RdbDialect versionOfFieldTtls() { return dialect.hasFormatsOfRedis88() ? RdbDialect.REDIS74 : dialect; }

  public void add(WriteCommand command) throws IOException {
    KeyPart part = KeyPart.of(command);
    if (part != null && RdbDecoder.hasFieldTimes(part.payload()[0])) {
      if (dialect == RdbDialect.REDIS72) part = withoutFieldTtls(part);
      else if (version == RdbDialect.REDIS72) version = versionOfFieldTtls();
    }
    if (part != null && part.payload()[0] == RdbDecoder.STREAM_5) noteStreamOfRedis88(part);
    if (part == null || part.isFirst()) {
      endKey();
    } else {
      park();
      large.add(part.payload());
    }
    latest = part;
    if (part == null && command.name().equals("FUNCTION")) writeBody(command.words().get(2), 0);
  }

  private void noteStreamOfRedis88(KeyPart part) {
    if (dialect.hasFormatsOfRedis88()) {
      version = dialect;
    } else if (!warned) {
      warned = true;
      LOG.warn("streams are written for {}, without the state of IDMP and XNACK, first {} of database {}",
          dialect.label(), KeyUnits.printable(part.key()), part.db());
    }
  }

  private KeyPart withoutFieldTtls(KeyPart part) throws IOException {
    dropped.of(part.db(), part.key());
    RdbValue.ExpiringHash hash = (RdbValue.ExpiringHash) RdbPayload.decode(part.payload(), Integer.MAX_VALUE);
    return new KeyPart(part.db(), part.key(), part.offset(), part.expireAtMillis(),
        RdbPayload.encode(new RdbValue.Hash(hash.flat())));
  }

  private void park() throws IOException {
    if (large != null) return;
    large = new LargeValue(scratch, ValueJoiner.of(LargeValue.decode(latest.payload()), dialect, modules));
    large.add(latest.payload());
  }

  private void endKey() throws IOException {
    if (latest == null) return;
    if (db != latest.db()) {
      out.code(RdbReader.DATABASE);
      out.length(db = latest.db());
    }
    if (latest.expireAtMillis() != 0) {
      out.code(RdbReader.EXPIRY_MILLIS);
      out.millis(latest.expireAtMillis());
    }
    if (large == null) writeSingle();
    else writeLarge();
    close();
  }

  private void writeKey(int code) throws IOException {
    out.code(code);
    out.string(latest.key());
    write(out.take());
  }

  /** An older server refuses the whole file, and does not name the key. */
  private void writeKey(ValueJoiner measured) throws IOException {
    measured.newerServerThan(dialect).filter(neededServers::add)
        .ifPresent(
            server -> LOG.warn("data is written for {}, but some values need {} or later, first {} of database {}",
                dialect.label(), server, KeyUnits.printable(latest.key()), latest.db()));
    writeKey(measured.code());
  }

  private void writeLarge() throws IOException {
    writeKey(large.joiner());
    large.writeTo(this::write);
  }

  /** Most payloads are in the file's form already. */
  private void writeSingle() throws IOException {
    int code = latest.payload()[0];
    if (code != RdbDecoder.MODULE_PIECE && code != RdbDecoder.STREAM_5
        && !(dialect == RdbDialect.VALKEY9 && RdbDecoder.hasFieldTimes(code))) {
      writeKey(code);
      writeBody(latest.payload(), 1);
      return;
    }
    RdbValue part = LargeValue.decode(latest.payload());
    ValueJoiner joiner = ValueJoiner.of(part, dialect, modules);
    joiner.measure(part);
    writeKey(joiner);
    write(joiner.begin());
    write(joiner.write(part));
    write(joiner.end());
  }

  private void writeBody(byte[] payload, int from) throws IOException {
    write(Arrays.copyOfRange(payload, from, payload.length - RdbPayload.FOOTER));
  }

  private void write(byte[] bytes) throws IOException {
    checksums.replaceAll((_, checksum) -> Crc64.next(checksum, bytes, 0, bytes.length));
    file.write(bytes);
  }

  /** Without it the file is none. */
  public void finish() throws IOException {
    endKey();
    write(new byte[]{(byte) RdbReader.END});
    out.millis(checksums.get(version));
    file.write(out.take());
    file.flush();
    for (ByteBuffer magic = ByteBuffer.wrap(magic(version)); magic.hasRemaining();)
      channel.write(magic, magic.position());
  }

  /** Drops what waits; the channel stays open. */
  @Override
  public void close() throws IOException {
    if (large != null) large.close();
    large = null;
    latest = null;
  }
}
