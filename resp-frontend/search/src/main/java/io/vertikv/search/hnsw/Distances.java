package io.vertikv.search.hnsw;

import java.io.IOException;

/** The distances from one target to the nodes, for one thread. */
public interface Distances {
  float to(int node) throws IOException;

  /** Is faster than single calls. */
  void measure(int[] nodes, int count, float[] into) throws IOException;

  /** The target is a node. Distances are the squares of a metric, and 0 for equal vectors. */
  interface BetweenNodes extends Distances {
    void aimAt(int node) throws IOException;

    /** The distance in the unit that {@link FromQuery#least} takes. It obeys the triangle inequality. */
    float separation(int node) throws IOException;
  }

  /** The target is a query. Distances may be negative. */
  interface FromQuery extends Distances {
    /** Whether equal vectors of the graph may stand for different ones. */
    boolean isRounded();

    /** By how much a node's distance may exceed this distance, although that node is truly nearer. */
    float margin(float distance);

    /** By how much a node's distance exceeds that of a perfect match. */
    float excess(int node, float distance) throws IOException;

    /** The least distance of any vector within a radius around a node that has this distance. */
    float least(float distance, float radius);
  }
}
