package io.vertikv.proof.sim.ledger;

import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.txn.region.merge.MergeEntry;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What the cluster has agreed on so far, region by region. */
public final class Ledger {
  private final ReferenceStore reference;
  private final Map<Long, RegionLedger> regions = new TreeMap<>();
  /** Their replicas may still elect leaders and agree on entries, until they have learned of it. */
  private final Map<Long, RegionLedger> merged = new TreeMap<>();
  /** The ledgers of both maps, for the checks, which find several at each step. */
  private final Map<Long, RegionLedger> byId = new HashMap<>();

  public Ledger(ReferenceStore reference) {
    this.reference = reference;
    for (long region : reference.regions()) add(new RegionLedger(region, reference.base(region)));
  }

  private void add(RegionLedger ledger) {
    regions.put(ledger.region(), ledger);
    byId.put(ledger.region(), ledger);
  }

  public ReferenceStore reference() { return reference; }

  public RegionLedger of(long region) { return byId.get(region); }

  public boolean isMerged(long region) { return merged.containsKey(region); }

  /** Without those that were merged. */
  public Collection<RegionLedger> all() { return regions.values(); }

  /** How many entries all regions have agreed on. */
  public long committed() {
    return Stream.concat(regions.values().stream(), merged.values().stream())
        .mapToLong(each -> each.highest() - reference.base(each.region())).sum();
  }

  /**
   * A replica applies an entry.
   *
   * @param timeFell the cluster's time has fallen far enough for a region's time to follow
   */
  public void applied(long region, long store, LogEntry entry, boolean timeFell) {
    RegionLedger ledger = of(region);
    if (!ledger.applied(store, entry, timeFell)) return;
    if (isMerged(region)) {
      SimViolation.check(RegionLedger.leavesFrozen(entry), "region %s was merged, and goes on with entry %s", region,
          entry.index());
      return;
    }
    for (long born : reference.apply(region, entry)) add(ledger.child(born, reference.base(born)));
    MergeEntry.TakeOver over = MergeEntry.takeOverIn(entry);
    if (over == null || isMerged(over.right()) || !reference.isMerged(over.right())) return;
    merged.put(over.right(), regions.remove(over.right()));
    ledger.takeOver(of(over.right()));
  }
}
