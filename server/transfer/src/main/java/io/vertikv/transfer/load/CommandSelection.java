package io.vertikv.transfer.load;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.keyspace.DataCommands;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.type.ValueType;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.BulkLoader;
import io.vertikv.transfer.copy.SearchWrites;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Cuts the commands of one append only file down to the keys of a {@link KeySelection}. The result is exact, or the command is reported. Redis logs a
 * command that moves or copies a key only if it has succeeded, which the rewrites here rely on. For one thread.
 */
public final class CommandSelection {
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
    static final ValueType SERIES = TYPES.get("TS.CREATE");
  }

  private final KeySelection selection;
  private final Consumer<String> lost;
  private final SkippedKeys skipped = new SkippedKeys();

  /** @param lost hears of a command that mixes wanted keys with others */
  public CommandSelection(KeySelection selection, Consumer<String> lost) {
    this.selection = selection;
    this.lost = lost;
  }

  /** Notes a key of the file, also of its RDB part. @param type null: not known */
  void meet(int db, byte[] key, ValueType type) {
    if (type != null && !selection.takesType(type) && selection.takes(db, key, null)) skipped.add(key, type);
  }

  /** What the next command does to the wanted keys. */
  public List<WriteCommand> of(WriteCommand command) {
    String name = command.name();
    if (selection.takesAll() || name.equals("FLUSHALL")) return List.of(command);
    boolean betweenDatabases = name.matches("SWAPDB|MOVE") || (name.equals("COPY") && command.words().size() > 4);
    if (name.matches("EVAL(SHA)?|FCALL") || (betweenDatabases && !selection.takesAllDatabases())) return mixed(command);
    if (name.equals("FUNCTION") || !selection.takes(command.db())) return List.of();
    if (SearchWrites.isKeyless(name)) return selection.takesWhole(command.db()) ? List.of(command) : List.of();
    CommandSpec spec = Known.COMMANDS.find(name);
    if (spec == null || !spec.accepts(command.words().size())) return List.of(command);
    List<Integer> keys = new ArrayList<>();
    Args args = Args.of(command.db(), command.words().toArray(byte[][]::new));
    spec.chosenBy(args).keys().each(args, keys::add);
    return keys.isEmpty() ? List.of(command) : ofKeys(command, keys);
  }

  /** @param keys their positions */
  private List<WriteCommand> ofKeys(WriteCommand command, List<Integer> keys) {
    String name = command.name();
    ValueType type = typeOf(command);
    List<Integer> overwritten = overwritten(name, keys);
    List<Integer> written = overwritten.isEmpty() ? keys : overwritten;
    for (int at : written) meet(command.db(), command.words().get(at), type);
    if (wanted(command, written, type).isEmpty()) return deletion(command, wanted(command, overwritten, null));
    List<Integer> wanted = wanted(command, keys, type);
    if (wanted.size() == keys.size()) return readsSkipped(command, keys) ? mixed(command) : whole(command);
    Integer step = DIVISIBLE.get(name);
    if (step == null) return mixed(command);
    List<byte[]> words = command.words();
    return List.of(WriteCommand.of(command.db(), name,
        wanted.stream().map(at -> words.subList(at, Math.min(at + step, words.size()))).toList()));
  }

  private List<Integer> wanted(WriteCommand command, List<Integer> keys, ValueType type) {
    return keys.stream().filter(at -> selection.takes(command.db(), command.words().get(at), type)).toList();
  }

  /** The type of the keys that the command writes; null: not known. */
  private static ValueType typeOf(WriteCommand command) {
    return switch (command.name()) {
      case "RESTORE", "RESTORE-ASKING" -> RdbPayload.typeOf(command.words().get(PAYLOAD_AT), DataTypes::module);
      case "SORT" -> ValueType.LIST;
      // Without a condition, DELEX deletes a key of any type.
      case "DELEX" -> command.words().size() == 2 ? null : ValueType.STRING;
      default -> Known.TYPES.get(command.name());
    };
  }

  /** The positions of the keys that a command overwrites whatever their type. If there are any, it writes no others. */
  private static List<Integer> overwritten(String name, List<Integer> keys) {
    if (name.matches("MSET(EX)?")) return keys;
    if (name.matches("GEORADIUS(BYMEMBER)?|SORT|COPY")) return keys.subList(1, keys.size());
    return name.matches("P?SET(EX)?|BITOP|.*STORE|RESTORE-ASKING") ? keys.subList(0, 1) : List.of();
  }

  /** A value of an unwanted type may take the place of a wanted one. */
  private static List<WriteCommand> deletion(WriteCommand command, List<Integer> keys) {
    if (keys.isEmpty()) return List.of();
    return List.of(WriteCommand.of(command.db(), "DEL", keys.stream().map(command.words()::get).toList()));
  }

  /** Whether a command whose keys are all wanted by name may compute its result from a key that was left out. */
  private boolean readsSkipped(WriteCommand command, List<Integer> keys) {
    List<byte[]> words = command.words();
    return switch (command.name()) {
      case "ZUNIONSTORE", "ZINTERSTORE", "ZDIFFSTORE" -> skipped.hasAny(ValueType.SET)
          && keys.stream().skip(1).map(words::get).anyMatch(skipped::mayHaveCollection);
      case "SORT" -> skipped.mayHaveCollection(words.get(1)) || looksUpSkipped(command);
      default -> false;
    };
  }

  private boolean looksUpSkipped(WriteCommand sort) {
    for (int at = 2; at + 1 < sort.words().size(); at++) {
      String option = sort.text(at);
      if (option.matches("(?i)STORE")) at++;
      else if (option.matches("(?i)BY|GET") && namesSkipped(sort.words().get(++at))) return true;
    }
    return false;
  }

  /** A pattern of SORT names strings, or with {@code ->field} hashes. Without a star it names no key. */
  private boolean namesSkipped(byte[] pattern) {
    String text = new String(pattern, StandardCharsets.ISO_8859_1);
    int star = text.indexOf('*');
    if (star < 0) return false;
    int arrow = text.indexOf("->", star);
    ValueType type = arrow >= 0 && arrow + 2 < text.length() ? ValueType.HASH : ValueType.STRING;
    return skipped.hasAny(type) || !selection.takesNamesFrom(Arrays.copyOf(pattern, star));
  }

  /** Under a selection by type, the source of a copy may be missing. The destination must then be missing too. */
  private List<WriteCommand> whole(WriteCommand command) {
    if (selection.takesAllTypes() || !command.name().matches("COPY|RENAME(NX)?")) return List.of(command);
    skipped.copy(command.words().get(1), command.words().get(2));
    return command.name().equals("COPY") ? copying(command) : renaming(command);
  }

  private static List<WriteCommand> copying(WriteCommand copy) {
    int db = copy.db();
    boolean replaces = false;
    for (int at = 3; at < copy.words().size(); at++) {
      if (copy.text(at).matches("(?i)REPLACE")) replaces = true;
      else if (copy.text(at).matches("(?i)DB") && at + 1 < copy.words().size() && copy.text(++at).matches("\\d{1,9}"))
        db = Integer.parseInt(copy.text(at));
      else return List.of(copy);
    }
    if (!replaces || (db == copy.db() && namesOneKey(copy))) return List.of(copy);
    return List.of(WriteCommand.of(db, "DEL", copy.words().get(2)), copy);
  }

  /** RENAME fails on a missing source, and COPY does not. But only RENAME keeps the compaction rules of a time series. */
  private List<WriteCommand> renaming(WriteCommand rename) {
    if (namesOneKey(rename)) return List.of();
    byte[] from = rename.words().get(1);
    byte[] to = rename.words().get(2);
    List<WriteCommand> steps = new ArrayList<>();
    if (rename.name().equals("RENAME")) steps.add(WriteCommand.of(rename.db(), "DEL", to));
    if (selection.takesType(Known.SERIES)) {
      steps.add(rename);
    } else {
      steps.add(WriteCommand.of(rename.db(), "COPY", from, to, "REPLACE"));
      steps.add(WriteCommand.of(rename.db(), "DEL", from));
    }
    return steps;
  }

  private static boolean namesOneKey(WriteCommand command) {
    return Arrays.equals(command.words().get(1), command.words().get(2));
  }

  private List<WriteCommand> mixed(WriteCommand command) {
    lost.accept(BulkLoader.shown(command) + ": it may concern both keys that are wanted and others");
    return List.of();
  }
}
