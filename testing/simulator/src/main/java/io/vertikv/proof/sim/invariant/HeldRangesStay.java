package io.vertikv.proof.sim.invariant;

import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.mvcc.MvccCursor;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * While a transaction is prepared, the committed rows of the ranges that it has read do not change. The histories show
 * such a write only if it also overtakes the prewrite in another region, which is rare.
 */
public final class HeldRangesStay implements Check {
  private long entries;
  /** By the key of the record. */
  private Map<Bytes, Map<Bytes, Bytes>> held = Map.of();
  private final Map<Bytes, List<KeyRange>> rangesByRecord = new TreeMap<>();

  /** The ranges that prepared transactions hold, by the keys of their records. */
  public Map<Bytes, List<KeyRange>> rangesByRecord() {
    return Collections.unmodifiableMap(rangesByRecord);
  }

  @Override
  public void look(SimCluster cluster) {
    if (!cluster.has(SimFeature.RANGES) || entries == cluster.ledger().reference().appliedEntries()) return;
    entries = cluster.ledger().reference().appliedEntries();
    Map<Bytes, Bytes> rows = new HashMap<>();
    Map<Bytes, List<KeyRange>> records = new HashMap<>();
    try (Cursor keys = new MvccCursor(cluster.ledger().reference().engine(), KeySpaces.UNITS.ordered(),
        Direction.FORWARD, ReadTier.DISK)) {
      while (keys.next()) {
        byte[] key = keys.key();
        if (Arrays.equals(KeySpaces.UNITS.startOf(key), key)) rows.put(Bytes.of(key), Bytes.of(keys.value()));
        else records.put(Bytes.of(key), TransactionRecord.decode(keys.value()).ranges());
      }
    }
    Map<Bytes, Map<Bytes, Bytes>> before = held;
    held = new HashMap<>();
    rangesByRecord.clear();
    records.forEach((record, ranges) -> {
      if (ranges.isEmpty()) return;
      Map<Bytes, Bytes> now = new HashMap<>(rows);
      now.keySet().removeIf(key -> ranges.stream().noneMatch(range -> range.contains(key.array())));
      SimViolation.check(now.equals(before.getOrDefault(record, now)),
          "ranges: a key was written in %s, which a prepared transaction holds", ranges);
      held.put(record, now);
      rangesByRecord.put(record, ranges);
    });
  }
}
