package io.vertikv.server.core;

import io.vertikv.placement.host.LeaderHandOver;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.loop.Loop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the leaders off a sick store. A group is handed over only if its healthy voters can elect a leader and commit without this store. If
 * that has not worked after {@link #HAND_OVER_SECONDS}, the leader resigns. Called on the home loop.
 */
final class LeaderEvacuation {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderEvacuation.class);
  private static final int HAND_OVER_SECONDS = 2;

  private final RegionLoops loops;
  /** Null if the node has no placement. */
  private final PlacementPeer peer;
  private final CoreProbe probe;
  private final Groups placement = new Groups();
  /** By loop. */
  private final List<Groups> regions;
  private boolean movesRegions;

  LeaderEvacuation(RegionLoops loops, PlacementPeer peer, CoreProbe probe) {
    this.loops = loops;
    this.peer = peer;
    this.probe = probe;
    regions = loops.all().stream().map(_ -> new Groups()).toList();
  }

  /**
   * Call it at least once a second.
   *
   * @param forRegions the stores that may take over regions; none: these stay
   * @param forPlacement the same for the placement group
   * @param second rises by one each second
   */
  void advance(Set<Long> forRegions, Set<Long> forPlacement, long second) {
    if (!probe.performs(CoreProbe.Duty.EVACUATE)) return;
    if (peer != null) placement.advance(peer.led(), forPlacement, second, loops.home().loop());
    if (forRegions.isEmpty() && !movesRegions) return;
    movesRegions = !forRegions.isEmpty();
    loops.onEach(each -> advanceOn(each, forRegions, second));
  }

  /** The same for the regions of one loop, called on that loop. */
  void advanceOn(StoreLoop at, Set<Long> forRegions, long second) {
    regions.get(at.index()).advance(at.led(), forRegions, second, at.loop());
  }

  /** Used only on the loop of these groups. */
  private final class Groups {
    /** Null while no group is leaving. */
    private LeaderHandOver handOver;
    private Set<Long> healthy = Set.of();
    /** By group: the second in which its hand-over began. */
    private Map<Long, Long> began = Map.of();

    void advance(List<LeaderHandOver.Led> led, Set<Long> healthyStores, long second, Loop loop) {
      healthy = healthyStores;
      Map<Long, Long> stillLeaving = new HashMap<>();
      List<LeaderHandOver.Led> leaving = new ArrayList<>();
      for (LeaderHandOver.Led each : led) {
        if (!hasHealthyQuorum(each.group())) continue;
        long since = began.getOrDefault(each.group().id(), second);
        if (second - since >= HAND_OVER_SECONDS && probe.performs(CoreProbe.Duty.RESIGN)) {
          each.group().resign();
        } else {
          stillLeaving.put(each.group().id(), since);
          leaving.add(each);
        }
      }
      began = stillLeaving;
      if (leaving.isEmpty()) {
        handOver = null;
        return;
      }
      if (handOver == null) {
        LOG.warn("this store is sick, and gives up the leadership of {} groups", leaving.size());
        handOver = new LeaderHandOver(store -> healthy.contains(store));
      }
      handOver.advance(leaving, loop.nanoTime());
    }

    private boolean hasHealthyQuorum(RaftGroup group) {
      return group.membership().quorum()
          .committedIndex(voter -> healthy.contains(group.addresses().storeOf(voter)) ? 1 : 0) > 0;
    }
  }
}
