package io.vertikv.redis.index;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Encoding;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.ValueType;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.Tx;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The indexes and aliases of one database. Immutable; a change returns another catalog, which {@link #store} writes.
 *
 * <pre>
 * the row {@link RedisKeys#catalog}, a PLAIN string; absent while there is no index:
 * version u8 = 1 | revision u64 | count varint | (id u64 | name text | count varint | word sized*)* | count varint | (alias text | name text)*
 * </pre>
 *
 * @param revision differs after each change; 0: there is no index
 * @param aliases  the name of each one's index
 */
public record IndexCatalog(long revision, SortedMap<String, IndexSpec> indexes,
    SortedMap<String, String> aliases) {
  public static final IndexCatalog EMPTY = new IndexCatalog(0, Collections.emptySortedMap(),
      Collections.emptySortedMap());
  /** The only text that all programs recognise. */
  public static final CommandError UNKNOWN_INDEX = new CommandError("Unknown Index name");
  public static final CommandError EXISTS = new CommandError("Index already exists");
  public static final CommandError ALIAS_EXISTS = new CommandError("Alias already exists");
  public static final CommandError NO_ALIAS = new CommandError("Alias does not exist");
  public static final int NAME_BYTES_MAX = 1024;
  /** Each index has mapped files and a buffer on every store. */
  private static final int INDEXES_MAX = 1000;
  /** Event loops decode the record. */
  private static final int BYTES_MAX = 1 << 20;
  private static final int VERSION = 1;

  /** The name of an index or an alias in a command. */
  public static String name(Args args, int at) {
    if (args.length(at) > NAME_BYTES_MAX)
      throw new CommandError("ERR the name of an index is limited to " + NAME_BYTES_MAX + " bytes");
    return SchemaWords.text(args.bytes(at), "the name of an index");
  }

  /** The arguments from this one on. */
  public static List<Bytes> words(Args args, int from) {
    if (args.totalBytes() + args.count() > BYTES_MAX) throw tooLarge();
    return IntStream.range(from, args.count()).mapToObj(at -> Bytes.of(args.bytes(at))).toList();
  }

  /** The fields of {@code FT.ALTER index [SKIPINITIALSCAN] SCHEMA ADD field...}. */
  public static List<Bytes> addedFields(Args args) {
    int at = args.is(2, "SKIPINITIALSCAN") ? 3 : 2;
    if (!args.is(at, "SCHEMA")) throw new CommandError("ALTER must be followed by SCHEMA");
    if (!args.is(at + 1, "ADD")) throw new CommandError("Unknown action passed to ALTER SCHEMA");
    return words(args, at + 2);
  }

  /** For a definition or a revision. A counter would repeat after a flush. */
  public static long newId(Tx tx) {
    return tx.random().nextLong(1, Long.MAX_VALUE);
  }

  /** @param db as stored */
  public static IndexCatalog read(Tx tx, int db) {
    return decode(tx.get(RedisKeys.catalog(db)));
  }

  /** @param row null: absent */
  public static long revisionOf(byte[] row) { return row == null ? 0 : body(row).u64(); }

  /** The number of indexes. @param row null: absent */
  public static int sizeOf(byte[] row) {
    if (row == null) return 0;
    ByteReader in = body(row);
    in.u64();
    return in.count();
  }

  /** @param row null: absent */
  public static IndexCatalog decode(byte[] row) {
    if (row == null) return EMPTY;
    ByteReader in = body(row);
    IndexCatalog catalog = new IndexCatalog(in.u64(), new TreeMap<>(), new TreeMap<>());
    for (IndexSpec index : in.list(in.count(), IndexCatalog::readDefinition))
      catalog.indexes.put(index.name(), index);
    for (int left = in.count(); left > 0; left--) catalog.aliases.put(in.text(), in.text());
    in.expectEnd();
    return catalog;
  }

  private static ByteReader body(byte[] row) {
    ByteReader in = Header.decode(row).body();
    in.expectVersion(VERSION, "catalog of indexes");
    return in;
  }

  public static IndexSpec readDefinition(ByteReader in) {
    return IndexSpec.of(in.u64(), in.text(), in.list(in.count(), each -> Bytes.of(each.sized())));
  }

  public static ByteWriter writeDefinition(IndexSpec index, ByteWriter out) {
    out.u64(index.id()).text(index.name()).varint(index.words().size());
    for (Bytes word : index.words()) out.sized(word.array());
    return out;
  }

  /** Writes the catalog under a new revision. @param db as stored */
  public void store(Tx tx, int db) {
    if (indexes.isEmpty()) {
      tx.delete(RedisKeys.catalog(db));
      return;
    }
    ByteWriter out = new ByteWriter().u8(VERSION).u64(newId(tx)).varint(indexes.size());
    for (IndexSpec index : indexes.values()) writeDefinition(index, out);
    out.varint(aliases.size());
    aliases.forEach((alias, name) -> out.text(alias).text(name));
    if (out.length() > BYTES_MAX) throw tooLarge();
    tx.put(RedisKeys.catalog(db), Header.of(ValueType.STRING, Encoding.PLAIN, 0, out.finish()).bytes());
  }

  public static CommandError invalidPath(IndexSpec index, IndexField field) {
    return new CommandError("Invalid JSONPath '" + SchemaWords.shown(field.identifier()) + "' in attribute '"
        + SchemaWords.shown(field.name()) + "' in index '" + SchemaWords.shown(index.name()) + "'");
  }

  private static CommandError tooLarge() {
    return new CommandError("ERR the definitions of a database's indexes are limited to " + BYTES_MAX + " bytes");
  }

  /** By its name or an alias; null: there is none. */
  public IndexSpec find(String name) {
    return indexes.get(aliases.getOrDefault(name, name));
  }

  /** Adds the index, or replaces the one of its name. */
  public IndexCatalog with(IndexSpec index) {
    IndexCatalog next = copy();
    next.indexes.put(index.name(), index);
    if (next.indexes.size() > INDEXES_MAX)
      throw new CommandError("ERR a database is limited to " + INDEXES_MAX + " indexes");
    return next;
  }

  /** Removes the index and its aliases. */
  public IndexCatalog without(IndexSpec index) {
    IndexCatalog next = copy();
    next.indexes.remove(index.name());
    next.aliases.values().removeIf(index.name()::equals);
    return next;
  }

  /** Adds the alias, or points it to another index. */
  public IndexCatalog withAlias(String alias, IndexSpec index) {
    if (indexes.containsKey(alias)) throw new CommandError("Alias conflicts with an existing index name");
    IndexCatalog next = copy();
    next.aliases.put(alias, index.name());
    return next;
  }

  public IndexCatalog withoutAlias(String alias) {
    IndexCatalog next = copy();
    next.aliases.remove(alias);
    return next;
  }

  private IndexCatalog copy() { return new IndexCatalog(revision, new TreeMap<>(indexes), new TreeMap<>(aliases)); }
}
