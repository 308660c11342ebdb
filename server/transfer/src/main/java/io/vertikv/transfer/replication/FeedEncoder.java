package io.vertikv.transfer.replication;

import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.index.CatalogCommands;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.keyspace.OrderedKeySpace;
import io.vertikv.redis.rdb.RdbDialect;
import io.vertikv.redis.rdb.RdbWriter;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.redis.type.stream.StreamDiff;
import io.vertikv.resp.replication.ReplicaConnection;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.transfer.copy.ExtraData;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.txn.split.KeyUnits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the command stream that follows the RDB file. For one thread. */
final class FeedEncoder {
  /** What kind of server the replica is. */
  enum Receiver {
    VERTIKV, REDIS_8, OTHER;

    static Receiver of(ReplicaConnection replica) {
      return replica.isVertikv() ? VERTIKV : replica.isRedis8() ? REDIS_8 : OTHER;
    }
  }

  /** A PING takes so many bytes beside an argument whose length has three digits. */
  private static final int PING_FRAME_BYTES = 22;
  static final int PADDING_BYTES_MIN = PING_FRAME_BYTES + 100;
  private static final int PING_BYTES_MAX = PING_FRAME_BYTES + 999;
  private static final int PADDING_BYTES_MAX = 256 << 10;
  private static final Set<String> OF_REDIS_88 = Set.of("XNACK", "XIDMPRECORD", "XCFGSET");
  private static final Logger LOG = LoggerFactory.getLogger(FeedEncoder.class);

  /** Redis refuses to COPY the values of some modules. The arguments are those of the feed's COPY: source target DB db REPLACE. */
  private static final String COPY_OR_RESTORE = """
      if type(redis.pcall('COPY', KEYS[1], KEYS[2], unpack(ARGV))) == 'number' then return end
      local payload, deadline = redis.call('DUMP', KEYS[1]), redis.call('PEXPIRETIME', KEYS[1])
      redis.call('SELECT', ARGV[2])
      redis.call('RESTORE', KEYS[2], math.max(deadline, 0), payload, 'REPLACE', 'ABSTTL')""";

  private final RdbDialect dialect;
  private final Receiver receiver;
  private final ReplicaIndexes indexes;
  private final RdbWriter.DroppedTtls dropped;
  private final RdbExport.DroppedKeys droppedKeys;
  private final Set<ExtraData> leaveOut;
  /** Commands of earlier pages that wait for the end of their commit. */
  private final List<WriteCommand> postponed = new ArrayList<>();
  private ByteWriter out = new ByteWriter();
  private int db = WriteCommand.NO_DATABASE;
  private boolean warned;
  private boolean inBlock;

  FeedEncoder(RdbDialect dialect, Receiver receiver, RdbWriter.DroppedTtls dropped,
      RdbExport.DroppedKeys droppedKeys, Set<ExtraData> leaveOut) {
    this.dialect = dialect;
    this.receiver = receiver;
    indexes = new ReplicaIndexes(droppedKeys);
    this.dropped = dropped;
    this.droppedKeys = droppedKeys;
    this.leaveOut = leaveOut;
  }

  /**
   * A replica without field TTLs keeps such fields until the HDEL of their expiry arrives.
   *
   * @param continues the next call has more of the same commit
   */
  void commit(List<WriteCommand> commands, boolean continues) throws IOException {
    boolean toVertikv = receiver == Receiver.VERTIKV;
    List<WriteCommand> known = new ArrayList<>(commands.size());
    for (WriteCommand command : toVertikv ? commands : DataTypes.forRedisReplica(commands)) {
      String name = command.name();
      if (!toVertikv) indexes.follow(command);
      if (!toVertikv && CatalogCommands.WRITES.contains(name)) continue;
      if (!dialect.hasFormatsOfRedis88() && StreamDiff.isAcknowledgedTrim(command)) continue;
      if (dialect == RdbDialect.REDIS72 && name.equals("HPEXPIREAT")) dropped.of(command.db(), command.words().get(1));
      else if (!dialect.hasFormatsOfRedis88() && OF_REDIS_88.contains(name)) forOlderReplica(command, known);
      else if (!toVertikv && name.equals("COPY")) known.add(asScript(command));
      else if (continues && DataTypes.needsWholeCommit(command)) postponed.add(command);
      else if (!(KeySpaces.ofCommand(name) instanceof OrderedKeySpace)) known.add(command);
      else droppedKeys.check(command, leaveOut);
    }
    if (!inBlock && (continues || known.size() > 1)) {
      command("MULTI");
      inBlock = true;
    }
    known.forEach(this::encode);
    if (inBlock && !continues) {
      postponed.forEach(this::encode);
      postponed.clear();
      command("EXEC");
      inBlock = false;
    }
    // In a block, an unknown command would make a Redis without the search module discard the other writes too.
    if (!inBlock) indexes.take().forEach(this::encodeDefinition);
  }

  private void encode(WriteCommand command) {
    if (command.db() != db && command.db() != WriteCommand.NO_DATABASE) command("SELECT", db = command.db());
    RespLink.encode(command.words(), out);
  }

  /** A replica does not tell its master which modules it has, or which commands have failed. */
  private void encodeDefinition(WriteCommand command) {
    if (command.name().equals(CatalogCommands.CREATE))
      LOG.warn(
          "a replica gets the search index {} only if it has Redis' search module; check it with `vertikv compare`",
          KeyUnits.printable(command.words().get(1)));
    // In Redis 8 the names without an underscore are those of clients, and one from a master crashes RediSearch 8.0.
    String name = receiver == Receiver.REDIS_8 ? "_" + command.name() : command.name();
    encode(WriteCommand.of(command.db(), name, command.words().subList(1, command.words().size())));
  }

  private static WriteCommand asScript(WriteCommand copy) {
    return WriteCommand.of(copy.db(), "EVAL", COPY_OR_RESTORE, 2, copy.words().subList(1, copy.words().size()));
  }

  private void forOlderReplica(WriteCommand command, List<WriteCommand> known) {
    if (command.name().equals("XNACK")) {
      known.add(StreamDiff.asClaim(command));
    } else if (!warned) {
      warned = true;
      LOG.warn("a replica gets no idempotent ids, first those of {} of database {}; see replication.rdb-dialect",
          KeyUnits.printable(command.words().get(1)), command.db());
    }
  }

  void command(Object... words) { RespLink.encode(WriteCommand.of(0, words).words(), out); }

  /**
   * Adds PINGs of exactly so many bytes, or of a part of them if they are very many. Too small a gap is overshot by {@link #PADDING_BYTES_MIN}, which the
   * other feeds can then match.
   */
  void pad(long bytes) {
    long left = bytes < PADDING_BYTES_MIN ? bytes + PADDING_BYTES_MIN : bytes;
    while (left > 0 && out.length() < PADDING_BYTES_MAX) {
      int piece = (int) (left <= PING_BYTES_MAX ? left : Math.min(PING_BYTES_MAX, left - PADDING_BYTES_MIN));
      command("PING", ".".repeat(piece - PING_FRAME_BYTES));
      left -= piece;
    }
  }

  /** Since the last {@link #take}. */
  int length() { return out.length(); }

  byte[] take() {
    byte[] bytes = out.toByteArray();
    out = new ByteWriter();
    return bytes;
  }
}
