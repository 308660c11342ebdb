package io.vertikv.redis.vector;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A graph that Redis can search, for the RDB form of a set. It is a navigable small world of one level (Malkov et al., 2014):
 * each node is linked both ways with the nearest of the earlier nodes. The vectors might not fit into memory, so nodes are
 * compared by sketches, whose bits say on which side of a hyperplane a vector lies (Charikar, 2002).
 */
final class SketchGraph {
  /** What an element adds to the graph and to the RDB form. */
  static final int ELEMENT_BYTES_MAX = 400;
  /** Adding an element takes as long as reading so many rows. */
  static final int ELEMENT_ROWS = 16;
  private static final int WORDS = 8;
  private static final int ROTATIONS = 2;
  private static final int EFFORT = 48;
  private static final int NEW_LINKS = 12;
  private static final int LINKS_MAX = 128;
  /** Later nodes keep no sketch, so no still later node is linked to them. They get few links, to save memory. */
  private static final int SKETCHED_MAX = 1 << 17;
  private static final int LATE_LINKS = 3;
  private static final int NODE_BYTES = 24;

  private final List<int[]> links = new ArrayList<>();
  private long[] sketches = new long[WORDS];
  /** By node: the last node whose search has visited it. */
  private int[] visitors = new int[1];
  private long linkCount;

  int size() {
    return links.size();
  }

  int[] linksOf(int node) {
    return links.get(node);
  }

  long heapBytes() {
    return (long) Long.BYTES * sketches.length + Integer.BYTES * (visitors.length + linkCount)
        + (long) NODE_BYTES * size();
  }

  void add(float[] direction) {
    int node = size();
    long[] sketch = sketch(direction);
    links.add(new int[0]);
    if (node < SKETCHED_MAX) keep(node, sketch);
    if (node == 0) return;
    int wanted = node < SKETCHED_MAX ? NEW_LINKS : LATE_LINKS;
    for (int other : nearest(node, sketch))
      if (linksOf(node).length < wanted && linksOf(other).length < LINKS_MAX) link(node, other);
    // Even among equal vectors, every node must be reachable.
    if (linksOf(node).length == 0) link(node, node - 1);
  }

  private void keep(int node, long[] sketch) {
    if (node == visitors.length) {
      visitors = Arrays.copyOf(visitors, 2 * node);
      sketches = Arrays.copyOf(sketches, 2 * node * WORDS);
    }
    System.arraycopy(sketch, 0, sketches, node * WORDS, WORDS);
  }

  private void link(int one, int other) {
    append(one, other);
    append(other, one);
  }

  private void append(int node, int link) {
    int[] longer = Arrays.copyOf(linksOf(node), linksOf(node).length + 1);
    longer[longer.length - 1] = link;
    links.set(node, longer);
    linkCount++;
  }

  /** A best-first search from the first node. An entry of its list is {@code distance << 32 | node << 1 | expanded}. */
  private int[] nearest(int searcher, long[] sketch) {
    long[] best = new long[EFFORT + 1];
    best[0] = visit(0, searcher, sketch);
    int count = 1;
    for (int next = 0; next < count;) {
      if ((best[next] & 1) == 1) {
        next++;
        continue;
      }
      best[next] |= 1;
      for (int other : linksOf((int) best[next] >> 1)) {
        if (other >= SKETCHED_MAX || visitors[other] == searcher) continue;
        long entry = visit(other, searcher, sketch);
        if (count == EFFORT && entry > best[count - 1]) continue;
        int at = -Arrays.binarySearch(best, 0, count, entry) - 1;
        System.arraycopy(best, at, best, at + 1, count - at);
        best[at] = entry;
        count = Math.min(EFFORT, count + 1);
        next = Math.min(next, at);
      }
    }
    return Arrays.stream(best, 0, count).mapToInt(entry -> (int) entry >> 1).toArray();
  }

  private long visit(int node, int searcher, long[] sketch) {
    visitors[node] = searcher;
    long distance = 0;
    for (int i = 0; i < WORDS; i++) distance += Long.bitCount(sketch[i] ^ sketches[node * WORDS + i]);
    return distance << Integer.SIZE | (long) node << 1;
  }

  /** Fixed changes of signs and Hadamard transforms stand for a random rotation. */
  private static long[] sketch(float[] direction) {
    double[] rotated = new double[Math.max(WORDS * Long.SIZE, Hadamard.powerOfTwoFrom(direction.length))];
    for (int i = 0; i < direction.length; i++) rotated[i] = direction[i];
    long signs = 1;
    for (int round = 0; round < ROTATIONS; round++) {
      for (int i = 0; i < rotated.length; i++) {
        signs = signs * 6_364_136_223_846_793_005L + 1;
        rotated[i] *= signs >> 63 | 1;
      }
      Hadamard.transform(rotated);
    }
    long[] bits = new long[WORDS];
    for (int i = 0; i < WORDS * Long.SIZE; i++) bits[i / Long.SIZE] |= (rotated[i] > 0 ? 1L : 0) << i % Long.SIZE;
    return bits;
  }
}
