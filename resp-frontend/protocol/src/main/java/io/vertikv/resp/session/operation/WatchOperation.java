package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Errors;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.client.WatchedKey;
import io.vertikv.resp.session.output.ReplyPromise;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.route.wire.PortableOperation;
import java.util.List;
import java.util.function.Consumer;

/** WATCH of a session. EXEC may not overtake it, since it needs what was seen. */
public final class WatchOperation extends RunOperation<WatchRun> implements PortableOperation {
  private final Session session;
  private final ReplyPromise answer;
  /** See {@link io.vertikv.resp.session.LinkOrder}. */
  private final boolean standsAlone;

  public WatchOperation(Session session, List<Key> keys, ReplyPromise answer) {
    super(session.frontEnd(), session.loop(), new WatchRun(keys));
    this.session = session;
    this.answer = answer;
    standsAlone = session.state().linkOrder().hasWrites();
  }

  @Override
  public Lane lane() { return session.state().lane(); }

  @Override
  public long laneNumber() { return session.id(); }

  @Override
  public void routingKeys(Consumer<byte[]> each) {
    if (run.isEmpty()) each.accept(RedisKeys.first());
    else keys(each);
  }

  @Override
  public boolean is(OperationTrait trait) {
    if (standsAlone && trait == OperationTrait.MAY_NEED_OTHER_KEYS) return true;
    return trait == OperationTrait.MAY_COMPUTE_MUCH ? run.hasManyKeys() : run.is(trait);
  }

  @Override
  public void writeTo(ByteWriter out) { run.writeTo(OperationCodec.begin(OperationCodec.WATCH, out)); }

  @Override
  public void completed() {
    for (WatchedKey watched : run.seen()) session.state().watches().add(watched.named(), watched);
    answer.reply(RespReply.OK);
  }

  @Override
  public void failed(RegionFailure failure) { answer.reply(RespReply.error(Errors.text(failure))); }
}
