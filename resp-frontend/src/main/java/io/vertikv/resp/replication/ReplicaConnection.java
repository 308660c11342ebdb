package io.vertikv.resp.replication;

import io.vertikv.resp.rdb.RdbDialect;
import io.vertikv.resp.session.Session;
import java.util.function.LongConsumer;

/** A client that has said REPLCONF or PSYNC, for the thread that feeds it. It stays a session: CLIENT KILL and changes of its user end it. */
public final class ReplicaConnection {
  private final Session session;
  private final String host;
  private volatile int port;
  private volatile boolean wantsOnlyFile;
  private volatile long acknowledgedOffset;
  private volatile boolean fed;
  /** Null: its handshake does not say. */
  private volatile RdbDialect announced;
  private volatile LongConsumer acknowledgements = _ -> {};

  ReplicaConnection(Session session) {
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
    if (announced != null) return announced;
    return port == 0 || configured == RdbDialect.REDIS74 ? configured : RdbDialect.REDIS72;
  }

  /** @param listener gets each acknowledged offset, on the session's loop */
  public void onAcknowledged(LongConsumer listener) {
    acknowledgements = listener;
  }

  public long acknowledgedOffset() { return acknowledgedOffset; }

  /** It has asked for the data. */
  public boolean isFed() { return fed; }

  void listensOn(int number) { port = number; }
  /** Only Valkey tells one. */
  void hasVersion(String version) {
    announced = version.matches("(9|\\d{2,})\\..*") ? RdbDialect.VALKEY9 : RdbDialect.REDIS72;
  }

  /** This one came with Redis 8. */
  void hasCapability(String name) {
    if (name.equalsIgnoreCase("rdb-channel-repl")) announced = RdbDialect.REDIS74;
  }

  void wantOnlyFile(boolean wanted) { wantsOnlyFile = wanted; }

  void acknowledged(long offset) {
    acknowledgedOffset = offset;
    acknowledgements.accept(offset);
  }

  void feed() { fed = true; }

  /** Any thread. @param unsent hears, on the session's loop, how many bytes the kernel has yet to take; -1: the connection has ended */
  public void send(byte[] bytes, LongConsumer unsent) {
    session.loop()
        .execute(() -> unsent.accept(session.isClosing() || session.isClosed() ? -1 : session.sendUnasked(bytes)));
  }

  /** Any thread. @param orderly what was sent leaves first */
  public void close(boolean orderly) {
    session.loop().execute(orderly ? session::closeAfterReplies : session::close);
  }
}
