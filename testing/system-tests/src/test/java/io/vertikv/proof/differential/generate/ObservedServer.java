package io.vertikv.proof.differential.generate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertikv.proof.generate.TestCommand;
import io.vertikv.proof.generate.TestedType;
import io.vertikv.proof.generate.TestedTypes;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.server.TestServer;
import io.vertikv.resp.server.Wire;
import io.vertikv.txn.MapTx.Touch;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A server in memory that holds the keys which {@code WordGenerator} draws, and reports which of them a request touches in storage. */
final class ObservedServer implements AutoCloseable {
  /** What a user may do with one key. Each of these users may run all commands, and do everything with all other keys. */
  enum Access {
    NONE, READ, WRITE
  }

  /** @param touched by the key's name, in any database or among the raw keys */
  record Outcome(String replies, Map<String, Set<Touch>> touched) {}

  private static final int SETTLING_TURNS = 8;
  /** A commit keeps its record beside one of its keys, which it may only have read. See {@link RedisKeys}. */
  private static final byte COMMIT_RECORD = 5;
  private static final String SECRET = "secret-of-";
  private static final Map<Character, List<String>> CONTENTS = Map.ofEntries(
      Map.entry('s', List.of("SET @ #")),
      Map.entry('w', List.of("SET @ #")),
      Map.entry('h', List.of("HSET @ f1 # f2 # 1 1 # 2")),
      Map.entry('l', List.of("RPUSH @ # 1 2 3 #")),
      Map.entry('t', List.of("SADD @ # 1 2 3")),
      Map.entry('z', List.of("ZADD @ 0 # 1 1 2 2 3 3")),
      Map.entry('g', List.of("GEOADD @ 13 38 # 13.1 38 1 13 38.1 2")),
      Map.entry('p', List.of("PFADD @ 1 2")),
      Map.entry('x', List.of("XADD @ 1-1 f #", "XADD @ 2-1 f #", "XGROUP CREATE @ g1 0",
          "XREADGROUP GROUP g1 c1 COUNT 1 STREAMS @ >")));

  private final TestServer server = TestServer.start();
  private final List<String> keys = new ArrayList<>(List.of("w_1", "w_2", "w_3"));
  private final Map<String, Set<Touch>> touched = new HashMap<>();
  private final Runnable restore;

  ObservedServer() {
    for (char type : "shltzxgp".toCharArray()) keys.addAll(List.of(type + "1", type + "2", "{a}" + type, "{b}" + type));
    for (TestedType type : TestedTypes.ALL) keys.addAll(type.keys());
    try (Wire wire = server.connect()) {
      for (String key : keys) {
        fill(wire, key);
        for (Access access : Access.values()) addUser(wire, key, access);
      }
      addRule(wire);
      assertEquals("OK", wire.ask("ACL", "SETUSER", "reader", "on", "nopass", "~*", "&*", "+@all", "-@write"));
      wire.ask("SET", "s2", "5");
      wire.ask("FUNCTION", "LOAD",
          "#!lua name=fixed\nredis.register_function{function_name='peek', flags={'no-writes'},"
              + " callback=function(keys, names) return redis.call('GET', names[1]) end}");
    }
    restore = server.region().tx().remember();
    server.region().tx().observe(this::note);
  }

  /** Part of the key's value, and of no other. */
  static String secret(String key) {
    return SECRET + key;
  }

  static String user(String key, Access access) { return access + "-" + key; }

  private static void fill(Wire wire, String key) {
    List<String> commands = new ArrayList<>(TestedTypes.ALL.stream().filter(type -> type.keys().contains(key))
        .findFirst().map(TestedType::sample).orElseGet(() -> CONTENTS.get(key.charAt(key.startsWith("{") ? 3 : 0))));
    commands.add("RAW.SET @ #");
    commands.add("TIKV.SET @ # 2 NEWEST 1 0 0 0");
    for (String command : commands) {
      String reply = wire.ask(TestedType.words(command, key, secret(key)).toArray(String[]::new));
      assertFalse(reply.startsWith("(error)"), command + ": " + reply);
    }
  }

  /** Between keys that are never drawn, because a rule writes its destination for any user who may write the source. */
  private void addRule(Wire wire) {
    for (String key : List.of("source", "sums")) {
      keys.add(key);
      assertEquals("OK", wire.ask("TS.CREATE", key));
      for (Access access : Access.values()) addUser(wire, key, access);
    }
    assertEquals("OK", wire.ask("TS.CREATERULE", "source", "sums", "AGGREGATION", "sum", "10"));
  }

  private static void addUser(Wire wire, String key, Access access) {
    List<String> words = new ArrayList<>(
        List.of("ACL", "SETUSER", user(key, access), "on", "nopass", "&*", "+@all", "~" + key + "?*"));
    // Together these patterns match every name but the key.
    for (int i = 0; i < key.length(); i++)
      words.addAll(List.of("~" + key.substring(0, i), "~" + key.substring(0, i) + "[^" + key.charAt(i) + "]*"));
    if (access != Access.NONE) words.add((access == Access.READ ? "%R~" : "%W~") + key);
    assertEquals("OK", wire.ask(words.toArray(String[]::new)));
  }

  private void note(byte[] stored, Touch touch) {
    byte[] unit = KeySpaces.UNITS.startOf(stored);
    boolean ordered = KeySpaces.of(unit) != KeySpaces.REDIS;
    if (!ordered && !RedisKeys.isOfKey(unit)
        || stored.length >= unit.length && stored[unit.length - 1] == COMMIT_RECORD)
      return;
    String key = new String(ordered ? KeySpaces.of(unit).nameOf(unit) : RedisKeys.keyOf(unit).name(),
        StandardCharsets.ISO_8859_1);
    if (keys.contains(key)) touched.computeIfAbsent(key, _ -> EnumSet.noneOf(Touch.class)).add(touch);
  }

  /** Sends the commands over a new connection. Every request finds the same data. */
  Outcome run(String user, List<TestCommand> commands) {
    whenIdle(() -> {
      restore.run();
      touched.clear();
      return null;
    });
    try (Wire wire = server.connect()) {
      String replies = wire.send(TestCommand.of("AUTH", user, "any").encoded()
          + commands.stream().map(TestCommand::encoded).collect(Collectors.joining()) + "QUIT\r\n").untilClosed();
      assertEquals("+OK\r\n", replies.substring(0, 5), user);
      return whenIdle(() -> new Outcome(replies.substring(5), new TreeMap<>(touched)));
    }
  }

  /** Whether the last request has copied the secret of the key into another one. */
  boolean hasCopied(String key) {
    return whenIdle(() -> server.region().tx().data().entrySet().stream().anyMatch(row -> {
      String name = new String(KeySpaces.UNITS.startOf(row.getKey()), StandardCharsets.ISO_8859_1);
      return !name.contains(key) && (new String(row.getKey(), StandardCharsets.ISO_8859_1)
          + new String(row.getValue(), StandardCharsets.ISO_8859_1)).contains(secret(key));
    }));
  }

  /** On the server's loop, after the turns in which a transaction releases its locks behind its reply. */
  private <T> T whenIdle(Supplier<T> work) {
    Executor loop = server.loops().getFirst().loop()::execute;
    CompletableFuture<Void> idle = CompletableFuture.completedFuture(null);
    for (int turn = 0; turn < SETTLING_TURNS; turn++) idle = idle.thenRunAsync(() -> {}, loop);
    return TestServer.await(idle.thenApplyAsync(_ -> work.get(), loop));
  }

  @Override
  public void close() { server.close(); }
}
