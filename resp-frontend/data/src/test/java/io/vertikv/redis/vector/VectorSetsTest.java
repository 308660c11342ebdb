package io.vertikv.redis.vector;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.datatype.graph.GraphedValue;
import io.vertikv.redis.datatype.graph.VectorGraphs;
import io.vertikv.redis.memory.DataTable;
import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.rdb.ModuleInput;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Execution;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.Tx;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Stored bytes, copies and the use of graphs. The replies are in the session scripts. */
class VectorSetsTest {
  private static final Key KEY = new Key(0, new byte[]{'k'});
  private static final Key COPY = new Key(0, new byte[]{'c'});
  private static final HexFormat HEX = HexFormat.of();

  private final MemoryTx tx = new MemoryTx();
  private final List<OverlayCursor.Entry> ownWrites = new ArrayList<>();
  private final Tx onWorker = (Tx) Proxy.newProxyInstance(Tx.class.getClassLoader(),
      new Class<?>[]{Tx.class, Execution.class}, (self, method, arguments) -> switch (method.getName()) {
        case "execution" -> self;
        case "hasTime" -> true;
        case "writtenIn" -> ownWrites;
        default -> method.invoke(tx, arguments);
      });
  private final VectorSetType type = new VectorSetType();
  private final Random random = new Random(1);
  private CommandTable commands = DataTable.COMMANDS;

  private RespReply run(Object... words) {
    Args args = Args.of(0, WriteCommand.of(0, words).words().toArray(byte[][]::new));
    tx.commit();
    tx.resetWork();
    return commands.find(args).handler().run(onWorker, args);
  }

  private List<String> names(Object... words) {
    return ((RespReply.Array) run(words)).items().stream().map(RespReply.Bulk.class::cast)
        .map(name -> new Slice(name.array(), name.offset(), name.length()).toString()).toList();
  }

  private float[] vector(int dimensions) {
    float[] values = new float[dimensions];
    for (int i = 0; i < dimensions; i++) values[i] = (float) random.nextGaussian();
    return values;
  }

  private void fill(int count, Object... options) {
    for (int i = 0; i < count; i++) run("VADD", "k", "FP32", Quantization.blob(vector(8)), i, List.of(options));
  }

  private Header header(Key key) { return KeyEntry.of(tx, key).header(); }

  private RdbValue.OfModule dump(Key key) { return (RdbValue.OfModule) type.read(tx, key, header(key), _ -> {}); }

  @Test
  void rowsPartsAndTheRdbFormHaveTheseBytes() {
    run("VADD", "k", "VALUES", 2, 3, -4, "x", "SETATTR", "{}");
    VectorSet set = VectorSet.find(tx, KEY);
    String id = HEX.toHexDigits(set.outline().lastId());
    String element = "40a00000" + "3f4ccccd" + "5f81" + "0178" + "027b7d";
    assertEquals("01" + "01020010c801" + id + "010100", HEX.formatHex(header(KEY).own().rest()));
    List<String> rows = new ArrayList<>();
    try (Cursor all = tx.scan(RedisKeys.elements(KEY, header(KEY).generation()), Direction.FORWARD)) {
      while (all.next())
        rows.add(HEX.formatHex(RedisKeys.withinPart(KEY, all.key())) + " " + HEX.formatHex(all.value()));
    }
    assertEquals(List.of("0178 01" + id + "00", "020000000000000000 0178", "03" + id + " 01" + element), rows);
    assertEquals("0101020010c801" + element, HEX.formatHex(type.readPiece(tx, KEY, header(KEY), new byte[0]).bytes()));
    assertEquals("020202010250010202" + "050178" + "05027b7d" + "05025f81" + "0205" + "0201020002000220"
        + "02813f4ccccd40a00000" + "00", HEX.formatHex(dump(KEY).body()));
  }

  @Test
  void aPayloadOfRedisIsReadWithoutItsGraph() {
    // Redis 8.8's DUMP after VADD r REDUCE 2 VALUES 3 1 2 3 x.
    run("RESTORE", "c", 0,
        HEX.parseHex("0781bde72da2bb1eb400020202010250010201020305c30f18043acd133f3ae0050300bf200f003f"
            + "05017805027f2a02060201028001000000020002200200" + "02813f72dce84069b1e9000e00fcfce6db0fcb4e2f"));
    run("VADD", "k", "REDUCE", 2, "VALUES", 3, 1, 2, 3, "x");
    assertTrue(type.areEqual(dump(KEY), dump(COPY)));
  }

