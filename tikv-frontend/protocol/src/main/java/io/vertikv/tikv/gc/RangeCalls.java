package io.vertikv.tikv.gc;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.LoopPromise;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.call.RegionMessages;
import io.vertikv.tikv.call.RegionSender;
import io.vertikv.txn.fanout.FanOut;
import io.vertikv.txn.region.RegionRoute;
import java.util.List;
import java.util.function.Function;

/** Calls the regions of a range one after another, and repeats a call that a split, a merge or a failover has ended. For the sender's loop. */
final class RangeCalls implements FanOut.Task<ProtoMessage, CallResult> {
  private static final long RETRY_MILLIS = 100;
  private static final int RETRIES_MAX = 50;

  private final RegionSender sender;
  private final Function<KeyRange, LoopPromise<ProtoMessage, CallResult>> call;
  private ProtoMessage lastResponse;

  private RangeCalls(RegionSender sender, Function<KeyRange, LoopPromise<ProtoMessage, CallResult>> call) {
    this.sender = sender;
    this.call = call;
  }

  /**
   * @param call gets the part of the range that one region has
   * @return the response of the last call
   */
  static LoopPromise<ProtoMessage, CallResult> walk(RegionSender sender, KeyRange rows,
      Function<KeyRange, LoopPromise<ProtoMessage, CallResult>> call) {
    RangeCalls calls = new RangeCalls(sender, call);
    return FanOut.over(List.of(rows), sender.environment().routes(), calls).map(_ -> calls.lastResponse);
  }

  @Override
  public LoopPromise<FanOut.Answer<ProtoMessage>, CallResult> visit(KeyRange rows) {
    return LoopPromise.deferred(() -> callFirstRegion(rows))
        .retry(sender.environment().loop(), RETRIES_MAX, RETRY_MILLIS, failure -> prepareRetry(rows, failure));
  }

  @Override
  public boolean take(ProtoMessage response, KeyRange covered) {
    lastResponse = response;
    return true;
  }

  private LoopPromise<FanOut.Answer<ProtoMessage>, CallResult> callFirstRegion(KeyRange rows) {
    RegionRoute route = sender.environment().routes().find(rows.start());
    if (route == null) return LoopPromise.failure(RegionMessages.notFound(0, "a region is not known here"));
    KeyRange part = rows.intersect(route.range());
    return call.apply(part).map(response -> new FanOut.Answer<>(response, part.end()));
  }

  /** False: a retry is of no use. */
  private boolean prepareRetry(KeyRange rows, CallResult failure) {
    if (failure instanceof CallResult.Refused) return false;
    sender.lookUp(rows);
    return true;
  }
}
