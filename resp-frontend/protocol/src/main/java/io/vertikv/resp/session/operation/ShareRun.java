package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Databases;
import io.vertikv.redis.command.generic.KeyspaceCommands;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Keyspace;
import io.vertikv.resp.database.NodeDatabases;
import io.vertikv.resp.events.KeyspaceEvents;
import io.vertikv.resp.table.BoundCommand.Kind;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.Tx;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.role.OperationTrait;
import java.util.Arrays;
import java.util.function.Consumer;

/** One region's share of a command on the whole key space: the command itself, run on what the region has. */
final class ShareRun extends RegionVisit {
  /** The database is the number that the client says, and the region knows what is stored behind it. */
  static final long AS_SAID = -1;
  /** The database is the stored one, whatever has been agreed on since. */
  static final long AS_STORED = 0;

  /** Of a flush where changes are logged: their readers could not repeat one that goes region by region. Nothing was done here. */
  static final RespReply ONLY_AT_ONCE = RespReply.simple("ATONCE");
  /** Of a region whose share could repeat another one, because it has taken over a neighbour. Nothing was done here. */
  static final RespReply MERGED = RespReply.simple("MERGED");

  /** Of a region that must be flushed after one that can have keys: see {@link #awaitsRole}. Nothing was done here. */
  static final RespReply LATER = RespReply.simple("LATER");

  /**
   * The keys that a share of a flush may delete.
   *
   * @param cutsRegion a region with keys outside the range keeps those and deletes the others; false: it answers {@link #MERGED}
   */
  record FlushedPart(KeyRange range, boolean cutsRegion) {}

  private final CommandRun command;
  private final long database;
  private final long asOf;
  /** Null: the command runs on all of the region. */
  private final FlushedPart flushed;

  /**
   * @param from     a key that must be in the region
   * @param database one of the constants above, or the stored one by settings of this number less 1, which the region must have
   */
  ShareRun(byte[] from, long database, CommandRun command) { this(from, database, 0, null, command); }

  private ShareRun(byte[] from, long database, long asOf, FlushedPart flushed, CommandRun command) {
    super(from);
    this.database = database;
    this.asOf = asOf;
    this.flushed = flushed;
    this.command = command;
  }

  /** @param asOf the timestamp of the state that the command reads; 0: the newest */
  static ShareRun asOf(byte[] from, long asOf, CommandRun command) {
    return new ShareRun(from, AS_SAID, asOf, null, command);
  }

  /** @param command FLUSHDB or FLUSHALL; its database is the stored one */
  static ShareRun flush(FlushedPart part, CommandRun command) {
    return new ShareRun(part.range().start(), AS_STORED, 0, part, command);
  }

  @Override
  public long asOf() { return asOf; }

  CommandRun command() { return command; }

  @Override
  public RespReply reply() { return command.reply(); }

  @Override
  public Mode mode() { return command.mode(); }

  /** Slices of aggregates may keep every worker busy, so they stay off those that read cold keys. */
  @Override
  public boolean is(OperationTrait trait) {
    return trait == OperationTrait.MAY_RUN_LONG ? command.route().kind == Kind.AGGREGATE : super.is(trait);
  }

  /** A read of the past that names no key waits for all that was prepared in the region before its timestamp. */
  @Override
  public void keys(Databases databases, Consumer<byte[]> each) {
    if (asOf == 0) each.accept(from());
  }

  @Override
  public void run(Tx tx, NodeDatabases maps, KeyspaceEvents events, long replyBytesMax) {
    if (database > AS_STORED && !KeySpaces.isLeftOutOfSettings(tx)) tx.region().settings().expect(database - 1);
    Databases databases = database == AS_SAID ? maps.at(tx) : maps.asStored();
    enter(tx);
    if (command.route().mode == Mode.EXCLUSIVE && tx.region().leases().keep(RetentionLease.Kind.CHANGES))
      command.says(ONLY_AT_ONCE);
    else if (mayRepeatAnother(tx.region().range())) command.says(MERGED);
    else if (awaitsRole(tx, maps.count())) command.says(LATER);
    else if (flushed == null || flushed.range().contains(tx.region().range()))
      command.runShare(tx, databases, events, replyBytesMax);
    else
      command.runShare(tx, databases, events, replyBytesMax,
          (inRegion, args) -> KeyspaceCommands.flush(inRegion, args, flushed.range()));
  }

  /**
   * A region without a place for keys does not know whether the cluster allows a flush. After a split below cluster version 24 it may count
   * the keys of other regions, and a refused flush must leave those counts.
   */
  private boolean awaitsRole(Tx tx, int databaseCount) {
    return database > AS_STORED && Shares.isFlush(command.route()) && tx.supports(Feature.DIVIDED_COUNTERS)
        && KeySpaces.isLeftOutOfSettings(tx) && Keyspace.hasCounts(tx, databaseCount);
  }

  private boolean mayRepeatAnother(KeyRange region) {
    if (flushed != null) return !flushed.cutsRegion() && !flushed.range().contains(region);
    return database == AS_STORED && Shares.addsUp(command.route()) && !Arrays.equals(from(), region.start());
  }

  @Override
  public void took(long nanos) { command.took(nanos); }

  @Override
  void writeTo(ByteWriter out) {
    if (asOf != 0) OperationCodec.begin(OperationCodec.PAST_SHARE, out).sized(from()).u64(asOf);
    else if (database == AS_SAID) OperationCodec.begin(OperationCodec.SHARE, out).sized(from());
    else if (flushed != null)
      OperationCodec.begin(OperationCodec.FLUSH_SHARE, out).sized(from()).sized(flushed.range().end())
          .u8(flushed.cutsRegion() ? 1 : 0);
    else OperationCodec.begin(OperationCodec.STORED_SHARE, out).sized(from()).varint(database);
    command.writeTo(out);
  }

  @Override
  void writeAnswer(ByteWriter out) { command.writeOutcome(out); }

  @Override
  void readAnswer(ByteReader in) { command.readOutcome(in); }

  @Override
  public String toString() { return "a share of " + command; }
}
