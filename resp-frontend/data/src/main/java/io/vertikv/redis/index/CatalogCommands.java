package io.vertikv.redis.index;

import static io.vertikv.redis.command.CommandSpec.Group.MODULE;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Category;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.Tx;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;

/**
 * The commands by which a copy gets the definitions of indexes. The writes are those that Redis sends to its replicas,
 * and each may be repeated. All need permission for all keys; clients use FT.CREATE and its relatives.
 */
public final class CatalogCommands {
  public static final String CREATE = "FT._CREATEIFNX";
  public static final String ALTER = "FT._ALTERIFNX";
  public static final String DROP = "FT._DROPINDEXIFX";
  public static final String ADD_ALIAS = "FT._ALIASADDIFNX";
  public static final String DELETE_ALIAS = "FT._ALIASDELIFX";
  public static final List<String> WRITES = List.of(CREATE, ALTER, DROP, ADD_ALIAS, DELETE_ALIAS);
  public static final String READ = "FT._DEFINITIONS";

  private static final String COMPLEXITY = "O(N) with N indexes";
  /** Of a command that names no key, and works on its database's catalog. */
  public static final Keys CATALOG = new Keys() {
    @Override
    public void each(Args args, IntConsumer position) {}

    @Override
    public void places(Args args, Consumer<byte[]> each) { each.accept(RedisKeys.catalog(args.db())); }
  };

  public static final List<CommandSpec> TABLE = List.of(
      write(CREATE, -5, "index argument...", "FT.CREATE, unless the index exists."),
      write(ALTER, -6, "index [SKIPINITIALSCAN] SCHEMA ADD argument...", "FT.ALTER, unless the index has the fields."),
      write(DROP, -2, "index [argument]", "Drops an index if it exists, and no document.")
          .in(Category.SEARCH, Category.DANGEROUS),
      write(ADD_ALIAS, 3, "alias index", "FT.ALIASADD, unless the alias exists."),
      write(DELETE_ALIAS, 2, "alias", "FT.ALIASDEL, if the alias exists."),
      forCopies(CommandSpec.read(READ, 1, CATALOG, CatalogCommands::definitions)).doc(MODULE, "VertiKV", COMPLEXITY,
          "For copies: Returns the commands that create the database's indexes and aliases."));

  /** A class of its own, so that a node without indexes does not look for them. */
  private static final class Checks {
    static final List<DefinitionCheck> ALL = ServiceLoader.load(DefinitionCheck.class, Checks.class.getClassLoader())
        .stream().map(ServiceLoader.Provider::get).toList();
  }

  private CatalogCommands() {}

  private static CommandSpec write(String name, int arity, String syntax, String summary) {
    return forCopies(CommandSpec.write(name, arity, CATALOG, (tx, args) -> {
      IndexCatalog before = IndexCatalog.read(tx, args.db());
      IndexCatalog after = change(name, args, before, IndexCatalog.newId(tx));
      if (!after.equals(before)) after.store(tx, args.db());
      return RespReply.OK;
    })).syntax(syntax).doc(MODULE, "2.0.0", COMPLEXITY, "For copies: " + summary);
  }

  private static CommandSpec forCopies(CommandSpec command) {
    return command.in(Category.SEARCH).checking(CommandSpec.Subject.ALL_KEYS).needing(Feature.SEARCH, _ -> true);
  }

  /** True for one of {@link #WRITES}. */
  public static boolean isWrite(WriteCommand command) {
    return WRITES.contains(command.name());
  }

  /**
   * For a process that follows a catalog without storing it. All of its definitions have one id.
   *
   * @param command of a snapshot, the change feed or {@link #READ}
   */
  public static IndexCatalog apply(WriteCommand command, IndexCatalog catalog) {
    return change(command.name(), Args.of(0, command.words().toArray(byte[][]::new)), catalog, 1);
  }

