package io.vertikv.resp.evict;

import io.vertikv.txn.region.SharedLease;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The sum of the regions that were not written since they were measured. A region with a lease is settled and hides no rows, so its
 * size is also its lower bound while that lease holds. Not thread-safe.
 */
final class IdleRegions {
  /** @param lease null: only a visit can prove the region's lower bound */
  private record Idle(SizeSum figures, SharedLease lease) {}

  private final Map<Long, Idle> regions = new HashMap<>();
  private final Map<SharedLease, Set<Long>> byLease = new LinkedHashMap<>();
  private final Set<Long> withoutLease = new TreeSet<>();
  private SizeSum sum = SizeSum.NONE;

  SizeSum sum() { return sum; }

  void put(long id, SizeSum figures, SharedLease lease) {
    remove(id);
    regions.put(id, new Idle(figures, lease));
    sum = sum.plus(figures);
    (lease == null ? withoutLease : byLease.computeIfAbsent(lease, _ -> new TreeSet<>())).add(id);
  }

  void remove(long id) {
    Idle idle = regions.remove(id);
    if (idle == null) return;
    sum = sum.minus(idle.figures);
    Set<Long> group = idle.lease == null ? withoutLease : byLease.get(idle.lease);
    group.remove(id);
    if (group.isEmpty()) byLease.remove(idle.lease);
  }

  void dropLease(long id) {
    Idle idle = regions.get(id);
    if (idle != null) put(id, idle.figures, null);
  }

  /** Adds the regions that have no lease at this moment. */
  void addUnproven(Collection<Long> ids, long nowNanos) {
    ids.addAll(withoutLease);
    byLease.forEach((lease, group) -> {
      if (!lease.holds(nowNanos)) ids.addAll(group);
    });
  }
}
