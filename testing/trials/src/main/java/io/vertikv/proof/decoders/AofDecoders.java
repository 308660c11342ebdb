package io.vertikv.proof.decoders;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;

import io.vertikv.proof.decoders.TestedDecoder.MemoryBound;
import io.vertikv.proof.decoders.TestedDecoder.Vocabulary;
import io.vertikv.proof.generate.TestCommand;
import io.vertikv.redis.index.IndexCatalog;
import io.vertikv.redis.rdb.ByteSource;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.CommandStream;
import io.vertikv.transfer.load.CommandSelection;
import io.vertikv.transfer.load.FileImport;
import io.vertikv.transfer.load.KeySelection;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** The readers of the import for Redis' append only files: of their commands, with a selection of keys, and of their manifests. */
final class AofDecoders {
  private static final List<Class<? extends Exception>> ERRORS = List.of(IOException.class);
  /** The commands whose arguments the import looks at. */
  private static final List<String> COMMANDS = List.of("SELECT 1", "SELECT 0",
      "MULTI\nSET key1 a PXAT 1700000000000\nEXEC",
      "#TS:1700000000", "XADD key MAXLEN ~ 10 LIMIT 5 IDMP producer id 1-1 a 1",
      "XADD key IDMPAUTO producer 1-2 a 1 b 2",
      "XADD key NOMKSTREAM MINID 1-0 IDMP producer id * a 1", "XGROUP CREATE key group 0",
      "SCRIPT LOAD return\nEVALSHA 63143b6f8007b98c53ca2149822777b3566f9241 1 key", "EVAL return 2 key other a",
      "FCALL name 1 key a", "FUNCTION LOAD code", "MSET key 1 other 2", "MSETEX 2 key 1 other 2 EX 10", "DEL key other",
      "ZUNIONSTORE key 2 a b WEIGHTS 1 2", "BITOP AND key a b", "LMPOP 2 key other LEFT COUNT 1",
      "SORT key BY a STORE other",
      "GEORADIUS key 1 2 3 km STORE other", "XREADGROUP GROUP a b COUNT 1 STREAMS key other > >", "COPY key other DB 1",
      "MOVE key 1", "SWAPDB 0 1", "FLUSHALL", "JSON.MSET key $ 1 other $ 2", "TS.MADD key 1 1 other 2 2",
      "CMS.MERGE key 2 a b", "TDIGEST.MERGE key 2 a b", "FT._CREATEIFNX index ON HASH SCHEMA a TEXT",
      "FT._DROPINDEXIFX index DD", "FT.ALIASUPDATE alias index", "_FT.DROP index", "REPLCONF GETACK *");
  private static final String MANIFEST = """
      # a comment
      file appendonly.aof.2.base.rdb seq 2 type b
      file appendonly.aof.1.incr.aof seq 1 type h
      file "append only\\xe9.3.incr.aof" seq 3 type i startoffset 10 endoffset 20
      type i seq 2 file appendonly.aof.2.incr.aof
      """;

  private AofDecoders() {}

  static TestedDecoder files() throws IOException {
    String preamble = new String(RdbDecoders.file(DumpedValues.ofRedis().subList(0, 1), IndexCatalog.EMPTY),
        ISO_8859_1);
    List<KeySelection> selections = List.of(new KeySelection(List.of(), List.of("key*"), List.of()),
        new KeySelection(List.of(0), List.of(), List.of("string", "stream")));
    return new TestedDecoder(random -> {
      KeySelection selection = Draws.oneOf(selections, random);
      DecoderSample.Call call = input -> read(input.source(), selection);
      String lines = lines(random);
      // Damaged words get their right lengths, so that the commands are looked at.
      if (random.nextInt(3) > 0)
        return new DecoderSample("words", lines.getBytes(ISO_8859_1),
            damaged -> encoded(new String(damaged, ISO_8859_1)).getBytes(ISO_8859_1), call);
      return new DecoderSample("file", ((random.nextBoolean() ? preamble : "") + encoded(lines)).getBytes(ISO_8859_1),
          call);
    }, Vocabulary.of(
        "\n \r\n # * $ ~ = a key IDMP IDMPAUTO MAXLEN LIMIT STORE STREAMS KEYS DB \nMULTI\n \nEXEC\n \nSELECT \nXADD "
            + "\nEVALSHA \nFT. REDIS0012 \377",
        LengthForm.DECIMAL), ERRORS, new MemoryBound(4 << 20, 1024));
  }

  private static String lines(RandomGenerator random) {
    return String.join("\n", Draws.some(3, random, () -> Draws.oneOf(COMMANDS, random)));
  }

  private static String encoded(String lines) {
    return lines.lines().map(line -> line.startsWith("#")
        ? line + "\r\n"
        : TestCommand.of(List.of(line.split(" ", -1))).as(TestCommand.Form.ARRAY).encoded())
        .collect(Collectors.joining());
  }

  /** Takes the steps of {@link FileImport}, which would send the commands to a cluster. */
  private static void read(ByteSource source, KeySelection selection) throws IOException {
    CommandStream stream = new CommandStream(source, 0);
    CommandSelection commands = new CommandSelection(selection, _ -> {});
    while (source.peek() == 'R' || source.peek() == 'V') RdbDecoders.read(source, _ -> {});
    for (List<WriteCommand> transaction = stream.next(); transaction != null; transaction = stream.next())
      for (WriteCommand command : transaction) commands.of(command);
  }

  /** An import reads the manifest when it is made. It opens the files and connects only later. */
  static TestedDecoder manifests() {
    return new TestedDecoder(random -> {
      boolean utf16 = random.nextInt(5) == 0;
      return new DecoderSample(utf16 ? "UTF-16" : "bytes", MANIFEST.getBytes(utf16 ? UTF_16 : ISO_8859_1), input -> {
        try (ScratchFile file = ScratchFile.of(".manifest", input)) {
          PrintWriter unread = new PrintWriter(Writer.nullWriter());
          new FileImport(file.path(), null, null, null, new Report(unread, unread)).close();
        }
      });
    }, Vocabulary.of("file seq type b i h \n \r # \" ' \\ \\x00 \\x2f / . .. - % \0 \377\376 \357\273\277",
        LengthForm.DECIMAL), ERRORS, new MemoryBound(256 << 10, 512));
  }
}
