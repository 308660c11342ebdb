package io.vertikv.proof.roundtrip;

import static io.vertikv.proof.wire.WireReply.items;
import static io.vertikv.proof.wire.WireReply.text;

import io.vertikv.proof.wire.WireReply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Digests of what a node holds, as its clients read it. It shares no code with {@code vertikv compare}, and uses DUMP
 * only for types without a command that reads the whole value, because DUMP shares its encoder with backups.
 */
final class DataImage {
  /** The kinds of data. Not every copy is meant to have all. */
  enum Space {
    KEYS, FUNCTIONS, RAW_KEYS, TIKV_KEYS, USERS, SETTINGS
  }

  /** The keys that match the pattern, in the databases below that number. */
  record Scope(int databases, String pattern) {
    static final Scope ALL = new Scope(Integer.MAX_VALUE, "*");
  }

  private record Part(Space space, String key, String aspect) {}

  private static final Pattern DATABASE = Pattern.compile("(?m)^db(\\d+):keys=");
  private static final int PAGE = 1_000;
  private static final int NAME_CHARS_MAX = 80;
  /** A raw key's expiry time can only be computed from its TTL, which is read at some moment of a slow pipeline. */
  private static final long RAW_EXPIRY_TOLERANCE_MILLIS = 60_000;
  /** The layout, and what docs/start/migration.md says that copies do not keep. */
  private static final Set<String> STREAM_FIELDS_OF_ONE_NODE = Set.of("radix-tree-keys", "radix-tree-nodes",
      "seen-time", "active-time", "iids-added", "iids-duplicates");
  /** XINFO STREAM shows these defaults only while one of the two counters above is not 0. */
  private static final Map<String, Integer> STREAM_DEFAULTS = Map.of("idmp-duration", 100, "idmp-maxsize", 100,
      "pids-tracked", 0, "iids-tracked", 0);
  private static final Set<String> SERIES_FIELDS_OF_ONE_NODE = Set.of("memoryUsage", "chunkCount");
  private static final int DUMPED_SAMPLES_MAX = 1_000;

  private final SmallNode node;
  private final ReadPipeline reads;
  private final Map<Part, ReplyDigest> parts = new LinkedHashMap<>();
  private final Map<String, Long> rawExpiryMillis = new TreeMap<>();
  private final Set<String> types = new TreeSet<>();

  private DataImage(SmallNode node) {
    this.node = node;
    reads = new ReadPipeline(node);
  }

  /** The node must take no writes meanwhile. @throws IOException also if it refuses to read a value */
  static DataImage of(SmallNode node, Scope scope) throws IOException {
    DataImage image = new DataImage(node);
    for (int db : DATABASE.matcher(exactKeyspace(node)).results()
        .map(line -> Integer.parseInt(line.group(1))).filter(db -> db < scope.databases).toList())
      image.readDatabase(db, scope.pattern);
    node.call("SELECT", "0");
    image.readRawKeys();
    image.readTikvKeys();
    for (WireReply library : items(node.call("FUNCTION", "LIST", "WITHCODE")))
      image.digest(Space.FUNCTIONS, "library " + text(items(library).get(1)), "code", 0)
          .accept(items(library).getLast());
    for (WireReply user : items(node.call("ACL", "LIST")))
      image.digest(Space.USERS, "user " + text(user).split(" ", 3)[1], "rules", 0).accept(user);
    items(node.call("CONFIG", "STORED")).forEach(image.digest(Space.SETTINGS, "the stored settings", "values", 2));
    return image;
  }

  /** Outside a block, INFO may answer with an estimate that leaves out a database. */
  private static String exactKeyspace(SmallNode node) throws IOException {
    String outside = text(node.call("INFO", "keyspace"));
    if (!outside.contains("vertikv_keyspace_estimated:1")) return outside;
    node.call("MULTI");
    node.call("INFO", "keyspace");
    WireReply info = items(node.call("EXEC")).getFirst();
    if (info instanceof WireReply.Failure(String message)) throw new IOException(node + " refuses INFO: " + message);
    return text(info);
  }

  /** Of the selected database. */
  static List<String> keys(SmallNode node, String pattern) throws IOException {
    Set<String> keys = new TreeSet<>();
    String cursor = "0";
    do {
      List<WireReply> page = items(node.call("SCAN", cursor, "MATCH", pattern, "COUNT", "" + PAGE));
      items(page.getLast()).forEach(key -> keys.add(text(key)));
      cursor = text(page.getFirst());
    } while (!cursor.equals("0"));
    return List.copyOf(keys);
  }

