package io.vertikv.proof.sim.node;

import io.vertikv.redis.datatype.graph.GraphedValue;
import io.vertikv.search.graph.GraphStorage;
import io.vertikv.search.graph.StoredGraph;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.SortedMap;
import java.util.TreeMap;

/** The graphs of one node, across its restarts. A search compares all vectors, so it finds the nearest for certain. */
final class MemoryGraphs implements GraphStorage {
  /** So few that a backlog takes several changes. */
  private static final int ROOM = 5;

  private record Published(SortedMap<Long, float[]> vectors, StoredGraph.Coverage coverage) {}

  private final SortedMap<byte[], Published> graphs = new TreeMap<>(Arrays::compareUnsigned);

  @Override
  public List<byte[]> headers() { return List.copyOf(graphs.keySet()); }

  @Override
  public StoredGraph open(byte[] header) { return new Graph(header); }

  @Override
  public void discard(byte[] header) { graphs.remove(header); }

  private static double cosine(float[] a, float[] b) {
    return dot(a, b) == 0 ? 0 : dot(a, b) / Math.sqrt(dot(a, a) * dot(b, b));
  }

  private static double dot(float[] a, float[] b) {
    double sum = 0;
    for (int i = 0; i < a.length; i++) sum += (double) a[i] * b[i];
    return sum;
  }

  private final class Graph implements StoredGraph {
    private final byte[] header;

    Graph(byte[] header) { this.header = header; }

    private Published now() { return graphs.getOrDefault(header, new Published(new TreeMap<>(), Coverage.NONE)); }

    @Override
    public Coverage coverage() { return now().coverage(); }

    @Override
    public long size() { return now().vectors().size(); }

    @Override
    public PrimitiveIterator.OfLong ids() { return now().vectors().keySet().stream().mapToLong(id -> id).iterator(); }

    @Override
    public Change change(GraphedValue value, long additions) {
      SortedMap<Long, float[]> next = new TreeMap<>(now().vectors());
      return new Change() {
        @Override
        public long room() { return Math.min(additions, ROOM); }

        @Override
        public void add(long id, float[] direction) {
          if (!next.isEmpty() && id <= next.lastKey())
            throw new IllegalStateException("the id " + id + " does not rise");
          next.put(id, direction);
        }

        @Override
        public void remove(long[] ids) { for (long id : ids) next.remove(id); }

        @Override
        public void publish(Coverage coverage) { graphs.put(header, new Published(next, coverage)); }

        @Override
        public void close() {}
      };
    }

    @Override
    public Compaction compact(GraphedValue value, boolean thorough) { return Compaction.NEEDLESS; }

    @Override
    public Hits nearest(float[] direction, int count) {
      return new Hits(now().vectors().entrySet().stream()
          .sorted(Comparator.comparingDouble(each -> -cosine(direction, each.getValue()))).limit(count)
          .mapToLong(Map.Entry::getKey).toArray(), coverage());
    }

    @Override
    public void stopCompacting() {}

    @Override
    public void close() {}
  }
}
