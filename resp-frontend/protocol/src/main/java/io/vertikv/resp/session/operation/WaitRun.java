package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Databases;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.command.Wait;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.database.NodeDatabases;
import io.vertikv.resp.events.KeyspaceEvents;
import io.vertikv.resp.session.client.SpreadWait;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.role.OperationTrait;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A blocking command at a leader. If all its keys lie in the leader's region, it runs when one of them is {@linkplain Wait#isReady ready}, and waits
 * otherwise. If they lie in several regions, its node sends the {@link Step}s for single keys that {@link SpreadWait} asks for.
 */
final class WaitRun implements OperationRun {
  static final int WHOLE = 0;
  /** No client has this ticket. */
  static final TransactionId NO_TICKET = new TransactionId(0, 0);

  enum Step {
    /** Runs the command when a key is ready. For one key, it only replies OK then. */
    WAIT(OperationCodec.WAIT),
    /** Takes the key's turn when the key is ready, and replies OK. */
    WAIT_FOR_TURN(OperationCodec.WAIT_FOR_TURN),
    /** Replies at once: OK if the key affects the command's reply. A command that writes then has the key's turn. */
    PROBE(OperationCodec.PROBE_FOR_TURN),
    /** Runs the command, which finds nothing if the client has lost its turn. This step is sent like any other command. */
    USE_TURN(OperationCodec.USE_TURN),
    /** Ends the client's turn. */
    PASS_TURN(OperationCodec.PASS_TURN);

    private final int kind;

    Step(int kind) { this.kind = kind; }
  }

  private final CommandRun run;
  private final Step step;
  /** Names the client's turns; null for {@link Step#WAIT}. */
  private final TransactionId ticket;
  /** {@link #WHOLE}, or the position of the key that the step is for. */
  private final int only;
  private final Wait wait;
  private final long waitedNanos;
  private final Waiter place;
  /** It was never run: then a key of another type is an error. */
  private boolean fresh;

  /** @param waitedNanos 0: it comes straight from the client */
  WaitRun(CommandRun run, int only, long waitedNanos, Step step, TransactionId ticket) {
    this.step = step;
    this.ticket = ticket;
    this.run = run;
    this.only = only;
    this.waitedNanos = waitedNanos;
    this.fresh = waitedNanos == 0;
    this.wait = run.route().command.waits();
    this.place = new Waiter(wait.kind(run.args()), wait.endsWithKey(), waitedNanos);
  }

  CommandRun command() { return run; }

  Waiter place() { return place; }

  @Override
  public Mode mode() { return Mode.WRITE; }

  @Override
  public boolean mayGrow() { return step != Step.PASS_TURN && run.mayGrow(); }

  @Override
  public boolean is(OperationTrait trait) {
    if (trait == OperationTrait.MAY_BE_REPEATED) return step != Step.WAIT && step != Step.USE_TURN;
    return trait == OperationTrait.OF_CLIENT || trait == OperationTrait.HAS_TURN && step == Step.USE_TURN;
  }

  /** Those that say where it waits. */
  @Override
  public void keys(Databases databases, Consumer<byte[]> each) {
    if (only == WHOLE || step == Step.USE_TURN) run.keys(databases, each);
    else each.accept(run.args().boundTo(databases).key(only).header());
  }

  @Override
  public void run(Tx tx, NodeDatabases maps, KeyspaceEvents events, long replyBytesMax) {
    Databases databases = maps.at(tx);
    Args bound = run.args().boundTo(databases);
    Runnable command = () -> run.run(tx, databases, events, replyBytesMax);
    run.says(RespReply.NIL_ARRAY);
    switch (step) {
      case WAIT, WAIT_FOR_TURN -> runOrWait(tx, bound, command);
      case PROBE -> probe(tx, bound);
      case USE_TURN -> useTurn(tx, bound.key(only).header(), command);
      case PASS_TURN -> LeaderDuties.of(tx).passTurn(bound.key(only).header(), ticket);
    }
  }

  private void runOrWait(Tx tx, Args bound, Runnable command) {
    Keys wanted = only == WHOLE ? wait.keys() : Keys.at(only);
    // The waiter stays in the key's line during another client's turn, where it can be withdrawn and keeps its place.
    boolean reserved = only != WHOLE && LeaderDuties.of(tx).isTurnOfAnother(bound.key(only).header());
    boolean ready = fresh || !reserved && isThere(tx, bound, wanted);
    if (ready && only == WHOLE) command.run();
    else if (ready) reportReady(tx, bound);
    // A run of such a command may write though it finds nothing. That is committed, and the front end looks again.
    if (!run.foundNothing() || ready && wait.isOptional()) return;
    fresh = false;
    List<byte[]> keys = new ArrayList<>();
    place.againMillis = Long.MAX_VALUE;
    wanted.each(bound, i -> {
      keys.add(bound.key(i).header());
      if (!reserved) place.againMillis = Math.min(place.againMillis, wait.millisUntilReady(tx, bound, i));
    });
    tx.execution().await(place, keys);
  }

  private void probe(Tx tx, Args bound) {
    LeaderDuties.of(tx).enterTurn(bound.key(only).header(), ticket);
    if (wait.affectsReply(tx, bound, only)) reportReady(tx, bound);
  }

  private void reportReady(Tx tx, Args bound) {
    if (step != Step.WAIT && run.mode() != Mode.READ) LeaderDuties.of(tx).takeTurn(bound.key(only).header(), ticket);
    run.says(RespReply.OK);
  }

  /** At a coordinator, {@link OperationTrait#HAS_TURN} lets the transaction pass the turn, and the client's node ends the turn afterwards. */
  private void useTurn(Tx tx, byte[] key, Runnable command) {
    LeaderDuties leader = tx.region().leader().orElse(null);
    if (leader != null && !leader.enterTurn(key, ticket)) return;
    command.run();
    if (leader != null) leader.passTurn(key, ticket);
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
    OperationCodec.begin(step.kind, out);
    if (step != Step.WAIT) out.raw(ticket.toByteArray());
    run.writeTo(out.varint(waitedNanos).varint(only));
  }
}
