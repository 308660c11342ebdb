package io.vertikv.search.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Naive indexes beside an engine in memory. Tasks run and time passes when the test says so. */
class LocalIndexTest implements IndexStorage, SearchMemory, Loop {
  private static final int TASKS_MAX = 100;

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
  private long seconds;
  private boolean isDamaged;
  private int openings;
  private long takenBytes;
  private long mostBytes;
  private long bytesMax = 256 << 20;

  @Override
  public SearchIndex open(IndexSpec definition) {
    openings++;
    if (isDamaged) throw new DamagedIndex("a checksum differs", null);
    return files.open(definition);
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
  public Cancellable schedule(long delayMillis, Runnable task) { throw new UnsupportedOperationException(); }

  @Override
  public long nanoTime() { return TimeUnit.SECONDS.toNanos(seconds); }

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
  private void ask(Consumer<SearchView> reading) {
    long deadlineNanos = nanoTime() + TimeUnit.SECONDS.toNanos(2);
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

  private void writeLargeDocument() {
    MemoryTx tx = new MemoryTx();
    Args args = DividedIndex.args("HSET k t " + "x,".repeat(100_000));
    DataTable.COMMANDS.find(args).handler().run(tx, args);
    EngineBatch batch = new EngineBatch();
    ByteWriter head = new ByteWriter();
    CommitRecord.head(1, head);
    try (Cursor rows = tx.scan(RedisKeys.database(0), Direction.FORWARD)) {
      while (rows.next()) batch.put(Family.WRITE, rows.key(), head.followedBy(rows.value()));
    }
    engine.write(batch);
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
