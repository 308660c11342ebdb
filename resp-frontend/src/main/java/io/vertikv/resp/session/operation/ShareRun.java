package io.vertikv.resp.session.operation;

import io.vertikv.resp.command.Databases;
import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.Tx;
import io.vertikv.txn.change.RetentionLease;
import io.vertikv.txn.region.RegionOperation.Mode;

/**
 * One region's share of a command on the whole key space where it runs, and its outcome: the command itself, on what the region
 * has, and where the region ends, so that whoever asks goes on from there, whatever the region was thought to be.
 *
 * <pre>
 * outcome: the region's end sized | outcome of the command
 * </pre>
 */
final class ShareRun {
  /** The database is the number that the client says, and the region knows what is stored behind it. */
  static final long AS_SAID = -1;
  /** The database is the stored one, whatever has been agreed on since. */
  static final long AS_STORED = 0;

  /** Of a flush where changes are logged: their readers could not repeat one that goes region by region. Nothing was done here. */
  static final RespReply ONLY_AT_ONCE = RespReply.simple("ATONCE");

  private final byte[] from;
  private final CommandRun command;
  private final long database;
  /** Written on the region's loop, read on the session's after the outcome has come. */
  private byte[] end;

  /**
   * @param from     a key that must be in the region
   * @param database {@link #AS_SAID}, {@link #AS_STORED}, or the stored one by settings of this number less 1, which the region must have
   */
  ShareRun(byte[] from, long database, CommandRun command) {
    this.database = database;
    this.from = from;
    this.command = command;
  }

  byte[] from() { return from; }

  long database() { return database; }

  CommandRun command() { return command; }

  /** Empty: there is nothing behind it. */
  byte[] end() {
    return end;
  }

  void run(Tx tx, FrontEnd frontEnd, long replyBytesMax) {
    if (database > AS_STORED) tx.settings().expect(database - 1);
    Databases databases = database == AS_SAID ? frontEnd.databasesFor(tx) : frontEnd.storedDatabases();
    // Met outside of the region, it sends the operation to where it is.
    if (!tx.range().contains(from)) tx.get(from);
    end = tx.range().end();
    if (command.route().mode == Mode.EXCLUSIVE && tx.leases().keep(RetentionLease.Kind.CHANGES))
      command.says(ONLY_AT_ONCE);
    else command.runShare(tx, databases, frontEnd.events(), replyBytesMax);
  }

  void writeTo(ByteWriter out) {
    out.sized(from);
    if (database != AS_SAID) out.varint(database);
    command.writeTo(out);
  }

  void writeOutcome(ByteWriter out) {
    out.sized(end);
    command.writeOutcome(out);
  }

  void readOutcome(ByteReader in) {
    end = in.sized();
    command.readOutcome(in);
  }
}
