package io.vertikv.txn.route.cache;

import io.vertikv.txn.region.RegionRoute;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * An immutable B+ tree of routes; each node is the tree of the routes below it. A change copies the paths to the leaves that it
 * touches, and shares all other nodes with the tree before. Lookups allocate nothing.
 *
 * <p>A node that overflows is divided, and an empty one is dropped. Small nodes are not joined, so the height is logarithmic in the
 * number of routes that were ever inserted (Sen and Tarjan, "Deletion without rebalancing in multiway search trees").
 */
final class RouteTree {
  /** {@link #slotOf} and {@link #adjoining} are written for this number. */
  static final int ENTRIES_MAX = 32;
  private static final VarHandle U64 = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  /** What a tree is sorted by. No two of its routes are equal in that. */
  enum Order implements Comparator<RegionRoute> {
    START, REGION;

    @Override
    public int compare(RegionRoute a, RegionRoute b) {
      return this == START
          ? Arrays.compareUnsigned(a.range().start(), b.range().start())
          : Long.compare(a.region(), b.region());
    }

    private long head(RegionRoute route) { return this == START ? headOf(route.range().start()) : route.region(); }
  }

  private final Order order;
  /** 0 for a leaf. */
  private final int height;
  /** The routes of a leaf, or the first route of each child. */
  private final RegionRoute[] routes;
  /**
   * For each of {@link #routes}, the region's id or the {@link #headOf} its start, which decides most comparisons. The array is filled
   * up to {@link #ENTRIES_MAX} with the greatest value, so that every search takes the same steps.
   */
  private final long[] heads;
  private final int entries;
  /** In a leaf of a tree by start, bit n says that route n ends where route n + 1 starts. A lookup then need not read the route. */
  private final int adjoining;
  /** In a leaf of a tree by start, the {@link #headOf} the last route's end. */
  private final long lastEnd;
  /** Null in a leaf. */
  private final RouteTree[] children;
  /** The number of routes before each child. Null in a leaf. */
  private final int[] offsets;
  private final int count;
  /** The result of {@link #lastBeforeGap}, once it is known. Threads that race write the same immutable value. */
  private RegionRoute lastBeforeGap;

  static RouteTree empty(Order order) { return new RouteTree(order, List.of()); }

  private RouteTree(Order order, List<RegionRoute> sorted) {
    this.order = order;
    height = 0;
    routes = sorted.toArray(RegionRoute[]::new);
    entries = routes.length;
    heads = unusedHeads();
    int bits = 0;
    for (int i = 0; i < entries; i++) {
      heads[i] = order.head(routes[i]);
      if (order == Order.START && i > 0 && Arrays.equals(routes[i - 1].range().end(), routes[i].range().start()))
        bits |= 1 << (i - 1);
    }
    adjoining = bits;
    lastEnd = entries == 0 || routes[entries - 1].range().unbounded()
        ? Long.MAX_VALUE
        : headOf(routes[entries - 1].range().end());
    children = null;
    offsets = null;
    count = routes.length;
  }

  private RouteTree(List<RouteTree> nodes) {
    children = nodes.toArray(RouteTree[]::new);
    order = children[0].order;
    height = children[0].height + 1;
    routes = new RegionRoute[children.length];
    entries = children.length;
    heads = unusedHeads();
    adjoining = 0;
    lastEnd = 0;
    offsets = new int[children.length];
    int sum = 0;
    for (int i = 0; i < children.length; i++) {
      routes[i] = children[i].routes[0];
      heads[i] = children[i].heads[0];
      offsets[i] = sum;
      sum += children[i].count;
    }
    count = sum;
  }

  /** A copy of a node with one child replaced. The other children are not read, since each would be a cache miss. */
  private RouteTree(RouteTree old, int slot, RouteTree child) {
    order = old.order;
    height = old.height;
    routes = old.routes.clone();
    routes[slot] = child.routes[0];
    heads = old.heads.clone();
    heads[slot] = child.heads[0];
    entries = old.entries;
    adjoining = 0;
    lastEnd = 0;
    children = old.children.clone();
    children[slot] = child;
    int growth = child.count - old.children[slot].count;
    offsets = old.offsets.clone();
    for (int i = slot + 1; i < offsets.length; i++) offsets[i] += growth;
    count = old.count + growth;
  }

  private static long[] unusedHeads() {
    long[] heads = new long[ENTRIES_MAX];
    Arrays.fill(heads, Long.MAX_VALUE);
    return heads;
  }

