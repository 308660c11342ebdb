package io.vertikv.search.hnsw;

import java.io.IOException;

/**
 * A graph, for one thread. A node is either linked, or a member of a linked node's group. The members are copies or near
 * copies of that node. As linked nodes they would fill each other's links, and the beam of each search that passes by.
 */
public interface GraphLinks {
  int NO_NODE = -1;

  /** A graph that a merge can continue. */
  interface Mergeable extends GraphLinks {
    /** 0: the node is a member. */
    int levelsOf(int node) throws IOException;
  }

  /** A node of the highest level, or {@link #NO_NODE} if there is no graph. */
  int entry() throws IOException;

  int levels() throws IOException;

  /** The most links of a node on one level. */
  int linksMax();

  /** Returns the number of links. */
  int links(int level, int node, int[] into) throws IOException;

  /** Without the node itself. */
  int groupSize(int node) throws IOException;

  int member(int node, int position) throws IOException;

  /** The greatest {@linkplain Distances.BetweenNodes#separation separation} of a member from a node that has members. */
  float radius(int node) throws IOException;
}
