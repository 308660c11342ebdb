package io.vertikv.proof.check.search;

import io.vertikv.proof.check.search.SearchedValue.Type;
import io.vertikv.proof.wire.WireReply;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The names of the indexes, and the changes of their definitions. An index that is created again may cover other keys. */
final class SearchedIndexes {
  static final String NAME = "found-";
  static final String ALIAS = "alias-of-";

  private static final int WRITABLE_NAMES = 3;
  private static final WireReply OK = new WireReply.Text("OK");
  private static final List<List<String>> PREFIXES = List.of(List.of("found:"), List.of("found:", "{found}:"),
      List.of("{found}:"), List.of("found:a", "{found}:"));

  /** @param type NONE: there is no such index */
  record Definition(Type type, List<String> prefixes, int fields, boolean hasAlias) {
    static final Definition NONE = new Definition(Type.NONE, List.of(), 0, false);

    boolean exists() { return type != Type.NONE; }

    boolean covers(String key, SearchedValue value) {
      return value.type == type && prefixes.stream().anyMatch(key::startsWith);
    }
  }

  /** Commands that have begun, and the only right reply of each. No client may see a state between them. */
  record Change(WrittenStates<Definition> index, List<List<String>> commands, WireReply reply) {
    /** It replies as its last command does. */
    List<String> asScript() {
      List<String> calls = commands.stream().map(words -> "reply = redis.call('" + String.join("', '", words) + "')")
          .toList();
      return List.of("EVAL", "local reply " + String.join(" ", calls) + " return reply", "0");
    }
  }

  private final List<WrittenStates<Definition>> all = new ArrayList<>();

  /** Names are only added, at the end. */
  List<WrittenStates<Definition>> all() { return all; }

  /** The indexes that exist for certain, and are not being changed. */
  long settled() {
    return all.stream().filter(index -> index.isWritable() && index.last().exists()).count();
  }

  /** @param onlyCreates true: an index is added */
  Change begin(boolean onlyCreates, RandomGenerator random) {
    List<WrittenStates<Definition>> free = all.stream()
        .filter(index -> index.isWritable() && !(onlyCreates && index.last().exists())).toList();
    if (free.isEmpty() || all.stream().filter(index -> !index.isAbandoned()).count() < WRITABLE_NAMES) {
      all.add(new WrittenStates<>(NAME + all.size(), Definition.NONE));
      return create(all.getLast(), random);
    }
    WrittenStates<Definition> index = free.get(random.nextInt(free.size()));
    Definition old = index.last();
    if (old.exists() && random.nextInt(3) == 0) return several(index, random);
    return switch (old.exists() ? random.nextInt(6) : 0) {
      case 0 -> create(index, random);
      case 1 -> begin(index, new Definition(old.type, old.prefixes, old.fields + 1, old.hasAlias),
          any(random, "FT.ALTER %s", "FT._ALTERIFNX %s") + " SCHEMA ADD " + field(old.type, "x" + old.fields)
              + " TEXT");
      case 2, 3 -> begin(index, new Definition(old.type, old.prefixes, old.fields, !old.hasAlias), old.hasAlias
          ? any(random, "FT.ALIASDEL", "FT._ALIASDELIFX") + " " + ALIAS + "%s"
          : any(random, "FT.ALIASADD", "FT.ALIASUPDATE", "FT._ALIASADDIFNX") + " " + ALIAS + "%1$s %1$s");
      default ->
        begin(index, Definition.NONE, any(random, "FT.DROPINDEX %s", "FT.DROP %s KEEPDOCS", "FT._DROPINDEXIFX %s"));
    };
  }

  private static Change create(WrittenStates<Definition> index, RandomGenerator random) {
    Definition next = newDefinition(false, random);
    if (!index.last().exists()) return begin(index, next, any(random, "FT.CREATE", "FT._CREATEIFNX") + words(next));
    return new Change(index, begin(index, index.last(), "FT.CREATE" + words(next)).commands,
        new WireReply.Failure("Index already exists"));
  }

  /** The index or its alias is missing between the commands, or exists only there. */
  private static Change several(WrittenStates<Definition> index, RandomGenerator random) {
    Definition old = index.last();
    String add = "FT.ALIASADD " + ALIAS + "%1$s %1$s";
    String delete = "FT.ALIASDEL " + ALIAS + "%s";
    if (random.nextBoolean()) return old.hasAlias ? begin(index, old, delete, add) : begin(index, old, add, delete);
    Definition next = newDefinition(true, random);
    return begin(index, next, "FT.DROPINDEX %s", "FT.CREATE" + words(next), add);
  }

  private static Definition newDefinition(boolean hasAlias, RandomGenerator random) {
    Type type = random.nextInt(3) == 0 ? Type.JSON : Type.HASH;
    return new Definition(type, PREFIXES.get(random.nextInt(PREFIXES.size())), 2, hasAlias);
  }

  /** What follows FT.CREATE. */
  private static String words(Definition index) {
    return " %s ON " + index.type + " PREFIX " + index.prefixes.size() + " " + String.join(" ", index.prefixes)
        + " SCHEMA " + field(index.type, "v") + " NUMERIC SORTABLE " + field(index.type, "c") + " TAG";
  }

  private static String field(Type type, String name) { return type == Type.JSON ? "$." + name + " AS " + name : name; }

  private static String any(RandomGenerator random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** @param commands formats for the index's name */
  private static Change begin(WrittenStates<Definition> index, Definition next, String... commands) {
    index.begin(next);
    return new Change(index,
        Stream.of(commands).map(command -> List.of(command.formatted(index.name()).split(" "))).toList(), OK);
  }
}
