package io.vertikv.txn.region.replica;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineTable;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.region.RegionRecord;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes damaged tables before the quarantined replicas in them are destroyed. Otherwise the snapshot for a new
 * replica would start a compaction that reads the damage, which stops the store.
 *
 * <p>Regions share tables, so all replicas that overlap a damaged one are quarantined. The table is discarded only
 * after their groups have removed all of them, so no data is lost that a region still needs.
 */
public final class DamagedTables {
  private static final Logger LOG = LoggerFactory.getLogger(DamagedTables.class);
  private final RegionHost host;
  private final Engine engine;
  private final ReplicaQuarantine quarantine;
  private final SafeQuarantine neighbours;
  private final AtomicBoolean working = new AtomicBoolean();
  /** The quarantined replicas that have no damaged table left. */
  private final Set<QuarantineRecord> cleared = ConcurrentHashMap.newKeySet();
  /** By name, the tables that were read since the last replica was quarantined. Used by one worker at a time. */
  private final Map<String, Optional<String>> damage = new HashMap<>();
  private final Set<QuarantineRecord> known = new HashSet<>();
  /** Whether the engine has refused to discard a table in the present pass. */
  private boolean refused;
  private volatile boolean awaitsEngine;

  public DamagedTables(RegionHost host, ReplicaQuarantine quarantine, SafeQuarantine neighbours) {
    this.host = host;
    this.engine = host.shared.engine();
    this.quarantine = quarantine;
    this.neighbours = neighbours;
    quarantine.destroyOnly(cleared::contains);
  }

  /** Whether a table would be discarded if the engine had no open snapshots. Any thread. */
  public boolean awaitsEngine() {
    return awaitsEngine;
  }

  public void everySecond() {
    Collection<QuarantineRecord> broken = quarantine.all();
    if ((broken.isEmpty() && cleared.isEmpty()) || !working.compareAndSet(false, true)) return;
    host.shared.longWorkers().execute(() -> {
      try {
        clear(broken);
      } catch (EngineFailure failure) {
        if (failure.kind() != EngineFailure.Kind.DISK_FULL) throw failure;
        LOG.debug("a damaged table stays until the disk has room");
      } finally {
        awaitsEngine = refused;
        refused = false;
        working.set(false);
      }
    });
  }

  private void clear(Collection<QuarantineRecord> broken) {
    cleared.retainAll(broken);
    known.retainAll(broken);
    if (known.addAll(broken) || broken.isEmpty()) damage.clear();
    Map<String, Boolean> gone = new HashMap<>();
    for (QuarantineRecord each : broken) {
      if (cleared.contains(each)) continue;
      List<EngineTable> left = tablesOf(each.region()).stream()
          .filter(table -> damage.computeIfAbsent(table.name(), _ -> engine.damageIn(table)).isPresent())
          .filter(table -> !gone.computeIfAbsent(table.name(), _ -> remove(table))).toList();
      if (left.isEmpty()) cleared.add(each);
    }
  }

  /** The tables of META hold the store's own records too, so they cannot be discarded. */
  private List<EngineTable> tablesOf(long region) {
    List<FamilyRange> parts = RegionRecord.read(engine, region)
        .map(record -> ReplicaData.copied(region, record.range())).orElse(List.of());
    return parts.stream().map(FamilyRange::family).filter(family -> family != Family.META)
        .flatMap(family -> engine.tables(family).stream()).filter(table -> table.overlaps(parts)).toList();
  }

  /** False: not yet. */
  private boolean remove(EngineTable table) {
    // The engine lacks the record of a replica that takes a snapshot, and the host lacks one that is closed.
    Map<Long, KeyRange> ranges = new HashMap<>();
    RegionRecord.all(engine).forEach((region, record) -> ranges.put(region, record.range()));
    host.all().forEach(replica -> ranges.putIfAbsent(replica.id(), replica.region().range()));
    List<Long> users = ranges.keySet().stream().filter(region -> !quarantine.isRemoved(region))
        .filter(region -> table.overlaps(ReplicaData.copied(region, ranges.get(region)))).toList();
    String reason = "it overlaps the damaged table " + table.name();
    List<RegionHost.Hosted> inService = users.stream().map(host::region).filter(Objects::nonNull).toList();
    // The table cannot go while one region needs its replica, so the others keep theirs too.
    if (inService.stream().anyMatch(DamagedTables::isNeeded)) return false;
    inService.forEach(replica -> replica.loop().execute(() -> neighbours.tryFor(replica, reason)));
    if (!users.isEmpty()) return false;
    if (!engine.discard(table)) {
      refused = true;
      return false;
    }
    LOG.warn("the damaged table {} is discarded: {}", table.name(), damage.get(table.name()).orElseThrow());
    return true;
  }

  private static boolean isNeeded(RegionHost.Hosted replica) {
    int voters = replica.region().membership().voters().size();
    return voters == 1 || voters == 2;
  }
}
