package io.vertikv.search.hnsw;

import static io.vertikv.search.hnsw.GraphLinks.NO_NODE;

import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.apache.lucene.util.FixedBitSet;
import org.apache.lucene.util.IORunnable;

/** Makes one graph of several. It continues the largest, and inserts the nodes of the others near their former neighbours. */
public final class GraphMerge {
  /** A graph is not continued once more than this share of its nodes is deleted. */
  private static final int DELETED_SHARE = 4;
  /** A link to a deleted node goes to one of so many links of that node, which begin with the nearest. */
  private static final int REPLACEMENTS = 8;

  /** @param nodes by node of the graph: its number after the merge, or {@link GraphLinks#NO_NODE} if it is deleted */
  public record Source(GraphLinks.Mergeable graph, int[] nodes) {
    long live() { return Arrays.stream(nodes).filter(node -> node != NO_NODE).count(); }
  }

  private final GraphBuilder builder;
  private final HeapGraph merged;
  private final FixedBitSet added;
  private final IORunnable checkpoint;

  private GraphMerge(GraphBuilder builder, int size, IORunnable checkpoint) {
    this.builder = builder;
    this.checkpoint = checkpoint;
    merged = builder.graph();
    added = new FixedBitSet(size);
    builder.allow(size);
  }

  /**
   * @param builder    has no nodes yet
   * @param size       the number of nodes, of which the sources may lack some
   * @param checkpoint runs for each node, and may end the merge by throwing
   */
  public static GraphLinks.Mergeable run(GraphBuilder builder, int size, List<Source> sources, IORunnable checkpoint)
      throws IOException {
    GraphMerge merge = new GraphMerge(builder, size, checkpoint);
    Source continued = sources.stream().filter(merge::canContinue).max(Comparator.comparingLong(Source::live))
        .orElse(null);
    if (continued != null) merge.copy(continued);
    for (Source source : sources) merge.insert(source);
    for (int node = 0; node < size; node++) merge.add(node, GraphBuilder.NO_HINTS);
    return builder.finish();
  }

  private boolean canContinue(Source source) {
    return source.graph.linksMax() == merged.linksMax()
        && source.nodes.length - source.live() <= source.nodes.length / DELETED_SHARE;
  }

  private void copy(Source source) throws IOException {
    for (int old = 0; old < source.nodes.length; old++) {
      int node = source.nodes[old];
      int levels = source.graph.levelsOf(old);
      if (node == NO_NODE || levels == 0) continue;
      checkpoint.run();
      merged.addNode(node, levels);
      added.set(node);
      for (int level = 0; level < levels; level++) copyLinks(source, level, old);
      for (int i = 0; i < source.graph.groupSize(old); i++) {
        int member = source.nodes[source.graph.member(old, i)];
        if (member == NO_NODE) continue;
        merged.addMember(node, member, source.graph.radius(old));
        added.set(member);
      }
    }
  }

  private void copyLinks(Source source, int level, int old) throws IOException {
    int node = source.nodes[old];
    int[] links = linksOf(source, level, old);
    for (int link : links) if (source.nodes[link] != NO_NODE) merged.link(level, node, source.nodes[link]);
    for (int link : links) if (source.nodes[link] == NO_NODE) replaceLink(source, level, node, link);
  }

  private void replaceLink(Source source, int level, int node, int deleted) throws IOException {
    int[] candidates = Arrays.stream(linksOf(source, level, deleted)).map(link -> source.nodes[link])
        .filter(other -> other != NO_NODE && other != node && !merged.isLinked(level, node, other))
        .limit(REPLACEMENTS).toArray();
    builder.distances().aimAt(node);
    long nearest = Long.MAX_VALUE;
    for (int other : candidates) nearest = Math.min(nearest, MeasuredNodes.entry(other, builder.distances().to(other)));
    if (candidates.length > 0) merged.link(level, node, MeasuredNodes.node(nearest));
  }

  private static int[] linksOf(Source source, int level, int old) throws IOException {
    int[] links = new int[source.graph.linksMax()];
    return Arrays.copyOf(links, source.graph.links(level, old, links));
  }

  private void insert(Source source) throws IOException {
    for (int old = 0; old < source.nodes.length; old++) {
      if (source.graph.levelsOf(old) == 0) continue;
      int node = source.nodes[old];
      boolean isAdded = node != NO_NODE && added.get(node);
      if (isAdded) continue;
      int[] hints = Arrays.stream(linksOf(source, 0, old)).map(link -> source.nodes[link])
          .filter(other -> other != NO_NODE && merged.levelsOf(other) > 0).toArray();
      add(node, hints);
      for (int i = 0; i < source.graph.groupSize(old); i++) add(source.nodes[source.graph.member(old, i)], hints);
    }
  }

  private void add(int node, int[] hints) throws IOException {
    if (node == NO_NODE || added.getAndSet(node)) return;
    checkpoint.run();
    builder.add(node, hints);
  }
}
