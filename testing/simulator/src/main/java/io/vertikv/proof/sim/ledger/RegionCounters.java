package io.vertikv.proof.sim.ledger;

import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.mvcc.CommitRecord;
import io.vertikv.txn.region.apply.AppliedState;
import java.util.Map;
import java.util.TreeMap;

/** Compares a region's counters with its own Redis keys. If that holds for each region, a flush may stop anywhere. */
public final class RegionCounters {
  private RegionCounters() {}

  /** @throws SimViolation if they differ */
  public static void check(EngineReader engine, long region, KeyRange range) {
    Map<Integer, Long> expected = new TreeMap<>();
    try (EngineCursor rows = engine.cursor(Family.WRITE, range, ReadTier.DISK)) {
      while (rows.next()) {
        if (!RedisKeys.isOfKey(rows.key())) continue;
        int db = RedisKeys.keyOf(rows.key()).db();
        Header header = Header.decode(CommitRecord.value(rows.value()));
        expected.merge(KeyEntry.keysCounter(db), 1L, Long::sum);
        if (!header.expires()) continue;
        expected.merge(KeyEntry.expiresCounter(db), 1L, Long::sum);
        expected.merge(KeyEntry.dueCounter(db), header.expireAtMillis(), Long::sum);
      }
    }
    long[] counters = AppliedState.read(engine, region, ReadTier.DISK).counters;
    Map<Integer, Long> found = new TreeMap<>();
    for (int i = 0; i < counters.length; i++) if (counters[i] != 0) found.put(i, counters[i]);
    SimViolation.check(found.equals(expected), "region %s has the counters %s, but its keys make %s", region, found,
        expected);
  }
}