  /** The first 63 bits of a key, as a number that is ordered like them and is not negative. */
  private static long headOf(byte[] key) {
    if (key.length >= Long.BYTES) return (long) U64.get(key, 0) >>> 1;
    long head = 0;
    for (int i = 0; i < Long.BYTES; i++) head = head << Byte.SIZE | (i < key.length ? key[i] & 0xFF : 0);
    return head >>> 1;
  }

  // ---- lookups

  int count() { return count; }

  List<RouteTree> children() { return height == 0 ? List.of() : Arrays.asList(children); }

  RegionRoute at(int index) {
    if (height == 0) return routes[index];
    int found = Arrays.binarySearch(offsets, index);
    int slot = found >= 0 ? found : -found - 2;
    return children[slot].at(index - offsets[slot]);
  }

  /** The route that has the key, in a tree by start; null: there is none. */
  RegionRoute find(byte[] key) {
    long head = headOf(key);
    RouteTree leaf = leafOf(head, key);
    int slot = leaf.slotOf(head, key);
    if (slot < 0) return null;
    boolean certain = (leaf.adjoining >>> slot & 1) != 0 || slot == leaf.entries - 1 && head < leaf.lastEnd;
    return certain || leaf.routes[slot].range().contains(key) ? leaf.routes[slot] : null;
  }

  /** The region's route, in a tree by region; null: there is none. */
  RegionRoute region(long id) {
    RouteTree leaf = leafOf(id, null);
    int slot = leaf.slotOf(id, null);
    return slot >= 0 && leaf.heads[slot] == id ? leaf.routes[slot] : null;
  }

  private RouteTree leafOf(long head, byte[] key) {
    RouteTree node = this;
    while (node.height > 0) node = node.children[Math.max(0, node.slotOf(head, key))];
    return node;
  }

  /** The index of the last route that starts at the key or before, in a tree by start; -1: none does. */
  int lastUpTo(byte[] key) {
    int slot = slotOf(headOf(key), key);
    return slot < 0 || height == 0 ? slot : offsets[slot] + children[slot].lastUpTo(key);
  }

  /** The last entry that is not after the head and key; -1: there is none. A tree by region needs no key. */
  private int slotOf(long head, byte[] key) {
    // Three steps find one of 32 entries. The loads within a step do not wait for each other.
    int at = 8 * (isAtMost(heads[8], head) + isAtMost(heads[16], head) + isAtMost(heads[24], head));
    at += 2 * (isAtMost(heads[at + 2], head) + isAtMost(heads[at + 4], head) + isAtMost(heads[at + 6], head));
    at += isAtMost(heads[at + 1], head);
    if (heads[at] < head) return at;
    return heads[at] > head ? -1 : slotAmongEqualHeads(Math.min(at, entries - 1), key);
  }

  /**
   * Returns 1 if a is at most b, else 0, for numbers that are not negative. The compiler may turn a comparison into a branch, which random
   * keys would mispredict half of the time.
   */
  private static int isAtMost(long a, long b) { return (int) (~(b - a) >>> 63); }

