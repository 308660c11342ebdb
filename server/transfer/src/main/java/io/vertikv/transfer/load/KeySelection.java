package io.vertikv.transfer.load;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.datatype.DataType;
import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.keyspace.DataCommands;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.type.Glob;
import io.vertikv.redis.type.ValueType;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.BulkLoader;
import io.vertikv.transfer.copy.SearchWrites;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Which keys of a file or a server are wanted. Each option that is given must hold; where it is given several times, one of them. */
public final class KeySelection {
  /** Each of their keys stands for itself; so many words belong to it. */
  private static final Map<String, Integer> DIVISIBLE = Map.of("DEL", 1, "UNLINK", 1, "MSET", 2, "MSETNX", 2);
  private static final int PAYLOAD_AT = 3;

  /** A class of its own, so that the import of an RDB file does not build the table of all commands. */
  private static final class Known {
    static final CommandTable COMMANDS = new CommandTable(DataCommands.TABLE);
    /** By the names of their commands. */
    static final Map<String, ValueType> TYPES = DataTypes.ALL.stream()
        .flatMap(type -> type.commands().stream().map(command -> Map.entry(command.name(), type.tag())))
        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private final Set<Integer> databases;
  private final List<Glob> patterns;
  private final Set<ValueType> types;

  /** @throws IllegalArgumentException a type is unknown */
  public KeySelection(List<Integer> databases, List<String> patterns, List<String> types) {
    this.databases = Set.copyOf(databases);
    this.patterns = patterns.stream().map(pattern -> Glob.of(pattern.getBytes(StandardCharsets.UTF_8))).toList();
    this.types = types.stream().map(KeySelection::type).collect(Collectors.toSet());
  }

  private static ValueType type(String label) {
    DataType type = DataTypes.named(label);
    if (type != null) return type.tag();
    throw new IllegalArgumentException("--type " + label + ": must be one of "
        + DataTypes.ALL.stream().map(DataType::name).collect(Collectors.joining(", ")));
  }

  public boolean takesAll() { return databases.isEmpty() && patterns.isEmpty() && types.isEmpty(); }

  /** @param type null: not known */
  public boolean takes(int db, byte[] key, ValueType type) {
    return takes(db) && (type == null || types.isEmpty() || types.contains(type))
        && (patterns.isEmpty() || patterns.stream().anyMatch(pattern -> pattern.matches(key)));
  }

  /** True if all keys of the database are wanted. Its search indexes are then wanted too. */
  public boolean takesWhole(int db) {
    return takes(db) && patterns.isEmpty() && types.isEmpty();
  }

  public boolean takes(int db) { return databases.isEmpty() || databases.contains(db); }

  /**
   * What a command of an append only file does to the wanted keys; null: nothing.
   *
   * @param lost hears of one that mixes them with others
   */
  public WriteCommand of(WriteCommand command, Consumer<String> lost) {
    if (takesAll() || command.name().equals("FLUSHALL")) return command;
    CommandSpec spec = Known.COMMANDS.find(command.name());
    boolean betweenDatabases = command.name().matches("SWAPDB|MOVE")
        || command.name().equals("COPY") && command.words().size() > 4;
    if (command.name().equals("EVAL") || betweenDatabases && !databases.isEmpty()) return mixed(command, lost);
    if (command.name().equals("FUNCTION")) return null;
    if (SearchWrites.isKeyless(command.name())) return takesWhole(command.db()) ? command : null;
    if (spec == null || !spec.accepts(command.words().size())) return takes(command.db()) ? command : null;
    List<Integer> keys = new ArrayList<>();
    Args args = Args.of(command.db(), command.words().toArray(byte[][]::new));
    spec.chosenBy(args).keys().each(args, keys::add);
    ValueType type = typeOf(command, spec);
    List<Integer> wanted = keys.stream()
        .filter(at -> takes(command.db(), command.words().get(at), type)).toList();
    if (wanted.size() == keys.size()) return takes(command.db()) ? command : null;
    if (wanted.isEmpty()) return replaced(command, spec, keys);
    Integer step = DIVISIBLE.get(spec.name());
    if (step == null) return mixed(command, lost);
    return WriteCommand.of(command.db(), spec.name(),
        wanted.stream().map(at -> command.words().subList(at, Math.min(at + step, args.count()))).toList());
  }

  /** The type of the command's keys; null: not known. */
  private static ValueType typeOf(WriteCommand command, CommandSpec spec) {
    if (!spec.name().matches("RESTORE(-ASKING)?")) return Known.TYPES.get(spec.name());
    byte[] payload = command.words().get(PAYLOAD_AT);
    return payload.length == 0 ? null : RdbPayload.typeOf(payload[0]);
  }

  /** A value of an unwanted type may take the place of a wanted one. */
  private WriteCommand replaced(WriteCommand command, CommandSpec spec, List<Integer> keys) {
    List<byte[]> gone = overwritten(spec.name(), keys).stream().map(command.words()::get)
        .filter(key -> takes(command.db(), key, null)).toList();
    return gone.isEmpty() ? null : WriteCommand.of(command.db(), "DEL", gone);
  }

  /** The positions of the keys that a command overwrites whatever their type. */
  private static List<Integer> overwritten(String name, List<Integer> keys) {
    if (name.matches("MSET(EX)?")) return keys;
    if (name.matches("GEORADIUS(BYMEMBER)?")) return keys.subList(1, keys.size());
    return name.matches("P?SET(EX)?|BITOP|.*STORE|RESTORE-ASKING") ? keys.subList(0, 1) : List.of();
  }

  private static WriteCommand mixed(WriteCommand command, Consumer<String> lost) {
    lost.accept(BulkLoader.shown(command) + ": it may concern both keys that are wanted and others");
    return null;
  }
}
