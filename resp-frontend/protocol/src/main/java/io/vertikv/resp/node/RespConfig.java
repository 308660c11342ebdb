package io.vertikv.resp.node;

import io.vertikv.resp.protocol.RespDecoder;
import io.vertikv.store.admission.AdmissionLimits;

/**
 * What the front end can be told. Immutable; CONFIG SET replaces it as a whole ({@code FrontEnd.configure}).
 *
 * @param host address to listen on
 * @param port 0: any free one
 * @param backlog connections that the kernel holds before they are accepted
 * @param databases what SELECT accepts: 0 to databases - 1
 * @param password of the user "default"; empty: nobody has to authenticate
 * @param idleSeconds a connection without traffic for so long is closed; 0: never
 * @param drainMillis how long a stop waits for clients to take the replies to what was read; then they are cut off
 * @param slowMicros commands that ran for at least so long go to the slow log; negative: none
 * @param clusterMode whether INFO and HELLO say that the mode is cluster; nothing else depends on it
 * @param keepAliveSeconds a client that says nothing for so long is asked by the kernel whether it is still there; 0: never
 */
public record RespConfig(String host, int port, int backlog, int databases, String password, int idleSeconds,
    long drainMillis, long slowMicros, Limits limits, boolean clusterMode, int keepAliveSeconds) {
  /** No value can be larger: it has to fit into one Raft entry. */
  public static final long BULK_BYTES_HARD = 64L << 20;

  /** As Redis. */
  public static final int KEEP_ALIVE_SECONDS = 300;
  /** What a reply may take that comes from another node, whatever is configured. */
  private static final long TRAVELLING_REPLY_BYTES_MAX = 64L << 20;

  /**
   * The bounds of what clients can make the server hold.
   *
   * @param connectionsMax accepted at the same time; the next ones get an error and are closed
   * @param bulkBytesMax one argument
   * @param argumentsMax arguments of one command
   * @param inlineBytesMax one line: an inline command, a length
   * @param requestBytesMax one command with all its arguments
   * @param blockBytesMax commands queued by MULTI; and as much again for keys watched
   * @param outstandingMax commands of one connection that wait for their outcome; then its socket is not read
   * @param inputBytesMax bytes of one connection that were read and not parsed; then its socket is not read
   * @param outputBytesHigh bytes of replies that the client has not taken; then its socket is not read, and further replies wait
   * @param outputBytesMax the longest reply
   * @param stranger what a client may send before it has authenticated
   * @param load bytes of commands in the server's hands
   * @param subscribers what they have subscribed to, and what they have not taken of it
   */
  public record Limits(int connectionsMax, int bulkBytesMax, int argumentsMax, int inlineBytesMax, int requestBytesMax,
      long blockBytesMax, int outstandingMax, int inputBytesMax, int outputBytesHigh, long outputBytesMax,
      RespDecoder.UnauthenticatedLimits stranger, Load load, Subscribers subscribers) {
    public Limits(int connectionsMax, int bulkBytesMax, int argumentsMax, int inlineBytesMax, int requestBytesMax,
        long blockBytesMax, int outstandingMax, int inputBytesMax, int outputBytesHigh, long outputBytesMax) {
      this(connectionsMax, bulkBytesMax, argumentsMax, inlineBytesMax, requestBytesMax, blockBytesMax, outstandingMax,
          inputBytesMax, outputBytesHigh, outputBytesMax, RespDecoder.UnauthenticatedLimits.DEFAULT, Load.DEFAULT,
          Subscribers.DEFAULT);
    }

    public Limits {
      atLeast(1, connectionsMax, "connectionsMax");
      atLeast(1024, bulkBytesMax, "bulkBytesMax");
      atLeast(16, argumentsMax, "argumentsMax");
      atLeast(64, inlineBytesMax, "inlineBytesMax");
      atLeast(bulkBytesMax, requestBytesMax, "requestBytesMax");
      atLeast(1024, blockBytesMax, "blockBytesMax");
      atLeast(1, outstandingMax, "outstandingMax");
      atLeast(1024, inputBytesMax, "inputBytesMax");
      atLeast(1024, outputBytesHigh, "outputBytesHigh");
      atLeast(outputBytesHigh, outputBytesMax, "outputBytesMax");
    }

    /** Of what another node asks for. */
    public long travellingReplyBytesMax() {
      return Math.min(outputBytesMax, TRAVELLING_REPLY_BYTES_MAX);
    }

    public Limits withConnectionsMax(int connectionsMax) {
      return new Limits(connectionsMax, bulkBytesMax, argumentsMax, inlineBytesMax, requestBytesMax, blockBytesMax,
          outstandingMax, inputBytesMax, outputBytesHigh, outputBytesMax, stranger, load, subscribers);
    }

    public Limits withAdmission(AdmissionLimits admission) {
      return new Limits(connectionsMax, bulkBytesMax, argumentsMax, inlineBytesMax, requestBytesMax, blockBytesMax,
          outstandingMax, inputBytesMax, outputBytesHigh, outputBytesMax, stranger,
          new Load(load.pipelineBytesMax, load.pipelinesBytesMax, load.inputsBytesMax, load.repliesBytesMax,
              load.socketsBytesMax, admission),
          subscribers);
    }

    public Limits withSubscribers(Subscribers subscribers) {
      return new Limits(connectionsMax, bulkBytesMax, argumentsMax, inlineBytesMax, requestBytesMax, blockBytesMax,
          outstandingMax, inputBytesMax, outputBytesHigh, outputBytesMax, stranger, load, subscribers);
    }

    public static Limits defaults() {
      return new Limits(10_000, 16 << 20, 1 << 22, 64 << 10, 64 << 20, 64L << 20, 4096, 64 << 10, 1 << 20, 256L << 20);
    }
  }

  /**
   * @param pipelineBytesMax commands of one connection that wait for their outcome; then its socket is not read
   * @param pipelinesBytesMax the same of all connections; then each may have only one small command under way
   * @param inputsBytesMax of all connections: unfinished requests, beyond inputBytesMax of each, transactions, watched and
   * awaited keys, tracking prefixes; then clients that hold much are told BUSY
   * @param repliesBytesMax long replies of all connections that were not taken yet; then who asks for another one is told BUSY
   * @param socketsBytesMax of all connections: encoded bytes that the kernel has not taken; then each may have only a few kilobytes of them
   */
  public record Load(long pipelineBytesMax, long pipelinesBytesMax, long inputsBytesMax, long repliesBytesMax,
      long socketsBytesMax, AdmissionLimits admission) {
    public static final Load DEFAULT = new Load(64L << 20, 256L << 20, 256L << 20, 512L << 20, 256L << 20);

    public Load(long pipelineBytesMax, long pipelinesBytesMax, long inputsBytesMax, long repliesBytesMax,
        long socketsBytesMax) {
      this(pipelineBytesMax, pipelinesBytesMax, inputsBytesMax, repliesBytesMax, socketsBytesMax,
          AdmissionLimits.DEFAULT);
    }

    public Load {
      atLeast(1024, pipelineBytesMax, "pipelineBytesMax");
      atLeast(1024, pipelinesBytesMax, "pipelinesBytesMax");
      atLeast(1024, inputsBytesMax, "inputsBytesMax");
      atLeast(1024, repliesBytesMax, "repliesBytesMax");
      atLeast(1024, socketsBytesMax, "socketsBytesMax");
    }
  }

  /**
   * How far one subscriber may be behind: client-output-buffer-limit.
   *
   * @param hardBytes then he is cut off at once; 0: never
   * @param softBytes when he owes more for longer than softSeconds, too; 0: never
   * @param totalBytes what all subscribers may owe, and as much again for subscriptions and for tracked keys
   */
  public record Subscribers(long hardBytes, long softBytes, long softSeconds, long totalBytes) {
    /** As in Redis, which has no limit for all. */
    public static final Subscribers DEFAULT = new Subscribers(32L << 20, 8L << 20, 60, 256L << 20);

    public Subscribers {
      atLeast(0, hardBytes, "hardBytes");
      atLeast(0, softBytes, "softBytes");
      atLeast(0, softSeconds, "softSeconds");
      atLeast(1024, totalBytes, "totalBytes");
    }
  }

  public RespConfig(String host, int port, int backlog, int databases, String password, int idleSeconds,
      long drainMillis, long slowMicros, Limits limits) {
    this(host, port, backlog, databases, password, idleSeconds, drainMillis, slowMicros, limits, false,
        KEEP_ALIVE_SECONDS);
  }

  public RespConfig {
    if (host.isEmpty()) throw new IllegalArgumentException("host is empty");
    if (port < 0 || port > 65_535) throw new IllegalArgumentException("port is " + port + ", not 0 to 65535");
    atLeast(1, backlog, "backlog");
    if (databases < 1 || databases > 65_536) {
      throw new IllegalArgumentException("databases is " + databases + ", not 1 to 65536");
    }
    atLeast(0, idleSeconds, "idleSeconds");
    atLeast(0, drainMillis, "drainMillis");
    atLeast(0, keepAliveSeconds, "keepAliveSeconds");
  }

  public static RespConfig defaults() {
    return new RespConfig("127.0.0.1", 6379, 511, 16, "", 0, 10_000, 10_000, Limits.defaults());
  }

  /** In Redis' words. */
  public String mode() { return clusterMode ? "cluster" : "standalone"; }

  public RespConfig listeningOn(String host, int port) {
    return new RespConfig(host, port, backlog, databases, password, idleSeconds, drainMillis, slowMicros, limits,
        clusterMode, keepAliveSeconds);
  }

  public RespConfig withPassword(String password) {
    return new RespConfig(host, port, backlog, databases, password, idleSeconds, drainMillis, slowMicros, limits,
        clusterMode, keepAliveSeconds);
  }

  public RespConfig withIdleSeconds(int idleSeconds) {
    return new RespConfig(host, port, backlog, databases, password, idleSeconds, drainMillis, slowMicros, limits,
        clusterMode, keepAliveSeconds);
  }

  public RespConfig withDrainMillis(long drainMillis) {
    return new RespConfig(host, port, backlog, databases, password, idleSeconds, drainMillis, slowMicros, limits,
        clusterMode, keepAliveSeconds);
  }

  public RespConfig withSlowMicros(long slowMicros) {
    return new RespConfig(host, port, backlog, databases, password, idleSeconds, drainMillis, slowMicros, limits,
        clusterMode, keepAliveSeconds);
  }

  public RespConfig withLimits(Limits limits) {
    return new RespConfig(host, port, backlog, databases, password, idleSeconds, drainMillis, slowMicros, limits,
        clusterMode, keepAliveSeconds);
  }

  public RespConfig withKeepAliveSeconds(int keepAliveSeconds) {
    return new RespConfig(host, port, backlog, databases, password, idleSeconds, drainMillis, slowMicros, limits,
        clusterMode, keepAliveSeconds);
  }

  private static void atLeast(long least, long value, String name) {
    if (value < least) throw new IllegalArgumentException(name + " is " + value + ", less than " + least);
  }
}
