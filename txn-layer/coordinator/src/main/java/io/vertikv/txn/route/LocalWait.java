package io.vertikv.txn.route;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.region.ForwardingOperation;
import io.vertikv.txn.region.Origin;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RequestContext;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.WaitHandle;
import io.vertikv.txn.region.WaitingOperation;
import java.util.function.Consumer;

/** An operation that waits at the replica of this process. This object stands for the operation on the region's loop. */
final class LocalWait extends ForwardingOperation implements WaitHandle, RequestContext {
  private final Loop home;
  private final Waiter waiter;
  private final LocalReplica replica;
  private final RequestId name;
  private final Consumer<RegionFailure> end;

  /**
   * @param name null: the operation needs none
   * @param end  called once, on the home loop; with null if the operation has its outcome
   */
  LocalWait(WaitingOperation operation, Loop home, LocalReplica replica, RequestId name, Consumer<RegionFailure> end) {
    super(operation);
    this.home = home;
    this.waiter = operation.waiter();
    this.replica = replica;
    this.name = name;
    this.end = end;
  }

  void send() {
    waiter.sentLocally(home.nanoTime());
    count(1);
    replica.loop().execute(() -> {
      replica.gateway().submit(this);
      replica.gateway().flush();
    });
  }

  private void count(int change) {
    if (replica.rows() != null && waiter.awaitsKeys()) replica.rows().countSentWaits(change);
  }

  @Override
  public void withdraw() { replica.loop().execute(waiter::withdraw); }

  @Override
  public RequestId name() { return name; }

  @Override
  public RequestId request() { return name; }

  @Override
  public Origin origin() { return operation.context().origin(); }

  @Override
  public void completed() { ended(null); }

  @Override
  public void failed(RegionFailure failure) { ended(failure); }

  private void ended(RegionFailure failure) {
    count(-1);
    home.execute(() -> end.accept(failure));
  }
}
