package io.vertikv.redis.datatype.all;

import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.datatype.DataType;
import io.vertikv.redis.datatype.core.HashType;
import io.vertikv.redis.datatype.core.ListType;
import io.vertikv.redis.datatype.core.SetType;
import io.vertikv.redis.datatype.core.SortedSetType;
import io.vertikv.redis.datatype.core.StreamType;
import io.vertikv.redis.datatype.core.StringType;
import io.vertikv.redis.datatype.graph.GraphedType;
import io.vertikv.redis.datatype.graph.VectorGraphs;
import io.vertikv.redis.filter.BloomType;
import io.vertikv.redis.filter.CuckooType;
import io.vertikv.redis.json.JsonType;
import io.vertikv.redis.rdb.BadPayload;
import io.vertikv.redis.rdb.ModuleForm;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.series.SeriesType;
import io.vertikv.redis.sketch.countmin.CountMinType;
import io.vertikv.redis.sketch.tdigest.DigestType;
import io.vertikv.redis.sketch.topk.TopKType;
import io.vertikv.redis.suggest.SuggestionType;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.ValueType;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.redis.vector.VectorSetType;
import io.vertikv.store.version.Feature;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The list of data types, and the ways to find one. */
public final class DataTypes {
  public static final GraphedType VECTORS = new VectorSetType();
  public static final List<DataType> ALL = List.of(
      new StringType(),
      new HashType(),
      new ListType(),
      new SetType(),
      new SortedSetType(),
      new StreamType(),
      new BloomType(),
      new CuckooType(),
      new JsonType(),
      new SuggestionType(),
      new SeriesType(),
      new CountMinType(),
      new TopKType(),
      new DigestType(),
      VECTORS);

  private static final DataType[] BY_CODE = byCode();

  private DataTypes() {}

  private static DataType[] byCode() {
    DataType[] types = new DataType[ValueType.CODES];
    for (DataType type : ALL) {
      if (types[type.tag().code()] != null) throw new IllegalStateException(type.tag() + " is listed twice");
      types[type.tag().code()] = type;
    }
    return types;
  }

  public static DataType of(Header header) { return of(header.type()); }

  public static DataType of(ValueType tag) {
    DataType type = BY_CODE[tag.code()];
    if (type == null) throw new IllegalStateException(tag + " is from a newer version");
    return type;
  }

  /** @throws BadPayload it is of a module that this server does not have */
  public static DataType of(RdbValue value) {
    for (DataType type : ALL) if (type.owns(value)) return type;
    throw BadPayload.unsupported("module types");
  }

  /** Whether the value names other keys, as a time series with a compaction rule does. */
  public static boolean isLinked(Header header) {
    return !of(header).unlinked(header).equals(header);
  }

  /** By the answer of TYPE, in any case; null: there is none. */
  public static DataType named(String name) {
    for (DataType type : ALL) if (type.name().equalsIgnoreCase(name)) return type;
    return null;
  }

  /** A {@link ModuleForm.Lookup}. */
  public static ModuleForm module(String name) {
    return named(name) instanceof ModuleForm form && form.name().equals(name) ? form : null;
  }

  /** See {@link DataType#forRedisReplica}. */
  public static List<WriteCommand> forRedisReplica(List<WriteCommand> commit) {
    List<WriteCommand> rewritten = commit;
    for (DataType type : ALL) rewritten = type.forRedisReplica(rewritten);
    return rewritten;
  }

  /** See {@link DataType#needsWholeCommit}. */
  public static boolean needsWholeCommit(WriteCommand command) {
    return ALL.stream().anyMatch(type -> type.needsWholeCommit(command));
  }

  /** The commands of all types. Each needs the feature of its type. */
  public static List<CommandSpec> commands() {
    return ALL.stream().flatMap(type -> type.commands().stream().map(command -> gated(command, type.feature())))
        .toList();
  }

  /** The same table, but searches for vectors use the graphs of a node. */
  public static List<CommandSpec> withGraphs(List<CommandSpec> table, VectorGraphs graphs) {
    Map<String, CommandSpec> own = VECTORS.commands(graphs).stream()
        .collect(Collectors.toMap(CommandSpec::name, command -> gated(command, VECTORS.feature())));
    return table.stream().map(command -> own.getOrDefault(command.name(), command)).toList();
  }

  private static CommandSpec gated(CommandSpec command, Feature feature) {
    return feature == null ? command : command.needing(feature, _ -> true);
  }
}