  private static IndexCatalog change(String name, Args args, IndexCatalog catalog, long newId) {
    try {
      return switch (name) {
        case CREATE -> create(args, catalog, newId);
        case ALTER -> alter(args, catalog, newId);
        case DROP -> drop(args, catalog);
        case ADD_ALIAS -> addAlias(args, catalog);
        case DELETE_ALIAS -> catalog.withoutAlias(IndexCatalog.name(args, 1));
        default -> throw new IllegalArgumentException(name + " changes no catalog");
      };
    } catch (CommandError refused) {
      // Redis' texts have no code. A loader goes on only after ERR, and then reports this definition as left out.
      throw new CommandError(ErrorKind.ERR, refused.reason());
    }
  }

  /** Redis ignores the definition if the name is taken. Here that would lose it silently. */
  private static IndexCatalog create(Args args, IndexCatalog catalog, long newId) {
    IndexSpec index = IndexSpec.of(newId, IndexCatalog.name(args, 1), IndexCatalog.words(args, 2));
    IndexSpec present = catalog.find(index.name());
    if (present == null) return catalog.with(checked(index));
    if (!includes(present, index)) throw new CommandError("an index of that name exists with another definition");
    return catalog;
  }

  private static IndexSpec checked(IndexSpec index) {
    for (DefinitionCheck each : Checks.ALL) each.check(index);
    return index;
  }

  /** Fields may have been added since. */
  private static boolean includes(IndexSpec present, IndexSpec given) {
    return present.keyType() == given.keyType() && present.prefixes().equals(given.prefixes())
        && present.rules().equals(given.rules())
        && Set.copyOf(present.stopWords()).equals(Set.copyOf(given.stopWords())) && hasAll(present, given.fields());
  }

  private static boolean hasAll(IndexSpec index, List<IndexField> fields) {
    return fields.stream().allMatch(
        field -> index.field(field.name()) instanceof IndexField own && asSaved(own).equals(asSaved(field)));
  }

  /** Without what an RDB file does not keep: Redis adds UNF by itself, and saves EPSILON only since 8.2. */
  private static IndexField asSaved(IndexField field) {
    VectorOptions vector = field.vector();
    return new IndexField(field.identifier(), field.name(), field.type(),
        field.flags().stream().filter(flag -> flag != IndexField.Flag.UNF).collect(Collectors.toSet()), field.weight(),
        field.separator(),
        vector == null
            ? null
            : new VectorOptions(vector.algorithm(), vector.type(), vector.dimensions(), vector.metric(), vector.links(),
                vector.buildEffort(), vector.searchEffort(), 0));
  }

  private static IndexCatalog alter(Args args, IndexCatalog catalog, long newId) {
    IndexSpec index = existing(args, 1, catalog);
    List<Bytes> words = IndexCatalog.addedFields(args);
    boolean isRepeated = hasAll(index, new DefinitionParser(words).fields(index.keyType()));
    return isRepeated ? catalog : catalog.with(checked(index.withFields(newId, words)));
  }

  /** Since RediSearch 2.2, a master sends a DEL for each document instead of DD. */
  private static IndexCatalog drop(Args args, IndexCatalog catalog) {
    if (args.count() > 3 || args.count() == 3 && !args.is(2, "_FORCEKEEPDOCS"))
      throw new CommandError("a copy does not delete the documents of an index");
    IndexSpec index = catalog.find(IndexCatalog.name(args, 1));
    return index == null ? catalog : catalog.without(index);
  }

  private static IndexCatalog addAlias(Args args, IndexCatalog catalog) {
    String alias = IndexCatalog.name(args, 1);
    IndexSpec index = existing(args, 2, catalog);
    if (!catalog.aliases().getOrDefault(alias, index.name()).equals(index.name())) throw IndexCatalog.ALIAS_EXISTS;
    return catalog.withAlias(alias, index);
  }

  private static IndexSpec existing(Args args, int at, IndexCatalog catalog) {
    IndexSpec index = catalog.find(IndexCatalog.name(args, at));
    if (index == null) throw IndexCatalog.UNKNOWN_INDEX;
    return index;
  }

  private static RespReply definitions(Tx tx, Args args) {
    List<RespReply> commands = args.replyItems();
    for (WriteCommand command : CatalogDiff.creating(0, IndexCatalog.read(tx, args.db())))
      commands.add(RespReply.array(command.words().stream().<RespReply>map(RespReply::bulk).toList()));
    return RespReply.array(commands);
  }
}
