package io.vertikv.redis.rdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.redis.index.CatalogCommands;
import io.vertikv.redis.index.IndexCatalog;
import io.vertikv.redis.index.rdb.IndexListener;
import io.vertikv.redis.index.rdb.RdbIndexWriter;
import io.vertikv.redis.type.ValueType;
import io.vertikv.redis.type.WriteCommand;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The definitions of search indexes in RDB files. */
class RdbIndexesTest implements IndexListener {
  private static final HexFormat HEX = HexFormat.of();
  private static final String START = "524544495330303131";
  private static final String END = "ff0000000000000000";
  /** What Redis 8.8 with RediSearch 8.0.2 has saved: six indexes, a hash and a dictionary for spelling. */
  private static final String SAVED = """
      524544495330303134f7817edfe29dd7b1d018020102060506706c61696e000280000811080201050274000200020102000281ffffffffff
      ffffff020004000000000000f03f050548415348000201050100020002000200020004000000000000f03f02000200020002020505617574
      6f000201050267000504636172000201050267000281fffffffffffffc1802000507736861706573000280000c0053020205027300020002
      2002000281ffffffffffffffff0200050274000200020802000281ffffffffffffffff020605012c05054841534800020105010002000200
      0200020004000000000000f03f020002000281fffffffffffffc180200050565617374000280000800530201050274000200020102000281
      ffffffffffffffff020004000000000000f03f050548415348000201050100020002000200020004000000000000f03f020402000281ffff
      fffffffffc1802000506626f6f6b730002800009c01b020705056e616d6500020105067469746c6500020102404302000200040000000000
      00044005056b696e6400020002080243000281ffffffffffffffff020705013b050579656172000200020202210201050573686f70000200
      020402000281ffffffffffffffff05056e6f746500020002010225020202800000ffff04000000000000f03f05056e656172000200021002
      000281ffffffffffffffff020602020201020002030203020202000244000208023202140505666c6174000200021002000281ffffffffff
      ffffff0210020002010202020102000244000244000505484153480002020506626f6f6b3a000503623a000201050b40796561723e313930
      300002010507746f6e677565000201050572616e6b000201050665787472610004000000000000e03f020902000202050364657205036469
      650281fffffffffffffc18020105067368656c66000507736f756e6473000280000804530201050274000200020102080281ffffffffffff
      ffff020004000000000000f03f050548415348000201050100020002000200020004000000000000f03f020002000281fffffffffffffc18
      020105066e6f6973650005066272696566000280000802530201050274000200020102000281ffffffffffffffff020004000000000000f0
      3f050548415348000201050100020002000200020004000000000000f03f02000200028000895440020000fe00fb01001006626f6f6b3a31
      1e1e0000000400857469746c650685466175737406847965617205c77402fff781b1c76dca97b4d001020202010506776f72647300020105
      046f6e650004000000000000f03f00
      """.replace("\n", "");
  private static final String BOOKS = "0 FT._CREATEIFNX books ON HASH PREFIX 2 book: b: FILTER @year>1900 "
      + "LANGUAGE_FIELD tongue SCORE_FIELD rank PAYLOAD_FIELD extra SCORE 0.5 LANGUAGE german STOPWORDS 2 der die NOHL "
      + "SCHEMA title AS name TEXT WEIGHT 2.5 NOSTEM WITHSUFFIXTRIE SORTABLE "
      + "kind TAG SEPARATOR ; CASESENSITIVE INDEXEMPTY INDEXMISSING year NUMERIC SORTABLE UNF shop GEO "
      + "note TEXT WEIGHT 1.0 SORTABLE UNF NOINDEX "
      + "near VECTOR HNSW 12 TYPE FLOAT16 DIM 3 DISTANCE_METRIC COSINE M 8 EF_CONSTRUCTION 50 EF_RUNTIME 20 "
      + "flat VECTOR FLAT 6 TYPE FLOAT64 DIM 2 DISTANCE_METRIC IP";
  private static final String PLAIN = "0 FT._CREATEIFNX plain ON HASH PREFIX 1  SCORE 1.0 LANGUAGE english STOPWORDS 0 "
      + "NOFREQS NOFIELDS NOOFFSETS SKIPINITIALSCAN SCHEMA t TEXT WEIGHT 1.0";
  private static final String ALIAS = "0 FT._ALIASADDIFNX shelf books";

