package io.vertikv.store.group;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Lets so many groups of a loop ask for votes at a time. After a restart thousands have no leader: if all asked at once, the answers would
 * come so late that all would ask again, and again. The others wait without losing patience. Belongs to the loop.
 */
final class ElectionLimiter {
  static final int UNDER_WAY_MAX = 1024;
  /** Who finds no majority for so long keeps nobody from his. */
  static final long NANOS_MAX = 1_000_000_000L;

  /** Fewer leaders than this are no sign that others wait for their turns in {@link PeerReturns}. */
  private static final int FOUND_LEADERS_MIN = PeerReturns.ACTIVE_MAX / 2;

  private record FoundLeaders(long count, long lastNanos) {}

  /** When they began, the first ones first. */
  private final LinkedHashMap<RaftGroup, Long> underWay = new LinkedHashMap<>();
  /** By the leaders' store. */
  private final Map<Long, FoundLeaders> found = new HashMap<>();

  boolean mayBegin(long nowNanos) {
    while (!underWay.isEmpty() && nowNanos - underWay.firstEntry().getValue() > NANOS_MAX) underWay.pollFirstEntry();
    return underWay.size() < UNDER_WAY_MAX;
  }

  /** The first message that a reopened replica got has come from its leader. */
  void leaderFound(long store, long nowNanos) {
    found.merge(store, new FoundLeaders(1, nowNanos), (before, _) -> new FoundLeaders(before.count + 1, nowNanos));
  }

  /**
   * Whether the leaders of one of these stores are still reaching this loop's replicas in turn. A reopened replica that has heard nothing does not campaign meanwhile,
   * because its requests would wake its leader out of turn. Each replica counts once, so the wait ends.
   */
  boolean expectsMoreLeaders(Collection<Long> stores, long nowNanos) {
    for (long store : stores) {
      FoundLeaders ofStore = found.get(store);
      if (ofStore != null && ofStore.count >= FOUND_LEADERS_MIN && nowNanos - ofStore.lastNanos <= NANOS_MAX)
        return true;
    }
    return false;
  }

  void begun(RaftGroup group, long nowNanos) { underWay.put(group, nowNanos); }

  void over(RaftGroup group) { underWay.remove(group); }
}
