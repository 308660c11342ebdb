package io.vertikv.search.graph;

import io.vertikv.search.index.DamagedIndex;
import java.util.List;

/** Where a store keeps its graphs, each under the header of its key. Any thread; all methods block. */
public interface GraphStorage {
  /** The graphs of the last run. Those that cannot be read are deleted. */
  List<byte[]> headers();

  /** An empty graph if there is none. @throws DamagedIndex it cannot be read */
  StoredGraph open(byte[] header);

  /** Deletes a graph that is not open, if there is one. @throws DamagedIndex it cannot be deleted */
  void discard(byte[] header);
}
