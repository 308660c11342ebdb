package io.vertikv.placement.host;

import io.vertikv.raft.RaftStatus;
import io.vertikv.raft.progress.ProgressState;
import io.vertikv.store.group.GroupMembers;
import io.vertikv.store.group.RaftGroup;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/**
 * Hands the groups that a stopping or sick store leads on one loop to other voters. It needs no placement leader and records nothing. Each peer
 * is tried once, so it ends even if all stores stop together and hand their groups to each other. Used only on that loop.
 */
public final class LeaderHandOver {
  /** Longer than a region waits for a transfer. */
  static final long ATTEMPT_NANOS = 2_500_000_000L;
  /** So that thousands of elections do not delay each other beyond their timeout. */
  static final int UNDER_WAY_MAX = 128;

  /** A group that this store leads. */
  public record Led(RaftGroup group, GroupMembers.HandOver handOver) {}

  private record Attempt(long term, long peer, long sinceNanos, boolean begun) {}

  private record Tried(long group, long peer) {}

  private final LongPredicate reaches;
  private final List<Long> seniority;
  private final HandOverPace pace;
  private final LongSupplier heir;
  private final Set<Tried> tried = new HashSet<>();
  /** By store. */
  private final Map<Long, Integer> given = new HashMap<>();
  /** By group. */
  private Map<Long, Attempt> underWay = Map.of();
  private OptionalLong beganNanos = OptionalLong.empty();

  /**
   * @param reaches whether a store may take leaders; the loop must have a connection to it
   * @param seniority stores, beginning with the one that has probably run longest, and whose code Java has therefore compiled
   * @param heir the store that gets all groups which it can take; 0: the stores share them
   */
  public LeaderHandOver(LongPredicate reaches, List<Long> seniority, LongSupplier heir, HandOverPace pace) {
    this.heir = heir;
    this.reaches = reaches;
    this.seniority = seniority;
    this.pace = pace;
  }

  /** Call it every few milliseconds. False: no group is left that another store could take. */
  public boolean advance(Collection<Led> led, long nowNanos) {
    Map<Long, Attempt> next = new HashMap<>();
    for (Led each : led) {
      Attempt attempt = underWay.get(each.group.id());
      if (attempt != null && mayStillSucceed(each.group, attempt, nowNanos))
        next.put(each.group.id(), begin(each, attempt));
    }
    boolean waitsForTurn = false;
    for (Led each : led) {
      if (next.size() >= UNDER_WAY_MAX || next.containsKey(each.group.id())) continue;
      if (nowNanos - pace.dueNanos(each.group.id()) < 0) {
        waitsForTurn = waitsForTurn || successor(each.group) != 0;
        continue;
      }
      long peer = successor(each.group);
      if (peer == 0) continue;
      tried.add(new Tried(each.group.id(), peer));
      given.merge(each.group.addresses().storeOf(peer), 1, Integer::sum);
      next.put(each.group.id(), begin(each, new Attempt(each.group.term(), peer, nowNanos, false)));
    }
    underWay = next;
    if (beganNanos.isEmpty()) beganNanos = OptionalLong.of(nowNanos);
    return !next.isEmpty() || waitsForTurn
        || nowNanos - beganNanos.getAsLong() < ATTEMPT_NANOS
            && led.stream().anyMatch(each -> awaitsFirstAnswer(each.group));
  }

  /** A leader that was just elected does not know yet which peers keep up. */
  private boolean awaitsFirstAnswer(RaftGroup group) {
    List<RaftStatus.PeerStatus> others = group.status().peers();
    return others.stream().allMatch(peer -> peer.matched() == 0)
        && others.stream().anyMatch(peer -> reaches.test(group.addresses().storeOf(peer.peer())));
  }

  private boolean mayStillSucceed(RaftGroup group, Attempt attempt, long nowNanos) {
    return group.term() == attempt.term && nowNanos - attempt.sinceNanos < ATTEMPT_NANOS
        && reaches.test(group.addresses().storeOf(attempt.peer));
  }

  /** A region refuses while it splits or has just been elected. */
  private static Attempt begin(Led led, Attempt attempt) {
    return attempt.begun
        ? attempt
        : new Attempt(attempt.term, attempt.peer, attempt.sinceNanos, led.handOver.to(attempt.peer));
  }

  /** A voter that keeps up, on the heir or else on the most senior of the stores that were given the fewest groups; 0: there is none. */
  private long successor(RaftGroup group) {
    RaftStatus status = group.status();
    return status.peers().stream()
        .filter(peer -> peer.active() && peer.state() != ProgressState.SNAPSHOTTING
            && status.commitIndex() - peer.matched() <= RaftRegion.LAG_MAX)
        .map(RaftStatus.PeerStatus::peer)
        .filter(peer -> status.membership().voters().contains(peer)
            && !tried.contains(new Tried(group.id(), peer)) && reaches.test(group.addresses().storeOf(peer)))
        .min(Comparator.comparing(group.addresses()::storeOf,
            Comparator.comparing((Long store) -> store != heir.getAsLong())
                .thenComparingInt(store -> given.getOrDefault(store, 0)).thenComparingInt(this::rank)))
        .orElse(0L);
  }

  private int rank(long store) {
    int index = seniority.indexOf(store);
    return index < 0 ? seniority.size() : index;
  }
}
