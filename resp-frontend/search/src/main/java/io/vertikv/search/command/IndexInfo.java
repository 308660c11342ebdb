package io.vertikv.search.command;

import static io.vertikv.redis.command.CommandSpec.Group.MODULE;

import io.vertikv.redis.index.IndexField;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.index.VectorOptions;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.index.SearchView;
import io.vertikv.search.read.IndexRead;
import io.vertikv.search.read.ReadCommand;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * FT.INFO. Some clients read its reply by position, so it has Redis' fields in Redis' order; those that mean nothing here are 0.
 *
 * <pre>
 * a store's part: built share f64 | documents, failures, terms, records, disk bytes varint | last error text | its key sized
 * </pre>
 */
final class IndexInfo implements IndexRead {
  static final ReadCommand COMMAND = new ReadCommand(
      ReadCommand.spec("FT.INFO", 2).syntax("index").doc(MODULE, "8.0.0", "O(N) with N nodes",
          "Describes an index, counts its documents, and shows the progress of its build."),
      (index, _, _) -> new IndexInfo(index), true);
  private static final String NONE = "N/A";
  private static final double MIB = 1 << 20;

  private final IndexSpec index;

  private record Part(double built, SearchView.Figures figures) {
    static Part decode(byte[] bytes) {
      ByteReader in = new ByteReader(bytes);
      return new Part(Double.longBitsToDouble(in.u64()),
          new SearchView.Figures(in.varint(), in.varint(), in.text(), in.sized(), in.varint(), in.varint(),
              in.varint()));
    }
  }

  private IndexInfo(IndexSpec index) { this.index = index; }

  /** A status line as in Redis, unless the text cannot be one. */
  static RespReply text(String text) {
    return isPrintable(text) ? RespReply.simple(text) : RespReply.bulk(text);
  }

  private static RespReply prefix(Bytes prefix) {
    String text = new String(prefix.array(), StandardCharsets.ISO_8859_1);
    return isPrintable(text) ? RespReply.simple(text) : RespReply.bulk(prefix.array());
  }

  private static boolean isPrintable(String text) { return text.chars().allMatch(each -> each >= ' ' && each <= '~'); }

  @Override
  public byte[] runAtStore(QueryScope scope) {
    SearchView.Figures figures = scope.view().figures(scope);
    boolean hasError = figures.lastError() != null;
    return new ByteWriter().u64(Double.doubleToLongBits(scope.built())).varint(figures.documents())
        .varint(figures.failures()).text(hasError ? figures.lastError() : "")
        .sized(hasError ? figures.lastErrorKey() : new byte[0]).varint(figures.terms()).varint(figures.records())
        .varint(figures.diskBytes()).finish();
  }

  @Override
  public RespReply merge(List<byte[]> encoded, Asker asker, QueryBudget budget) {
    List<Part> parts = encoded.stream().map(Part::decode).toList();
    ToLongFunction<ToLongFunction<SearchView.Figures>> sum = figure -> parts.stream().map(Part::figures)
        .mapToLong(figure)
        .sum();
    long documents = sum.applyAsLong(SearchView.Figures::documents);
    long failures = sum.applyAsLong(SearchView.Figures::failures);
    long records = sum.applyAsLong(SearchView.Figures::records);
    double diskMib = sum.applyAsLong(SearchView.Figures::diskBytes) / MIB;
    double built = parts.stream().mapToDouble(Part::built).min().orElseThrow();
    Fields info = new Fields().put("index_name", text(index.name()))
        .put("index_options", RespReply.array(index.options().stream()
            .filter(option -> option != IndexSpec.Option.SKIPINITIALSCAN).map(option -> text(option.name())).toList()))
        .put("index_definition", definition())
        .put("attributes",
            RespReply.array(index.fields().stream().map(field -> attribute(field, asker.protocol())).toList()))
        .count("num_docs", documents).count("max_doc_id", documents)
        .count("num_terms", parts.stream().mapToLong(part -> part.figures.terms()).max().orElseThrow())
        .count("num_records", records).decimal("inverted_sz_mb", diskMib).decimal("vector_index_sz_mb", 0)
        .count("total_inverted_index_blocks", 0)
        .zeros("offset_vectors_sz_mb", "doc_table_size_mb", "sortable_values_size_mb", "key_table_size_mb",
            "tag_overhead_sz_mb", "text_overhead_sz_mb")
        .decimal("total_index_memory_sz_mb", diskMib).zeros("geoshapes_sz_mb")
        .decimal("records_per_doc_avg", documents == 0 ? 0 : (double) records / documents)
        .zeros("bytes_per_record_avg", "offsets_per_term_avg", "offset_bits_per_record_avg")
        .count("hash_indexing_failures", failures).zeros("total_indexing_time").count("indexing", built < 1 ? 1 : 0)
        .decimal("percent_indexed", built).count("number_of_uses", 0).count("cleaning", 0)
        .put("gc_stats", new Fields().zeros("bytes_collected", "total_ms_run", "total_cycles", "average_cycle_time_ms",
            "last_run_time_ms", "gc_numeric_trees_missed", "gc_blocks_denied").map())
        .put("cursor_stats", new Fields().count("global_idle", 0).count("global_total", 0).count("index_capacity", 0)
            .count("index_total", 0).map());
    if (!index.stopWords().equals(IndexSpec.DEFAULT_STOP_WORDS))
      info.put("stopwords_list", RespReply.array(index.stopWords().stream().map(RespReply::bulk).toList()));
    return info.put("Index Errors", errors(parts, failures)).map();
  }

