package io.vertikv.search.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.redis.command.Args;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.memory.DataTable;
import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.search.aggregate.DividedIndex;
import io.vertikv.search.index.DamagedIndex;
import io.vertikv.search.index.IndexStorage;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.index.SearchIndex;
import io.vertikv.search.index.SearchMemory;
import io.vertikv.search.index.SearchView;
import io.vertikv.search.naive.NaiveStorage;
import io.vertikv.store.background.BackgroundShare;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.Family;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.mvcc.CommitRecord;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Naive indexes beside an engine in memory. Tasks run and time passes when the test says so. */
class LocalIndexTest implements IndexStorage, SearchMemory, Loop {
  private static final int TASKS_MAX = 100;
  private static final int DOCUMENTS = 4096;

  private record Timer(long delayMillis, Runnable task) {}

  private final MemoryEngine engine = new MemoryEngine();
  private final NaiveStorage files = new NaiveStorage();
  private final Queue<Runnable> indexers = new ArrayDeque<>();
  private final Queue<Runnable> queries = new ArrayDeque<>();
  private final BackgroundShare background = new BackgroundShare(BackgroundShare.SLOWDOWN_MAX);
  private final LocalIndex.Environment environment = new LocalIndex.Environment(
      new LocalStore(engine, null, false, false, () -> true, indexers::add, Runnable::run, null, background),
      new SearchPorts(this, indexers::add, queries::add, 30_000, 60, 1000, 1000), this, List::of, () -> {},
      new DocumentMemory(this), new Verifications(queries::add), new EngineFlushes(engine::flush));
  private final List<String> answers = new ArrayList<>();
  private final LocalIndex index = start(1);
  private final Queue<Timer> timers = new ArrayDeque<>();
  private long seconds;
  /** Beyond the seconds. Each document takes one. */
  private long millis;
  private boolean isDamaged;
  private int openings;
  private long takenBytes;
  private long mostBytes;
  private long bytesMax = 256 << 20;

