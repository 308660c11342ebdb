package io.vertikv.resp.session.operation;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.session.Session;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.loop.LoopPromise;
import io.vertikv.txn.fanout.FanOut;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.route.wire.PortableOperation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Carries a {@link RegionVisit} to its region. It stands in no lane, so its command must first await the session's earlier commands. */
public final class VisitOperation<V extends RegionVisit> extends RunOperation<V> implements PortableOperation {
  private final Consumer<FanOut.Answer<V>> answered;
  private final Consumer<RegionFailure> failed;

  private VisitOperation(Session session, V visit, Consumer<FanOut.Answer<V>> answered,
      Consumer<RegionFailure> failed) {
    super(session.frontEnd(), session.loop(), visit);
    this.answered = answered;
    this.failed = failed;
  }

  /** The answer reaches to the region's end. On the session's loop. */
  public static <V extends RegionVisit> LoopPromise<FanOut.Answer<V>, RegionFailure> send(Session session, V visit) {
    return (answered, failed) -> session.frontLoop().submit(new VisitOperation<>(session, visit, answered, failed));
  }

  /**
   * See {@link FanOut.Task#visitInBatch}. An error reply stays a gap, since it may be due to the limits for replies between nodes. A visit
   * that has one has written nothing.
   */
  public static <V extends RegionVisit> LoopPromise<Map<Integer, FanOut.Answer<V>>, RegionFailure> sendInBatch(
      Session session,
      List<V> visits) {
    List<VisitOperation<V>> operations = visits.stream()
        .map(visit -> new VisitOperation<>(session, visit, _ -> {}, _ -> {})).toList();
    return (answered, failed) -> session.frontLoop().runInBatch(operations, done -> {
      Map<Integer, FanOut.Answer<V>> answers = new HashMap<>();
      done.stream().forEach(index -> {
        V visit = visits.get(index);
        if (!(visit.reply() instanceof RespReply.Failure)) answers.put(index, new FanOut.Answer<>(visit, visit.end()));
      });
      answered.accept(answers);
    }, failed);
  }

  @Override
  public boolean is(OperationTrait trait) { return trait == OperationTrait.PART_OF_FAN_OUT || super.is(trait); }

  @Override
  public void writeTo(ByteWriter out) { run.writeTo(out); }

  @Override
  public void completed() { answered.accept(new FanOut.Answer<>(run, run.end())); }

  @Override
  public void failed(RegionFailure failure) { failed.accept(failure); }
}
