package io.vertikv.txn.region.replica;

import io.vertikv.raft.membership.Membership;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.group.member.PeerAddresses;
import io.vertikv.store.group.member.Tombstones;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.raftlog.CorruptLog;
import io.vertikv.store.raftlog.LogPoisoned;
import io.vertikv.store.region.RegionRecord;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts replicas out of service that are broken, and keeps them so until they were removed from their groups; the store goes on
 * with the others. For the group such a replica is a dead peer: it votes for nobody, takes and sends nothing, and what it has
 * promised stays in its log. The others are told, so that whoever leads reports it to placement, which has it replaced.
 *
 * <pre>
 *   it breaks ─► silence ─► record in META, flushed ─► the others are told, again and again
 *                   └─────► nothing under way ─► closed ─► its peer has a tombstone ─► destroyed
 * </pre>
 *
 * <p><b>What ends the process as before:</b> what says more of the store than of a region (the log, an engine that does not read or
 * write for other reasons than damage), and the only copy of a region, which nobody could replace.
 *
 * <p><b>Restarts.</b> From the record on, the next start leaves the replica closed; before, it finds out anew. Another build tries
 * again all that were put out of service by an earlier one: what broke may have been a defect that is mended since, or an entry that
 * was of a later build than the program. No promise is broken by that: log and state are as when the process ended. So a defect that
 * breaks all replicas of a region at once costs time and no data.
 *
 * <p>A replica is isolated on its own loop. The rest runs on the home loop, unless it says otherwise.
 */
public final class ReplicaQuarantine implements ReplicaGuard.Breakdown {
  /**
   * Where it works.
   *
   * @param fatal ends the process
   * @param build of the program
   */
  public record Environment(long store, Engine engine, Executor workers, Loop loop, Consumer<RuntimeException> fatal,
      String build) {}

  /** Tells a store that a peer of this one is broken. */
  public interface Notifier {
    void broken(long toStore, long region, long peer);
  }

  /** The store's other institutions. */
  public record Store(RegionHost host, ReplicaDestroyer destroyer, Tombstones tombstones, Notifier notifier) {}

  private static final Logger LOG = LoggerFactory.getLogger(ReplicaQuarantine.class);
  private static final long RETRY_MILLIS = 1000;

  /** One replica. */
  private static final class Case {
    final QuarantineRecord found;
    final Set<Long> others;
    volatile boolean closed;
    volatile boolean durable;
    boolean buried;

    Case(QuarantineRecord found, Set<Long> others) {
      this.found = found;
      this.others = others;
    }
  }

  private final Environment place;
  private final Map<Long, Case> cases = new ConcurrentSkipListMap<>();
  /** The evidence for regions that are yet to be opened: one may first have to split off again. */
  private final Map<Long, String> fatalEntries = new ConcurrentSkipListMap<>();
  private Store store;
  private Predicate<QuarantineRecord> mayBeDestroyed = _ -> true;
  private volatile boolean stopping;

  private ReplicaQuarantine(Environment place) { this.place = place; }

  /** With those that an earlier life left. Blocks. */
  public static ReplicaQuarantine read(Environment place) {
    ReplicaQuarantine quarantine = new ReplicaQuarantine(place);
    EngineBatch lifted = new EngineBatch();
    QuarantineRecord.all(place.engine).forEach((region, found) -> {
      boolean gone = RegionRecord.read(place.engine, region).isEmpty();
      if (gone || !found.build().equals(place.build)) {
        if (!gone)
          LOG.warn("region {} was found broken by version {}: its replica is tried again", region, found.build());
        QuarantineRecord.lift(region, lifted);
      } else {
        quarantine.keep(found);
      }
    });
    if (lifted.isEmpty()) return quarantine;
    place.engine.write(lifted);
    place.engine.flush();
    return quarantine;
  }

  /** Before anything is opened. */
  public void serve(Store by) { store = by; }

  /** Before the start: a removed replica stays until it passes this test. */
  void destroyOnly(Predicate<QuarantineRecord> test) {
    mayBeDestroyed = test;
  }

  private void keep(QuarantineRecord found) {
    LOG.error("region {} is broken here, and peer {} takes no part in it: {}", found.region(), found.peer(),
        found.reason());
    Case known = new Case(found, others(found.region()));
    known.closed = true;
    known.durable = true;
    cases.put(found.region(), known);
  }

  private Set<Long> others(long region) {
    try {
      return others(GroupRecord.addresses(place.engine, region).orElse(PeerAddresses.NONE));
    } catch (MalformedBytes | EngineFailure damaged) {
      // Whoever leads writes to this store, and is told then.
      return Set.of();
    }
  }

  private Set<Long> others(PeerAddresses addresses) {
    Set<Long> stores = new TreeSet<>(addresses.storeOfPeer().values());
    stores.remove(place.store);
    return stores;
  }

  // ---- looking; any thread

  public boolean holds(long region) { return cases.containsKey(region); }

  public boolean holds(long region, long peer) {
    Case known = cases.get(region);
    return known != null && known.found.peer() == peer;
  }

  /** Whether the region's replica is quarantined and closed, and its group has removed it. */
  boolean isRemoved(long region) {
    Case known = cases.get(region);
    return known != null && known.closed && known.durable && store.tombstones.has(region, known.found.peer());
  }

