package io.vertikv.tools.warmup;

import io.vertikv.server.node.OpenPort;
import io.vertikv.server.shell.NodeShell;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The traffic that nodes get first: what clients ask when they connect, the everyday commands, alone and in pipelines, and transactions. The compiler takes a branch
 * that the training has never taken for dead, so the commands come in RESP's usual form, on several connections, and meet both new and existing keys.
 * Blocks; for one thread.
 */
public final class WarmUpTraffic implements Closeable {
  private static final int REGIONS = 8;
  private static final int PIPELINE = 16;
  /** Of the most common commands in one round. */
  private static final int REPEATS = 7;
  /** One key in so many is hot. With more, most transactions would have conflicts. */
  private static final int HOT_PART = 16;
  private static final int HOT_KEYS = 200;
  private static final int KEYS = 50_000;
  private static final int TIMEOUT_MILLIS = 10_000;
  private static final String VALUE = "v".repeat(128);
  private static final List<String> GREETING = List.of("CLIENT SETINFO LIB-NAME warm-up", "CLIENT SETNAME warm-up",
      "COMMAND DOCS GET", "COMMAND INFO GET", "CONFIG GET save", "INFO", "DBSIZE", "SCAN 0", "CLUSTER SLOTS",
      "SELECT 0",
      "PING", "HELLO 2");
  private static final List<String> LOGIN = List.of("ACL SETUSER warm-up on >warm-up ~* &* +@all",
      "AUTH warm-up warm-up");
  private static final String QUEUE_SCRIPT = "local n=redis.call('INCR',KEYS[1]) redis.call('HSET','job:'..n,'data',n) "
      + "return redis.call('LPUSH',KEYS[2],n)";
  private static final String TRANSFER_SCRIPT = "redis.call('DECR',KEYS[1]) return redis.call('INCR',KEYS[2])";
  /** # is a random number, $ a value, and QUEUE and TRANSFER are the digests of those scripts. */
  private static final List<String> MOST_COMMON = List.of("SET key:# $", "EVALSHA QUEUE 2 job:id job:waiting",
      "GET key:#", "EVALSHA TRANSFER 2 from:# to:#", "MSET" + " key:# $".repeat(8));
  /** A semicolon separates the commands of a block. */
  private static final List<String> COMMON = List.of("SET key:# $ EX 100", "INCR counter:#", "EXPIRE key:# 100",
      "TTL key:#", "DEL key:#", "HSET hash:# name $", "HGETALL hash:#", "HSET hash field:# $", "HGET hash field:#",
      "LPUSH list $", "RPOP list", "LRANGE list 0 9", "SADD set member:#", "SISMEMBER set member:#",
      "ZADD zset # member:#", "ZRANGE zset 0 9", "XADD stream * field $",
      "MGET key:# key:# key:#", "MULTI;INCR counter:#;SET key:# $;EXEC", "PUBLISH channel $",
      "EVAL return(redis.call('INCR',KEYS[1])) 1 counter:#");
  private static final List<String> PAGES = List.of("/healthz", "/readyz", "/metrics", "/config", "/nothing");

  private final List<RespLink> links = new ArrayList<>();
  private final Map<String, String> digests = new HashMap<>();
  private final SplittableRandom random = new SplittableRandom(1);
  private int rounds;

  /** Connects to a node, and asks for the pages of its admin port. Every second connection logs in as the user {@code warm-up}; the others stay {@code default}. */
  public void connect(NodeShell node, int connections) throws IOException {
    for (String page : PAGES) http(node, "GET", page);
    RespLink first = redis(node);
    links.add(first);
    digests.put("QUEUE", ReplyParts.text(first.call("SCRIPT", "LOAD", QUEUE_SCRIPT)));
    digests.put("TRANSFER", ReplyParts.text(first.call("SCRIPT", "LOAD", TRANSFER_SCRIPT)));
    send(first, GREETING);
    receive(first, GREETING.size());
    for (int i = 1; i < connections; i++) {
      links.add(redis(node));
      if (i % 2 == 0) continue;
      send(links.getLast(), LOGIN);
      receive(links.getLast(), LOGIN.size());
    }
  }