  private final List<String> commands = new ArrayList<>();
  private final List<String> lost = new ArrayList<>();

  @Override
  public boolean wants(int db, byte[] key, ValueType type, long expireAtMillis) { return true; }

  @Override
  public void command(WriteCommand command) {
    int words = CatalogCommands.isWrite(command) ? command.words().size() : 2;
    commands.add(command.db() + " " + String.join(" ", IntStream.range(0, words).mapToObj(command::text).toList()));
  }

  @Override
  public void lost(String what) { lost.add(what); }

  private void read(String file) throws IOException {
    RdbReader.read(new ByteSource(new ByteArrayInputStream(HEX.parseHex(file))), _ -> null, this);
  }

  @Test
  void whatRedisHasSavedIsTakenOrNamed() throws IOException {
    read(SAVED + END);
    assertEquals(List.of(PLAIN, BOOKS, ALIAS, "0 RESTORE-PART book:1"), commands);
    assertEquals(List.of("the synonyms of the search index \"plain\"",
        "the search index \"shapes\": GEOSHAPE is not supported",
        "the search index \"east\": LANGUAGE chinese is not supported",
        "the search index \"sounds\": PHONETIC is not supported",
        "the search index \"brief\": TEMPORARY is not supported", "the dictionaries of FT.DICTADD"), lost);
  }

  /** @param items numbers, texts, and lists of such */
  private static String record(int version, Object... items) {
    RdbEncoder file = new RdbEncoder();
    file.code(RdbReader.OF_MODULE);
    file.length(new ModuleId("ft_index0", version).bits());
    write(List.of(1, List.of(items)), new ModuleOutput(file));
    return HEX.formatHex(file.take()) + "00";
  }

  private static void write(Object item, ModuleOutput out) {
    switch (item) {
      case Integer number -> out.unsigned(number);
      case Double number -> out.float64(number);
      case List<?> several -> several.forEach(each -> write(each, out));
      default -> out.string((item + "\0").getBytes(StandardCharsets.UTF_8));
    }
  }

  private static Object when(boolean present, Object... items) { return present ? List.of(items) : List.of(); }

  private static List<Object> index(int version, String name, List<Object> fields) {
    return List.of(name, 0x53, fields.size(), fields, "HASH", 1, "p", 0, 0, 0, 0, 1.0, 0, when(version >= 24, 0), 0, 0);
  }

  /** RediSearch 8.0.2 loads these records up to version 24. The later ones follow the source of its later releases. */
  @ParameterizedTest
  @ValueSource(ints = {17, 18, 19, 20, 21, 22, 23, 24, 25, 26, 27})
  void everyVersionOfTheRecordIsRead(int version) throws IOException {
    List<Object> fields = new ArrayList<>();
    fields.add(List.of("t", when(version >= 18, 0), 1, 0, -1, 0, 1.0));
    String schema = "t TEXT WEIGHT 1.0";
    if (version >= 19) {
      fields.add(List.of("h", 0, 16, 0, -1, when(version >= 20, 8), version >= 22 ? List.of(2, 1, 0) : 1, 0, 2, 0,
          when(version >= 21, 0), when(version < 25, 1000), 4, 30, 5, when(version >= 25, 0.5),
          when(version >= 27, 1)));
      fields.add(List.of("f", 0, 16, 0, -1, when(version >= 20, 12), 0, 0, 3, 2, when(version >= 21, 0),
          when(version < 25, 1000, 1024)));
      schema += " h VECTOR HNSW %d TYPE FLOAT32 DIM 2 DISTANCE_METRIC L2 M 4 EF_CONSTRUCTION 30 EF_RUNTIME 5%s"
          .formatted(
              version < 25 ? 12 : 14, version < 25 ? "" : " EPSILON 0.5")
          + " f VECTOR FLAT 6 TYPE FLOAT32 DIM 3 DISTANCE_METRIC COSINE";
    }
    read(START + record(version, 1, index(version, "i", fields)) + END);
    assertEquals(List.of("0 FT._CREATEIFNX i ON HASH PREFIX 1 p SCORE 1.0 LANGUAGE english SCHEMA " + schema),
        commands);
    assertEquals(List.of(), lost);
  }

