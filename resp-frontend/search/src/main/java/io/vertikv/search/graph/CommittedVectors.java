package io.vertikv.search.graph;

import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.datatype.graph.GraphedValue;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.Direction;
import io.vertikv.txn.mvcc.MvccCursor;
import io.vertikv.txn.mvcc.MvccReader;
import io.vertikv.txn.region.apply.RowObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Reads vector sets from the engine, in short steps, and never while a Raft snapshot replaces their rows. Any thread. */
final class CommittedVectors {
  private static final int STEP_ROWS = 1024;
  private static final int STEP_BYTES = 256 << 10;

  /** The rows are being replaced. */
  static final class Arriving extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Arriving() {
      super("a snapshot is arriving", null, false, false);
    }
  }

  record Row(long id, byte[] value) {}

  /**
   * One state of a set.
   *
   * @param isLast no row follows these
   */
  record Step(Header header, GraphedValue value, List<Row> rows, boolean isLast) {}

  private final Engine engine;
  private final Predicate<byte[]> hasReplica;
  private final List<KeyRange> arriving = new ArrayList<>();
  /** Snapshots that wait for the running reads. Later reads wait for them in turn. */
  private final List<Runnable> waiting = new ArrayList<>();
  private int reads;

  CommittedVectors(Engine engine, Predicate<byte[]> hasReplica) {
    this.engine = engine;
    this.hasReplica = hasReplica;
  }

  /** Null: this store has no vector set under the key. Blocks. @throws Arriving */
  GraphedValue outline(byte[] header) {
    Step step = read(header, 0, 0);
    return step == null ? null : step.value();
  }

  /** The next rows with greater ids. Otherwise as {@link #outline}. */
  Step after(byte[] header, long id) {
    return read(header, id, STEP_ROWS);
  }

  private Step read(byte[] key, long afterId, int rowsMax) {
    begin(key);
    try (EngineSnapshot snapshot = engine.snapshot()) {
      byte[] stored = hasReplica.test(key) ? MvccReader.newest(snapshot, key, ReadTier.DISK).value() : null;
      Header header = stored == null ? null : Header.decode(stored);
      if (header == null || header.type() != DataTypes.VECTORS.tag()) return null;
      GraphedValue value = DataTypes.VECTORS.outline(RedisKeys.keyOf(key), header);
      List<Row> rows = new ArrayList<>();
      boolean isLast = afterId >= value.lastId()
          || rowsMax > 0 && scan(snapshot, DataTypes.VECTORS.vectorsAfter(value, afterId), rowsMax, rows);
      return new Step(header, value, rows, isLast);
    } finally {
      end().forEach(Runnable::run);
    }
  }

  /** True: the range has ended. */
  private static boolean scan(EngineSnapshot snapshot, KeyRange range, int rowsMax, List<Row> rows) {
    try (MvccCursor cursor = new MvccCursor(snapshot, range, Direction.FORWARD, ReadTier.DISK)) {
      for (long bytes = 0; rows.size() < rowsMax && bytes < STEP_BYTES; bytes += rows.getLast().value().length) {
        if (!cursor.next()) return true;
        rows.add(new Row(DataTypes.VECTORS.idOf(cursor.key()), cursor.value()));
      }
      return false;
    }
  }

  private synchronized void begin(byte[] key) {
    if (!waiting.isEmpty() || arriving.stream().anyMatch(range -> range.contains(key))) throw new Arriving();
    reads++;
  }

  private synchronized List<Runnable> end() {
    if (--reads > 0) return List.of();
    List<Runnable> ready = List.copyOf(waiting);
    waiting.clear();
    return ready;
  }

  /** See {@link RowObserver#beforeSnapshot}. */
  void beforeSnapshot(KeyRange range, Runnable ready) {
    synchronized (this) {
      arriving.add(range);
      if (reads > 0) {
        waiting.add(ready);
        return;
      }
    }
    ready.run();
  }

  synchronized void afterSnapshot(KeyRange range) {
    arriving.remove(range);
  }
}
