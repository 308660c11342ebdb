package io.vertikv.server.repair;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.placement.tso.PlacementState;
import io.vertikv.raft.membership.Membership;
import io.vertikv.server.core.StoreGroups;
import io.vertikv.server.node.StartRefused;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.member.LostMajority;
import io.vertikv.store.group.member.LostMajority.Diagnosis;
import io.vertikv.txn.region.apply.LostChanges;
import io.vertikv.txn.region.replica.QuarantineRecord;
import io.vertikv.txn.region.replica.RegionHost;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Lets the stores that are left decide alone for groups whose majority is gone for good: on the data folder of one of them, which does
 * not run. The decisions are {@link LostMajority}'s. All changes of a store are one write of its engine, so a run that is broken off has
 * done nothing, and a second one finds nothing to do.
 */
public final class UnsafeRecovery {
  /** Ids that the lost stores may have given out, and nobody who is left knows of, are not given out again. */
  private static final long IDS_SKIPPED = 100_000;

  /**
   * What is wanted.
   *
   * @param lost    stores that never come back
   * @param regions by id, the placement group as 1; empty: all that need it
   * @param agreed  to the loss of acknowledged writes; otherwise nothing is changed
   */
  public record Order(Set<Long> lost, Set<Long> regions, boolean agreed) {}

  private final Order order;
  private final OfflineStore store;
  private final long wallMillis;
  private final PrintWriter out;
  private final EngineBatch batch = new EngineBatch();

  private UnsafeRecovery(Order order, OfflineStore store, long wallMillis, PrintWriter out) {
    this.order = order;
    this.store = store;
    this.wallMillis = wallMillis;
    this.out = out;
  }

  /**
   * Says what is changed, or would be. Throws {@link StartRefused} when nothing may be done. Blocks.
   *
   * @return how many groups need it
   */
  public static int run(Path data, Order order, PrintWriter out) {
    return OfflineStore.open(data, store -> {
      if (store.id() == OfflineStore.SINGLE_NODE)
        throw new StartRefused("the data in " + data + " is not that of a store of a cluster");
      return run(store, order, System.currentTimeMillis(), out);
    });
  }

  /** Runs the recovery on a log and an engine that are open, such as the simulator's. */
  public static int run(OfflineStore store, Order order, long wallMillis, PrintWriter out) {
    return new UnsafeRecovery(order, store, wallMillis, out).run();
  }

  private int run() {
    if (order.lost.contains(store.id()))
      throw new StartRefused("this is the data of store " + store.id()
          + ", which --stores lists as lost: run the command on the surviving stores");
    SortedSet<Long> groups = new TreeSet<>(RegionHost.found(store.engine()).keySet());
    groups.add(StoreGroups.PLACEMENT_GROUP);
    if (!groups.containsAll(order.regions))
      throw new StartRefused("of regions " + order.regions + " this store has only " + groups);
    if (!order.regions.isEmpty()) groups.retainAll(order.regions);
    int needy = 0;
    for (long group : groups) if (recover(look(group))) needy++;
    if (needy == 0 || !order.agreed) return needy;
    store.engine().write(batch);
    store.engine().flush();
    return needy;
  }

  private LostMajority look(long group) {
    boolean places = group == StoreGroups.PLACEMENT_GROUP;
    long peer = places ? StoreGroups.peerOn(group, store.id()) : RegionHost.peer(store.engine(), group, store.id());
    long applied = places
        ? PlacementState.read(store.engine(), ReadTier.DISK).index()
        : RegionHost.appliedIndex(store.engine(), group);
    return LostMajority.look(store.engine(), store.log().group(group), new LostMajority.Replica(group, peer, applied),
        Membership.UNINITIALISED, order.lost);
  }

  /** False: it needs nothing. */
  private boolean recover(LostMajority group) {
    if (!group.before().isInitialised()) return false; // it never had anything of it
    long id = group.replica().group();
    String name = id == StoreGroups.PLACEMENT_GROUP ? "placement (group 1)" : "region " + id;
    switch (group.standing()) {
      case DECIDES -> {
        if (!order.regions.isEmpty())
          throw new StartRefused(name + " still has a majority without stores " + order.lost + ", " + group.before()
              + ": it needs no recovery, and recovery would cause a split brain");
      }
      case STRANGER -> out.printf("%s: the local replica, peer %s, is not among the surviving peers of %s: unchanged%n",
          name, group.replica().peer(), group.before());
      case LOST -> {
        out.printf("%s: %s %s %s. Its log ends here at entry %s of term %s%n", name, group.before(),
            order.agreed ? "is now" : "would become", group.after(), group.last().index(), group.last().term());
        group.recover(batch);
        if (id == StoreGroups.PLACEMENT_GROUP) PlacementState.skipIds(store.engine(), IDS_SKIPPED, batch);
        else recoverRegion(name, id);
      }
    }
    return group.standing() == Diagnosis.LOST;
  }

  private void recoverRegion(String name, long region) {
    // Timestamps may be ahead of the clock.
    long limitMillis = PlacementState.read(store.engine(), ReadTier.DISK).limitMillis();
    LostChanges.record(store.engine(), region, Timestamps.of(Math.max(wallMillis, limitMillis), 0),
        batch);
    revive(name, region);
  }

  /** A copy with some damage is better than none. */
  private void revive(String name, long region) {
    Optional<QuarantineRecord> broken = QuarantineRecord.read(store.engine(), region);
    if (broken.isEmpty()) return;
    out.printf("%s: the copy here was out of service, and is tried again: %s%n", name, broken.get().reason());
    QuarantineRecord.lift(region, batch);
  }

  /** Lets a replica take part again that was found broken. Returns what was done, for people. */
  public static String revive(Path data, long region) {
    return OfflineStore.open(data, store -> {
      Optional<QuarantineRecord> broken = QuarantineRecord.read(store.engine(), region);
      if (broken.isEmpty()) return "nothing to do: region " + region + " is not out of service here";
      EngineBatch batch = new EngineBatch();
      QuarantineRecord.lift(region, batch);
      store.engine().write(batch);
      store.engine().flush();
      return "region " + region
          + " returns to service at the next start, unless it breaks again. It was out of service for: "
          + broken.get().evidence();
    });
  }
}
