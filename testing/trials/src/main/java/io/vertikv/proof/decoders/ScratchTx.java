package io.vertikv.proof.decoders;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.keyspace.DataCommands;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.admin.copy.CopyCommands;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.AbstractTx;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Draft;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.StagedWrite;
import io.vertikv.txn.Version;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.lease.RetentionLeases;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** An empty key space in memory, for the commands of one input. Its rows and its announced work count as {@link AnnouncedMemory}. */
final class ScratchTx extends AbstractTx {
  private static final CommandTable COMMANDS = new CommandTable(
      Stream.concat(DataCommands.TABLE.stream(), CopyCommands.TABLE.stream()).toList());
  private static final long NOW_MILLIS = 1_700_000_000_000L;
  /** A command that announces work on a row may fill this much memory with it, as DUMP does with the zeros of a filter. */
  private static final int ROW_BYTES = 256;

  private final NavigableMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
  private final Map<Integer, Long> counters = new HashMap<>();
  private final List<Runnable> undo = new ArrayList<>();
  private final RandomGenerator random = new SplittableRandom(1);
  private final AnnouncedMemory memory = new AnnouncedMemory();
  private long uniqueId;

  /** Runs a command that needs no session. @throws CommandError the command has failed */
  RespReply run(WriteCommand command) {
    Args args = Args.of(0, command.words().toArray(byte[][]::new));
    RespReply reply = COMMANDS.find(args).chosenBy(args).handler().run(this, args);
    if (reply instanceof RespReply.Failure(String text)) throw new CommandError(text);
    return reply;
  }

  RespReply run(Object... words) { return run(WriteCommand.of(0, words)); }

  @Override
  public byte[] get(byte[] key) {
    spend(1);
    return rows.get(key);
  }

  @Override
  public void put(byte[] key, byte[] value) {
    keep((long) ROW_BYTES + key.length + value.length);
    remember(key, rows.put(key, value));
  }

  @Override
  public void delete(byte[] key) {
    spend(1);
    remember(key, rows.remove(key));
  }

  private void remember(byte[] key, byte[] before) { undo.add(() -> rows.compute(key, (_, _) -> before)); }

  @Override
  public Cursor scan(KeyRange range, Direction direction) {
    NavigableMap<byte[], byte[]> part = range.unbounded()
        ? rows.tailMap(range.start(), true)
        : rows.subMap(range.start(), true, range.isEmpty() ? range.start() : range.end(), false);
    return new RowCursor(direction == Direction.FORWARD ? part : part.descendingMap());
  }

  /** Looks each row up anew, because a command may write while it scans. */
  private final class RowCursor implements Cursor {
    private final NavigableMap<byte[], byte[]> part;
    private Map.Entry<byte[], byte[]> row;
    private boolean ended;

    RowCursor(NavigableMap<byte[], byte[]> part) { this.part = part; }

    @Override
    public boolean next() {
      spend(1);
      if (!ended) row = row == null ? part.firstEntry() : part.higherEntry(row.getKey());
      ended = row == null;
      return !ended;
    }

    @Override
    public byte[] key() { return row.getKey(); }

    @Override
    public byte[] value() { return row.getValue(); }

    @Override
    public void close() {}
  }

  @Override
  public Cursor scanBounded(KeyRange range) { return scan(range, Direction.FORWARD); }

  @Override
  public void change(byte[] key, Draft draft, Runnable undoChange) {
    put(key, draft.encode());
    undo.add(undoChange);
  }

  @Override
  public int savepoint() { return undo.size(); }

  @Override
  public void rollbackTo(int savepoint) {
    while (undo.size() > savepoint) undo.removeLast().run();
  }

  @Override
  public void count(int counter, long delta) {
    counters.merge(counter, delta, Long::sum);
    undo.add(() -> counters.merge(counter, -delta, Long::sum));
  }

  @Override
  public long counter(int counter) { return counters.getOrDefault(counter, 0L); }

  @Override
  public void keep(long bytes) { memory.accept(bytes); }

  @Override
  public void spend(long spentRows) { memory.accept(Math.min(spentRows, AnnouncedMemory.BYTES_MAX) * ROW_BYTES); }

  @Override
  public long uniqueId() { return ++uniqueId; }

  @Override
  public RandomGenerator random() { return random; }

  @Override
  public long nowMillis() { return NOW_MILLIS; }

  @Override
  public long expiryMillis() { return NOW_MILLIS; }

  @Override
  public boolean supports(Feature feature) { return true; }

  @Override
  public KeyRange range() { return KeyRange.ALL; }

  @Override
  public SharedSettings settings() { return SharedSettings.NONE; }

  @Override
  public RetentionLeases leases() { return RetentionLeases.NONE; }

  @Override
  public Optional<LeaderDuties> leader() { return Optional.empty(); }

  @Override
  public Version version(byte[] key) { return () -> 0; }

  @Override
  public boolean hasTime() { return true; }

  @Override
  public long spentRows() { return 0; }

  @Override
  public long bytesAtOnceMax() { return Long.MAX_VALUE; }

  // An operation may do without caches, staging and waiting. Nothing expires or commits here.

  @Override
  public void takeTime() {}

  @Override
  public void dropKept() {}

  @Override
  public void remind(byte[] key, long oldDueMillis, long newDueMillis) {}

  @Override
  public void attach(byte[] key, Object derived, int heapBytes) {}

  @Override
  public Object attached(byte[] key) { return null; }

  @Override
  public Draft draftOf(byte[] key) { return null; }

  @Override
  public StagedWrite.Done stage(StagedWrite write) { return null; }

  @Override
  public void await(Waiter place, List<byte[]> keys) {}

  @Override
  public void afterCommit(Runnable task) {}

  @Override
  public List<OverlayCursor.Entry> writtenIn(KeyRange range) { throw onlyInRegion(); }

  @Override
  public void deleteRange(KeyRange range) { throw onlyInRegion(); }

  @Override
  public Cursor due(long fromMillis, byte[] fromKey, long untilMillis) { throw onlyInRegion(); }

  @Override
  public void settle(SharedSettings next) { throw onlyInRegion(); }

  private static IllegalStateException onlyInRegion() { return new IllegalStateException("this needs a real region"); }
}
