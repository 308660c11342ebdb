package io.vertikv.resp.replication;

import io.vertikv.resp.rdb.RdbWriter;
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
  private volatile RdbWriter.Dialect dialect = RdbWriter.Dialect.REDIS;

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

  public RdbWriter.Dialect dialect() { return dialect; }

  public long acknowledgedOffset() { return acknowledgedOffset; }

  /** It has asked for the data. */
  public boolean isFed() { return fed; }

  void listensOn(int number) { port = number; }
  /** Only Valkey tells one. */
  void hasVersion(String version) {
    if (version.matches("(9|\\d{2,})\\..*")) dialect = RdbWriter.Dialect.VALKEY_9;
  }

  void wantOnlyFile(boolean wanted) { wantsOnlyFile = wanted; }
  void acknowledged(long offset) { acknowledgedOffset = offset; }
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
