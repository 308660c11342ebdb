package io.vertikv.transfer.replication;

import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.rdb.RdbReader;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.ValueType;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.BulkLoader;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespInput;
import io.vertikv.transfer.copy.RespLink;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.io.UncheckedIOException;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One round of copying the waiting {@link StaleKeys} from the master. INFO and DUMP share a transaction there, which gives each copy its offset. Blocks. */
final class KeyCopier implements RdbReader.Listener {
  /** The master serves no other client while it dumps them. */
  private static final int TRANSACTION_KEYS_MAX = 100;
  private static final List<ErrorKind> PASSING = List.of(ErrorKind.MOVED, ErrorKind.ASK, ErrorKind.CLUSTER_DOWN,
      ErrorKind.MASTER_DOWN);

  private final StaleKeys stale;
  private final String replicationId;
  private final RespLink master;
  private final BulkLoader loader;
  private final LongSupplier wallMillis;
  private final Map<Key, Long> offsets = new HashMap<>();
  private boolean ofValkey;
  private boolean knowsExpireTime;
  private int db;

  private KeyCopier(StaleKeys stale, String replicationId, RespLink master, BulkLoader loader,
      LongSupplier wallMillis) {
    this.wallMillis = wallMillis;
    this.stale = stale;
    this.replicationId = replicationId;
    this.master = master;
    this.loader = loader;
  }

  /**
   * Afterwards each key that waited is copied or lost.
   *
   * @throws IOException a later round may succeed
   */
  static void copy(StaleKeys stale, MasterShard shard, String replicationId, RespLink.Opener cluster,
      LongSupplier wallMillis) throws IOException {
    try (RespLink master = shard.master().open();
        BulkLoader loader = new BulkLoader(cluster, 1, BulkLoader.SMALL_BUFFER_BYTES, stale::lost)) {
      KeyCopier copier = new KeyCopier(stale, replicationId, master, loader, wallMillis);
      try {
        copier.copyAll(shard.slots() != null);
      } finally {
        // No part may still be on its way when the next round writes the same key.
        loader.finish();
      }
      copier.offsets.forEach(stale::copied);
    }
  }

  private void copyAll(boolean bySlot) throws IOException {
    String obstacle = meetMaster();
    if (obstacle != null) {
      stale.waiting().forEach(key -> stale.notCopied(key, obstacle));
      return;
    }
    for (List<Key> keys : stale.waiting().stream()
        .collect(Collectors.groupingBy(key -> List.of(key.db(), bySlot ? KeyHash.slot(key.name()) : 0))).values())
      for (int from = 0; from < keys.size(); from += TRANSACTION_KEYS_MAX)
        copyTogether(keys.subList(from, Math.min(keys.size(), from + TRANSACTION_KEYS_MAX)));
  }

  /** Why nothing can be copied from it; null if there is no such reason. */
  private String meetMaster() throws IOException {
    master.tell("INFO", "server");
    RespReply reply = master.in().reply();
    if (lastingError(reply) != null) return lastingError(reply);
    MasterInfo info = MasterInfo.of(reply);
    ofValkey = !info.field("valkey_version").isEmpty();
    knowsExpireTime = !info.field("redis_version").matches("[2-6]\\..*");
    return info.field("vertikv_version").isEmpty() ? null : "a VertiKV master has no offset for a copy";
  }

  /** Null if the reply is no error. @throws Refusal it is one that passes */
  private static String lastingError(RespReply reply) throws Refusal {
    if (!(reply instanceof RespReply.Failure(String text))) return null;
    Refusal refusal = new Refusal(text);
    if (refusal.isPassing() || PASSING.stream().anyMatch(refusal::is)) throw refusal;
    return text;
  }

  private void copyTogether(List<Key> keys) throws IOException {
    String refusal = queue(keys);
    if (refusal == null) read(keys);
    else if (keys.size() == 1) stale.notCopied(keys.getFirst(), refusal);
    // The user may be allowed to read some of them.
    else
      for (Key key : keys) copyTogether(List.of(key));
  }

  /** Null if the reply to EXEC comes next; otherwise the master's error. */
  private String queue(List<Key> keys) throws IOException {
    int wanted = keys.getFirst().db();
    String refusal = wanted == db ? null : firstError(List.of(words("SELECT", wanted)));
    if (refusal != null) return refusal;
    db = wanted;
    refusal = firstError(List.of(words("MULTI")));
    if (refusal != null) return refusal;
    refusal = firstError(Stream.concat(Stream.of(words("INFO", "replication")), keys.stream().flatMap(
        key -> Stream.of(words(knowsExpireTime ? "PEXPIRETIME" : "PTTL", key.name()), words("DUMP", key.name()))))
        .toList());
    // After a refused command EXEC only ends the block, as DISCARD would, for which the user needs no permission this way.
    master.tell("EXEC");
    if (refusal == null && master.in().source().peek() == '*') return null;
    String ofExec = lastingError(master.in().reply());
    return refusal == null ? String.valueOf(ofExec) : refusal;
  }

  private static List<byte[]> words(Object... words) { return WriteCommand.of(0, words).words(); }

  private String firstError(List<List<byte[]>> commands) throws IOException {
    master.send(commands);
    List<String> errors = new ArrayList<>();
    for (int i = 0; i < commands.size(); i++) {
      String error = lastingError(master.in().reply());
      if (error != null) errors.add(error);
    }
    return errors.isEmpty() ? null : errors.getFirst();
  }

  private void read(List<Key> keys) throws IOException {
    RespInput in = master.in();
    in.line();
    MasterInfo info = MasterInfo.of(Refusal.unless(in.reply()));
    if (!info.replicationId().equals(replicationId)) throw new IOException("the master's replication id has changed");
    for (Key key : keys) {
      long time = ReplyParts.integer(Refusal.unless(in.reply()));
      long expireAtMillis = time < 0 ? 0 : knowsExpireTime ? time : wallMillis.getAsLong() + time;
      String header = in.line();
      if (!header.matches("\\$(-1|\\d{1,18})")) throw new ProtocolException("DUMP was answered: " + header);
      // Also for a value that turns out to be of an unknown module: the old one must not stay.
      loader.add(WriteCommand.of(key.db(), "DEL", key.name()));
      if (!header.equals("$-1"))
        store(key, expireAtMillis, new DumpedValue(in.source(), Long.parseLong(header.substring(1))));
      offsets.put(key, info.offset());
    }
  }

  private void store(Key key, long expireAtMillis, DumpedValue value) throws IOException {
    try {
      RdbReader.read(value.asFile(key, expireAtMillis, ofValkey), DataTypes::module, this);
    } catch (StreamCorruptedException unreadable) {
      lost(StaleKeys.shown(key) + ": " + unreadable.getMessage());
    }
    value.skipRest();
  }

  @Override
  public boolean wants(int database, byte[] key, ValueType type, long expireAtMillis) { return true; }

  @Override
  public void command(WriteCommand command) {
    try {
      loader.add(command);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  @Override
  public void lost(String what) { stale.lost(what); }
}
