package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.CommandSpec.Flag;
import io.vertikv.redis.command.CommandSpec.Trait;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.resp.table.MultiBlock.Queued;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RequestContext;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.route.wire.PortableOperation;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;

/**
 * Adjacent commands on data that stand behind a {@link Trait#FOLLOWS_BLOCK follower} in their block, and must not overtake it. They run
 * together, as a transaction of their own.
 */
final class LateCommands implements PortableOperation {
  private final DataReply block;
  private final Session session;
  private final BlockRun run;
  private final long replyBytesMax;
  private final Runnable then;

  /** @param then runs when each command of the run has its reply */
  LateCommands(DataReply block, Session session, BlockRun run, long replyBytesMax, Runnable then) {
    this.block = block;
    this.session = session;
    this.run = run;
    this.replyBytesMax = replyBytesMax;
    this.then = then;
  }

  /** The positions of such commands: those that may follow a query, and the reads behind a follower that writes. */
  static BitSet positionsIn(List<Queued> commands) {
    BitSet late = new BitSet(0);
    boolean hasFollower = false;
    boolean hasLateWrite = false;
    for (int at = 0; at < commands.size(); at++) {
      BoundCommand route = commands.get(at).route();
      hasFollower |= route.followsBlock;
      if (!hasFollower) continue;
      hasLateWrite |= route.is(Flag.WRITE);
      late.set(at, hasLateWrite && route.handler != null);
    }
    return late;
  }

  @Override
  public Mode mode() { return run.mode(); }

  @Override
  public Lane lane() { return session.state().lane(); }

  @Override
  public long laneNumber() { return block.laneNumber(); }

  @Override
  public RequestContext context() { return block; }

  @Override
  public boolean is(OperationTrait trait) { return trait == OperationTrait.MAY_CLOSE_REGIONS || run.is(trait); }

  @Override
  public void keys(Consumer<byte[]> each) { run.keys(session.frontEnd().databases().latest(), each); }

  @Override
  public void routingKeys(Consumer<byte[]> each) { run.routingKeys(session.frontEnd().databases().latest(), each); }

  @Override
  public void run(Tx tx) {
    run.run(tx, session.frontEnd().databases(), session.frontEnd().events(), replyBytesMax);
  }

  @Override
  public void writeTo(ByteWriter out) {
    block.writeContext(out);
    run.writeOperation(out);
  }

  @Override
  public byte[] outcome() { return OperationCodec.outcome(run::writeOutcome); }

  @Override
  public void recall(byte[] outcome) { OperationCodec.recall(outcome, run::readOutcome); }

  @Override
  public void completed() { then.run(); }

  @Override
  public void failed(RegionFailure failure) {
    run.commands().forEach(command -> command.says(RespReply.error(Errors.text(failure))));
    then.run();
  }
}
