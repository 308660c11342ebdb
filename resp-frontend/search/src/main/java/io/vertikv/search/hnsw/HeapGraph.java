package io.vertikv.search.hnsw;

import java.util.Arrays;
import org.apache.lucene.util.ArrayUtil;

/** A graph while it is built. */
final class HeapGraph implements GraphLinks.Mergeable {
  /** The arrays' headers, the references to them, and a share of the upper levels. */
  private static final int NODE_BYTES = 72;

  private static final class Group {
    int[] members = new int[1];
    int size;
    float radius;
  }

  private final int upperLinksMax;
  /** By node and level: the number of links, and then the links. Null: the node is not linked. */
  private int[][][] links = new int[0][][];
  private Group[] groups = new Group[0];
  private int entry = NO_NODE;

  HeapGraph(int upperLinksMax) { this.upperLinksMax = upperLinksMax; }

  /** Makes room for the nodes with numbers below this count. */
  void allow(int count) {
    if (count <= links.length) return;
    links = ArrayUtil.grow(links, count);
    groups = Arrays.copyOf(groups, links.length);
  }

  long heapBytes() { return links.length * (NODE_BYTES + (long) Integer.BYTES * linksMax()); }

  @Override
  public int entry() { return entry; }

  @Override
  public int levels() { return entry == NO_NODE ? 0 : levelsOf(entry); }

  @Override
  public int levelsOf(int node) { return links[node] == null ? 0 : links[node].length; }

  @Override
  public int linksMax() { return linksMax(0); }

  int linksMax(int level) { return level == 0 ? 2 * upperLinksMax : upperLinksMax; }

  @Override
  public int links(int level, int node, int[] into) {
    int[] own = links[node][level];
    System.arraycopy(own, 1, into, 0, own[0]);
    return own[0];
  }

  /** The node has no links yet. */
  void addNode(int node, int levels) {
    links[node] = new int[levels][];
    for (int level = 0; level < levels; level++) links[node][level] = new int[1 + linksMax(level)];
    if (levels > levels()) entry = node;
  }

  /** False: the node has no room. */
  boolean link(int level, int node, int to) {
    int[] own = links[node][level];
    if (own[0] == own.length - 1) return false;
    own[++own[0]] = to;
    return true;
  }

  boolean isLinked(int level, int node, int to) {
    int[] own = links[node][level];
    for (int i = 1; i <= own[0]; i++) if (own[i] == to) return true;
    return false;
  }

  void unlinkAll(int level, int node) { links[node][level][0] = 0; }

  @Override
  public int groupSize(int node) { return groups[node] == null ? 0 : groups[node].size; }

  @Override
  public int member(int node, int position) { return groups[node].members[position]; }

  /** 0 without members. */
  @Override
  public float radius(int node) { return groups[node] == null ? 0 : groups[node].radius; }

  void addMember(int node, int member, float separation) {
    if (groups[node] == null) groups[node] = new Group();
    Group group = groups[node];
    group.members = ArrayUtil.grow(group.members, group.size + 1);
    group.members[group.size++] = member;
    group.radius = Math.max(group.radius, separation);
  }

  int[] removeMembers(int node) {
    int[] members = Arrays.copyOf(groups[node].members, groups[node].size);
    groups[node] = null;
    return members;
  }
}
