package io.vertikv.transfer.load;

import io.vertikv.redis.datatype.DataType;
import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.type.Glob;
import io.vertikv.redis.type.ValueType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Which keys of a file or a server are wanted. Each option that is given must hold; where it is given several times, one of them. */
public final class KeySelection {
  private final Set<Integer> databases;
  private final List<Glob> patterns;
  /** The patterns that end with a wildcard star. */
  private final List<Glob> openEnded;
  private final Set<ValueType> types;

  /** @throws IllegalArgumentException a type is unknown */
  public KeySelection(List<Integer> databases, List<String> patterns, List<String> types) {
    this.databases = Set.copyOf(databases);
    this.patterns = patterns.stream().map(KeySelection::glob).toList();
    // A star after a backslash, or in a class that is not closed, is no wildcard.
    openEnded = patterns.stream().filter(pattern -> pattern.endsWith("*") && !pattern.endsWith("\\*"))
        .filter(pattern -> !pattern.contains("[")).map(KeySelection::glob).toList();
    this.types = types.stream().map(KeySelection::type).collect(Collectors.toSet());
  }

  private static Glob glob(String pattern) { return Glob.of(pattern.getBytes(StandardCharsets.UTF_8)); }

  private static ValueType type(String label) {
    DataType type = DataTypes.named(label);
    if (type != null) return type.tag();
    throw new IllegalArgumentException("--type " + label + ": must be one of "
        + DataTypes.ALL.stream().map(DataType::name).collect(Collectors.joining(", ")));
  }

  public boolean takesAll() { return databases.isEmpty() && patterns.isEmpty() && types.isEmpty(); }

  /** @param type null: not known */
  public boolean takes(int db, byte[] key, ValueType type) {
    return takes(db) && (type == null || takesType(type))
        && (patterns.isEmpty() || patterns.stream().anyMatch(pattern -> pattern.matches(key)));
  }

  /** True if all keys of the database are wanted. Its search indexes are then wanted too. */
  public boolean takesWhole(int db) {
    return takes(db) && patterns.isEmpty() && types.isEmpty();
  }

  public boolean takes(int db) { return databases.isEmpty() || databases.contains(db); }

  boolean takesType(ValueType type) { return types.isEmpty() || types.contains(type); }

  boolean takesAllTypes() { return types.isEmpty(); }

  boolean takesAllDatabases() { return databases.isEmpty(); }

  /** True if the patterns certainly match every name that starts so. */
  boolean takesNamesFrom(byte[] start) {
    return patterns.isEmpty() || openEnded.stream().anyMatch(pattern -> pattern.matchesAll() || pattern.matches(start));
  }
}
