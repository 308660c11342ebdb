package io.vertikv.tools.warmup;

import io.vertikv.server.node.OpenPort;
import io.vertikv.server.shell.NodeShell;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.RespLink;
import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The traffic that nodes get first: what clients ask when they connect, and the everyday commands, alone and in pipelines. The compiler takes a branch
 * that the training has never taken for dead, so the commands come in RESP's usual form, on several connections, and meet both new and existing keys.
 * Blocks; for one thread.
 */
public final class WarmUpTraffic implements Closeable {
  private static final int CONNECTIONS_PER_NODE = 4;
  private static final int PIPELINE = 16;
  private static final int HOT_KEYS = 200;
  private static final int KEYS = 1_000_000;
  private static final int TIMEOUT_MILLIS = 10_000;
  private static final String VALUE = "v".repeat(128);
  private static final List<String> GREETING = List.of("CLIENT SETINFO LIB-NAME warm-up", "CLIENT SETNAME warm-up",
      "COMMAND DOCS GET", "COMMAND INFO GET", "CONFIG GET save", "INFO", "DBSIZE", "SCAN 0", "CLUSTER SLOTS",
      "SELECT 0",
      "PING", "HELLO 2");
  /** # is a random number, and $ a value. */
  private static final List<String> MOST_COMMON = List.of("SET key:# $", "GET key:#");
  /** A semicolon separates the commands of a block. */
  private static final List<String> COMMON = List.of("SET key:# $ EX 100", "INCR counter:#", "EXPIRE key:# 100",
      "TTL key:#", "DEL key:#", "HSET hash:# name $", "HGETALL hash:#", "HSET hash field:# $", "HGET hash field:#",
      "LPUSH list $", "RPOP list", "LRANGE list 0 9", "SADD set member:#", "SISMEMBER set member:#",
      "ZADD zset # member:#", "ZRANGE zset 0 9", "XADD stream * field $", "MSET key:# $ key:# $",
      "MGET key:# key:# key:#", "MULTI;INCR counter:#;SET key:# $;EXEC", "PUBLISH channel $",
      "EVAL return(redis.call('INCR',KEYS[1])) 1 counter:#");
  private static final List<String> PAGES = List.of("/healthz", "/readyz", "/metrics", "/config", "/nothing");

  private final List<RespLink> links = new ArrayList<>();
  private final SplittableRandom random = new SplittableRandom(1);
  private int rounds;

  /** Connects to a node, and asks for the pages of its admin port. */
  public void connect(NodeShell node) throws IOException {
    for (String page : PAGES) http(node, "GET", page);
    for (int i = 0; i < CONNECTIONS_PER_NODE; i++) links.add(redis(node));
    links.getLast().send(GREETING.stream().map(this::words).toList());
    for (int i = 0; i < GREETING.size(); i++) links.getLast().in().reply();
  }

  /** For a time and not a count, so that a slow machine does not prolong the build. */
  public void run(Duration duration) throws IOException {
    for (long endNanos = System.nanoTime() + duration.toNanos(); System.nanoTime() - endNanos < 0;) round();
  }

  /**
   * One kind of command on all connections at once; every second round is of SET or GET. Errors are ignored: they may occur while regions split.
   */
  void round() throws IOException {
    List<String> kinds = rounds % 2 == 0 ? MOST_COMMON : COMMON;
    List<String> commands = List.of(kinds.get(rounds++ / 2 % kinds.size()).split(";"));
    // Commands on several keys are transactions over regions, which a connection runs one after the other.
    boolean pipelines = commands.size() == 1 && !commands.getFirst().startsWith("M") && random.nextBoolean();
    int repeats = pipelines ? PIPELINE : 1;
    for (RespLink link : links) {
      List<List<byte[]>> pipeline = new ArrayList<>();
      for (int i = 0; i < repeats; i++) for (String command : commands) pipeline.add(words(command));
      link.send(pipeline);
    }
    for (RespLink link : links) for (int i = 0; i < repeats * commands.size(); i++) link.in().reply();
  }

  private List<byte[]> words(String command) {
    List<byte[]> words = new ArrayList<>();
    for (String word : command.split(" ")) {
      String number = Integer.toString(random.nextInt(random.nextBoolean() ? HOT_KEYS : KEYS));
      words.add(word.replace("#", number).replace("$", VALUE).getBytes(StandardCharsets.US_ASCII));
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

  private static OpenPort port(NodeShell node, String what) {
    return node.listening().stream().filter(port -> port.what().startsWith(what)).findFirst().orElseThrow();
  }

  @Override
  public void close() throws IOException { for (RespLink link : links) link.close(); }
}
