package io.vertikv.redis.series;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.memory.DataTable;
import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyChange;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.change.CommittedWrite;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** Runs commands on rows in memory, and describes its commits as the change feed does. */
final class SeriesServer {
  final MemoryTx tx = new MemoryTx();
  /** By the last {@link #commit}. */
  long oldRowsRead;
  private MemoryTx committed = new MemoryTx();

  static Key key(String name) { return new Key(0, name.getBytes(StandardCharsets.UTF_8)); }

  /** An error is a reply, and leaves nothing. */
  RespReply run(Object... words) {
    Args args = Args.of(0, WriteCommand.of(0, words).words().toArray(byte[][]::new));
    tx.commit();
    tx.resetWork();
    int savepoint = tx.savepoint();
    try {
      return DataTable.COMMANDS.find(args).handler().run(tx, args);
    } catch (CommandError error) {
      tx.rollbackTo(savepoint);
      return RespReply.error(error.text());
    } finally {
      tx.dropKept();
    }
  }

  Series series(String name) { return Series.find(tx, key(name)); }

  /** The visible samples. */
  NavigableMap<Long, Double> samples(String name) {
    NavigableMap<Long, Double> all = new TreeMap<>();
    Samples found = series(name).after(-1, Integer.MAX_VALUE, false);
    for (int i = 0; i < found.size; i++) all.put(found.times[i], found.values[i]);
    return all;
  }

  /** Adds a sample for each time in a range, with a step of 10. */
  void fill(String name, int from, int until, IntToDoubleFunction value) {
    for (int start = from; start < until; start += 10_000) {
      run("TS.MADD", IntStream.range(start, Math.min(until, start + 10_000))
          .mapToObj(i -> List.<Object>of(name, 10L * i, value.applyAsDouble(i))).toList());
    }
  }

  /** The commands for all that was written to these keys since the last call. */
  List<WriteCommand> commit(List<String> names) {
    NavigableMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
    for (byte[] row : committed.data().keySet()) if (!tx.data().containsKey(row)) rows.put(row, null);
    // A row that was written has another array, even with the same bytes.
    tx.data().forEach((row, value) -> {
      if (value != committed.data().get(row)) rows.put(row, value);
    });
    CommittedWrite write = new CommittedWrite(1, 0, KeyRange.ALL, null, null, List.of(), rows, null);
    List<WriteCommand> commands = new ArrayList<>();
    committed.resetWork();
    for (String name : names) {
      if (!rows.containsKey(key(name).header())) continue;
      Header after = Header.stored(tx, key(name));
      KeyChange change = new KeyChange(key(name), 0, after, write, committed, tx, commands::add);
      if (after == null) change.remove();
      else new SeriesType().describe(change);
    }
    oldRowsRead = committed.work().rows;
    committed = new MemoryTx();
    committed.data().putAll(tx.data());
    return commands;
  }
}