  private ReplyDigest digest(Space space, String key, String aspect, int itemsPerElement) {
    return parts.computeIfAbsent(new Part(space, key, aspect), _ -> new ReplyDigest(itemsPerElement));
  }

  private static String name(int db, String key) { return "db " + db + " " + key; }

  private void readDatabase(int db, String pattern) throws IOException {
    node.call("SELECT", "" + db);
    if (pattern.equals("*")) reads.stream(List.of("DBSIZE"), digest(Space.KEYS, "db " + db, "DBSIZE", 0));
    reads.stream(List.of("FT._DEFINITIONS"), digest(Space.KEYS, "db " + db, "indexes", 0));
    for (String key : keys(node, pattern)) {
      String name = name(db, key);
      reads.stream(List.of("PEXPIRETIME", key), digest(Space.KEYS, name, "expiry", 0));
      reads.ask(List.of("TYPE", key), type -> {
        types.add(text(type));
        digest(Space.KEYS, name, "type", 0).accept(type);
        readValue(name, key, text(type));
      });
    }
    reads.run();
  }

  private void readValue(String name, String key, String type) {
    switch (type) {
      case "string" -> read(name, 0, "GET", key);
      case "list" -> read(name, 0, "LRANGE", key, "0", "-1");
      case "set" -> read(name, 1, "SMEMBERS", key);
      case "zset" -> read(name, 0, "ZRANGE", key, "0", "-1", "WITHSCORES");
      case "hash" -> readHash(name, key);
      case "stream" -> readStream(name, key);
      case "ReJSON-RL" -> read(name, 0, "JSON.GET", key);
      case "TSDB-TYPE" -> readSeries(name, key);
      default -> read(name, 0, "DUMP", key);
    }
  }

  private void read(String name, int itemsPerElement, String... command) {
    reads.stream(List.of(command), digest(Space.KEYS, name, "value", itemsPerElement));
  }

  private void readHash(String name, String key) {
    read(name, 2, "HGETALL", key);
    ReplyDigest expiry = digest(Space.KEYS, name, "expiry of fields", 2);
    reads.ask(List.of("HKEYS", key), reply -> {
      List<WireReply> fields = items(reply);
      for (int from = 0; from < fields.size(); from += PAGE)
        readExpiry(key, fields.subList(from, Math.min(fields.size(), from + PAGE)), expiry);
    });
  }

  private void readExpiry(String key, List<WireReply> fields, ReplyDigest into) {
    List<String> command = new ArrayList<>(List.of("HPEXPIRETIME", key, "FIELDS", "" + fields.size()));
    fields.forEach(field -> command.add(text(field)));
    reads.ask(command, times -> {
      for (int i = 0; i < fields.size(); i++) {
        into.accept(fields.get(i));
        into.accept(items(times).get(i));
      }
    });
  }

  /** DUMP also shows the sums of open buckets. But it shows the chunks too, and each copy of a long series cuts its own. */
  private void readSeries(String name, String key) {
    read(name, 0, "TS.RANGE", key, "-", "+", "LATEST");
    reads.ask(List.of("TS.INFO", key), reply -> {
      List<WireReply> fields = items(reply);
      for (int i = 0; i < fields.size(); i += 2) {
        String field = text(fields.get(i));
        if (!SERIES_FIELDS_OF_ONE_NODE.contains(field))
          addLeaves(fields.get(i + 1), digest(Space.KEYS, name, field, 0));
        if (field.equals("totalSamples") && WireReply.number(fields.get(i + 1)) <= DUMPED_SAMPLES_MAX)
          reads.stream(List.of("DUMP", key), digest(Space.KEYS, name, "dump", 0));
      }
    });
  }

  private static void addLeaves(WireReply reply, ReplyDigest into) {
    if (reply instanceof WireReply.Items(List<WireReply> items)) items.forEach(item -> addLeaves(item, into));
    else into.accept(reply);
  }

  private void readStream(String name, String key) {
    read(name, 0, "XRANGE", key, "-", "+");
    reads.ask(List.of("XINFO", "STREAM", key, "FULL", "COUNT", "1"),
        state -> addStreamState(state, digest(Space.KEYS, name, "state", 0)));
    reads.ask(List.of("XINFO", "GROUPS", key), groups -> {
      for (WireReply group : items(groups)) {
        String groupName = text(items(group).get(1));
        if (!items(group).get(5).equals(new WireReply.Number(0)))
          readPending(key, groupName, "-", digest(Space.KEYS, name, "pending of " + shown(groupName), 0));
      }
    });
  }

