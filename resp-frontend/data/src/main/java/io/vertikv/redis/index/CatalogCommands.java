package io.vertikv.redis.index;

import static io.vertikv.redis.command.CommandSpec.Group.MODULE;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Category;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.Tx;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * The commands by which a copy gets the definitions of indexes. They are those that Redis sends to its replicas, and each may be repeated.
 * They need permission for all keys; clients use FT.CREATE and its relatives.
 */
public final class CatalogCommands {
  private static final Keys CATALOG = new Keys() {
    @Override
    public void each(Args args, IntConsumer position) {}

    @Override
    public void places(Args args, Consumer<byte[]> each) { each.accept(RedisKeys.catalog(args.db())); }
  };

  public static final List<CommandSpec> TABLE = List.of(
      command("FT._CREATEIFNX", -5, CatalogCommands::create, "index argument...", "FT.CREATE, unless the index exists."),
      command("FT._ALTERIFNX", -6, CatalogCommands::alter, "index [SKIPINITIALSCAN] SCHEMA ADD argument...",
          "FT.ALTER, unless the index has the fields."),
      command("FT._DROPINDEXIFX", -2, CatalogCommands::drop, "index [argument]",
          "Drops an index if it exists, and no document."),
      command("FT._ALIASADDIFNX", 3, CatalogCommands::addAlias, "alias index", "FT.ALIASADD, unless the alias exists."),
      command("FT._ALIASDELIFX", 2, (_, args, catalog) -> deleteAlias(args, catalog), "alias",
          "FT.ALIASDEL, if the alias exists."));

  private interface Change {
    /** Returns the same catalog if there is nothing to do. */
    IndexCatalog apply(Tx tx, Args args, IndexCatalog catalog);
  }

  private CatalogCommands() {}

  private static CommandSpec command(String name, int arity, Change change, String syntax, String summary) {
    return CommandSpec.write(name, arity, CATALOG, (tx, args) -> {
      IndexCatalog before = IndexCatalog.read(tx, args.db());
      IndexCatalog after = change.apply(tx, args, before);
      if (!after.equals(before)) after.store(tx, args.db());
      return RespReply.OK;
    }).in(Category.SEARCH).checking(CommandSpec.Subject.ALL_KEYS).needing(Feature.SEARCH, _ -> true).syntax(syntax)
        .doc(MODULE, "8.0.0", "O(N) with N indexes", "For copies: " + summary);
  }

  private static IndexCatalog create(Tx tx, Args args, IndexCatalog catalog) {
    IndexSpec index = IndexSpec.of(IndexCatalog.newId(tx), IndexCatalog.name(args, 1),
        IndexCatalog.words(args, 2));
    return catalog.find(index.name()) == null ? catalog.with(index) : catalog;
  }

  private static IndexCatalog alter(Tx tx, Args args, IndexCatalog catalog) {
    IndexSpec index = existing(args, 1, catalog);
    List<Bytes> words = IndexCatalog.addedFields(args);
    if (new DefinitionParser(words).fields(index.keyType()).stream().allMatch(field -> index.field(field.name()) != null))
      return catalog;
    return catalog.with(index.withFields(IndexCatalog.newId(tx), words));
  }

  /** After a drop with DD, Redis sends a DEL for each document. */
  private static IndexCatalog drop(Tx tx, Args args, IndexCatalog catalog) {
    IndexSpec index = catalog.find(IndexCatalog.name(args, 1));
    return index == null ? catalog : catalog.without(index);
  }

  private static IndexCatalog addAlias(Tx tx, Args args, IndexCatalog catalog) {
    String alias = IndexCatalog.name(args, 1);
    return catalog.aliases().containsKey(alias) ? catalog : catalog.withAlias(alias, existing(args, 2, catalog));
  }

  private static IndexCatalog deleteAlias(Args args, IndexCatalog catalog) {
    return catalog.withoutAlias(IndexCatalog.name(args, 1));
  }

  private static IndexSpec existing(Args args, int at, IndexCatalog catalog) {
    IndexSpec index = catalog.find(IndexCatalog.name(args, at));
    if (index == null) throw IndexCatalog.UNKNOWN_INDEX;
    return index;
  }
}
