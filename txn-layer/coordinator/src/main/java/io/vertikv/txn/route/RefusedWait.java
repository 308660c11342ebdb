package io.vertikv.txn.route;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.WaitHandle;
import io.vertikv.txn.region.WaitingOperation;

/** The handle of a waiting operation that was not sent. */
final class RefusedWait implements WaitHandle {
  private RefusedWait() {}

  /** Fails the operation in a later task. */
  static WaitHandle of(Loop loop, WaitingOperation operation, RegionFailure why) {
    loop.execute(() -> operation.failed(why));
    return new RefusedWait();
  }

  @Override
  public void withdraw() {}

  @Override
  public RequestId name() { return null; }

  @Override
  public boolean isRefused() { return true; }
}
