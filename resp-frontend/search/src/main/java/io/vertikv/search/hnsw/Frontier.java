package io.vertikv.search.hnsw;

import java.io.IOException;
import java.util.function.LongConsumer;
import org.apache.lucene.util.FixedBitSet;
import org.apache.lucene.util.LongHeap;

/** A best-first search of one level: the nodes that it has measured, and a queue of those whose links are still to follow. */
final class Frontier {
  private static final int FIRST_ROOM = 256;

  private final GraphLinks graph;
  private final Distances distances;
  private final LongHeap queue = new LongHeap(FIRST_ROOM);
  private final MeasuredNodes measured;
  private final int[] nodes;
  private final float[] values;
  private FixedBitSet isMeasured = new FixedBitSet(0);

  /** @param keep is told the bytes of heap before the search grows */
  Frontier(GraphLinks graph, Distances distances, LongConsumer keep) {
    this.graph = graph;
    this.distances = distances;
    measured = new MeasuredNodes(keep);
    nodes = new int[graph.linksMax()];
    values = new float[graph.linksMax()];
  }

  /** Call it before a search of nodes with numbers below this count. */
  void allow(int count) {
    if (count > isMeasured.length()) isMeasured = FixedBitSet.ensureCapacity(isMeasured, count);
  }

  /** Goes down from the graph's entry, and returns where a search of the level should start. */
  long[] descend(int level, int width) throws IOException {
    long[] starts = {MeasuredNodes.entry(graph.entry(), distances.to(graph.entry()))};
    for (int upper = graph.levels() - 1; upper > level; upper--) starts = search(upper, starts, width);
    return starts;
  }

  /** A whole beam search. Returns the nearest first. */
  long[] search(int level, long[] starts, int width) throws IOException {
    NearestEntries beam = new NearestEntries(width);
    restart(starts);
    for (int i = 0; i < measured.size(); i++) beam.offer(measured.get(i));
    while (hasNext() && queue.top() <= beam.bound()) {
      for (int i = measureLinks(level, queue.pop()); i < measured.size(); i++)
        if (beam.offer(measured.get(i))) queue.push(measured.get(i));
    }
    return beam.drain();
  }

  void restart(long[] starts) {
    for (int i = 0; i < measured.size(); i++) isMeasured.clear(MeasuredNodes.node(measured.get(i)));
    measured.clear();
    queue.clear();
    for (long start : starts) {
      if (isMeasured.getAndSet(MeasuredNodes.node(start))) continue;
      measured.add(start);
      queue.push(start);
    }
  }

  boolean hasNext() { return queue.size() > 0; }

  /** The nearest entry of the queue. */
  long next() { return queue.top(); }

  /** Replaces the {@link #next} entry by all of its new neighbours on the lowest level. */
  long expand() throws IOException {
    long entry = queue.pop();
    for (int i = measureLinks(0, entry); i < measured.size(); i++) queue.push(measured.get(i));
    return entry;
  }

  /** Since the last restart. */
  MeasuredNodes measured() { return measured; }

  /** Returns the position of the first new entry. */
  private int measureLinks(int level, long entry) throws IOException {
    int links = graph.links(level, MeasuredNodes.node(entry), nodes);
    int count = 0;
    for (int i = 0; i < links; i++) if (!isMeasured.getAndSet(nodes[i])) nodes[count++] = nodes[i];
    distances.measure(nodes, count, values);
    int first = measured.size();
    for (int i = 0; i < count; i++) measured.add(MeasuredNodes.entry(nodes[i], values[i]));
    return first;
  }
}
