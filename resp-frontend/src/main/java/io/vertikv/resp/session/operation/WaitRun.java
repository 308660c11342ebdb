package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Databases;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.command.Wait;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.database.NodeDatabases;
import io.vertikv.resp.events.KeyspaceEvents;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.region.RegionOperation.Mode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A blocking command at the leader where it waits. It is run when one of its keys is {@linkplain Wait#isReady ready}, and else waits on.
 *
 * <p>Where its keys lie in several regions, it only says that one key is ready, and the command is run from the front end. A command that takes what it finds
 * is told so only in its turn, and passes the turn on afterwards.
 */
final class WaitRun implements OperationRun {
  static final int WHOLE = 0;

  enum Turn {
    NONE(OperationCodec.WAIT), TAKES(OperationCodec.WAIT_FOR_TURN), PASSES(OperationCodec.PASS_TURN);

    private final int kind;

    Turn(int kind) { this.kind = kind; }
  }

  private final CommandRun run;
  private final Turn turn;
  /** {@link #WHOLE}: the command; else the position of the key that it tells of. */
  private final int only;
  private final Wait wait;
  private final long waitedNanos;
  private final Waiter place;
  /** It was never run: then a key of another type is an error. */
  private boolean fresh;

  /** @param waitedNanos 0: it comes straight from the client */
  WaitRun(CommandRun run, int only, long waitedNanos, Turn turn) {
    this.turn = turn;
    this.run = run;
    this.only = only;
    this.waitedNanos = waitedNanos;
    this.fresh = waitedNanos == 0;
    this.wait = run.route().command.waits();
    this.place = new Waiter(wait.kind(run.args()), wait.endsWithKey(), waitedNanos);
  }

  CommandRun command() { return run; }

  Waiter place() { return place; }

  /** After its outcome: the position of the key for which its client has a turn; {@link #WHOLE}: it has none. */
  int turnAt() {
    return turn == Turn.TAKES && !run.foundNothing() ? only : WHOLE;
  }

  @Override
  public Mode mode() { return Mode.WRITE; }

  @Override
  public boolean mayGrow() { return run.mayGrow(); }

  /** Those that say where it waits. */
  @Override
  public void keys(Databases databases, Consumer<byte[]> each) {
    if (only == WHOLE) run.keys(databases, each);
    else each.accept(run.args().boundTo(databases).key(only).header());
  }

  @Override
  public void run(Tx tx, NodeDatabases maps, KeyspaceEvents events, long replyBytesMax) {
    Databases databases = maps.at(tx);
    Args bound = run.args().boundTo(databases);
    if (turn == Turn.PASSES) {
      LeaderDuties.of(tx).passTurn(place, bound.key(only).header());
      run.says(RespReply.NIL_ARRAY);
      return;
    }
    Keys wanted = only == WHOLE ? wait.keys() : Keys.at(only);
    boolean runs = fresh || only == WHOLE && isThere(tx, bound, wanted);
    if (runs) run.run(tx, databases, events, replyBytesMax);
    else
      run.says(only != WHOLE && isThere(tx, bound, wanted) && hasTurn(tx, bound) ? RespReply.OK : RespReply.NIL_ARRAY);
    // A run of such a command may write though it finds nothing. That is committed, and the front end looks again.
    if (!run.foundNothing() || runs && wait.isOptional()) return;
    fresh = false;
    List<byte[]> keys = new ArrayList<>();
    place.againMillis = Long.MAX_VALUE;
    wanted.each(bound, i -> {
      keys.add(bound.key(i).header());
      // One that waits for its turn runs again when that is passed.
      if (turn == Turn.NONE || !wait.isReady(tx, bound, i))
        place.againMillis = Math.min(place.againMillis, wait.millisUntilReady(tx, bound, i));
    });
    tx.execution().await(place, keys);
  }

  private boolean hasTurn(Tx tx, Args bound) {
    return turn == Turn.NONE || run.isFencedOff(tx)
        || LeaderDuties.of(tx).takeTurn(place, bound.key(only).header(), wait.elements(tx, bound, only));
  }

  private boolean isThere(Tx tx, Args bound, Keys wanted) {
    // The client gets an error, and looks for the new primary.
    boolean[] any = {run.isFencedOff(tx)};
    wanted.each(bound, i -> any[0] |= wait.isReady(tx, bound, i));
    return any[0];
  }

  @Override
  public void took(long nanos) { run.took(nanos); }

  @Override
  public void writeOutcome(ByteWriter out) { run.writeOutcome(out); }

  @Override
  public void readOutcome(ByteReader in) { run.readOutcome(in); }

  @Override
  public String toString() { return run + " that waits"; }

  void writeTo(ByteWriter out) {
    OperationCodec.begin(turn.kind, out).varint(waitedNanos).varint(only);
    run.writeTo(out);
  }
}
