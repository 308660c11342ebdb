package io.vertikv.resp.session.operation;

import io.vertikv.resp.command.Args;
import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.session.Errors;
import io.vertikv.resp.session.ReplyPromise;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.type.Key;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** LOCK in an open transaction: what counts as writing is locked, and this only looks. */
public final class LockOperation implements RegionOperation {
  private final WatchRun look;
  private final ReplyPromise answer;

  public LockOperation(Session session, Args args, ReplyPromise answer) {
    List<Key> keys = new ArrayList<>(args.count() - 1);
    for (int i = 1; i < args.count(); i++) keys.add(new Key(session.db(), args.bytes(i)));
    this.look = new WatchRun(session.frontEnd(), keys);
    this.answer = answer;
  }

  @Override
  public Mode mode() { return Mode.WRITE; }

  @Override
  public void keys(Consumer<byte[]> each) { look.keys(each); }

  @Override
  public void run(Tx tx) { look.run(tx); }

  @Override
  public void completed() { answer.reply(RespReply.OK); }

  @Override
  public void failed(RegionFailure failure) { answer.reply(RespReply.error(Errors.text(failure))); }
}
