package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.RespWire;
import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.search.SearchWire;
import io.vertikv.proof.wire.WireReply;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * A vector set, or an index of hashes, in one server. Both have 16 links and a build effort of 200, as Redis' vector sets by default.
 *
 * @param insertFlags further words of VADD
 * @param queryFlags further words of VSIM
 */
record VectorCollection(Contender server, boolean isSet, String name, List<String> insertFlags,
    List<String> queryFlags) {
  VectorCollection named(String other) {
    return new VectorCollection(server, isSet, other, insertFlags, queryFlags);
  }

  VectorCollection withInsertFlag(String flag) {
    return new VectorCollection(server, isSet, name, joined(insertFlags, List.of(flag)), queryFlags);
  }

  VectorCollection withQueryFlag(String flag) {
    return new VectorCollection(server, isSet, name, insertFlags, joined(queryFlags, List.of(flag)));
  }

  private static List<String> joined(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  String insertTitle() {
    return String.join(" ", joined(List.of(isSet ? "VADD" : "HSET"), insertFlags));
  }

  String queryTitle() {
    return String.join(" ", joined(List.of(isSet ? "VSIM" : "FT.SEARCH"), queryFlags));
  }

  void create() throws IOException {
    if (isSet) return;
    server
        .ask(SearchWire
            .command("FT.CREATE " + name + " PREFIX 1 " + name + ": SCHEMA vector VECTOR HNSW 10 TYPE FLOAT32 DIM "
                + FashionImages.DIMENSIONS + " DISTANCE_METRIC COSINE M 16 EF_CONSTRUCTION 200")
            .toArray(String[]::new));
  }

  void drop() throws IOException {
    if (isSet) server.ask("DEL", name);
    else server.ask("FT.DROPINDEX", name, "DD");
  }

  List<String> insert(int number, String vector) {
    return isSet
        ? joined(List.of("VADD", name, "FP32", vector, Integer.toString(number)), insertFlags)
        : List.of("HSET", name + ":" + number, "vector", vector);
  }

  List<String> query(String vector, int effort) {
    int count = FashionImages.NEIGHBOURS;
    return isSet
        ? joined(
            List.of("VSIM", name, "FP32", vector, "COUNT", Integer.toString(count), "EF", Integer.toString(effort)),
            queryFlags)
        : List.of("FT.SEARCH", name, "*=>[KNN " + count + " @vector $centre EF_RUNTIME " + effort + "]", "PARAMS", "2",
            "centre", vector, "NOCONTENT", "DIALECT", "2");
  }

  /** Returns when a query has been answered, for which the index must have all vectors so far. */
  void awaitAll(int count, String vector) throws IOException, InterruptedException {
    try (RespWire wire = server.login().connect(server.port())) {
      SearchWire.askPatiently(wire, query(vector, FashionImages.NEIGHBOURS));
      if (!isSet) SearchWire.awaitDocuments(wire, name, count);
      else if (WireReply.number(SearchWire.ask(wire, List.of("VCARD", name))) != count)
        throw new TrialFailed(server.name() + " does not have " + count + " elements");
    }
  }
}