  @Test
  void partsRestoreASetOnceAndInOrder() {
    fill(300, "SETATTR", "{}");
    List<byte[]> parts = new ArrayList<>();
    ModuleInput.cut(dump(KEY), type, parts::add);
    assertEquals(3, parts.size());
    type.writePiece(tx, COPY, 0, parts.get(0));
    assertThrows(CommandError.class, () -> type.writePiece(tx, COPY, 2, parts.get(2)));
    for (int index : List.of(1, 1, 2)) type.writePiece(tx, COPY, index, parts.get(index));
    assertEquals(HEX.formatHex(dump(KEY).body()), HEX.formatHex(dump(COPY).body()));
    assertThrows(MalformedBytes.class, () -> VectorPiece.decode(Arrays.copyOf(parts.get(0), 20)));
  }

  @Test
  void aComparisonNoticesAnotherVectorAttributeOrElement() {
    fill(5);
    for (List<?> change : List.of(List.of("VSETATTR", "c", 1, "{}"), List.of("VREM", "c", 1),
        List.of("VADD", "c", "FP32", Quantization.blob(vector(8)), 1))) {
      run("COPY", "k", "c", "REPLACE");
      assertTrue(type.areEqual(dump(KEY), dump(COPY)));
      run(change);
      assertFalse(type.areEqual(dump(KEY), dump(COPY)));
    }
  }

  @Test
  void theChangeFeedFindsTheFloatsThatWereDividedByTheirNorm() {
    VectorShape shape = new VectorShape(Quantization.NOQUANT, 4, 0, 16, 200);
    for (int i = 0; i < 10_000; i++) {
      Embedding stored = Quantization.NOQUANT.encode(new float[]{i % 23, -i / 23 % 23, i / 529, 30});
      assertEquals(stored, Quantization.NOQUANT.encode(VectorChanges.input(shape, stored)));
    }
  }

  @Test
  void theVectorOfTheChangeFeedIsStoredLikeTheOriginal() {
    for (int i = 0; i < 900; i++) {
      Quantization quantization = Quantization.of(i % 3);
      int dimensions = 1 + random.nextInt(70);
      boolean projects = random.nextBoolean();
      VectorShape shape = new VectorShape(quantization, dimensions, projects ? dimensions + random.nextInt(9) : 0, 16,
          1);
      Embedding original = quantization.encode(vector(dimensions));
      Embedding copy = new VectorArgument(VectorChanges.input(shape, original), 0).encode(shape, projects);
      assertEquals(original.norm(), copy.norm(), original.norm() * 1e-5, shape.toString());
      assertEquals(original.range(), copy.range(), 1e-5);
      if (quantization == Quantization.NOQUANT)
        assertEquals(0, quantization.distance(original, copy, dimensions), 1e-6);
      else assertEquals(original.unit(), copy.unit(), shape.toString());
    }
  }

  @Test
  void theGraphForRedisHasMutualLinksAndReachesEveryNode() {
    SketchGraph graph = new SketchGraph();
    float[] repeated = vector(8);
    for (int i = 0; i < 1500; i++) graph.add(i % 3 > 0 ? repeated : vector(8));
    for (int node = 1; node < graph.size(); node++) {
      int from = node;
      int[] links = graph.linksOf(node);
      assertEquals(links.length, Arrays.stream(links).filter(other -> other != from).distinct().count());
      assertTrue(Arrays.stream(links).anyMatch(other -> other < from));
      for (int other : links) assertTrue(Arrays.stream(graph.linksOf(other)).anyMatch(back -> back == from));
    }
  }

  @Test
  void randomElementsAreThoseThatAreLeft() {
    fill(50);
    for (int i = 0; i < 50; i += 3) run("VREM", "k", i);
    List<String> left = names("VRANGE", "k", "-", "+");
    assertEquals(33, left.size());
    assertEquals(left, names("VRANDMEMBER", "k", 99).stream().sorted().toList());
    assertEquals(left, names("VRANDMEMBER", "k", -999).stream().distinct().sorted().toList());
  }

  @Test
  void aDeepFilterAndDeepAttributesNeedNoStack() {
    run("VADD", "k", "VALUES", 1, 1, "x", "SETATTR",
        "{\"deep\":" + "[".repeat(99_999) + "]".repeat(99_999) + ",\"a\":1}");
    assertEquals(List.of("x"),
        names("VSIM", "k", "ELE", "x", "FILTER", "(".repeat(99_999) + ".a" + ")".repeat(99_999)));
    assertEquals(List.of(), names("VSIM", "k", "ELE", "x", "FILTER", ".deep"));
    assertThrows(CommandError.class, () -> run("VSIM", "k", "ELE", "x", "FILTER", "1+".repeat(1 << 19) + "1"));
  }

