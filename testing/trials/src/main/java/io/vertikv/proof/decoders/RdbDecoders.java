package io.vertikv.proof.decoders;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertikv.proof.decoders.DumpedValues.Dumped;
import io.vertikv.proof.decoders.TestedDecoder.MemoryBound;
import io.vertikv.proof.decoders.TestedDecoder.Vocabulary;
import io.vertikv.proof.generate.TestedTypes;
import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.index.IndexCatalog;
import io.vertikv.redis.index.rdb.IndexListener;
import io.vertikv.redis.index.rdb.RdbIndexWriter;
import io.vertikv.redis.rdb.ByteSource;
import io.vertikv.redis.rdb.Crc64;
import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.rdb.RdbDialect;
import io.vertikv.redis.rdb.RdbReader;
import io.vertikv.redis.rdb.RdbWriter;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.ValueType;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteWriter;
import java.io.EOFException;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Gatherers;

/**
 * The readers of Redis' format RDB: RESTORE, RESTORE-PART and files. A value that was restored is also read, changed and dumped, because
 * a decoder that accepts an impossible value leaves the failure to a later command.
 */
final class RdbDecoders {
  private static final Vocabulary RDB = Vocabulary.of(
      "\0 \1 \2 \4 \5 \7 \100 \177\377 \200 \201 \300 \301 \302 \303 \363 "
          + "\364 \365 \367 \370 \371 \372 \373 \374 \375 \376 \377 \0\0\0\0\0\0\370\177 \0\0\0\0\0\0\360\177 \0\0\300\177 [ {",
      LengthForm.RDB, LengthForm.LITTLE_ENDIAN, LengthForm.BIG_ENDIAN, LengthForm.VARINT);
  private static final MemoryBound OF_COMMANDS = new MemoryBound(16L * AnnouncedMemory.BYTES_MAX, 1024);
  private static final int FOOTER_BYTES = Short.BYTES + Long.BYTES;
  private static final int KEYS_PER_FILE = 2;

  /** Takes the commands of a file. */
  private record Commands(Consumer<WriteCommand> each) implements IndexListener {
    @Override
    public boolean wants(int db, byte[] key, ValueType type, long expireAtMillis) { return db == 0; }

    @Override
    public void command(WriteCommand command) { each.accept(command); }

    @Override
    public void lost(String what) {}
  }

  private RdbDecoders() {}

  static TestedDecoder payloads() {
    List<Dumped> values = DumpedValues.all();
    return new TestedDecoder(random -> {
      Dumped value = Draws.oneOf(values, random);
      return framed(value.name(), value.payload(), random, input -> {
        ScratchTx tx = new ScratchTx();
        tx.run("RESTORE", DumpedValues.KEY, 0, input.bytes());
        use(value, tx);
      });
    }, RDB, List.of(CommandError.class), OF_COMMANDS);
  }

  /** The parts in which backups and copies carry the value of a module. One part is damaged. */
  static TestedDecoder parts() throws IOException {
    List<Dumped> values = DumpedValues.all().stream().filter(value -> TestedTypes.named(value.name()).isPresent())
        .toList();
    List<List<KeyPart>> partsOfValues = new ArrayList<>();
    for (Dumped value : values) {
      List<KeyPart> parts = new ArrayList<>();
      read(new DecoderInput(file(List.of(value), IndexCatalog.EMPTY), 0).source(),
          command -> parts.add(KeyPart.of(command)));
      partsOfValues.add(parts);
    }
    return new TestedDecoder(random -> {
      int chosen = random.nextInt(values.size());
      List<KeyPart> parts = partsOfValues.get(chosen);
      int damaged = random.nextInt(parts.size());
      return framed(values.get(chosen).name() + ", part " + damaged, parts.get(damaged).payload(), random, input -> {
        ScratchTx tx = new ScratchTx();
        for (int i = 0; i < parts.size(); i++)
          tx.run(part(parts.get(i).offset(), i == damaged ? input.bytes() : parts.get(i).payload()));
        use(values.get(chosen), tx);
      });
    }, RDB, List.of(CommandError.class), OF_COMMANDS);
  }

  /** The chunks of BF.SCANDUMP and CF.SCANDUMP, which have no checksum. One chunk is damaged. */
  static TestedDecoder filterChunks() {
    List<Dumped> filters = DumpedValues.all().stream().filter(value -> value.name().startsWith("MBbloom")).toList();
    return new TestedDecoder(random -> {
      Dumped filter = Draws.oneOf(filters, random);
      List<WriteCommand> loads = chunkLoads(filter);
      int damaged = random.nextBoolean() ? 0 : random.nextInt(loads.size());
      return new DecoderSample(filter.name() + ", chunk " + damaged, loads.get(damaged).words().getLast(), input -> {
        ScratchTx tx = new ScratchTx();
        for (int i = 0; i < loads.size(); i++) {
          List<byte[]> words = loads.get(i).words();
          tx.run(words.get(0), words.get(1), words.get(2), i == damaged ? input.bytes() : words.get(3));
        }
        use(filter, tx);
      });
    }, RDB, List.of(CommandError.class), OF_COMMANDS);
  }