  @Override
  public SearchIndex open(IndexSpec definition) {
    openings++;
    if (isDamaged) throw new DamagedIndex("a checksum differs", null);
    SearchIndex opened = files.open(definition);
    return (SearchIndex) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{SearchIndex.class},
        (_, method, arguments) -> {
          if (method.getName().equals("update")) millis++;
          return method.invoke(opened, arguments);
        });
  }

  @Override
  public void discard(long id) { files.discard(id); }

  @Override
  public List<Long> ids() { return files.ids(); }

  @Override
  public boolean take(long bytes) {
    takenBytes += bytes;
    mostBytes = Math.max(mostBytes, takenBytes);
    return true;
  }

  @Override
  public void giveBack(long bytes) { takenBytes -= bytes; }

  @Override
  public long bytesMax() { return bytesMax; }

  @Override
  public void execute(Runnable task) { task.run(); }

  @Override
  public Cancellable schedule(long delayMillis, Runnable task) {
    timers.add(new Timer(delayMillis, task));
    return () -> {};
  }

  @Override
  public long nanoTime() { return TimeUnit.SECONDS.toNanos(seconds) + TimeUnit.MILLISECONDS.toNanos(millis); }

  @Override
  public long wallMillis() { return TimeUnit.SECONDS.toMillis(seconds); }

  @Override
  public boolean inLoop() { return true; }

  private LocalIndex start(long id) {
    IndexSpec spec = IndexSpec.of(id, "i", Stream.of("SCHEMA", "t", "TEXT").map(Bytes::utf8).toList());
    LocalIndex started = new LocalIndex(new IndexedKeys(0, spec), environment, 0, false);
    started.start();
    return started;
  }

  private static void runAll(Queue<Runnable> tasks) {
    for (int count = 0; !tasks.isEmpty(); count++) {
      assertTrue(count < TASKS_MAX, "a worker does not rest");
      tasks.remove().run();
    }
  }

  private void pass(int moreSeconds) {
    for (int i = 0; i < moreSeconds; i++) {
      seconds++;
      index.everySecond();
      runAll(indexers);
      runAll(queries);
    }
  }

  /** The query waits for two seconds. */
  private void ask(Consumer<SearchView> reading) { ask(reading, 2); }

  private void ask(Consumer<SearchView> reading, int waitSeconds) {
    long deadlineNanos = nanoTime() + TimeUnit.SECONDS.toNanos(waitSeconds);
    index.submit(new StoreQuery() {
      @Override
      public List<KeyRange> ranges() { return index.keys().ranges(); }

      @Override
      public long deadlineNanos() { return deadlineNanos; }

      @Override
      public boolean acceptsPart() { return false; }

      @Override
      public void read(SearchView view, EngineSnapshot snapshot, long nowMillis, double built) {
        reading.accept(view);
        answers.add("read");
      }

      @Override
      public void refused(CommandError reason) { answers.add(reason == null ? "again" : reason.text()); }
    });
  }

  @Test
  void damageThatRecursClosesTheIndexUntilItsNextRetry() {
    isDamaged = true;
    ask(_ -> {});
    pass(4);
    assertEquals(List.of("TRYAGAIN the index cannot be written at a node (DamagedIndex)"), answers);
    assertEquals(2, openings);
    pass(5);
    assertEquals(3, openings);
    isDamaged = false;
    ask(_ -> {});
    pass(1);
    assertEquals("read", answers.getLast());
  }

  @Test
  void queriesThatMeetDamageInEachBuildDoNotCauseABuildEach() {
    for (int i = 0; i < 10; i++) {
      ask(_ -> {
        throw new DamagedIndex("a checksum differs", null);
      });
      runAll(indexers);
      runAll(queries);
    }
    assertEquals(2, openings);
  }

  @Test
  void aQueryIsToldOfTheBuildOrOfTheDropThoughNoWorkerIsFree() {
    ask(_ -> {});
    seconds += 2;
    index.everySecond();
    ask(_ -> {});
    index.drop(() -> {});
    assertEquals(List.of("TRYAGAIN the index is being built (0 % at one node); see FT.INFO", "again"), answers);
  }

  @Test
  void commitsShareAFlushOfTheEngineThatBeganAfterTheirChanges() {
    int[] count = {0};
    EngineFlushes flushes = new EngineFlushes(() -> count[0]++);
    long mark = flushes.mark();
    for (int commit = 0; commit < 1000; commit++) flushes.flushUpTo(mark);
    assertEquals(1, count[0]);
    flushes.flushUpTo(flushes.mark());
    assertEquals(2, count[0]);
  }

  @Test
  void indexesAreVerifiedOneAtATime() {
    List<LocalIndex> all = List.of(index, start(2), start(3));
    for (int i = 0; i < 2; i++) {
      all.forEach(LocalIndex::suspect);
      runAll(indexers);
    }
    assertEquals(1, queries.size());
  }

  private void crowdComes() {
    for (int second = 0; second < 10; second++)
      background.secondPassed(new BackgroundShare.Signals(true, 0, 0, Map.of()));
  }

  @ParameterizedTest
  @CsvSource({"false, false, 1", "true, false, 8", "true, true, 1"})
  void aBuildRestsOnlyBesideACrowdAndUnlessAQueryWaitsForIt(boolean crowd, boolean query, int millisPerDocument) {
    write(DOCUMENTS, "x");
    if (crowd) crowdComes();
    if (query) ask(_ -> {}, 60);
    runAll(indexers);
    while (!timers.isEmpty()) {
      millis += timers.element().delayMillis();
      timers.remove().task().run();
      runAll(indexers);
    }
    assertFalse(index.builds());
    assertEquals(millisPerDocument * DOCUMENTS, millis, 100.0);
  }

  @Test
  void aBuildGetsAnEighthOfTheTimeWhileWritersKeepTheIndexBusy() {
    List<byte[]> headers = write(DOCUMENTS, "x");
    crowdComes();
    indexers.remove().run();
    while (index.builds()) {
      assertTrue(millis < 12 * DOCUMENTS, "the build has had too little time");
      EngineBatch batch = new EngineBatch();
      index.lists().add(headers, List.of(), batch);
      engine.write(batch);
      batch.clear();
      // A round for so many keys takes longer than the build's rest.
      if (!timers.isEmpty()) timers.remove().task().run();
      indexers.remove().run();
    }
  }

  private void writeLargeDocument() { write(1, "x,".repeat(100_000)); }

  /** Returns the headers. */
  private List<byte[]> write(int documents, String text) {
    MemoryTx tx = new MemoryTx();
    for (int i = 0; i < documents; i++) {
      Args args = DividedIndex.args("HSET k" + i + " t " + text);
      DataTable.COMMANDS.find(args).handler().run(tx, args);
    }
    List<byte[]> headers = new ArrayList<>();
    EngineBatch batch = new EngineBatch();
    ByteWriter head = new ByteWriter();
    CommitRecord.head(1, head);
    try (Cursor rows = tx.scan(RedisKeys.database(0), Direction.FORWARD)) {
      while (rows.next()) {
        batch.put(Family.WRITE, rows.key(), head.followedBy(rows.value()));
        if (RedisKeys.isHeader(rows.key())) headers.add(rows.key());
      }
    }
    engine.write(batch);
    return headers;
  }

  @Test
  void aLargeDocumentTakesWorkMemoryWhileItIsIndexed() {
    writeLargeDocument();
    pass(1);
    assertTrue(mostBytes > 2_000_000, mostBytes + " bytes");
    assertEquals(0, takenBytes);
  }

  @Test
  void aDocumentThatIsLargerThanAllWorkMemoryIsAFailureOfItsKey() {
    bytesMax = 2 << 20;
    writeLargeDocument();
    ask(view -> answers.add(view
        .figures(new QueryScope(view, 0, new MemoryTx(), index.keys().ranges(), true, 1, null)).lastError()));
    pass(1);
    assertEquals(List.of("The document needs more than memory.work to be indexed", "read"), answers);
  }
}
