package io.vertikv.proof.check.search;

import io.vertikv.proof.check.search.SearchedValue.Fields;
import io.vertikv.proof.check.search.SearchedValue.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** The keys that the indexes cover, and the writes to them. */
final class SearchedKeys {
  /** The last one has a hash tag, so its keys lie in one region. */
  static final List<String> PREFIXES = List.of("found:a", "found:b", "{found}:");
  static final List<String> COLOURS = List.of("red", "blue");

  private static final int WRITABLE_KEYS = 15;
  private static final int KEYS_PER_WRITE_MAX = 4;
  private static final int SHORT_TTL_MILLIS_MAX = 200;
  /** Less than any step of a clock. */
  private static final int LONG_TTL_MILLIS = 50_000;
  /** With it, a hash has a row for each field. */
  private static final String PADDING = "x".repeat(65);
  private static final String RUN_ALL = """
      local at = 1
      while at <= #ARGV do
        redis.call(unpack(ARGV, at + 1, at + ARGV[at]))
        at = at + ARGV[at] + 1
      end
      return 1""";

  /** Commands that take effect together, and the keys that wait for their outcome. */
  record Write(List<List<String>> commands, List<WrittenStates<SearchedValue>> keys) {
    List<String> asScript() {
      List<String> words = new ArrayList<>(List.of("EVAL", RUN_ALL, Integer.toString(keys.size())));
      keys.forEach(key -> words.add(key.name()));
      for (List<String> command : commands) {
        words.add(Integer.toString(command.size()));
        words.addAll(command);
      }
      return words;
    }
  }

  private final ExpiryJudge judge;
  private final List<WrittenStates<SearchedValue>> all = new ArrayList<>();
  private long versions;

  SearchedKeys(ExpiryJudge judge) { this.judge = judge; }

  /** Keys are only added, at the end. */
  List<WrittenStates<SearchedValue>> all() { return all; }

  long lastVersion() { return versions; }

  Write begin(RandomGenerator random) {
    Write write = new Write(new ArrayList<>(), new ArrayList<>());
    for (int left = random.nextBoolean() ? 1 : 1 + random.nextInt(KEYS_PER_WRITE_MAX); left > 0; left--) {
      WrittenStates<SearchedValue> key = writable(random);
      write.keys.add(key);
      if (key.last().fields != null && !key.last().expires() && random.nextBoolean()) change(key, write, random);
      else key.begin(replace(key.name(), key.last(), write.commands, random));
    }
    return write;
  }

  private WrittenStates<SearchedValue> writable(RandomGenerator random) {
    List<WrittenStates<SearchedValue>> free = all.stream().filter(WrittenStates::isWritable).toList();
    if (!free.isEmpty() && all.stream().filter(key -> !key.isAbandoned()).count() >= WRITABLE_KEYS)
      return free.get(random.nextInt(free.size()));
    all.add(new WrittenStates<>(PREFIXES.get(all.size() % PREFIXES.size()) + all.size(), SearchedValue.NONE));
    return all.getLast();
  }

  private Fields newFields(RandomGenerator random) {
    return new Fields(++versions, COLOURS.get(random.nextInt(COLOURS.size())));
  }

  private SearchedValue replace(String key, SearchedValue old, List<List<String>> commands, RandomGenerator random) {
    int kind = random.nextInt(10);
    if (kind < 2) {
      commands.add(kind == 0 ? List.of("DEL", key) : List.of("SET", key, "text"));
      return kind == 0 ? SearchedValue.NONE : SearchedValue.STRING;
    }
    Type type = kind < 7 ? Type.HASH : Type.JSON;
    Fields fields = newFields(random);
    if (old.expires() || (old.type != type && old.type != Type.NONE)) commands.add(List.of("DEL", key));
    String version = Long.toString(fields.version());
    if (type == Type.JSON)
      commands.add(List.of("JSON.SET", key, "$", "{\"v\":" + version + ",\"c\":\"" + fields.colour() + "\"}"));
    else commands.add(List.of("HSET", key, "v", version, "c", fields.colour(), "padding", kind == 2 ? PADDING : ""));
    return new SearchedValue(type, fields);
  }

  /** For a document of which nothing expires. */
  private void change(WrittenStates<SearchedValue> key, Write write, RandomGenerator random) {
    SearchedValue old = key.last();
    String name = key.name();
    boolean isHash = old.type == Type.HASH;
    int kind = random.nextInt(6);
    if (kind < 2) {
      boolean onlyColour = isHash && kind == 0;
      long ttlMillis = random.nextInt(3) == 0 ? LONG_TTL_MILLIS : 1 + random.nextInt(SHORT_TTL_MILLIS_MAX);
      String ttl = Long.toString(ttlMillis);
      write.commands
          .add(onlyColour ? List.of("HPEXPIRE", name, ttl, "FIELDS", "1", "c") : List.of("PEXPIRE", name, ttl));
      key.begin(old.expiring(ttlMillis, judge.nowNanos(), onlyColour));
    } else if (kind < 4) {
      String version = Long.toString(++versions);
      write.commands.add(isHash ? List.of("HSET", name, "v", version) : List.of("JSON.SET", name, "$.v", version));
      key.begin(new SearchedValue(old.type, new Fields(versions, old.fields.colour())));
    } else if (kind == 4) {
      write.commands.add(isHash ? List.of("HDEL", name, "c") : List.of("JSON.DEL", name, "$.c"));
      key.begin(new SearchedValue(old.type, new Fields(old.fields.version(), null)));
    } else {
      key.begin(SearchedValue.NONE);
      WrittenStates<SearchedValue> target = writable(random);
      target.begin(old);
      write.keys.add(target);
      write.commands.add(List.of("RENAME", name, target.name()));
    }
  }
}
