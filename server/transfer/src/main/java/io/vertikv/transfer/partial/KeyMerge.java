package io.vertikv.transfer.partial;

import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.rdb.ModuleForm;
import io.vertikv.redis.rdb.ModuleJoiner;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.GuardedWrites;
import io.vertikv.transfer.copy.LoadLimits;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.txn.ordered.SqlRange;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Writes keys into a cluster that serves clients. Each key appears whole, by one command, which also checks that the key is absent.
 * Blocks; for one thread.
 */
public final class KeyMerge implements Closeable {
  private static final int BATCH_KEYS = 500;
  private static final long BATCH_BYTES = 1 << 20;
  private static final long PTTL_OF_ABSENT = -2;

  private record Write(WriteCommand command, boolean existed) {}

  private final ClusterLink link;
  private final GuardedWrites parts;
  private final LoadLimits limits;
  private final MergeTally tally;
  private final List<WriteCommand> batch = new ArrayList<>();
  private long batchBytes;
  /** Only the next part shows whether this one ends its key. May be null, as may the next. */
  private KeyPart held;
  private KeyInParts large;

  public KeyMerge(RespLink.Opener cluster, MergeTally tally) throws IOException {
    this.tally = tally;
    link = ClusterLink.forLoad(LoadLimits.lifted(cluster));
    parts = new GuardedWrites(link);
    limits = LoadLimits.of(link);
  }

  /** In the order of a snapshot. */
  public void add(KeyPart part) throws IOException {
    if (part.isFirst()) endKey();
    if (!link.hasDatabase(part.db())) {
      if (part.isFirst()) tally.lost(part.db(), part.key(), "there is no such database; see --to-db");
      return;
    }
    if (held != null) {
      if (large == null) large = new KeyInParts(link, parts, limits, tally, held);
      large.add(held);
    }
    held = part;
  }

  private void endKey() throws IOException {
    if (large != null) large.finish(held);
    else if (held != null && !hasPassed(held.expireAtMillis()))
      queue(WriteCommand.of(held.db(), "RESTORE", held.key(), held.expireAtMillis(), whole(held.payload()), "ABSTTL",
          tally.overwrites() ? "REPLACE" : List.of()));
    large = null;
    held = null;
  }

  /** RESTORE takes the types of modules only in Redis' form. @param part the only one of its value */
  private static byte[] whole(byte[] part) {
    if (!RdbPayload.isModulePiece(part[0])) return part;
    RdbValue.ModulePiece piece = (RdbValue.ModulePiece) RdbPayload.decode(part, Integer.MAX_VALUE);
    return RdbPayload.encode(ModuleJoiner.whole((ModuleForm) DataTypes.of(piece), List.of(piece.bytes())));
  }

  /** An expired key is not written, since that would delete a live one. */
  static boolean hasPassed(long expireAtMillis) {
    return expireAtMillis != 0 && expireAtMillis <= System.currentTimeMillis();
  }

  /** @param set {@code RAW.SET key value [PXAT time]} @param key the name that it gets */
  public void addRaw(byte[] key, WriteCommand set) throws IOException {
    List<byte[]> value = set.words().subList(2, set.words().size());
    if (value.size() > 1 && hasPassed(Long.parseLong(set.text(4)))) return;
    if (SqlRange.contains(key)) tally.lost(WriteCommand.NO_DATABASE, key, "it would lie among the keys of SQL");
    else if (tally.overwrites()) queue(WriteCommand.of(WriteCommand.NO_DATABASE, "RAW.SET", key, value));
    else queue(WriteCommand.of(WriteCommand.NO_DATABASE, "RAW.CAS", key, "ABSENT", value));
  }

  private static byte[] keyOf(WriteCommand command) { return command.words().get(1); }

  private void queue(WriteCommand command) throws IOException {
    String objection = limits.objection(command);
    if (objection != null) {
      tally.lost(command.db(), keyOf(command), objection);
      return;
    }
    batch.add(command);
    batchBytes += command.bytes();
    if (batch.size() >= BATCH_KEYS || batchBytes >= BATCH_BYTES) flush();
  }

  private void flush() throws IOException {
    List<RespReply> times = link.pipeline(batch.stream()
        .map(each -> WriteCommand.of(each.db(), each.db() == WriteCommand.NO_DATABASE ? "RAW.PTTL" : "PTTL",
            keyOf(each)))
        .toList());
    List<Write> open = new ArrayList<>();
    for (int i = 0; i < batch.size(); i++) {
      boolean exists = ReplyParts.integer(Refusal.unless(times.get(i))) != PTTL_OF_ABSENT;
      if (exists && !tally.overwrites()) tally.kept(batch.get(i).db(), keyOf(batch.get(i)));
      else open.add(new Write(batch.get(i), exists));
    }
    AtomicBoolean tried = new AtomicBoolean();
    link.patiently(() -> send(open, tried.getAndSet(true)));
    batch.clear();
    batchBytes = 0;
  }

  /**
   * Leaves in the list what must be sent again, and then throws. A key that is done is not repeated: a client may have changed it.
   *
   * @param again a key that has appeared is taken for the work of an earlier try
   */
  private RespReply send(List<Write> open, boolean again) throws IOException {
    List<Write> sent = List.copyOf(open);
    List<RespReply> replies = link.once(sent.stream().map(Write::command).toList());
    open.clear();
    for (int i = 0; i < sent.size(); i++) {
      WriteCommand command = sent.get(i).command;
      RespReply reply = replies.get(i);
      boolean taken = reply.is(ErrorKind.BUSY_KEY)
          || (reply instanceof RespReply.Array(List<RespReply> cas) && ReplyParts.integer(cas.getFirst()) == 0);
      if (Refusal.isPassing(reply)) open.add(sent.get(i));
      else if (taken && !again) tally.kept(command.db(), keyOf(command));
      else if (!taken && reply instanceof RespReply.Failure(String text))
        tally.refused(command.db(), keyOf(command), new Refusal(text));
      else tally.restored(sent.get(i).existed);
    }
    return Refusal.unless(replies.stream().filter(Refusal::isPassing).findFirst().orElse(RespReply.OK));
  }

  /** Returns when all is committed. */
  public void finish() throws IOException {
    endKey();
    flush();
    if (link.mayRunLate()) tally.mayRunLate();
    tally.finish();
  }

  @Override
  public void close() throws IOException { link.close(); }
}
