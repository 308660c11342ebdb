package io.vertikv.resp.replication;

import io.vertikv.redis.rdb.RdbDialect;
import io.vertikv.store.loop.Loop;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongConsumer;

/** A client that has said REPLCONF or PSYNC, for the thread that feeds it. It stays a session: CLIENT KILL and changes of its user end it. */
public final class ReplicaConnection {
  /** The capability that VertiKV announces last. Other masters ignore it. */
  public static final String READS_REDIS_88 = "vertikv-redis88";

  /** The session of a replica. All methods but {@link #loop} are called on that loop. */
  public interface Link {
    Loop loop();

    String peerAddress();

    /** Returns how many bytes the kernel has yet to take; -1: the connection has ended. */
    long sendUnasked(byte[] bytes);

    void closeAfterReplies();

    void close();
  }

  private final Link session;
  private final String host;
  private volatile int port;
  private volatile boolean wantsOnlyFile;
  private volatile long acknowledgedOffset;
  private volatile boolean fed;
  /** Null: its handshake does not say. */
  private volatile RdbDialect announced;
  private volatile LongConsumer acknowledgements = _ -> {};

  public ReplicaConnection(Link session) {
    this.session = session;
    String address = session.peerAddress();
    host = address.substring(0, address.lastIndexOf(':'));
  }

  public String host() { return host; }

  /** Where it listens, as it has said; 0: it has not. */
  public int port() { return port; }

  /** As {@code redis-cli --rdb}: no changes follow the file. */
  public boolean wantsOnlyFile() { return wantsOnlyFile; }

  /**
   * What it can read. Redis 7.2 and 7.4 have the same handshake, and 7.2 exits at a field's TTL; so a replica that announces nothing gets none unless the
   * operator says so. A client that listens on no port is a tool that fetches a file.
   */
  public RdbDialect dialect(RdbDialect configured) {
    // Redis 8.8 has the same handshake as 8.0.
    if (announced == RdbDialect.REDIS74 && configured == RdbDialect.REDIS88) return configured;
    if (announced != null) return announced;
    return port == 0 || configured == RdbDialect.REDIS74 ? configured : RdbDialect.REDIS72;
  }

  /** @param listener gets each acknowledged offset, on the session's loop */
  public void onAcknowledged(LongConsumer listener) {
    acknowledgements = listener;
  }

  public boolean isVertikv() { return announced == RdbDialect.REDIS88; }

  /** Or a later version. */
  public boolean isRedis8() { return announced == RdbDialect.REDIS74; }

  public long acknowledgedOffset() { return acknowledgedOffset; }

  /** It has asked for the data. */
  public boolean isFed() { return fed; }

  public void listensOn(int number) { port = number; }
  /** Only Valkey tells one. */
  public void hasVersion(String version) {
    announced = version.matches("(9|\\d{2,})\\..*") ? RdbDialect.VALKEY9 : RdbDialect.REDIS72;
  }

  /** The first one came with Redis 8. */
  public void hasCapability(String name) {
    if (name.equalsIgnoreCase("rdb-channel-repl")) announced = RdbDialect.REDIS74;
    if (name.equalsIgnoreCase(READS_REDIS_88)) announced = RdbDialect.REDIS88;
  }

  public void wantOnlyFile(boolean wanted) { wantsOnlyFile = wanted; }

  public void acknowledged(long offset) {
    acknowledgedOffset = offset;
    acknowledgements.accept(offset);
  }

  public void feed() { fed = true; }

  /** Any thread. @param unsent hears, on the session's loop if that still runs, how many bytes the kernel has yet to take; -1: the connection has ended */
  public void send(byte[] bytes, LongConsumer unsent) {
    try {
      session.loop().execute(() -> unsent.accept(session.sendUnasked(bytes)));
    } catch (RejectedExecutionException _) {
      unsent.accept(-1);
    }
  }

  /** Any thread. @param orderly what was sent leaves first */
  public void close(boolean orderly) {
    try {
      session.loop().execute(orderly ? session::closeAfterReplies : session::close);
    } catch (RejectedExecutionException _) {
      // The node has stopped before the feed, and its loop has closed the connection.
    }
  }
}
