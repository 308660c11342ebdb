package io.vertikv.search.lucene;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.memory.DataTable;
import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.search.index.IndexStorage;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.index.SearchIndex;
import io.vertikv.search.index.SearchMemory;
import io.vertikv.search.index.SearchView;
import io.vertikv.search.match.BestHits;
import io.vertikv.search.match.HitOrder;
import io.vertikv.search.query.QueryOptions;
import io.vertikv.search.query.SearchParser;
import io.vertikv.search.query.SearchQuery;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Rows in memory, and the indexes that a test keeps up to date with them. */
final class IndexFixture {
  /** Counts what is taken, and refuses more than it has. */
  static final class LimitedMemory implements SearchMemory {
    private final long bytesMax;
    private long taken;
    private long mostTaken;

    LimitedMemory(long bytesMax) { this.bytesMax = bytesMax; }

    @Override
    public synchronized boolean take(long bytes) {
      if (taken + bytes > bytesMax) return false;
      taken += bytes;
      mostTaken = Math.max(mostTaken, taken);
      return true;
    }

    @Override
    public synchronized void giveBack(long bytes) { taken -= bytes; }

    @Override
    public long bytesMax() { return bytesMax; }

    synchronized long taken() { return taken; }

    synchronized long mostTaken() { return mostTaken; }
  }

  static final List<KeyRange> DATABASE = List.of(RedisKeys.database(0));

  final MemoryTx rows = new MemoryTx();
  final IndexSpec definition;
  final List<SearchIndex> indexes = new ArrayList<>();

  IndexFixture(String definitionWords) { definition = definition(1, definitionWords); }

  static IndexSpec definition(long id, String words) {
    return IndexSpec.of(id, "i", Arrays.stream(words.split(" ")).map(Bytes::utf8).toList());
  }

  SearchIndex open(IndexStorage storage) {
    indexes.add(storage.open(definition));
    return indexes.getLast();
  }

  /** A float[] is a vector of FLOAT32. */
  static Args args(Object... words) {
    return Args.of(0, Arrays.stream(words).map(word -> switch (word) {
      case byte[] bytes -> bytes;
      case float[] vector -> {
        ByteBuffer blob = ByteBuffer.allocate(Float.BYTES * vector.length).order(ByteOrder.LITTLE_ENDIAN);
        blob.asFloatBuffer().put(vector);
        yield blob.array();
      }
      default -> word.toString().getBytes(StandardCharsets.UTF_8);
    }).toArray(byte[][]::new));
  }

  void write(Object... words) {
    Args args = args(words);
    DataTable.COMMANDS.find(args).handler().run(rows, args);
    rows.commit();
    for (SearchIndex index : indexes) index.update(new Key(0, args.bytes(1)), rows);
  }

  SearchQuery query(String text, Object... optionWords) {
    QueryOptions options = new QueryOptions();
    options.dialect(2);
    Args args = args(optionWords);
    for (int at = 0; at < args.count();) at = options.read(args, at);
    return SearchParser.parse(definition, text.getBytes(StandardCharsets.UTF_8), options, _ -> {});
  }

  QueryScope scope(SearchView view, List<KeyRange> ranges) {
    return new QueryScope(view, 0, rows, ranges, ranges.equals(DATABASE), 1,
        new QueryBudget(new LimitedMemory(1L << 30), () -> 0, 1, () -> false));
  }

  static HitOrder byScore(SearchQuery query) { return new HitOrder(null, false, query.nearest() != null); }

  /** The names of all hits, in the order of their scores. */
  List<String> find(SearchView view, String text, Object... optionWords) {
    SearchQuery query = query(text, optionWords);
    return BestHits.of(definition, scope(view, DATABASE), query, byScore(query), Integer.MAX_VALUE).hits()
        .stream().map(hit -> hit.name().toString()).toList();
  }

  List<String> find(SearchIndex index, String text, Object... optionWords) {
    try (SearchView view = index.view()) {
      return find(view, text, optionWords);
    }
  }
}
