package io.vertikv.proof.chaos.search;

import io.vertikv.proof.search.SearchWire;
import io.vertikv.proof.wire.WireReply;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The three collections that are written and searched, with their commands. */
enum SearchedData {
  HASHES(600), JSON(300),
  /** Large enough for a store to index it. */
  VECTOR_SET(3_000);

  static final String PREFIX = "searched-";

  private final int documents;

  SearchedData(int documents) {
    this.documents = documents;
  }

  int documents() {
    return documents;
  }

  /** The name of the index, or the key of the vector set. */
  String title() {
    return PREFIX + name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** A key, or an element of the vector set. */
  private String nameOf(int document) {
    return title() + ":" + document;
  }

  /** Empty for the vector set. */
  Optional<List<String>> create() {
    String on = "FT.CREATE " + title() + " ON %s PREFIX 1 " + title() + ": SCHEMA ";
    String vector = " 6 TYPE FLOAT32 DIM " + DocumentVersion.DIMENSIONS + " DISTANCE_METRIC COSINE";
    return switch (this) {
      case HASHES -> Optional.of(SearchWire.command(
          on.formatted("HASH") + "id NUMERIC SORTABLE version NUMERIC tag TAG body TEXT vector VECTOR FLAT" + vector));
      case JSON ->
        Optional.of(SearchWire.command(on.formatted("JSON") + "$.id AS id NUMERIC $.version AS version NUMERIC "
            + "$.tag AS tag TAG $.body AS body TEXT $.vector AS vector VECTOR HNSW" + vector));
      case VECTOR_SET -> Optional.empty();
    };
  }

  List<String> write(DocumentVersion state) {
    String name = nameOf(state.document());
    if (!state.exists()) return this == VECTOR_SET ? List.of("VREM", title(), name) : List.of("DEL", name);
    String body = "The " + state.word() + " is here.";
    return switch (this) {
      case HASHES -> SearchWire.command(
          "HSET %s id %d version %d tag %s".formatted(name, state.document(), state.version(), state.tag()), "body",
          body,
          "vector", state.blob());
      case JSON ->
        List.of("JSON.SET", name, "$", "{\"id\":%d,\"version\":%d,\"tag\":\"%s\",\"body\":\"%s\",\"vector\":%s}"
            .formatted(state.document(), state.version(), state.tag(), body, state.jsonVector()));
      case VECTOR_SET -> List.of("VADD", title(), "FP32", state.blob(), name, "NOQUANT", "SETATTR",
          "{\"version\":" + state.version() + "}");
    };
  }

  /** Reads a document's version from its row. The reply is nil, or a text for {@link #versionIn}. */
  List<String> readVersion(int document) {
    return switch (this) {
      case HASHES -> List.of("HGET", nameOf(document), "version");
      case JSON -> List.of("JSON.GET", nameOf(document), "$.version");
      case VECTOR_SET -> List.of("VGETATTR", title(), nameOf(document));
    };
  }

  /** The only number in a text or a piece of JSON. */
  static int versionIn(WireReply reply) {
    return Integer.parseInt(WireReply.text(reply).replaceAll("\\D", ""));
  }
}
