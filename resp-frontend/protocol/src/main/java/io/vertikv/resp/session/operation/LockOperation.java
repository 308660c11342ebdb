package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Key;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.output.ReplyPromise;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.role.OperationTrait;
import java.util.stream.IntStream;

/** LOCK in an open transaction: what counts as writing is locked, and this only looks. */
public final class LockOperation extends RunOperation<WatchRun> {
  private final ReplyPromise answer;

  public LockOperation(Session session, Args args, ReplyPromise answer) {
    super(session.frontEnd(), session.loop(),
        WatchRun.onlyReading(
            IntStream.range(1, args.count()).mapToObj(i -> new Key(session.db(), args.bytes(i))).toList()));
    this.answer = answer;
  }

  @Override
  public Mode mode() { return Mode.WRITE; }

  @Override
  public boolean is(OperationTrait trait) { return false; }

  /** The client does not learn whether the keys exist. */
  @Override
  public void run(Tx tx) {
    tx.execution().ignoreTtls(true);
    try {
      super.run(tx);
    } finally {
      tx.execution().ignoreTtls(false);
    }
  }

  @Override
  public void completed() { answer.reply(RespReply.OK); }

  @Override
  public void failed(RegionFailure failure) { answer.reply(RespReply.error(Errors.text(failure))); }
}