  /** @param last the last entry whose head is not after the key's; -1: the node is empty */
  private int slotAmongEqualHeads(int last, byte[] key) {
    if (order == Order.REGION) return last;
    int low = 0;
    for (int high = last + 1; low < high;) {
      int middle = (low + high) >>> 1;
      if (Arrays.compareUnsigned(routes[middle].range().start(), key) <= 0) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }

  /**
   * The first route at whose end no other route starts, in a tree by start that is not empty. Nodes keep their result, so only new
   * nodes are searched.
   */
  RegionRoute lastBeforeGap() {
    RegionRoute last = lastBeforeGap;
    if (last != null) return last;
    int slot = 0;
    do {
      last = height == 0 ? routes[slot] : children[slot].lastBeforeGap();
    } while (++slot < routes.length && Arrays.equals(last.range().end(), routes[slot].range().start()));
    lastBeforeGap = last;
    return last;
  }

  // ---- changes

  /**
   * @param removed routes of this tree, including each one whose place in the order an added route takes
   * @param added   at least one route
   */
  RouteTree with(List<RegionRoute> removed, List<RegionRoute> added) {
    List<RouteTree> level = edited(removed, added);
    while (level.size() > 1) level = packed(level, RouteTree::new);
    RouteTree root = level.isEmpty() ? empty(order) : level.getFirst();
    while (root.height > 0 && root.children.length == 1) root = root.children[0];
    return root;
  }

  /** The nodes that replace this node, all of its height. */
  private List<RouteTree> edited(List<RegionRoute> removed, List<RegionRoute> added) {
    if (height == 0) {
      List<RegionRoute> kept = new ArrayList<>(Arrays.asList(routes));
      for (RegionRoute route : removed) kept.set(slotFor(route), null);
      kept.removeIf(Objects::isNull);
      kept.addAll(added);
      kept.sort(order);
      return packed(kept, some -> new RouteTree(order, some));
    }
    int slot = slotFor(added.isEmpty() ? removed.getFirst() : added.getFirst());
    if (areAllIn(slot, removed) && areAllIn(slot, added)) return replaced(slot, children[slot].edited(removed, added));
    Map<Integer, List<RegionRoute>> removedFrom = removed.stream().collect(Collectors.groupingBy(this::slotFor));
    Map<Integer, List<RegionRoute>> addedTo = added.stream().collect(Collectors.groupingBy(this::slotFor));
    List<RouteTree> nodes = new ArrayList<>(children.length + 1);
    for (int i = 0; i < children.length; i++) {
      if (!removedFrom.containsKey(i) && !addedTo.containsKey(i)) nodes.add(children[i]);
      else
        nodes.addAll(children[i].edited(removedFrom.getOrDefault(i, List.of()), addedTo.getOrDefault(i, List.of())));
    }
    return packed(nodes, RouteTree::new);
  }

  private boolean areAllIn(int slot, List<RegionRoute> some) {
    for (RegionRoute route : some) if (slotFor(route) != slot) return false;
    return true;
  }

  private List<RouteTree> replaced(int slot, List<RouteTree> replacement) {
    if (replacement.size() == 1) return List.of(new RouteTree(this, slot, replacement.getFirst()));
    List<RouteTree> nodes = new ArrayList<>(children());
    nodes.remove(slot);
    nodes.addAll(slot, replacement);
    return packed(nodes, RouteTree::new);
  }

  private int slotFor(RegionRoute route) { return Math.max(0, slotOf(order.head(route), route.range().start())); }

  /** Divides the entries evenly among as few nodes as possible. */
  private static <T> List<RouteTree> packed(List<T> entries, Function<List<T>, RouteTree> node) {
    List<RouteTree> nodes = new ArrayList<>();
    int from = 0;
    for (int left = Math.ceilDiv(entries.size(), ENTRIES_MAX); left > 0; left--) {
      int to = from + (entries.size() - from) / left;
      nodes.add(node.apply(entries.subList(from, to)));
      from = to;
    }
    return nodes;
  }

  /** Compares the trees level by level, and descends only into the nodes that they do not share. */
  RouteChanges changesSince(RouteTree earlier) {
    List<RouteTree> was = earlier.count == 0 ? List.of() : List.of(earlier);
    List<RouteTree> is = count == 0 ? List.of() : List.of(this);
    for (int level = Math.max(height, earlier.height); level > 0; level--) {
      List<RouteTree> wasBelow = below(was, level);
      List<RouteTree> isBelow = below(is, level);
      was = unshared(wasBelow, isBelow, node -> node.routes[0]);
      is = unshared(isBelow, wasBelow, node -> node.routes[0]);
    }
    List<RegionRoute> old = routesOf(was);
    List<RegionRoute> current = routesOf(is);
    return new RouteChanges(unshared(old, current, route -> route), unshared(current, old, route -> route));
  }

  /** The children of the nodes at a level. The root of the lower tree stays until its level is reached. */
  private static List<RouteTree> below(List<RouteTree> nodes, int level) {
    List<RouteTree> below = new ArrayList<>();
    for (RouteTree node : nodes) below.addAll(node.height == level ? node.children() : List.of(node));
    return below;
  }

  private static List<RegionRoute> routesOf(List<RouteTree> leaves) {
    List<RegionRoute> routes = new ArrayList<>();
    for (RouteTree leaf : leaves) routes.addAll(Arrays.asList(leaf.routes));
    return routes;
  }

  /** The objects of the first list that are not in the second. Both lists are sorted by their objects' first routes. */
  private <T> List<T> unshared(List<T> own, List<T> others, Function<T, RegionRoute> first) {
    List<T> unshared = new ArrayList<>();
    int at = 0;
    for (T each : own) {
      while (at < others.size() && others.get(at) != each
          && order.compare(first.apply(others.get(at)), first.apply(each)) <= 0)
        at++;
      if (at < others.size() && others.get(at) == each) at++;
      else unshared.add(each);
    }
    return unshared;
  }
}
