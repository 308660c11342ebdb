package io.vertikv.redis.datatype.graph;

/** The graphs of a node. They may lag, and may have vectors that are gone. Any thread. */
public interface VectorGraphs {
  /** Every search is exact. */
  VectorGraphs NONE = new VectorGraphs() {
    @Override
    public boolean has(GraphedValue value) {
      return false;
    }

    @Override
    public Candidates nearest(GraphedValue value, float[] direction, int count) {
      return null;
    }
  };

  /**
   * @param ids    about the nearest vectors, the nearest first. Fewer than were asked for: the graph has found no more.
   *               Beyond that count, there are all that only rounding may have put behind.
   * @param lastId the graph has all committed vectors of the value up to this id. Later ones must be compared by the caller.
   */
  record Candidates(long[] ids, long lastId) {}

  /**
   * Rounding a vector of length 1 to bytes changes its length, and thereby its products. This is about three standard
   * deviations of the difference between two such products. The largest component is not rounded.
   */
  static double lengthMargin(double largestComponent) {
    return 0.01 * largestComponent * Math.sqrt(Math.max(0, 1 - largestComponent * largestComponent));
  }

  /** Whether {@link #nearest} is worth a worker. Never blocks. A large value without a graph gets one later. */
  boolean has(GraphedValue value);

  /**
   * Blocks.
   *
   * @param value as the caller's transaction sees it
   * @return null: there is no graph for that state of the value, or too many vectors are alike
   */
  Candidates nearest(GraphedValue value, float[] direction, int count);
}
