package io.vertikv.proof.check.search;

import io.vertikv.proof.check.search.SearchedValue.Type;
import io.vertikv.proof.wire.WireReply;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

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

  /** A command that has begun, and its only right reply. */
  record Change(WrittenStates<Definition> index, List<String> command, WireReply reply) {}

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
    Type type = random.nextInt(3) == 0 ? Type.JSON : Type.HASH;
    List<String> prefixes = PREFIXES.get(random.nextInt(PREFIXES.size()));
    String definition = " %s ON " + type + " PREFIX " + prefixes.size() + " " + String.join(" ", prefixes) + " SCHEMA "
        + field(type, "v") + " NUMERIC SORTABLE " + field(type, "c") + " TAG";
    if (!index.last().exists())
      return begin(index, new Definition(type, prefixes, 2, false),
          any(random, "FT.CREATE", "FT._CREATEIFNX") + definition);
    return new Change(index, begin(index, index.last(), "FT.CREATE" + definition).command,
        new WireReply.Failure("Index already exists"));
  }

  private static String field(Type type, String name) { return type == Type.JSON ? "$." + name + " AS " + name : name; }

  private static String any(RandomGenerator random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** @param command a format for the index's name */
  private static Change begin(WrittenStates<Definition> index, Definition next, String command) {
    index.begin(next);
    return new Change(index, List.of(command.formatted(index.name()).split(" ")), OK);
  }
}
