package io.vertikv.search.hnsw;

import static io.vertikv.search.hnsw.MeasuredNodes.distance;
import static io.vertikv.search.hnsw.MeasuredNodes.entry;
import static io.vertikv.search.hnsw.MeasuredNodes.node;

import java.io.IOException;
import java.util.Arrays;

/**
 * Chooses the links of nodes. As in the paper, a candidate is diverse unless an earlier choice is nearer to it than the
 * node is. But one vector in the middle of all others, such as a placeholder, is nearer to every candidate. So a node with
 * few diverse candidates also gets the nearest of the rest.
 */
final class LinkChoice {
  private final HeapGraph graph;
  private final Distances.BetweenNodes distances;
  private final int[] nodes;
  private final float[] values;

  LinkChoice(HeapGraph graph, Distances.BetweenNodes distances) {
    this.graph = graph;
    this.distances = distances;
    nodes = new int[graph.linksMax() + 1];
    values = new float[nodes.length];
  }

  /** A choice leaves a quarter of the room free, so that not every later link needs another choice. */
  private int chosenMax(int level) {
    return graph.linksMax(level) - graph.linksMax(level) / 4;
  }

  /** Links a new node both ways. @param candidates the nearest first */
  void connect(int level, int node, long[] candidates) throws IOException {
    for (int other : choose(candidates, Math.max(2, graph.linksMax() / 4), chosenMax(level))) {
      graph.link(level, node, other);
      if (!graph.link(level, other, node)) chooseAgain(level, other, node);
    }
  }

  /** Of too many diverse links, the furthest stay beside the nearest, since they lead out of a cluster. */
  private void chooseAgain(int level, int node, int added) throws IOException {
    int count = graph.links(level, node, nodes);
    nodes[count++] = added;
    distances.aimAt(node);
    distances.measure(nodes, count, values);
    long[] candidates = new long[count];
    Arrays.setAll(candidates, i -> entry(nodes[i], values[i]));
    Arrays.sort(candidates);
    int[] chosen = choose(candidates, graph.linksMax(level) / 2, count);
    int furthest = chosenMax(level) / 4;
    graph.unlinkAll(level, node);
    for (int i = 0; i < chosen.length; i++)
      if (i < chosenMax(level) - furthest || i >= chosen.length - furthest) graph.link(level, node, chosen[i]);
  }

  /** Returns the diverse nodes, the nearest first, and then those that fill up to the least number. */
  private int[] choose(long[] candidates, int least, int most) throws IOException {
    int[] chosen = new int[most];
    boolean[] isChosen = new boolean[candidates.length];
    int count = 0;
    for (int i = 0; i < candidates.length && count < most; i++) {
      isChosen[i] = isDiverse(candidates[i], chosen, count);
      if (isChosen[i]) chosen[count++] = node(candidates[i]);
    }
    for (int i = 0; i < candidates.length && count < Math.min(least, most); i++)
      if (!isChosen[i]) chosen[count++] = node(candidates[i]);
    return Arrays.copyOf(chosen, count);
  }

  private boolean isDiverse(long candidate, int[] chosen, int count) throws IOException {
    distances.aimAt(node(candidate));
    for (int i = 0; i < count; i++) if (distances.to(chosen[i]) < distance(candidate)) return false;
    return true;
  }
}