  @Test
  void aFilterReadsAnAttributeOnceAndReservesItsMemory() {
    int bytes = 1 << 20;
    run("VADD", "k", "VALUES", 1, 1, "x", "SETATTR", "{\"a\":\"" + "a".repeat(bytes) + "\"}");
    assertEquals(List.of("x"), names("VSIM", "k", "ELE", "x", "FILTER", ".a&&(".repeat(100) + "1" + ")".repeat(100)));
    assertTrue(tx.work().rows < 3 * bytes / 256, tx.work().rows + " rows");
    assertTrue(tx.work().keptBytes > 3 * bytes, tx.work().keptBytes + " bytes");
  }

  @Test
  void aFilterThatWouldTakeMinutesIsRefused() {
    String text = "\"" + "a".repeat(1 << 20) + "\"";
    run("VADD", "k", "VALUES", 1, 1, "x", "SETATTR", "{\"a\":" + text + ",\"b\":" + text + "}");
    assertEquals(List.of("x"), names("VSIM", "k", "ELE", "x", "FILTER", ".a == .b and 'aa' in .b"));
    CommandError refused = assertThrows(CommandError.class, () -> run("VSIM", "k", "ELE", "x", "FILTER", ".a in .b"));
    assertTrue(refused.getMessage().contains("too many steps"), refused.getMessage());
  }

  @Test
  void aPartIsRefusedIfNoVaddCouldRepeatItsVector() {
    VectorShape shape = new VectorShape(Quantization.Q8, 1, 0, 16, 1);
    for (Embedding vector : List.of(new Embedding(Slice.of(new byte[]{127}), 1e30f, 1),
        new Embedding(Slice.of(new byte[]{0}), 1, 1e30f))) {
      VectorPiece.Builder piece = new VectorPiece.Builder(shape);
      piece.add(new VectorElement(Slice.EMPTY, vector, Slice.EMPTY));
      assertThrows(MalformedBytes.class, () -> VectorPiece.decode(piece.build()));
    }
  }

  /** From now on searches have a perfect graph of the set's present state. */
  private void freezeGraph() {
    VectorSet set = VectorSet.find(tx, KEY);
    long lastId = set.outline().lastId();
    Map<Long, Embedding> vectors = new TreeMap<>();
    try (Cursor rows = tx.scan(set.rows().vectorsAfter(0), Direction.FORWARD)) {
      while (rows.next())
        vectors.put(VectorRows.idOf(rows.key()), VectorRows.decode(rows.value(), set.shape()).vector());
    }
    commands = new CommandTable(type.commands(new VectorGraphs() {
      @Override
      public boolean has(GraphedValue value) { return true; }

      @Override
      public Candidates nearest(GraphedValue value, float[] direction, int count) {
        Embedding query = Quantization.NOQUANT.encode(direction);
        return new Candidates(vectors.keySet().stream()
            .sorted(Comparator.comparingDouble(id -> Quantization.NOQUANT.distance(query, vectors.get(id), 8)))
            .limit(count).mapToLong(id -> id).toArray(), lastId);
      }
    }));
  }

  @Test
  void aSearchWithAnOldGraphEqualsTheExactOneAndReadsFewRows() {
    fill(1000, "NOQUANT", "SETATTR", "{\"a\":0}");
    freezeGraph();
    for (int i = 0; i < 1000; i += 4) run("VREM", "k", i);
    for (int i = 1; i < 1000; i += 8) run("VSETATTR", "k", i, "{\"a\":" + i + "}");
    fill(40, "NOQUANT");
    for (String filter : List.of("1", ".a > 0", ".a > 980")) {
      for (int i = 0; i < 20; i++) {
        List<Object> search = List.of("VSIM", "k", "FP32", Quantization.blob(vector(8)), "EF", 10, "FILTER", filter);
        assertEquals(names(search, "TRUTH"), names(search));
        if (filter.equals("1")) assertTrue(tx.work().rows < 100, tx.work().rows + " rows");
      }
    }
  }

  @Test
  void aSearchFindsItsOwnTransactionsWriteBehindAGraphOfLaterCommits() {
    fill(100, "NOQUANT");
    commands = new CommandTable(type.commands(new VectorGraphs() {
      @Override
      public boolean has(GraphedValue value) { return true; }

      @Override
      public Candidates nearest(GraphedValue value, float[] direction, int count) {
        byte[] row = tx.get(VectorSet.find(tx, KEY).rows().ofName(Slice.of(new byte[]{'1'})));
        return new Candidates(new long[]{VectorRows.Location.decode(row).id()}, value.lastId() + 9);
      }
    }));
    byte[] blob = Quantization.blob(vector(8));
    run("VADD", "k", "FP32", blob, "own", "NOQUANT");
    byte[] own = VectorSet.find(tx, KEY).rows().ofVector(VectorSet.find(tx, KEY).outline().lastId());
    ownWrites.add(new OverlayCursor.Entry(own, tx.get(own)));
    assertEquals(List.of("own"), names("VSIM", "k", "FP32", blob, "COUNT", 1, "EF", 1));
  }
}