  public Collection<QuarantineRecord> all() { return cases.values().stream().map(each -> each.found).toList(); }

  // ---- what breaks

  @Override
  public boolean admits(long region, Runnable opening) {
    if (holds(region)) return false;
    String fatal = fatalEntries.remove(region);
    if (fatal != null) {
      exclude(new QuarantineRecord(region, RegionHost.peer(place.engine, region, place.store), place.loop.wallMillis(),
          place.build, fatal));
      return false;
    }
    try {
      opening.run();
      return true;
    } catch (EngineFailure | MalformedBytes evidence) {
      long peer = RegionHost.peer(place.engine, region, place.store);
      Membership members = GroupRecord.membership(place.engine, region).orElse(Membership.UNINITIALISED);
      if (isOfTheStore(evidence) || peer == 0 || isAlone(peer, members)) throw evidence;
      exclude(found(region, peer, evidence));
      return false;
    }
  }

  private void exclude(QuarantineRecord found) {
    write(found);
    keep(found);
  }

  /**
   * Before anything is opened: the entry has ended the process twice. Its replica is quarantined instead of opened, even
   * the only copy of a region, so that the store's other regions are served.
   */
  public void endedProcess(long region, long index) {
    String reason = "entry " + index + " of region " + region + " has ended the process twice while it was applied";
    LOG.error(reason);
    fatalEntries.put(region, reason + ". If memory was short, add some and run `vertikv store revive`\n");
  }

  @Override
  public void broke(long region, RuntimeException evidence) {
    RegionHost.Hosted replica = store.host.region(region);
    if (stopping || !isBrokenInService(replica)) {
      LOG.debug("region {} failed while it was being closed", region, evidence);
    } else if (isOfTheStore(evidence) || isAlone(replica.group().peer(), replica.group().membership())) {
      place.fatal.accept(evidence);
    } else {
      isolate(replica, evidence);
    }
  }

  /** A read on a worker may outlive its replica. The region's next replica here is not to blame for it, and may be on another loop. */
  private static boolean isBrokenInService(RegionHost.Hosted replica) {
    return replica != null && replica.loop().inLoop() && replica.guard().isBroken() && !replica.group().isRetired();
  }

  private static boolean isOfTheStore(RuntimeException evidence) {
    return switch (evidence) {
      case CorruptLog _, LogPoisoned _ -> true;
      case EngineFailure failure -> failure.kind() != EngineFailure.Kind.CORRUPTION;
      default -> false;
    };
  }

  /** Nobody else could lead the region, so nobody would replace it. */
  private static boolean isAlone(long peer, Membership members) {
    return members.voters().size() == 1 && members.voters().contains(peer);
  }

  private QuarantineRecord found(long region, long peer, RuntimeException evidence) {
    return new QuarantineRecord(region, peer, place.loop.wallMillis(), place.build,
        QuarantineRecord.evidence(evidence));
  }

  private void isolate(RegionHost.Hosted replica, RuntimeException evidence) {
    RaftGroup group = replica.group();
    Case opened = new Case(found(group.id(), group.peer(), evidence), others(group.addresses()));
    LOG.error(
        "region {} is broken here: peer {} takes no part in it from now on and is to be replaced; the store's other "
            + "regions are served",
        group.id(), group.peer(), evidence);
    cases.put(group.id(), opened);
    silence(replica, opened);
    place.loop.execute(() -> tell(opened));
    place.workers.execute(() -> record(opened));
  }

  /** One that cannot even be silenced might still say something. */
  private void silence(RegionHost.Hosted replica, Case opened) {
    try {
      store.destroyer.takeOutOfService(replica, () -> {
        store.destroyer.release(replica);
        opened.closed = true;
      });
    } catch (RuntimeException worse) {
      place.fatal.accept(worse);
    }
  }

  /** On a worker. Until it is done a restart would try the replica again, which does no harm. */
  private void record(Case of) {
    try {
      write(of.found);
      place.loop.execute(() -> of.durable = true);
    } catch (EngineFailure full) {
      if (full.kind() != EngineFailure.Kind.DISK_FULL) throw full;
      place.loop.execute(() -> place.loop.schedule(RETRY_MILLIS, () -> place.workers.execute(() -> record(of))));
    }
  }

  private void write(QuarantineRecord found) {
    EngineBatch batch = new EngineBatch();
    found.put(batch);
    place.engine.write(batch);
    place.engine.flush();
  }

  // ---- until it is gone

  /** Tells the others, and destroys what was removed meanwhile. */
  public void everySecond() {
    for (Case each : cases.values()) {
      tell(each);
      if (isRemoved(each.found.region()) && !each.buried && mayBeDestroyed.test(each.found)) bury(each);
    }
  }

  private void tell(Case of) {
    for (long other : of.others) store.notifier.broken(other, of.found.region(), of.found.peer());
  }

  private void bury(Case dead) {
    dead.buried = true;
    store.destroyer.destroy(dead.found.region(), true, place.loop, () -> {
      cases.remove(dead.found.region());
      LOG.info("peer {} of region {}, which was broken, is deleted here", dead.found.peer(), dead.found.region());
    });
  }

  /** Any thread: from now on what breaks does so because others are closed. */
  public void stop() { stopping = true; }
}
