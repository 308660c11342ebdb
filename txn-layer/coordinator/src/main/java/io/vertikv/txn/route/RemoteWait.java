package io.vertikv.txn.route;

import io.vertikv.store.rpc.ReplyCallbacks;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.WaitHandle;
import io.vertikv.txn.region.WaitingOperation;
import io.vertikv.txn.route.wire.WaitRequest;
import java.util.function.Consumer;

/** An operation that waits at a leader in another store, until that leader answers or the connection breaks. */
final class RemoteWait implements Transport.ReplyTarget, WaitHandle {
  private final ChannelContext context;
  private final WaitingOperation operation;
  private final long region;
  private final long store;
  private final RequestId name;
  private final Consumer<RegionFailure> end;
  private boolean over;

  /** @param end called once; with null if the operation has its outcome */
  RemoteWait(ChannelContext context, WaitingOperation operation, long region, long store, Consumer<RegionFailure> end) {
    this.context = context;
    this.operation = operation;
    this.region = region;
    this.store = store;
    this.name = context.nameOf(operation);
    this.end = end;
  }

  /** @param form the encoded operation */
  void send(byte[] form) {
    context.remote.request(store, WaitRequest.wait(region, name.stream(), name.sequence(), form), Transport.NO_DEADLINE,
        this);
  }

  @Override
  public RequestId name() { return name; }

  @Override
  public void withdraw() {
    if (over) return;
    context.remote.request(store, WaitRequest.withdraw(region, name.stream(), name.sequence()),
        context.loop.nanoTime() + context.config.answerWaitNanos(),
        new ReplyCallbacks(_ -> withdrawLater(), _ -> withdrawLater()));
    context.remote.flush();
  }

  /** A withdrawal may be lost, or overtake the request that it withdraws. */
  private void withdrawLater() {
    if (!over) context.loop.schedule(context.config.retryMillis(), this::withdraw);
  }

  @Override
  public void answered(byte[] payload) {
    over = true;
    end.accept(RemoteSender.read(store, payload, operation));
  }

  @Override
  public void failed(Transport.RequestFailure failure) {
    over = true;
    end.accept(RemoteSender.failureOf(failure));
  }
}
