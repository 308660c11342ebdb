package io.vertikv.search.graph;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.datatype.graph.GraphedValue;
import io.vertikv.redis.datatype.graph.VectorGraphs;
import io.vertikv.redis.memory.DataTable;
import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.session.WriteDelays;
import io.vertikv.search.graph.SegmentRuns.Run;
import io.vertikv.search.index.DamagedIndex;
import io.vertikv.search.index.SearchMemory;
import io.vertikv.search.vector.AwkwardVectors;
import io.vertikv.search.vector.FirstFormatWriter;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Execution;
import io.vertikv.txn.Tx;
import io.vertikv.txn.mvcc.CommitRecord;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Lucene's graphs beside an engine in memory. Tasks run when the test says so. */
class StoreGraphsTest implements SearchMemory {
  private static final Key KEY = new Key(0, new byte[]{'k'});

  @TempDir
  Path folder;
  private final MemoryTx tx = new MemoryTx();
  /** Only a search on a worker uses a graph. */
  private final Tx onWorker = (Tx) Proxy.newProxyInstance(Tx.class.getClassLoader(),
      new Class<?>[]{Tx.class, Execution.class}, (self, method, arguments) -> switch (method.getName()) {
        case "execution" -> self;
        case "hasTime" -> true;
        case "writtenIn" -> List.of();
        default -> method.invoke(tx, arguments);
      });
  private final MemoryEngine engine = new MemoryEngine();
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final WriteDelays delays = new WriteDelays();
  private StoreGraphs graphs;
  private long takenBytes;
  private boolean hasMemory = true;

  @Override
  public boolean take(long bytes) {
    if (hasMemory) takenBytes += bytes;
    return hasMemory;
  }

  @Override
  public void giveBack(long bytes) { takenBytes -= bytes; }

  @Override
  public long bytesMax() { return 64 << 20; }

  @BeforeEach
  void start() {
    graphs = new StoreGraphs(new StoreGraphs.Host(engine, _ -> true, tasks::add, (_, damage) -> {
      throw damage;
    }), new GraphPorts(new GraphFolders(folder, this), tasks::add, 10, 30), delays);
  }

  @AfterEach
  void stop() {
    graphs.stop(graphs::close);
    assertEquals(0, takenBytes);
  }

  private void run(Object... words) {
    Args args = Args.of(0, WriteCommand.of(0, words).words().toArray(byte[][]::new));
    DataTable.COMMANDS.find(args).handler().run(tx, args);
  }

  /** Gives the engine the rows of the commands so far. */
  private void apply() { apply(KEY); }

  private void apply(Key key) {
    EngineBatch batch = new EngineBatch();
    List<byte[]> followed = new ArrayList<>();
    batch.deleteRange(Family.WRITE, RedisKeys.all(key));
    ByteWriter head = new ByteWriter();
    CommitRecord.head(1, head);
    try (Cursor rows = tx.scan(RedisKeys.all(key), Direction.FORWARD)) {
      while (rows.next()) {
        batch.put(Family.WRITE, rows.key(), head.followedBy(rows.value()));
        if (graphs.follows(Span.whole(rows.key()), Span.whole(rows.value()))) followed.add(rows.key());
      }
    }
    tx.commit();
    graphs.applied(followed, List.of(), batch);
    engine.write(batch);
    batch.clear();
  }

  private static float[] vector(int number) {
    Random random = new Random(number * 7919L);
    float[] values = new float[16];
    for (int i = 0; i < values.length; i++) values[i] = (float) random.nextGaussian();
    return values;
  }

  private void add(int from, int until) {
    for (int i = from; i < until; i++) {
      float[] values = vector(i);
      run("VADD", "k", "VALUES", 16, IntStream.range(0, 16).mapToObj(at -> values[at]).toList(), i, "EF", 20);
    }
    apply();
  }

