package io.vertikv.resp.change;

import io.vertikv.redis.command.DatabaseMap;
import io.vertikv.redis.command.Databases;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.Keyspace;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * One region's part of INFO keyspace. Answers integers: the number of the shared settings, then for each database with keys its
 * number, its keys, those with a TTL, and the sum of their TTLs in milliseconds.
 *
 * @param databases how many the asking node has
 */
public record KeyCounts(int databases) implements RegionTask {
  /** In place of the settings' number: the region has taken over keys which the walk has counted, so the walk begins anew. */
  public static final long MERGED = -1;

  /** Where a walk begins: before all keys that anybody stores. */
  public static byte[] least() { return new byte[]{0}; }

  @Override
  public boolean isOfClient() { return true; }

  @Override
  public RespReply run(Tx tx, byte[] from) {
    if (!Arrays.equals(from, least()) && !Arrays.equals(from, tx.region().range().start()))
      return RespReply.array(RespReply.integer(MERGED));
    return read(tx,
        tx.region().settings().number() == 0
            ? new Databases(databases)
            : DatabaseMap.of(tx.region().settings(), databases));
  }

  private static RespReply read(Tx tx, Databases map) {
    List<RespReply> figures = new ArrayList<>(List.of(RespReply.integer(tx.region().settings().number())));
    for (Count count : count(tx, map)) {
      for (long figure : new long[]{count.number, count.keys, count.expires, count.ttlMillis})
        figures.add(RespReply.integer(figure));
    }
    return RespReply.array(figures);
  }

  /** The figures of one database. */
  public record Count(int number, long keys, long expires, long ttlMillis) {}

  public static List<Count> count(Tx tx, Databases map) {
    List<Count> counts = new ArrayList<>();
    for (int number = 0; number < map.count(); number++) {
      int stored = map.stored(number);
      long expires = tx.region().counter(KeyEntry.expiresCounter(stored));
      long dueMillis = tx.region().counter(KeyEntry.dueCounter(stored));
      // After a split below cluster version 24, a region may count TTLs and no keys.
      if (tx.region().counter(KeyEntry.keysCounter(stored)) == 0 && expires == 0 && dueMillis == 0) continue;
      long ttlMillis = dueMillis - expires * tx.nowMillis();
      counts.add(new Count(number, Keyspace.size(tx, stored), expires, ttlMillis));
    }
    return counts;
  }

  @Override
  public void writeTo(ByteWriter out) { out.u8(7).u16(databases); }
}
