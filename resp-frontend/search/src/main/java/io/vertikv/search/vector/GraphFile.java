package io.vertikv.search.vector;

import io.vertikv.search.hnsw.GraphLinks;
import java.io.IOException;
import org.apache.lucene.store.IndexOutput;
import org.apache.lucene.store.RandomAccessInput;

/**
 * A graph in a file, between Lucene's header and footer. Numbers are little-endian and have 32 bits, but for the positions.
 *
 * <pre>
 * for each linked node   members | radius, if there are members | group size | levels | for each level: count | links
 * for each node          the position of its group size, in 64 bits; 0 for a member
 * at the end             nodes | entry | links max
 * </pre>
 *
 * Positions count from the start of the file. A segment without a graph has 0 nodes.
 */
final class GraphFile implements GraphLinks.Mergeable {
  private static final int INT = Integer.BYTES;

  private final RandomAccessInput file;
  private final long positions;
  private final int entry;
  private final int linksMax;

  /** @param end where the footer begins */
  GraphFile(RandomAccessInput file, long end) throws IOException {
    this.file = file;
    positions = end - 3 * INT - (long) Long.BYTES * file.readInt(end - 3 * INT);
    entry = file.readInt(end - 2 * INT);
    linksMax = file.readInt(end - INT);
  }

  /** @param size the number of nodes, if the graph has any */
  static void write(GraphLinks.Mergeable graph, int size, IndexOutput out) throws IOException {
    long[] positions = new long[graph.entry() == NO_NODE ? 0 : size];
    int[] links = new int[graph.linksMax()];
    for (int node = 0; node < positions.length; node++) {
      if (graph.levelsOf(node) == 0) continue;
      int members = graph.groupSize(node);
      for (int i = members - 1; i >= 0; i--) out.writeInt(graph.member(node, i));
      if (members > 0) out.writeInt(Float.floatToIntBits(graph.radius(node)));
      positions[node] = out.getFilePointer();
      out.writeInt(members);
      out.writeInt(graph.levelsOf(node));
      for (int level = 0; level < graph.levelsOf(node); level++) {
        int count = graph.links(level, node, links);
        out.writeInt(count);
        for (int i = 0; i < count; i++) out.writeInt(links[i]);
      }
    }
    for (long position : positions) out.writeLong(position);
    out.writeInt(positions.length);
    out.writeInt(graph.entry());
    out.writeInt(graph.linksMax());
  }

  private long positionOf(int node) throws IOException { return file.readLong(positions + (long) Long.BYTES * node); }

  @Override
  public int entry() { return entry; }

  @Override
  public int levels() throws IOException { return levelsOf(entry); }

  @Override
  public int levelsOf(int node) throws IOException {
    long position = positionOf(node);
    return position == 0 ? 0 : file.readInt(position + INT);
  }

  @Override
  public int linksMax() { return linksMax; }

  @Override
  public int links(int level, int node, int[] into) throws IOException {
    long at = positionOf(node) + 2 * INT;
    for (int lower = 0; lower < level; lower++) at += INT * (1L + file.readInt(at));
    int count = file.readInt(at);
    for (int i = 0; i < count; i++) into[i] = file.readInt(at + INT * (1L + i));
    return count;
  }

  @Override
  public int groupSize(int node) throws IOException { return file.readInt(positionOf(node)); }

  /** The members lie in reverse order. */
  @Override
  public int member(int node, int position) throws IOException {
    return file.readInt(positionOf(node) - INT * (2L + position));
  }

  @Override
  public float radius(int node) throws IOException {
    return Float.intBitsToFloat(file.readInt(positionOf(node) - INT));
  }
}