  @Test
  void whatCannotBeUnderstoodIsNamedAndTheKeysAreRead() throws IOException {
    List<Object> vamana = List.of("v", 0, 16, 0, -1, 8, 2, 3, 0, 0, 2, 0, 0, 0, 32, 200, 0, 10, 0.01);
    List<Object> unknown = List.of("u", 0, 0x40, 0, -1, 7);
    read(START + record(25, 2, index(25, "i", List.of(vamana)), index(25, "j", List.of(unknown))) + record(28, 1, "k")
        + "00016e0178" + END);
    assertEquals(List.of("the search index \"i\": SVS-VAMANA is not supported",
        "further search indexes, because one has an unknown type of field",
        "the search indexes, whose form has the unknown version 28"), lost);
    assertEquals(List.of("0 RESTORE-PART n"), commands);
  }

  @Test
  void aRecordThatEndsEarlyIsDamage() {
    assertThrows(StreamCorruptedException.class, () -> read(START + record(24, 2, "i", 0x53, 1) + END));
  }

  private static WriteCommand parsed(String line) {
    List<String> words = List.of(line.split(" "));
    return WriteCommand.of(Integer.parseInt(words.getFirst()), words.subList(1, words.size()));
  }

  private static String written(Path folder, List<String> first, List<String> others) throws IOException {
    IndexCatalog catalog = IndexCatalog.EMPTY;
    for (String line : first) catalog = CatalogCommands.apply(parsed(line), catalog);
    Path file = folder.resolve("dump.rdb");
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        RdbWriter writer = new RdbWriter(channel, RdbDialect.AUTO, _ -> null, (_, _) -> {}, folder.resolve("large"),
            Map.of())) {
      RdbIndexWriter.write(catalog, writer);
      for (String line : others) RdbIndexWriter.writeOwnField(parsed(line), writer);
      writer.finish();
    }
    return HEX.formatHex(Files.readAllBytes(file));
  }

  @Test
  void writtenDefinitionsAreReadAgain(@TempDir Path folder) throws IOException {
    String graph = "0 FT._CREATEIFNX graph ON JSON PREFIX 1 g SCORE 1.0 LANGUAGE english SCHEMA $.t AS t TAG $.v AS v "
        + "VECTOR HNSW 14 TYPE INT8 DIM 2 DISTANCE_METRIC L2 M 4 EF_CONSTRUCTION 30 EF_RUNTIME 5 EPSILON 0.5";
    List<String> others = List.of("3 FT._CREATEIFNX i SCHEMA t TEXT", "3 FT._ALIASADDIFNX a i");
    read(written(folder, List.of(BOOKS, ALIAS, graph, PLAIN), others));
    String books = BOOKS.replace("HNSW 12", "HNSW 14").replace("RUNTIME 20", "RUNTIME 20 EPSILON 0.01");
    assertEquals(List.of(books, ALIAS, graph, PLAIN, others.get(0), others.get(1)), commands);
  }

  @Test
  void theWrittenBytesStayAsTheyAre(@TempDir Path folder) throws IOException {
    String file = written(folder, List.of("0 FT._CREATEIFNX i PREFIX 1 p SCHEMA t TEXT INDEXEMPTY"),
        List.of("3 FT._ALIASDELIFX a"));
    assertEquals(START + record(23, 1, index(23, "i", List.of(List.of("t", 0, 1, 0x100, -1, 0, 1.0))))
        + "fa0d76657274696b762d696e646578" + "14" + "0402" + "0f46542e5f414c49415344454c494658" + "0161" + "ff",
        file.substring(0, file.length() - 2 * Long.BYTES));
  }
}
