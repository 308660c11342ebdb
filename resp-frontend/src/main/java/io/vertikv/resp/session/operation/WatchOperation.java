package io.vertikv.resp.session.operation;

import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.session.Errors;
import io.vertikv.resp.session.ReplyPromise;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.client.WatchedKey;
import io.vertikv.resp.type.Key;
import io.vertikv.resp.type.RedisKeys;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.route.remote.PortableOperation;
import java.util.List;
import java.util.function.Consumer;

/** WATCH of a session. EXEC may not overtake it, since it needs what was seen. */
public final class WatchOperation implements PortableOperation {
  private final Session session;
  private final WatchRun run;
  private final ReplyPromise answer;

  public WatchOperation(Session session, List<Key> keys, ReplyPromise answer) {
    this.session = session;
    this.run = new WatchRun(session.frontEnd(), keys);
    this.answer = answer;
  }

  @Override
  public boolean isOfClient() { return true; }

  @Override
  public Mode mode() { return Mode.READ; }

  @Override
  public Lane lane() { return session.state().lane(); }

  @Override
  public long laneNumber() { return session.id(); }

  @Override
  public void keys(Consumer<byte[]> each) { run.keys(each); }

  @Override
  public void routingKeys(Consumer<byte[]> each) {
    if (run.isEmpty()) each.accept(RedisKeys.first());
    else run.keys(each);
  }

  @Override
  public void run(Tx tx) { run.run(tx); }

  @Override
  public void writeTo(ByteWriter out) { run.writeTo(OperationCodec.begin(OperationCodec.WATCH, out)); }

  @Override
  public byte[] outcome() { return OperationCodec.outcome(run::writeOutcome); }

  @Override
  public void recall(byte[] outcome) {
    ByteReader in = OperationCodec.outcome(outcome);
    run.readOutcome(in);
    in.expectEnd();
  }

  @Override
  public void completed() {
    for (WatchedKey watched : run.seen()) session.state().watches().add(watched.named(), watched);
    answer.reply(RespReply.OK);
  }

  @Override
  public void failed(RegionFailure failure) { answer.reply(RespReply.error(Errors.text(failure))); }
}
