package io.vertikv.resp.datatype.all;

import io.vertikv.resp.command.CommandSpec;
import io.vertikv.resp.datatype.DataType;
import io.vertikv.resp.datatype.core.HashType;
import io.vertikv.resp.datatype.core.ListType;
import io.vertikv.resp.datatype.core.SetType;
import io.vertikv.resp.datatype.core.SortedSetType;
import io.vertikv.resp.datatype.core.StreamType;
import io.vertikv.resp.datatype.core.StringType;
import io.vertikv.resp.filter.BloomType;
import io.vertikv.resp.filter.CuckooType;
import io.vertikv.resp.json.JsonType;
import io.vertikv.resp.rdb.BadPayload;
import io.vertikv.resp.rdb.ModuleForm;
import io.vertikv.resp.rdb.RdbValue;
import io.vertikv.resp.type.Header;
import io.vertikv.resp.type.ValueType;
import io.vertikv.store.version.Feature;
import java.util.List;

/** The list of data types, and the ways to find one. */
public final class DataTypes {
  public static final List<DataType> ALL = List.of(
      new StringType(),
      new HashType(),
      new ListType(),
      new SetType(),
      new SortedSetType(),
      new StreamType(),
      new BloomType(),
      new CuckooType(),
      new JsonType());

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

  /** By the answer of TYPE, in any case; null: there is none. */
  public static DataType named(String name) {
    for (DataType type : ALL) if (type.name().equalsIgnoreCase(name)) return type;
    return null;
  }

  /** A {@link ModuleForm.Lookup}. */
  public static ModuleForm module(String name) {
    return named(name) instanceof ModuleForm form && form.name().equals(name) ? form : null;
  }

  /** The commands of all types. Each needs the feature of its type. */
  public static List<CommandSpec> commands() {
    return ALL.stream().flatMap(type -> type.commands().stream().map(command -> gated(command, type.feature())))
        .toList();
  }

  private static CommandSpec gated(CommandSpec command, Feature feature) {
    return feature == null ? command : command.needing(feature, _ -> true);
  }
}
