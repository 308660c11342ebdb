package io.vertikv.redis.index;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the {@link CatalogCommands} that turn one catalog into another. Removals come first, so that no state between the
 * two exceeds a limit, or uses a name twice.
 */
public final class CatalogDiff {
  private CatalogDiff() {}

  /** @param db the number that clients use */
  public static List<WriteCommand> creating(int db, IndexCatalog catalog) {
    return between(db, IndexCatalog.EMPTY, catalog);
  }

  /** @param db the number that clients use */
  public static List<WriteCommand> between(int db, IndexCatalog before, IndexCatalog after) {
    List<WriteCommand> commands = new ArrayList<>();
    Set<String> kept = new HashSet<>();
    for (IndexSpec index : before.indexes().values()) {
      if (continues(index, after.indexes().get(index.name()))) kept.add(index.name());
      else commands.add(WriteCommand.of(db, CatalogCommands.DROP, index.name()));
    }
    before.aliases().forEach((alias, name) -> {
      if (kept.contains(name) && !name.equals(after.aliases().get(alias)))
        commands.add(WriteCommand.of(db, CatalogCommands.DELETE_ALIAS, alias));
    });
    for (IndexSpec index : after.indexes().values()) {
      int known = kept.contains(index.name()) ? before.indexes().get(index.name()).words().size() : 0;
      List<byte[]> words = index.words().stream().skip(known).map(Bytes::array).toList();
      if (known == 0) commands.add(WriteCommand.of(db, CatalogCommands.CREATE, index.name(), words));
      else if (!words.isEmpty())
        commands.add(WriteCommand.of(db, CatalogCommands.ALTER, index.name(), "SCHEMA", "ADD", words));
    }
    after.aliases().forEach((alias, name) -> {
      if (!kept.contains(name) || !name.equals(before.aliases().get(alias)))
        commands.add(WriteCommand.of(db, CatalogCommands.ADD_ALIAS, alias, name));
    });
    return commands;
  }

  /** True if the later definition is the earlier one, perhaps after an FT.ALTER. @param later null: there is none */
  private static boolean continues(IndexSpec earlier, IndexSpec later) {
    int known = earlier.words().size();
    if (later == null || later.words().size() < known || !later.words().subList(0, known).equals(earlier.words()))
      return false;
    if (later.words().size() == known) return true;
    try {
      earlier.withFields(later.id(), later.words().subList(known, later.words().size()));
      return true;
    } catch (CommandError noFields) {
      // The index was dropped, and created again with further options for its last field.
      return false;
    }
  }
}
