package io.vertikv.proof.sim.ledger;

import io.vertikv.raft.log.LogEntry;
import io.vertikv.server.core.StoreGroups;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/** What the cluster has agreed on so far, region by region. */
public final class Ledger {
  private final ReferenceStore reference;
  private final Map<Long, RegionLedger> regions = new TreeMap<>();

  public Ledger(ReferenceStore reference) {
    this.reference = reference;
    long first = StoreGroups.FIRST_REGION;
    regions.put(first, new RegionLedger(first, reference.base(first)));
  }

  public ReferenceStore reference() { return reference; }

  public RegionLedger of(long region) { return regions.get(region); }

  public Collection<RegionLedger> all() { return regions.values(); }

  /** How many entries all regions have agreed on. */
  public long committed() {
    return regions.values().stream().mapToLong(each -> each.highest() - reference.base(each.region())).sum();
  }

  /** A replica applies an entry. */
  public void applied(long region, long store, LogEntry entry) {
    RegionLedger ledger = of(region);
    if (!ledger.applied(store, entry)) return;
    for (long born : reference.apply(region, entry)) regions.put(born, ledger.child(born, reference.base(born)));
  }
}
