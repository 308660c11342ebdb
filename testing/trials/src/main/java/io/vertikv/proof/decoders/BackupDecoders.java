package io.vertikv.proof.decoders;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertikv.proof.decoders.TestedDecoder.MemoryBound;
import io.vertikv.proof.decoders.TestedDecoder.Vocabulary;
import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.rdb.RdbFunctions;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.Digest;
import io.vertikv.transfer.backup.BackupCheck;
import io.vertikv.transfer.backup.BackupKey;
import io.vertikv.transfer.backup.BackupManifest;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.ClusterSettings;
import io.vertikv.transfer.backup.DamagedBackup;
import io.vertikv.transfer.backup.EncryptedStorage;
import io.vertikv.transfer.backup.PartFile;
import io.vertikv.transfer.backup.SetOrigin;
import io.vertikv.transfer.copy.IncompleteSpans;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.load.Report;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** The readers of a backup's files, as a restore and {@code backup verify} call them. */
final class BackupDecoders {
  private static final long FROM_TS = 1L << 58;
  private static final long UNTIL_TS = FROM_TS + 100;
  private static final String ID = String.format(Locale.ROOT, "%019d-full-0000000a-0000000b", FROM_TS);
  private static final List<Class<? extends Exception>> DAMAGE = List.of(DamagedBackup.class);
  /** Deflate makes at most 1,032 bytes of one. */
  private static final MemoryBound OF_PARTS = new MemoryBound(1 << 20, 1032L * 64);
  private static final List<WriteCommand> COMMANDS = List.of(WriteCommand.of(0, "SET", "key", "value"),
      WriteCommand.of(1, "HSET", "key", "a", 1), WriteCommand.of(0, "SWAPDB", 0, 1),
      WriteCommand.of(0, "MOVE", "key", 2),
      WriteCommand.of(0, "COPY", "a", "b", "DB", 3), WriteCommand.of(0, "XADD", "key", "1-1", "a", 1),
      WriteCommand.of(WriteCommand.NO_DATABASE, "FUNCTION", "RESTORE",
          RdbFunctions.encode(List.of("code".getBytes(UTF_8)))),
      KeyPart.ofString(0, "key".getBytes(UTF_8), "value".getBytes(UTF_8), 1).toCommand());

  /** A storage in memory. */
  private record StoredFiles(NavigableMap<String, byte[]> files) implements BackupStorage {
    StoredFiles() { this(new TreeMap<>()); }

    @Override
    public void put(String name, byte[] content) { files.put(name, content); }

    @Override
    public byte[] get(String name) throws IOException {
      if (!files.containsKey(name)) throw new NoSuchFileException(name);
      return files.get(name);
    }

    @Override
    public NavigableMap<String, Long> list() {
      NavigableMap<String, Long> sizes = new TreeMap<>();
      files.forEach((name, content) -> sizes.put(name, (long) content.length));
      return sizes;
    }

    @Override
    public void delete(String name) { files.remove(name); }

    @Override
    public void close() {}
  }

  private BackupDecoders() {}

  static TestedDecoder manifests() throws IOException {
    StoredFiles plain = new StoredFiles();
    write(plain, COMMANDS);
    StoredFiles encrypted = new StoredFiles();
    List<BackupKey> keys = List.of(new BackupKey(new byte[BackupKey.BYTES], new Random(1)));
    write(new EncryptedStorage(encrypted, keys), COMMANDS);
    return new TestedDecoder(random -> random.nextInt(10) > 0
        ? manifest("plain", plain, storage -> storage)
        : manifest("encrypted", encrypted, storage -> new EncryptedStorage(storage, keys)),
        Vocabulary.of("null true [ ] { } , : \" \\u0000 1e999 0.5 {} [] null, \"parts\":null, \"users\":null, "
            + "\"version\":null, \"cluster\":null, \"tookOver\":null, \"rules\":{\"a\":1}, \357\273\277",
            LengthForm.DECIMAL),
        DAMAGE, new MemoryBound(1 << 20, 512));
  }

  private static DecoderSample manifest(String variant, StoredFiles whole, UnaryOperator<BackupStorage> opened) {
    String name = whole.files().keySet().stream().filter(each -> each.endsWith(".json")).findFirst().orElseThrow();
    return new DecoderSample(variant, whole.files().get(name), input -> {
      StoredFiles storage = new StoredFiles(new TreeMap<>(whole.files()));
      storage.put(name, input.bytes());
      verify(opened.apply(storage));
    });
  }

  /** The manifest has the checksum of the damaged part, as if the writer had made the damage. */
  static TestedDecoder parts() throws IOException {
    List<byte[]> files = new ArrayList<>();
    for (List<WriteCommand> commands : COMMANDS.stream().gather(Gatherers.windowSliding(2)).toList()) {
      StoredFiles storage = new StoredFiles();
      files.add(storage.get(ID + "/" + write(storage, commands).getFirst().name()));
    }
    List<byte[]> contents = new ArrayList<>();
    for (byte[] file : files) {
      try (InputStream gzip = new GZIPInputStream(new ByteArrayInputStream(file))) {
        contents.add(gzip.readAllBytes());
      }
    }
    return new TestedDecoder(random -> random.nextInt(5) == 0
        ? new DecoderSample("gzip", Draws.oneOf(files, random), BackupDecoders::verifyPart)
        : new DecoderSample("content", Draws.oneOf(contents, random), BackupDecoders::gzip, BackupDecoders::verifyPart),
        Vocabulary.of("\0 \1 \2 \377 \3NEW \14RESTORE-PART \10FUNCTION \4MOVE \6SWAPDB - \37\213", LengthForm.VARINT,
            LengthForm.LITTLE_ENDIAN),
        DAMAGE, OF_PARTS);
  }

  static byte[] gzip(byte[] content) {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (OutputStream gzip = new GZIPOutputStream(file)) {
      gzip.write(content);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return file.toByteArray();
  }

  private static void verifyPart(DecoderInput input) throws IOException {
    StoredFiles storage = new StoredFiles();
    String name = "part-00000-00000.gz";
    storage.put(ID + "/" + name, input.bytes());
    describe(List.of(new BackupManifest.Part(name, input.bytes().length, 1, Digest.SHA_256.hex(input.bytes()))),
        storage);
    verify(storage);
  }

  private static List<BackupManifest.Part> write(BackupStorage storage, List<WriteCommand> commands)
      throws IOException {
    PartFile file = new PartFile(storage, ID, 0, true);
    file.add(new PastReader.Commit(FROM_TS, commands));
    List<BackupManifest.Part> parts = file.finish();
    describe(parts, storage);
    return parts;
  }

  private static void describe(List<BackupManifest.Part> parts, BackupStorage storage) throws IOException {
    BackupManifest.Source source = new BackupManifest.Source("cluster", 0, "timeline",
        List.of(new IncompleteSpans.Span(1, 2)), new SetOrigin(new SetOrigin.Fork(3, 4), 5, true));
    ClusterSettings settings = new ClusterSettings(new TreeMap<>(Map.of("maxmemory", "0")),
        new TreeMap<>(Map.of("replicas", "3")), new TreeMap<>(Map.of("rule", new TreeMap<>(Map.of("priority", "1")))));
    new BackupManifest(ID, UNTIL_TS, source, parts, List.of(), List.of("user default on nopass"), settings)
        .writeTo(storage);
  }

  private static void verify(BackupStorage storage) throws IOException {
    PrintWriter unread = new PrintWriter(Writer.nullWriter());
    BackupCheck.read(BackupSet.allIn(storage).getFirst(), storage, new Report(unread, unread));
  }
}
