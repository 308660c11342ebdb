package io.vertikv.store.group;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * What the groups of one loop know of other stores: whether a link is open, and the support between the stores. The state of a link changes here
 * only when all groups are notified. So a group that reads it just before it becomes idle misses no change. Used only on that loop, except for
 * {@link #supports}.
 */
public final class OtherStores {
  private final LongPredicate links;
  private final StoreSupports supports;
  private final Succession succession;
  private final Map<Long, Boolean> reached = new TreeMap<>();

  /** @param links whether the loop has a direct connection to a store at this moment */
  public OtherStores(LongPredicate links, StoreSupports supports, Succession succession) {
    this.succession = succession;
    this.links = links;
    this.supports = supports;
  }

  StoreSupports supports() { return supports; }

  Succession succession() { return succession; }

  boolean reaches(long store) {
    Boolean known = reached.get(store);
    if (known != null) return known;
    note(store, links.test(store));
    return reached.get(store);
  }

  void note(long store, boolean isReached) { reached.put(store, isReached); }

  /** The stores whose links are not as noted. */
  List<Long> changed() {
    return reached.keySet().stream().filter(store -> reached.get(store) != links.test(store)).toList();
  }
}