  private RespReply definition() {
    IndexSpec.Rules rules = index.rules();
    return new Fields().text("key_type", index.keyType().name())
        .put("prefixes", RespReply.array(index.prefixes().stream().map(IndexInfo::prefix).toList()))
        .text("filter", rules.filter())
        .text("default_language", rules.language().equals("english") ? null : rules.language())
        .text("language_field", rules.languageField()).decimal("default_score", rules.score())
        .text("score_field", rules.scoreField()).text("payload_field", rules.payloadField()).map();
  }

  /** RESP2 lists the flags after the pairs, and RESP3 under a key. */
  private static RespReply attribute(IndexField field, int protocol) {
    Fields about = new Fields().text("identifier", field.identifier()).text("attribute", field.name()).text("type",
        field.type().name());
    switch (field.type()) {
      case TEXT -> about.decimal("WEIGHT", field.weight());
      case TAG -> about.text("SEPARATOR", field.separator() == 0 ? "" : String.valueOf(field.separator()));
      case VECTOR -> describe(field.vector(), about);
      case NUMERIC, GEO -> {}
    }
    List<RespReply> flags = field.flags().stream().map(flag -> text(flag.name())).toList();
    if (protocol == 3) return about.put("flags", RespReply.array(flags)).map();
    return RespReply.array(Stream.concat(about.flat.stream(), flags.stream()).toList());
  }

  private static void describe(VectorOptions vector, Fields about) {
    about.text("algorithm", vector.algorithm().name()).text("data_type", vector.type().name())
        .count("dim", vector.dimensions()).text("distance_metric", vector.metric().name());
    if (vector.algorithm() == VectorOptions.Algorithm.HNSW)
      about.count("M", vector.links()).count("ef_construction", vector.buildEffort());
  }

  private static RespReply errors(List<Part> parts, long failures) {
    Optional<SearchView.Figures> failed = parts.stream().map(Part::figures).filter(each -> !each.lastError().isEmpty())
        .findFirst();
    return new Fields().count("indexing failures", failures)
        .text("last indexing error", failed.map(SearchView.Figures::lastError).orElse(NONE))
        .put("last indexing error key",
            failed.map(each -> RespReply.bulk(each.lastErrorKey())).orElse(RespReply.bulk(NONE)))
        .map();
  }

  /** A map whose keys are status lines. */
  private static final class Fields {
    private final List<RespReply> flat = new ArrayList<>();

    Fields put(String name, RespReply value) {
      Collections.addAll(flat, RespReply.simple(name), value);
      return this;
    }

    /** @param value null: the field is left out */
    Fields text(String name, String value) {
      return value == null ? this : put(name, IndexInfo.text(value));
    }

    Fields count(String name, long value) { return put(name, RespReply.integer(value)); }

    Fields decimal(String name, double value) { return put(name, RespReply.decimal(value)); }

    Fields zeros(String... names) {
      for (String name : names) decimal(name, 0);
      return this;
    }

    RespReply map() { return RespReply.map(flat); }
  }
}