  /** Sends traffic until the node's cluster has {@link #REGIONS} regions, and fails at the deadline. */
  public void split(NodeShell node, long deadlineNanos) throws IOException {
    while (!http(node, "POST", "/placement/regions/split?even=" + REGIONS).matches("(?s).*\"done\"\\s*:\\s*true.*")) {
      if (System.nanoTime() - deadlineNanos > 0) throw new IOException("the regions were not split in time");
      round();
    }
  }

  /** For a time and not a count, so that a slow machine does not prolong the build. The last third has a backup's lease. */
  public void run(Duration duration) throws IOException {
    long endNanos = System.nanoTime() + duration.toNanos();
    runUntil(endNanos - duration.toNanos() / 3);
    send(links.getFirst(), List.of("RETENTION CREATE warm-up 3600 CHANGES"));
    receive(links.getFirst(), 1);
    runUntil(endNanos);
  }

  private void runUntil(long endNanos) throws IOException {
    while (System.nanoTime() - endNanos < 0) round();
  }

  /**
   * One kind of command on all connections; every second round is of the most common ones. A connection sends again while the others still wait, so
   * batches overlap. Errors are ignored: they may occur while regions split.
   */
  void round() throws IOException {
    boolean mostCommon = rounds % 2 == 0;
    List<String> kinds = mostCommon ? MOST_COMMON : COMMON;
    List<String> commands = List.of(kinds.get(rounds++ / 2 % kinds.size()).split(";"));
    // Commands on several keys are transactions over regions, which few clients pipeline.
    boolean pipelines = commands.size() == 1 && !commands.getFirst().matches("(M|EVALSHA).*") && random.nextBoolean();
    List<String> request = pipelines ? Collections.nCopies(PIPELINE, commands.getFirst()) : commands;
    for (RespLink link : links) send(link, request);
    for (int repeats = mostCommon ? REPEATS : 0; repeats >= 0; repeats--) {
      for (RespLink link : links) {
        receive(link, request.size());
        if (repeats > 0) send(link, request);
      }
    }
  }

  private void send(RespLink link, List<String> commands) throws IOException {
    List<List<byte[]>> pipeline = new ArrayList<>();
    for (String command : commands) pipeline.add(words(command));
    link.send(pipeline);
  }

  private static void receive(RespLink link, int replies) throws IOException {
    for (int i = 0; i < replies; i++) link.in().reply();
  }

  private List<byte[]> words(String command) {
    List<byte[]> words = new ArrayList<>();
    for (String word : command.split(" ")) {
      String number = Integer.toString(random.nextInt(random.nextInt(HOT_PART) == 0 ? HOT_KEYS : KEYS));
      String text = word.equals("$") ? VALUE : digests.getOrDefault(word, word).replace("#", number);
      words.add(text.getBytes(StandardCharsets.US_ASCII));
    }
    return words;
  }

  static RespLink redis(NodeShell node) throws IOException {
    OpenPort port = redisPort(node);
    return new RedisServer(port.host(), port.port(), "", "", null).open(TIMEOUT_MILLIS, TIMEOUT_MILLIS);
  }

  /** Returns the whole response. By a plain socket: the classes of an HTTP client would be in the cache of every node. */
  static String http(NodeShell node, String method, String page) throws IOException {
    OpenPort port = port(node, "admin");
    try (Socket socket = new Socket(port.host(), port.port())) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      String request = method + " " + page + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  static OpenPort redisPort(NodeShell node) { return port(node, "Redis"); }

  static OpenPort port(NodeShell node, String what) {
    return node.listening().stream().filter(port -> port.what().startsWith(what)).findFirst().orElseThrow();
  }

  @Override
  public void close() throws IOException { for (RespLink link : links) link.close(); }
}
