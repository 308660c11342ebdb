package io.vertikv.placement.host;

import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.loop.Loop;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the leaders of one loop off a sick store. A group is handed over only if its healthy voters can elect a leader and commit without this
 * store. If that has not worked after {@link #HAND_OVER_SECONDS}, its leader resigns. Used only on that loop.
 */
public final class LeaderEvacuation {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderEvacuation.class);
  private static final int HAND_OVER_SECONDS = 2;

  private final Loop loop;
  private final Supplier<List<LeaderHandOver.Led>> led;
  private final LongSupplier heir;
  private final Consumer<RaftGroup> resign;
  /** Null while no group is leaving. */
  private LeaderHandOver handOver;
  private Set<Long> healthy = Set.of();
  /** By group: the second in which its hand-over began. */
  private Map<Long, Long> began = Map.of();

  /** @param led gives the groups that are led at present */
  public LeaderEvacuation(Loop loop, Supplier<List<LeaderHandOver.Led>> led, LongSupplier heir,
      Consumer<RaftGroup> resign) {
    this.heir = heir;
    this.loop = loop;
    this.led = led;
    this.resign = resign;
  }

  /**
   * Call it at least once a second while the store is sick, and once afterwards.
   *
   * @param healthyStores those that may take over; none: the leaders stay
   * @param second rises by one each second
   */
  public void advance(Set<Long> healthyStores, long second) {
    healthy = healthyStores;
    Map<Long, Long> stillLeaving = new HashMap<>();
    List<LeaderHandOver.Led> leaving = new ArrayList<>();
    for (LeaderHandOver.Led each : led.get()) {
      if (!hasHealthyQuorum(each.group())) continue;
      long since = began.getOrDefault(each.group().id(), second);
      if (second - since >= HAND_OVER_SECONDS) {
        resign.accept(each.group());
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
      handOver = new LeaderHandOver(store -> healthy.contains(store), List.of(), heir,
          new HandOverPace(loop.nanoTime()));
    }
    handOver.advance(leaving, loop.nanoTime());
  }

  private boolean hasHealthyQuorum(RaftGroup group) {
    return group.membership().quorum()
        .committedIndex(voter -> healthy.contains(group.addresses().storeOf(voter)) ? 1 : 0) > 0;
  }
}
