package io.vertikv.transfer.copy;

import io.vertikv.redis.index.CatalogCommands;
import io.vertikv.redis.type.WriteCommand;
import java.util.List;

/** Turns what the versions of Redis' search module send to replicas, and write to append only files, into {@link CatalogCommands}. */
public final class SearchWrites {
  private static final String PREFIX = "FT.";

  private SearchWrites() {}

  /** True for a command of the module that names no key: one on indexes, aliases, synonyms or dictionaries. */
  public static boolean isKeyless(String name) {
    return name.startsWith("_" + PREFIX) || name.startsWith(PREFIX) && !name.startsWith(PREFIX + "SUG");
  }

  /**
   * A command that VertiKV lacks stays as it is, so that its replay fails and is reported.
   *
   * @param ofRedis Redis has indexes only in database 0, but lets a client of any database change them
   */
  static List<WriteCommand> translate(WriteCommand command, boolean ofRedis) {
    List<byte[]> arguments = command.words().subList(1, command.words().size());
    String name = command.name().substring(command.name().indexOf('.') + 1);
    // Valkey's module sends these two, and has indexes in every database.
    int db = ofRedis && !name.equals("CREATE") && !name.equals("DROPINDEX") ? 0 : command.db();
    if (arguments.isEmpty()) return List.of(command);
    return switch (name) {
      case "CREATE", "_CREATEIFNX" -> List.of(WriteCommand.of(db, CatalogCommands.CREATE, arguments));
      case "ALTER", "_ALTERIFNX" -> List.of(WriteCommand.of(db, CatalogCommands.ALTER, arguments));
      case "DROP", "_DROPIFX" -> drop(db, command, arguments.size() == 1);
      case "DROPINDEX", "_DROPINDEXIFX" ->
        drop(db, command, arguments.size() > 1 && command.text(2).equalsIgnoreCase("DD"));
      case "ALIASADD", "_ALIASADDIFNX" -> List.of(WriteCommand.of(db, CatalogCommands.ADD_ALIAS, arguments));
      case "ALIASDEL", "_ALIASDELIFX" -> List.of(WriteCommand.of(db, CatalogCommands.DELETE_ALIAS, arguments));
      case "ALIASUPDATE" -> List.of(WriteCommand.of(db, CatalogCommands.DELETE_ALIAS, arguments.getFirst()),
          WriteCommand.of(db, CatalogCommands.ADD_ALIAS, arguments));
      default -> List.of(command);
    };
  }

  /** RediSearch 2.0 leaves the deletion of documents to its replicas. The second command fails, which reports that. */
  private static List<WriteCommand> drop(int db, WriteCommand command, boolean withDocuments) {
    WriteCommand drop = WriteCommand.of(db, CatalogCommands.DROP, command.words().get(1));
    return withDocuments ? List.of(drop, WriteCommand.of(db, drop.words(), "DD")) : List.of(drop);
  }
}
