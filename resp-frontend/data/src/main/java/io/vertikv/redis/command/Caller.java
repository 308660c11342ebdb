package io.vertikv.redis.command;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.fence.WriteFence;

/**
 * The restricted user for whom a script runs, or a command that checks keys itself. It travels with the command, because the leader may not know the user yet.
 *
 * @param client  its line of CLIENT LIST; nodes before cluster version 6 send only the address
 * @param encoded the user and its rules
 * @param deadline of the connection's writes, on the monotonic clock of its node; 0: none
 */
public record Caller(String client, byte[] encoded, long deadline) {
  /** For a command on a range of raw keys, which has a caller only if its user has no right to SQL's keys. */
  public static final Caller WITHOUT_SQL = new Caller("", new byte[0]);

  /** For the commands by which a node repeats a master's writes. They also run while the full copy is incomplete. */
  public static final Caller FOLLOWER = new Caller("follower", new byte[0]);

  private static final Caller RESTORER = new Caller("restore", new byte[0]);
  private static final String STANDBY = "standby";
  /** The client of a caller that has only a deadline. */
  private static final String UNRESTRICTED = "unrestricted";

  public Caller(String client, byte[] encoded) { this(client, encoded, 0); }

  /** @param caller null: the command has none yet */
  public static Caller withDeadline(Caller caller, long deadline) {
    return caller == null
        ? new Caller(UNRESTRICTED, new byte[0], deadline)
        : new Caller(caller.client, caller.encoded, deadline);
  }

  /** For the commands by which a standby applies its primary's commits. */
  public static Caller ofStandby(long writer) {
    return new Caller(STANDBY, new ByteWriter().u64(writer).toByteArray());
  }

  /**
   * For the commands of a restore, which also run while that restore is unfinished. A byte behind the token says that the user has no
   * right to SQL's keys.
   */
  public static Caller ofRestore(long writer, boolean usesSql) {
    if (writer == WriteFence.CLIENTS && usesSql) return RESTORER;
    ByteWriter encoded = new ByteWriter().u64(writer);
    return new Caller(RESTORER.client, (usesSql ? encoded : encoded.u8(1)).toByteArray());
  }

  boolean restoresWithoutSql() { return restores() && encoded.length > Long.BYTES; }

  boolean writesCopy() { return client.equals(STANDBY) || client.equals(FOLLOWER.client) || restores(); }

  boolean restricts() { return !writesCopy() && !client.equals(UNRESTRICTED); }

  boolean restores() { return client.equals(RESTORER.client); }

  long writer() { return writesCopy() && encoded.length > 0 ? new ByteReader(encoded).u64() : WriteFence.CLIENTS; }
}