  private static List<WriteCommand> chunkLoads(Dumped filter) {
    String prefix = filter.name().endsWith("CF") ? "CF." : "BF.";
    ScratchTx tx = new ScratchTx();
    tx.run("RESTORE", DumpedValues.KEY, 0, filter.payload());
    List<WriteCommand> loads = new ArrayList<>();
    for (long position = 0;;) {
      List<RespReply> chunk = ((RespReply.Array) tx.run(prefix + "SCANDUMP", DumpedValues.KEY, position)).items();
      position = ((RespReply.Int) chunk.getFirst()).value();
      if (position == 0) return loads;
      loads.add(
          WriteCommand.of(0, prefix + "LOADCHUNK", DumpedValues.KEY, position, DumpedValues.bytes(chunk.getLast())));
    }
  }

  private static WriteCommand part(long offset, byte[] payload) {
    return new KeyPart(0, DumpedValues.KEY.getBytes(UTF_8), offset, 0, payload).toCommand();
  }

  /** Mostly the body is damaged, and then gets its version and a right checksum. */
  private static DecoderSample framed(String variant, byte[] payload, RandomGenerator random, DecoderSample.Call call) {
    if (random.nextInt(20) == 0) return new DecoderSample(variant, payload, call);
    int end = payload.length - FOOTER_BYTES;
    return new DecoderSample(variant, Arrays.copyOf(payload, end),
        body -> withChecksum(new ByteWriter().raw(body).raw(payload, end, Short.BYTES).toByteArray()), call);
  }

  static byte[] withChecksum(byte[] bytes) {
    return new ByteWriter().raw(bytes).u64(Long.reverseBytes(Crc64.of(bytes, 0, bytes.length))).toByteArray();
  }

  private static void use(Dumped value, ScratchTx tx) {
    runOnAnyType("DUMP @", tx);
    for (String line : value.uses()) {
      int savepoint = tx.savepoint();
      try {
        tx.run(DumpedValues.words(line));
      } catch (CommandError _) {
        // The damage may have made a valid value that this command does not fit, such as one of another type.
        tx.rollbackTo(savepoint);
      }
    }
    runOnAnyType("DUMP @", tx);
    runOnAnyType("DEL @", tx);
  }

  private static void runOnAnyType(String line, ScratchTx tx) {
    try {
      tx.run(DumpedValues.words(line));
    } catch (CommandError refusal) {
      // A short header can make a filter of 4 GiB, whose zeros are not stored. A session returns such a dump in pages.
      if (refusal.is(ErrorKind.DUMP_TOO_LONG)) return;
      throw new IllegalStateException(line + " refuses a value that was restored: " + refusal.text(), refusal);
    }
  }

  static TestedDecoder files() throws IOException {
    List<byte[]> files = new ArrayList<>();
    for (List<Dumped> values : DumpedValues.ofRedis().stream().gather(Gatherers.windowFixed(KEYS_PER_FILE)).toList())
      files.add(file(values, IndexCatalog.EMPTY));
    byte[] withIndex = file(List.of(),
        IndexCatalog.EMPTY.with(SearchDecoders.INDEX).withAlias("alias", SearchDecoders.INDEX));
    return new TestedDecoder(random -> {
      byte[] file = random.nextInt(6) == 0 ? withIndex : Draws.oneOf(files, random);
      return new DecoderSample("file", Arrays.copyOf(file, file.length - Long.BYTES), RdbDecoders::withChecksum,
          input -> read(input.source(), _ -> {}));
    }, RDB, List.of(StreamCorruptedException.class, EOFException.class), new MemoryBound(4 << 20, 1024));
  }

  static void read(ByteSource file, Consumer<WriteCommand> each) throws IOException {
    RdbReader.read(file, DataTypes::module, new Commands(each));
  }

  static byte[] file(List<Dumped> values, IndexCatalog indexes) throws IOException {
    Path path = Files.createTempFile("vertikv-decoders", ".rdb");
    try {
      try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE);
          RdbWriter writer = new RdbWriter(channel, RdbDialect.REDIS88, DataTypes::module, (_, _) -> {},
              Path.of(path + ".scratch"), Map.of("redis-ver", "8.8.0"))) {
        RdbIndexWriter.write(indexes, writer);
        for (Dumped value : values)
          writer.add(new KeyPart(0, value.name().getBytes(UTF_8), KeyPart.NEW, Long.MAX_VALUE / 2,
              value.payload()).toCommand());
        writer.finish();
      }
      return Files.readAllBytes(path);
    } finally {
      Files.delete(path);
    }
  }
}
