package io.vertikv.search.hnsw;

import static io.vertikv.search.hnsw.MeasuredNodes.distance;
import static io.vertikv.search.hnsw.MeasuredNodes.entry;
import static io.vertikv.search.hnsw.MeasuredNodes.node;

import java.io.IOException;
import java.util.Arrays;
import java.util.function.LongConsumer;
import org.apache.lucene.util.Bits;

/**
 * One search of one graph. It begins as the usual beam search. No fixed beam suits all vectors: where many are about
 * equally far, the distances do not show the way. So the search goes on while the next node is nearly as near as the tenth
 * result. Where that would take a good part of all nodes, it compares all of them.
 */
public final class NearestNodes {
  /** From this effort on, a search has the whole {@link #SLACK}. */
  public static final int USUAL_EFFORT = 64;
  /** Bounds the heap for nodes that are too alike to be told apart by the graph. */
  public static final int SURPLUS_MAX = 1 << 16;
  /** With this effort, a search has no slack. */
  private static final int LOWEST_EFFORT = 10;
  /** By this share a squared distance may exceed that of the last {@link #ANCHORS} result. */
  private static final float SLACK = 0.3f;
  private static final int ANCHORS = 10;
  /** Bounds what the slack costs. */
  private static final int VISITS_PER_EFFORT = 256;
  /** A visit by a link costs so many times as much as one in a scan. */
  private static final int SCAN_SHARE = 3;
  /** The list of results keeps those that nearer ones have replaced: usually fewer than so many for each. */
  private static final int REPLACED_RESULTS = 16;
  private static final int EFFORT_PER_UPPER_NODE = 16;

  /**
   * @param count         how many of the nearest nodes are wanted
   * @param width         of the beam, at least the count
   * @param effort        of the whole query, which may search several graphs
   * @param accepted      null: all nodes
   * @param acceptedCount an estimate
   * @param keep          is told the bytes of heap before the search grows
   */
  public record Request(int count, int width, int effort, Bits accepted, int acceptedCount, LongConsumer keep) {}

  private final GraphLinks graph;
  private final int size;
  private final Distances.FromQuery distances;
  private final Request request;
  private final int count;
  private final float slack;
  private final MeasuredNodes results;
  private final NearestEntries best;
  private final NearestEntries anchors = new NearestEntries(ANCHORS);
  /** A node with a smaller distance may be among the truly nearest. */
  private float bound = Float.POSITIVE_INFINITY;
  /** A node with a smaller distance is within the slack. */
  private float reach = Float.POSITIVE_INFINITY;
  private long reachAnchor;
  /** The nodes whose links were followed, with their members. */
  private int covered;
  private boolean hasOverflowed;

  private NearestNodes(GraphLinks graph, int size, Distances.FromQuery distances, Request request) {
    this.graph = graph;
    this.size = size;
    this.distances = distances;
    this.request = request;
    count = Math.clamp(request.count, 1, size);
    slack = SLACK * Math.clamp((request.effort - LOWEST_EFFORT) / (float) (USUAL_EFFORT - LOWEST_EFFORT), 0, 1);
    results = new MeasuredNodes(request.keep);
    best = new NearestEntries(count);
  }

  /**
   * Returns {@linkplain MeasuredNodes entries}, the nearest first: the wanted ones, and all within the margin of the last.
   *
   * @param size the number of nodes
   * @return null: too many nodes are within the margin, so the caller should compare the true vectors
   */
  public static long[] find(GraphLinks graph, int size, Distances.FromQuery distances, Request request)
      throws IOException {
    if (size == 0) return new long[0];
    NearestNodes search = new NearestNodes(graph, size, distances, request);
    if (graph.entry() != GraphLinks.NO_NODE && search.walk()) return search.found();
    NearestNodes scan = new NearestNodes(graph, size, distances, request);
    for (int node = 0; node < size && !scan.hasOverflowed; node++)
      if (scan.accepts(node)) scan.offer(entry(node, distances.to(node)));
    return scan.found();
  }

  /** False: a scan is better. */
  private boolean walk() throws IOException {
    Frontier frontier = new Frontier(graph, distances, request.keep);
    frontier.allow(size);
    frontier.restart(frontier.descend(0, 1 + request.effort / EFFORT_PER_UPPER_NODE));
    long visitsMax = Math.min(Math.min(size, request.acceptedCount) / SCAN_SHARE,
        2L * SURPLUS_MAX + 2L * VISITS_PER_EFFORT * request.effort);
    MeasuredNodes measured = frontier.measured();
    NearestEntries beam = new NearestEntries(Math.min(request.width, size));
    MeasuredNodes expanded = new MeasuredNodes(request.keep);
    for (int seen = 0; frontier.hasNext(); expanded.add(frontier.expand())) {
      for (; seen < measured.size(); seen++)
        if (measured.get(seen) < beam.bound() && acceptsAny(node(measured.get(seen)))) beam.offer(measured.get(seen));
      if (frontier.next() > beam.bound()) break;
      if (seen > visitsMax) return false;
    }
    // In this order, the bound excludes most groups.
    for (long entry : expanded.nearestFirst()) offerGroup(entry);
    while (!hasOverflowed && frontier.hasNext() && isWorthVisiting(distance(frontier.next()), measured.size())) {
      if (measured.size() > visitsMax) return false;
      offerGroup(frontier.expand());
    }
    return frontier.hasNext() || covered == size;
  }

  private boolean isWorthVisiting(float distance, int visits) throws IOException {
    if (distance < bound) return true;
    if (slack == 0 || visits > (long) VISITS_PER_EFFORT * request.effort) return false;
    if (anchors.isFull() && anchors.bound() != reachAnchor) {
      reachAnchor = anchors.bound();
      reach = distance(reachAnchor) + slack * distances.excess(node(reachAnchor), distance(reachAnchor));
    }
    return distance < reach;
  }

  private boolean accepts(int node) { return request.accepted == null || request.accepted.get(node); }

  private boolean acceptsAny(int node) throws IOException {
    if (accepts(node)) return true;
    for (int i = graph.groupSize(node) - 1; i >= 0; i--) if (accepts(graph.member(node, i))) return true;
    return false;
  }

  private void offerGroup(long entry) throws IOException {
    int node = node(entry);
    if (accepts(node)) offer(entry);
    int members = graph.groupSize(node);
    covered += 1 + members;
    if (members == 0) return;
    float radius = graph.radius(node);
    float least = radius == 0 ? distance(entry) : distances.least(distance(entry), radius);
    int wanted = radius == 0 && !distances.isRounded() ? Math.max(count, ANCHORS) : members;
    for (int i = 0; i < members && wanted > 0 && !hasOverflowed && (least < bound || !anchors.isFull()); i++) {
      int member = graph.member(node, i);
      if (!accepts(member)) continue;
      offer(entry(member, radius == 0 ? least : distances.to(member)));
      wanted--;
    }
  }

  private void offer(long entry) {
    anchors.offer(entry);
    if (distance(entry) >= bound && best.isFull()) return;
    hasOverflowed = results.size() > SURPLUS_MAX + (long) REPLACED_RESULTS * count;
    if (hasOverflowed) return;
    results.add(entry);
    if (best.offer(entry) && best.isFull()) bound = distance(best.bound()) + distances.margin(distance(best.bound()));
  }

  private long[] found() {
    if (hasOverflowed) return null;
    long[] sorted = results.nearestFirst();
    int length = Math.min(count, sorted.length);
    while (length < sorted.length && distance(sorted[length]) < bound) length++;
    return Arrays.copyOf(sorted, length);
  }
}