  private void pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      graphs.everySecond();
      while (!tasks.isEmpty()) tasks.remove().run();
    }
  }

  private GraphedValue value() { return valueOf(KEY); }

  private GraphedValue valueOf(Key key) { return DataTypes.VECTORS.outline(key, KeyEntry.of(tx, key).header()); }

  private List<Long> storedIds() {
    List<Long> ids = new ArrayList<>();
    try (Cursor rows = tx.scan(DataTypes.VECTORS.vectorsAfter(value(), 0), Direction.FORWARD)) {
      while (rows.next()) ids.add(DataTypes.VECTORS.idOf(rows.key()));
    }
    return ids;
  }

  private void assertComplete() {
    assertTrue(graphs.has(value()));
    VectorGraphs.Candidates all = graphs.nearest(value(), vector(0), 999);
    assertEquals(storedIds(), Arrays.stream(all.ids()).sorted().boxed().toList());
    assertEquals(value().lastId(), all.lastId());
    assertEquals(0, graphs.backlog());
  }

  private List<Path> files(String ending) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).filter(file -> file.toString().endsWith(ending)).toList();
    }
  }

  @Test
  void aLargeSetIsSearchedAcrossSegmentsWhichMergeWhenItRests() throws IOException {
    add(0, 9);
    pass(1);
    assertEquals(0, graphs.count());
    add(9, 800);
    pass(1);
    add(800, 1000);
    pass(1);
    for (int segments : List.of(2, 1)) {
      assertEquals(segments, files(".si").size());
      List<Long> ids = storedIds();
      for (int i = 0; i < 1000; i += 37) assertEquals(ids.get(i), graphs.nearest(value(), vector(i), 50).ids()[0]);
      pass(3);
    }
  }

  @Test
  void theLeastRecentlyUsedGraphIsClosedToOpenAnother() {
    List<Key> keys = IntStream.rangeClosed(0, StoreGraphs.OPEN_MAX)
        .mapToObj(i -> new Key(0, ("set" + i).getBytes(StandardCharsets.UTF_8))).toList();
    keys.subList(0, StoreGraphs.OPEN_MAX).forEach(this::fill);
    pass(5);
    Key idle = keys.get(100);
    for (Key key : keys.subList(0, StoreGraphs.OPEN_MAX)) if (!key.equals(idle)) assertTrue(graphs.has(valueOf(key)));
    assertEquals(List.of(), closedAmong(keys.subList(0, StoreGraphs.OPEN_MAX)));

    fill(keys.getLast());
    pass(15);
    assertEquals(List.of(idle), closedAmong(keys));

    assertFalse(graphs.has(valueOf(idle)));
    pass(1);
    assertEquals(10, graphs.nearest(valueOf(idle), new float[]{1, 0}, 10).ids().length);
    assertEquals(1, closedAmong(keys).size());
  }

  private void fill(Key key) {
    for (int i = 0; i < 10; i++) run("VADD", key.name(), "VALUES", 2, i, 1, i);
    apply(key);
  }

  /** Unlike {@link StoreGraphs#has}, this question does not count as a use. */
  private List<Key> closedAmong(List<Key> keys) {
    return keys.stream().filter(key -> graphs.nearest(valueOf(key), new float[]{1, 0}, 1) == null).toList();
  }

  @Test
  void theRoundingOfShortVectorsInTheGraphHidesNoNeighbour() {
    Random random = new Random(1);
    for (int i = 0; i < 1000; i++) run("VADD", "k", "VALUES", 3, random.doubles(3).boxed().toList(), i, "NOQUANT");
    apply();
    pass(5);
    assertTrue(graphs.has(value()));
    CommandTable table = new CommandTable(DataTypes.VECTORS.commands(graphs));
    for (int i = 0; i < 100; i++) {
      List<Double> centre = random.doubles(3).boxed().toList();
      assertEquals(similar(table, centre, List.of("TRUTH")), similar(table, centre, List.of("EF", "200")));
    }
  }

  @Test
  void copiesHideNoNeighbours() {
    assertEquals(List.of(), misses(List.of(AwkwardVectors.REPEATS, AwkwardVectors.PLACEHOLDER), 16, "Q8"));
  }

  @Test
  @Tag("slow")
  void allKindsOfVectorsAreFoundInBytes() {
    assertEquals(List.of(), misses(List.of(AwkwardVectors.values()), 32, "Q8"));
  }

  @Test
  @Tag("slow")
  void allKindsOfVectorsAreFoundInFloats() {
    assertEquals(List.of(), misses(List.of(AwkwardVectors.values()), 32, "NOQUANT"));
  }

  @Test
  void aGraphOfTheFirstFormatIsSearchedAndRewritten() throws IOException {
    add(0, 900);
    pass(5);
    stop();
    Path files = files(".si").getFirst().getParent();
    FirstFormatWriter.convert(files);
    hasMemory = false;
    start();
    graphs.has(value());
    pass(5);
    List<Long> ids = storedIds();
    // With so low an effort, a search follows the links instead of comparing all vectors.
    long found = IntStream.range(0, 100).filter(i -> graphs.nearest(value(), vector(i), 10).ids()[0] == ids.get(i))
        .count();
    assertTrue(found >= 90, "found " + found);
    assertTrue(FirstFormatWriter.isIn(files));
    hasMemory = true;
    pass(5);
    assertFalse(FirstFormatWriter.isIn(files));
    assertComplete();
  }

  /** A node finds such a graph after a roll back. */
  @Test
  void aGraphOfAnUnknownFormatIsBuiltAgain() throws IOException {
    add(0, 20);
    pass(5);
    stop();
    FirstFormatWriter.convertToUnknown(files(".si").getFirst().getParent());
    start();
    pass(1);
    assertNull(graphs.nearest(value(), vector(0), 1));
    pass(10);
    assertComplete();
  }

  /** The kinds for which VSIM has fewer than nine in ten of the scores that it has with TRUTH. */
  private List<String> misses(List<AwkwardVectors> kinds, int dimensions, String quantization) {
    List<String> misses = new ArrayList<>();
    CommandTable table = new CommandTable(DataTypes.VECTORS.commands(graphs));
    for (AwkwardVectors kind : kinds) {
      AwkwardVectors.Sample sample = kind.sample(2400, dimensions, 3);
      run("DEL", "k");
      apply();
      for (int i = 0; i < sample.stored().length; i++)
        run("VADD", "k", "VALUES", dimensions, boxed(sample.stored()[i]), i, quantization, "EF", 40);
      apply();
      graphs.has(value());
      pass(5);
      assertTrue(graphs.has(value()));
      long found = 0;
      for (float[] query : sample.queries()) {
        double tenth = scores(table, query, List.of("TRUTH")).getLast();
        found += scores(table, query, List.of()).stream().filter(score -> score >= tenth).count();
      }
      if (found < 9L * sample.queries().length) misses.add(kind + ": " + found);
    }
    return misses;
  }

  private static List<Float> boxed(float[] vector) {
    return IntStream.range(0, vector.length).mapToObj(at -> vector[at]).toList();
  }

  private List<Double> scores(CommandTable table, float[] query, List<String> options) {
    Args args = Args.of(0, WriteCommand.of(0, "VSIM", "k", "VALUES", query.length, boxed(query), "WITHSCORES", options)
        .words().toArray(byte[][]::new));
    return ((RespReply.MapOf) table.find(args).handler().run(onWorker, args)).flat().stream()
        .filter(RespReply.Decimal.class::isInstance).map(score -> ((RespReply.Decimal) score).value()).toList();
  }

  private List<String> similar(CommandTable table, List<Double> centre, List<String> options) {
    Args args = Args.of(0,
        WriteCommand.of(0, "VSIM", "k", "VALUES", 3, centre, "COUNT", 5, options).words().toArray(byte[][]::new));
    return ((RespReply.Array) table.find(args).handler().run(onWorker, args)).items().stream()
        .map(RespReply.Bulk.class::cast)
        .map(name -> new String(name.array(), name.offset(), name.length(), StandardCharsets.UTF_8)).toList();
  }

  @Test
  void removedVectorsLeaveTheGraphWhichOlderStatesThenCannotUse() {
    add(0, 40);
    pass(1);
    GraphedValue before = value();
    run("VREM", "k", 7);
    apply();
    pass(4);
    assertComplete();
    assertNull(graphs.nearest(before, vector(7), 1));
  }

  @Test
  void aStateWhoseVectorWasRemovedBeforeTheGraphGotItCannotUseTheGraph() {
    add(0, 40);
    pass(1);
    add(40, 42);
    GraphedValue older = value();
    run("VREM", "k", 41);
    apply();
    pass(1);
    assertNull(graphs.nearest(older, vector(41), 1));
    GraphedValue afterRemoval = value();
    add(42, 44);
    pass(1);
    assertEquals(value().lastId(), graphs.nearest(afterRemoval, vector(41), 1).lastId());
  }

  @Test
  void aGraphWhoseFilesAreDeletedIsNotContinued() throws IOException {
    add(0, 1);
    StoredGraph graph = new GraphFolders(folder, this).open(KEY.header());
    try (StoredGraph.Change change = graph.change(value(), 1)) {
      change.add(1, vector(1));
      change.publish(new StoredGraph.Coverage(1, 1, 0));
    }
    for (Path file : files("")) Files.delete(file);
    assertThrows(DamagedIndex.class, () -> graph.change(value(), 1).close());
    graph.close();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void removalsLeaveNoMappingBehind() throws IOException {
    add(0, 1);
    StoredGraph graph = new GraphFolders(folder, this).open(KEY.header());
    for (int round = 0; round < 6; round++) {
      try (StoredGraph.Change change = graph.change(value(), 20)) {
        if (round > 0) change.remove(new long[]{round});
        else IntStream.rangeClosed(1, 20).forEach(id -> change.add(id, vector(id)));
        change.publish(new StoredGraph.Coverage(1, 20, 20));
      }
    }
    String own = folder.toRealPath().toString();
    assertEquals(1, Files.readAllLines(Path.of("/proc/self/maps"), StandardCharsets.ISO_8859_1).stream()
        .filter(line -> line.contains(own)).count());
    graph.close();
  }

  @Test
  void aMappedFileThatCannotBeReadAnyMoreIsDamage() throws IOException {
    add(0, 400);
    pass(1);
    Files.write(files(".cfs").getFirst(), new byte[0]);
    assertNull(graphs.nearest(value(), vector(0), 999));
    pass(7);
    assertComplete();
  }

  @Test
  void theFolderOfTheGraphsMayBeALink(@TempDir Path other) throws IOException {
    add(0, 40);
    pass(1);
    assertEquals(1, new GraphFolders(Files.createSymbolicLink(other.resolve("link"), folder), this).headers().size());
  }

  @Test
  void aRestartKeepsAnIntactGraphAndRebuildsADamagedOne() throws IOException {
    add(0, 40);
    pass(1);
    List<Path> intact = files("");
    stop();
    hasMemory = false;
    start();
    pass(1);
    assertComplete();
    assertEquals(intact, files(""));
    stop();
    hasMemory = true;
    byte[] bytes = Files.readAllBytes(files(".cfs").getFirst());
    bytes[bytes.length / 2] ^= 1;
    Files.write(files(".cfs").getFirst(), bytes);
    start();
    pass(1);
    assertFalse(graphs.has(value()));
    pass(6);
    assertComplete();
  }

  @Test
  void theGraphOfASetThatIsReplacedOrGoneIsDeleted() throws IOException {
    add(0, 40);
    pass(1);
    run("DEL", "k");
    add(50, 70);
    assertNull(graphs.nearest(value(), vector(0), 1));
    pass(4);
    assertComplete();
    stop();
    run("DEL", "k");
    apply();
    start();
    pass(31);
    assertEquals(List.of(), files(""));
    assertEquals(0, graphs.count());
  }

  @Test
  void writersWaitWhileTheBacklogIsLongAndNoRowIsReadDuringASnapshot() {
    add(0, 20);
    pass(1);
    hasMemory = false;
    add(20, 60);
    pass(1);
    assertTrue(delays.await(List.of(KEY.header()), () -> {}));
    hasMemory = true;
    graphs.beforeSnapshot(RedisKeys.databases(), () -> {});
    pass(2);
    assertEquals(40, graphs.backlog());
    graphs.afterSnapshot(RedisKeys.databases(), true);
    pass(1);
    assertFalse(delays.isActive());
    assertComplete();
  }

  @Test
  void aMergeMustGrowItsLargestSegmentAndFitIntoMemory() {
    int[] sizes = {1000, 30, 30, 30, 30};
    assertEquals(new Run(1, 5, 120), SegmentRuns.choose(sizes, sizes, 9999, false));
    assertEquals(new Run(0, 5, 1120), SegmentRuns.choose(sizes, sizes, 9999, true));
    assertEquals(new Run(1, 5, 120), SegmentRuns.choose(sizes, sizes, 1050, true));
    assertNull(SegmentRuns.choose(new int[]{1000, 30}, new int[]{1200, 30}, 9999, true));
    assertEquals(new Run(0, 1, 1000), SegmentRuns.choose(new int[]{1000}, new int[]{2000}, 9999, false));
  }
}