  private void readPending(String key, String group, String from, ReplyDigest into) {
    reads.ask(List.of("XPENDING", key, group, from, "+", "" + PAGE), reply -> {
      List<WireReply> page = items(reply);
      // The third item is the idle time, which grows.
      for (WireReply entry : page) for (int item : List.of(0, 1, 3)) into.accept(items(entry).get(item));
      if (page.size() == PAGE) readPending(key, group, "(" + text(items(page.getLast()).getFirst()), into);
    });
  }

  private static void addStreamState(WireReply reply, ReplyDigest into) {
    if (!(reply instanceof WireReply.Items(List<WireReply> items))) {
      into.accept(reply);
      return;
    }
    for (int i = 0; i < items.size(); i++) {
      boolean skipped = items.get(i) instanceof WireReply.Text(String field)
          && (STREAM_FIELDS_OF_ONE_NODE.contains(field)
              || STREAM_DEFAULTS.containsKey(field)
                  && items.get(i + 1).equals(new WireReply.Number(STREAM_DEFAULTS.get(field))));
      if (skipped) i++;
      else addStreamState(items.get(i), into);
    }
  }

  private void readRawKeys() throws IOException {
    for (WireReply from = new WireReply.Text(""); from instanceof WireReply.Text(String start);) {
      List<WireReply> reply = items(node.call("RAW.SCAN", start, "", "COUNT", "" + PAGE));
      List<WireReply> page = items(reply.getLast());
      List<List<String>> questions = new ArrayList<>();
      for (int i = 0; i < page.size(); i += 2) {
        digest(Space.RAW_KEYS, "raw key " + text(page.get(i)), "value", 0).accept(page.get(i + 1));
        questions.add(List.of("RAW.PTTL", text(page.get(i))));
      }
      List<WireReply> ttls = node.pipeline(questions);
      for (int i = 0; i < ttls.size(); i++) {
        long ttl = ((WireReply.Number) ttls.get(i)).value();
        rawExpiryMillis.put("raw key " + questions.get(i).getLast(), ttl < 0 ? 0 : System.currentTimeMillis() + ttl);
      }
      from = reply.getFirst();
    }
  }

  private void readTikvKeys() throws IOException {
    for (WireReply from = new WireReply.Text(""); from instanceof WireReply.Text(String start);) {
      List<WireReply> reply = items(node.call("TIKV.SCAN", start, "", "COUNT", "" + PAGE));
      List<WireReply> page = items(reply.getLast());
      for (int i = 0; i < page.size(); i += 2)
        digest(Space.TIKV_KEYS, "tikv key " + text(page.get(i)), "value", 0).accept(page.get(i + 1));
      from = reply.getFirst();
    }
  }

  /** The TYPEs of its keys. */
  Set<String> types() { return types; }

  /** The length of the replies that showed a key of database 0; 0 if there is no such key. */
  long valueBytes(String key) {
    return Stream.of("value", "state").map(aspect -> parts.get(new Part(Space.KEYS, name(0, key), aspect)))
        .filter(Objects::nonNull).mapToLong(ReplyDigest::bytes).sum();
  }

  /** One line for each key that differs. */
  List<String> differences(DataImage copy, Set<Space> spaces) {
    Set<Part> all = new LinkedHashSet<>(parts.keySet());
    all.addAll(copy.parts.keySet());
    Map<String, String> byKey = new TreeMap<>();
    for (Part part : all) {
      String difference = spaces.contains(part.space) ? difference(part, copy) : null;
      if (difference != null) byKey.putIfAbsent(part.key, shown(part.key) + ": " + difference);
    }
    return List.copyOf(byKey.values());
  }

  private String difference(Part part, DataImage copy) {
    ReplyDigest ours = parts.get(part);
    ReplyDigest theirs = copy.parts.get(part);
    if (ours == null || theirs == null) return ours == null ? "only in the copy" : "missing in the copy";
    if (!ours.isSameAs(theirs)) return part.aspect + " is " + ours + "; in the copy " + theirs;
    if (part.space != Space.RAW_KEYS) return null;
    long apartMillis = rawExpiryMillis.get(part.key) - copy.rawExpiryMillis.get(part.key);
    return Math.abs(apartMillis) > RAW_EXPIRY_TOLERANCE_MILLIS ? "its expiry is " + apartMillis + " ms off" : null;
  }

  private static String shown(String name) { return ReplyDigest.printable(name, NAME_CHARS_MAX); }
}
