package io.vertikv.transfer.copy;

import io.vertikv.client.tuple.Tuple;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.split.KeyUnits;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds and names the {@link ExtraData} of a VertiKV cluster, with a client's commands. Blocks. */
public final class ExtraDataReader {
  /** A range of RAW.SCAN. An empty {@code to} is beyond the last key. */
  public record ScanRange(byte[] from, byte[] to) {}

  private static final KeyRange SQL = withPrefix(Tuple.of("sql"));
  /** Counters and a version stay when the last table is dropped, so only these keys show that SQL has data. */
  private static final KeyRange CATALOG = withPrefix(Tuple.of("sql", "catalog"));
  /** ("sql", "catalog", kind, schema, name) */
  private static final int CATALOG_FIELDS = 5;
  private static final byte[] OPEN = new byte[0];
  private static final int NAMES_MAX = 3;

  private ExtraDataReader() {}

  private static KeyRange withPrefix(Tuple prefix) {
    return new KeyRange(prefix.pack().getBytes(), prefix.packEnd().getBytes());
  }

  /** The raw keys that hold this kind of data. They are read apart because those of SQL need a further permission. */
  public static List<ScanRange> ranges(ExtraData kind) {
    return switch (kind) {
      case RAW_KEYS -> List.of(new ScanRange(OPEN, SQL.start()), new ScanRange(SQL.end(), OPEN));
      case SQL -> List.of(new ScanRange(SQL.start(), SQL.end()));
      case USERS -> List.of();
    };
  }

  /** The kind of data that a raw key shows to exist. Empty for the keys of SQL outside its catalog. */
  public static Optional<ExtraData> shownBy(byte[] rawKey) {
    if (CATALOG.contains(rawKey)) return Optional.of(ExtraData.SQL);
    return SQL.contains(rawKey) ? Optional.empty() : Optional.of(ExtraData.RAW_KEYS);
  }

  /** Such as {@code raw key "a"} or {@code SQL object "public.orders"}, in printable ASCII. */
  public static String describe(byte[] rawKey) {
    String kind = CATALOG.contains(rawKey) ? "SQL object " : SQL.contains(rawKey) ? "SQL data " : "raw key ";
    return kind + name(rawKey);
  }

  private static String name(byte[] rawKey) {
    return KeyUnits.printable(CATALOG.contains(rawKey) ? objectName(rawKey) : rawKey);
  }

  /** A client may have written any key into the catalog; such a key stands for itself. */
  private static byte[] objectName(byte[] catalogKey) {
    try {
      Tuple fields = Tuple.unpack(Buffer.buffer(catalogKey));
      return fields.size() == CATALOG_FIELDS
          ? Buffer.buffer(fields.get(3) + "." + fields.get(4)).getBytes()
          : catalogKey;
    } catch (IllegalArgumentException noTuple) {
      return catalogKey;
    }
  }

  /**
   * Such as {@code raw keys ("a", "b", "c", ...)}; empty if the cluster has none.
   *
   * @param kind not {@link ExtraData#USERS}
   * @throws Refusal the user may not read them
   */
  public static Optional<String> find(ClusterLink cluster, ExtraData kind) throws IOException {
    boolean sql = kind == ExtraData.SQL;
    List<String> names = new ArrayList<>();
    for (ScanRange range : sql ? List.of(new ScanRange(CATALOG.start(), CATALOG.end())) : ranges(kind)) {
      for (byte[] from = range.from; from != null && names.size() <= NAMES_MAX;)
        from = addNames(cluster, from, range.to, names);
    }
    return listed(sql ? "SQL tables and other objects" : "raw keys", names);
  }

  /** Returns where the range goes on; null at its end. */
  private static byte[] addNames(ClusterLink cluster, byte[] from, byte[] to, List<String> names) throws IOException {
    List<RespReply> page;
    int itemsPerKey = 1;
    try {
      page = ReplyParts.items(cluster.call("RAW.SCAN", from, to, "COUNT", NAMES_MAX + 1, "KEYSONLY"));
    } catch (Refusal refusal) {
      // KEYSONLY needs cluster version 11.
      if (!refusal.is(ErrorKind.ERR)) throw refusal;
      page = ReplyParts.items(cluster.call("RAW.SCAN", from, to, "COUNT", NAMES_MAX + 1));
      itemsPerKey = 2;
    }
    List<RespReply> items = ReplyParts.items(page.getLast());
    for (int i = 0; i < items.size(); i += itemsPerKey) names.add(name(ReplyParts.bytes(items.get(i))));
    return page.getFirst() instanceof RespReply.Nil ? null : ReplyParts.bytes(page.getFirst());
  }

  /** The first few names in parentheses; empty if there are none. */
  public static Optional<String> listed(String what, List<String> names) {
    if (names.isEmpty()) return Optional.empty();
    return Optional.of(names.stream().limit(NAMES_MAX)
        .collect(Collectors.joining(", ", what + " (", names.size() > NAMES_MAX ? ", ...)" : ")")));
  }

  /**
   * The rules of each user, by its printable name. The passwords of the default user are left out, because each cluster
   * has its own {@code requirepass}.
   *
   * @throws Refusal the user may not run ACL LIST
   */
  public static Map<String, String> users(ClusterLink cluster) throws IOException {
    Map<String, String> users = new TreeMap<>();
    for (RespReply line : ReplyParts.items(cluster.call("ACL", "LIST"))) {
      String[] words = ReplyParts.text(line).split(" ", 3);
      byte[] name = Buffer.buffer(words[1]).getBytes();
      users.put(KeyUnits.printable(name, name.length),
          words[1].equals("default") ? words[2].replaceAll(" (nopass|#\\p{XDigit}+)", "") : words[2]);
    }
    return users;
  }
}
