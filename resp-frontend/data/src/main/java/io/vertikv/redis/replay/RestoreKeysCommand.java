package io.vertikv.redis.replay;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Key;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Execution;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * {@code RESTORE-KEYS batch}: does {@code RESTORE-PART key NEW expire-at payload} for many keys in one operation. It runs in the region of the first
 * key, stops at the first key of another region, and replies with the number of keys that it has stored. So a client that sorts its keys as the
 * store does needs no list of regions, and no batch needs a transaction over several regions. After an error nothing is stored.
 * The batch is a sequence of {@link BatchedKey}s, or else of {@link BatchedCommand}s.
 *
 * <p>It stops after {@link #KEYS_MAX} keys or {@link #BYTES_MAX}, unless the keys fall into a <em>gap</em>, a range without rows. Then it runs on a
 * worker up to the gap's end. There it needs no look-up for a key, the rows do not pass through the cache, and the replicas ingest them as a
 * table file.
 */
public final class RestoreKeysCommand implements Keys {
  public static final String NAME = "RESTORE-KEYS";
  public static final RestoreKeysCommand KEYS = new RestoreKeysCommand();
  /** Of one operation, which occupies its event loop for a millisecond or two. Further keys are left for the next command. */
  public static final int KEYS_MAX = 1_000;
  private static final int BYTES_MAX = 512 << 10;
  /** The same on a worker, during which the region's other writes wait. */
  public static final int GAP_KEYS_MAX = 1 << 16;
  /** A collection may take a row for every few bytes, so on an event loop its bytes count so many times. */
  private static final int COLLECTION_WEIGHT = 8;
  /** What a row that is read or written may take in memory, beside its bytes. */
  private static final int ROW_BYTES = 64;

  private static final CommandError MALFORMED = new CommandError("ERR the batch of keys is malformed");

  private RestoreKeysCommand() {}

  /** No argument is a key, so the permission check demands all keys. */
  @Override
  public void each(Args args, IntConsumer position) {}

  @Override
  public void places(Args args, Consumer<byte[]> each) { places(args, GAP_KEYS_MAX, each); }

  @Override
  public void routingPlaces(Args args, Consumer<byte[]> each) { places(args, 1, each); }

  private static void places(Args args, int keysMax, Consumer<byte[]> each) {
    BatchCursor batch = new BatchCursor(args);
    for (int i = 0; i < keysMax && batch.next(); i++) each.accept(batch.place);
  }

  public static boolean hasCommands(Args args) {
    return args.count() > 1 && args.length(1) > 0 && args.byteAt(1, 0) == BatchedCommand.KIND;
  }

  /** All {@link BatchedCommand}s that the batch can run, for the check of permissions. */
  public static List<Args> commands(Args args) {
    if (!hasCommands(args)) return List.of();
    List<Args> commands = new ArrayList<>();
    BatchCursor batch = new BatchCursor(args);
    while (commands.size() < GAP_KEYS_MAX && batch.next()) commands.add(batch.command.args());
    return commands;
  }

  public static RespReply run(Tx region, Args args) {
    KeyRange gap = gap(region, args);
    if (gap != null) region.execution().takeTime();
    Tx tx = FixedExpiry.none(region);
    KeyRange range = gap == null ? region.region().range() : gap;
    Execution execution = region.execution();
    long rowsBefore = execution.spentRows();
    BatchCursor batch = new BatchCursor(args);
    int stored = 0;
    boolean hasRoom;
    do {
      if (!batch.next()) throw MALFORMED;
      // If the first key is outside of the region, touching it makes the router try another region.
      if (stored > 0 && !range.contains(batch.place)) break;
      batch.store(tx);
      stored++;
      long heldBytes = batch.bytes() + ROW_BYTES * (execution.spentRows() - rowsBefore);
      hasRoom = gap == null
          ? stored < KEYS_MAX && batch.weight < BYTES_MAX
          : stored < GAP_KEYS_MAX && heldBytes < execution.bytesAtOnceMax();
    } while (hasRoom && batch.in.remaining() > 0);
    return RespReply.integer(stored);
  }

  /** The gap that begins with the first key; null unless it takes more than {@link #KEYS_MAX} keys, or enough bytes for a table. */
  private static KeyRange gap(Tx tx, Args args) {
    Optional<LeaderDuties> leader = tx.region().leader();
    BatchCursor batch = new BatchCursor(args);
    if (leader.isEmpty() || !batch.next()) return null;
    KeyRange rest = new KeyRange(batch.place, tx.region().range().end());
    // A gap that ends after a few keys would cost a round trip for those keys alone.
    int bytesMin = leader.get().gapBytesMin();
    for (int keys = 1; keys <= KEYS_MAX && batch.bytes() < bytesMin; keys++) if (!batch.next()) return null;
    if (!tx.region().range().contains(rest.start()) || !rest.contains(batch.place)) return null;
    try (Cursor rows = tx.region().scanBounded(rest)) {
      KeyRange gap = rows.next() ? new KeyRange(rest.start(), rows.key()) : rest;
      return gap.contains(batch.place) ? gap : null;
    } catch (NotInMemory slow) {
      if (slow != NotInMemory.TOMBSTONES) throw slow;
      return null;
    }
  }

  /** Reads the keys or the commands of a batch. */
  private static final class BatchCursor {
    private final Args args;
    private final boolean hasCommands;
    final ByteReader in;
    /** The first row of the present key. */
    byte[] place;
    /** The bytes so far, with {@link #COLLECTION_WEIGHT}. */
    long weight;
    BatchedCommand command;
    private BatchedKey value;
    private Key key;

    BatchCursor(Args args) {
      this.args = args;
      hasCommands = hasCommands(args);
      in = new ByteReader(args.buffer(), args.offset(1), args.length(1));
    }

    /** False at the end, or if the batch is malformed. */
    boolean next() {
      if (in.remaining() == 0) return false;
      int start = in.position();
      try {
        if (hasCommands) command = BatchedCommand.read(in, args);
        else value = BatchedKey.readFrom(in);
      } catch (MalformedBytes malformed) {
        return false;
      }
      weight += (long) (in.position() - start) * (hasCommands || value.isString() ? 1 : COLLECTION_WEIGHT);
      if (!hasCommands) key = new Key(args.db(), value.key());
      place = hasCommands ? command.place() : key.header();
      return hasCommands || value.expireAtMillis() >= 0;
    }

    /** Up to the end of the present key. */
    int bytes() { return in.position() - args.offset(1); }

    void store(Tx tx) {
      if (hasCommands) command.run(tx);
      else RestorePartCommand.replace(tx, key, value.decoded(tx), value.expireAtMillis());
    }
  }
}
