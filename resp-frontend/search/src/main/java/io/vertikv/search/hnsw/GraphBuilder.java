package io.vertikv.search.hnsw;

import static io.vertikv.search.hnsw.MeasuredNodes.distance;
import static io.vertikv.search.hnsw.MeasuredNodes.entry;
import static io.vertikv.search.hnsw.MeasuredNodes.node;

import java.io.IOException;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.apache.lucene.util.FixedBitSet;
import org.apache.lucene.util.IntsRefBuilder;

/**
 * Builds a graph, one node after the other. A node joins a group if it equals the group's linked node, or is far nearer
 * to that node than to the surrounding ones. A search finds members only through their linked node, so a group must stay
 * apart from all other linked nodes: once one comes close, the members are linked too.
 */
public final class GraphBuilder {
  private static final int LINKS_MIN = 2;
  private static final int LINKS_MAX = 512;
  private static final int EFFORT_MAX = 3200;
  /** The surroundings of a new node are as far as its neighbour of this rank. */
  private static final int SURROUNDING_RANK = 16;
  /** The squared distance of a near copy is smaller than that of its surroundings by this factor. */
  private static final int NEAR_COPY_GAP = 64;
  /** A search compares all near copies in a group. */
  private static final int NEAR_COPIES_MAX = 8192;
  /** No other linked node lies within so many radii of a group. */
  private static final int CLEAR_RADII = 3;
  private static final int UPPER_WIDTH = 2;
  static final int[] NO_HINTS = {};

  private final HeapGraph graph;
  private final Distances.BetweenNodes distances;
  private final Frontier frontier;
  private final LinkChoice choice;
  private final int links;
  private final int effort;
  /** The members of dissolved groups, until they are linked. */
  private final IntsRefBuilder released = new IntsRefBuilder();
  private int size;

  /** Values outside of the bounds are taken as the nearest bound. @param links M @param effort EF_CONSTRUCTION */
  public GraphBuilder(Distances.BetweenNodes distances, int links, int effort) {
    this.distances = distances;
    this.links = Math.clamp(links, LINKS_MIN, LINKS_MAX);
    this.effort = Math.clamp(effort, this.links, EFFORT_MAX);
    graph = new HeapGraph(this.links);
    // The owner counts the heap of a build by its nodes.
    frontier = new Frontier(graph, distances, _ -> {});
    choice = new LinkChoice(graph, distances);
  }

  public long heapBytes() { return graph.heapBytes(); }

  HeapGraph graph() { return graph; }

  Distances.BetweenNodes distances() { return distances; }

  /** Makes room for the nodes with numbers below this count. */
  void allow(int count) {
    size = Math.max(size, count);
    graph.allow(size);
    frontier.allow(size);
  }

  public void add(int node) throws IOException {
    add(node, NO_HINTS);
  }

  /** @param hints linked nodes that are known to be near. A search that starts there needs a narrower beam. */
  void add(int node, int[] hints) throws IOException {
    allow(node + 1);
    insert(node, hints, true);
    while (released.length() > 0) {
      int member = released.intAt(released.length() - 1);
      released.setLength(released.length() - 1);
      insert(member, NO_HINTS, false);
    }
  }

  private void insert(int node, int[] hints, boolean mayBeNearCopy) throws IOException {
    int levels = 1 + (int) (-Math.log(1 - new SplittableRandom(node).nextDouble()) / Math.log(links));
    long[][] nearest = search(node, Math.min(levels, graph.levels()), hints);
    if (nearest.length > 0) {
      if (joinsGroup(node, nearest[0], mayBeNearCopy)) return;
      dissolveGroupsAround(node, nearest[0]);
    }
    graph.addNode(node, levels);
    for (int level = 0; level < nearest.length; level++) choice.connect(level, node, nearest[level]);
  }

  /** Returns the nearest linked nodes on each of the lowest levels. */
  private long[][] search(int node, int levels, int[] hints) throws IOException {
    long[][] nearest = new long[levels][];
    if (levels == 0) return nearest;
    distances.aimAt(node);
    long[] starts = frontier.descend(levels - 1, UPPER_WIDTH);
    for (int level = levels - 1; level > 0; level--) starts = nearest[level] = frontier.search(level, starts, effort);
    long[] all = Arrays.copyOf(starts, starts.length + hints.length);
    for (int i = 0; i < hints.length; i++) all[starts.length + i] = entry(hints[i], distances.to(hints[i]));
    nearest[0] = frontier.search(0, all, hints.length == 0 ? effort : Math.clamp(3L * links, effort / 4, effort));
    return nearest;
  }

  private boolean joinsGroup(int node, long[] nearest, boolean mayBeNearCopy) throws IOException {
    int linked = node(nearest[0]);
    // In a graph of few nodes, that neighbour could be an outlier.
    boolean isNearCopy = mayBeNearCopy && nearest.length >= 2 * SURROUNDING_RANK
        && distance(nearest[0]) < distance(nearest[SURROUNDING_RANK - 1]) / NEAR_COPY_GAP
        && graph.groupSize(linked) < NEAR_COPIES_MAX;
    if (distance(nearest[0]) > 0 && !isNearCopy) return false;
    graph.addMember(linked, node, distances.separation(linked));
    return true;
  }

  /** Exact copies stay in their groups. */
  private void dissolveGroupsAround(int node, long[] nearest) throws IOException {
    for (long entry : nearest) {
      int linked = node(entry);
      if (graph.radius(linked) == 0) continue;
      distances.aimAt(linked);
      if (distances.separation(node) >= CLEAR_RADII * graph.radius(linked)) continue;
      for (int member : graph.removeMembers(linked)) {
        if (distances.separation(member) == 0) graph.addMember(linked, member, 0);
        else released.append(member);
      }
    }
  }

  /** Gives a link to each node that no path from the entry reaches, since its neighbours have dropped it. */
  public GraphLinks.Mergeable finish() throws IOException {
    if (graph.entry() == GraphLinks.NO_NODE) return graph;
    FixedBitSet reached = new FixedBitSet(size);
    markReachable(graph.entry(), reached);
    int[] own = new int[graph.linksMax()];
    for (int node = 0; node < size; node++) {
      if (graph.levelsOf(node) == 0 || reached.get(node)) continue;
      boolean isLinked = linkFromAny(Arrays.copyOf(own, graph.links(0, node, own)), node, reached)
          || linkFromAny(Arrays.stream(search(node, 1, NO_HINTS)[0]).mapToInt(MeasuredNodes::node).toArray(), node,
              reached);
      if (isLinked) markReachable(node, reached);
    }
    return graph;
  }

  private boolean linkFromAny(int[] others, int node, FixedBitSet reached) {
    for (int other : others) if (reached.get(other) && graph.link(0, other, node)) return true;
    return false;
  }

  private void markReachable(int start, FixedBitSet reached) {
    int[] own = new int[graph.linksMax()];
    IntsRefBuilder stack = new IntsRefBuilder();
    reached.set(start);
    stack.append(start);
    while (stack.length() > 0) {
      int count = graph.links(0, stack.intAt(stack.length() - 1), own);
      stack.setLength(stack.length() - 1);
      for (int i = 0; i < count; i++) if (!reached.getAndSet(own[i])) stack.append(own[i]);
    }
  }
}
