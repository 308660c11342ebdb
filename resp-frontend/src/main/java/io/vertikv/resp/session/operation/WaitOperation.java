package io.vertikv.resp.session.operation;

import io.vertikv.resp.session.Session;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.WaitHandle;
import io.vertikv.txn.region.WaitingOperation;
import io.vertikv.txn.region.WrittenRanges;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.route.wire.PortableOperation;

/** One stay of a blocking command at a leader. */
final class WaitOperation extends RunOperation<WaitRun> implements WaitingOperation, PortableOperation {
  /** Who hears, on the session's loop, how it has ended. */
  interface End {
    void completed(WaitOperation stay);

    void failed(WaitOperation stay, RegionFailure why);
  }

  private final Session session;
  private final End end;
  private WaitHandle sent;

  private WaitOperation(Session session, WaitRun run, End end) {
    super(session.frontEnd(), session.loop(), run);
    this.session = session;
    this.end = end;
  }

  /** Sends it. */
  static WaitOperation begin(Session session, WaitRun run, End end) {
    WaitOperation stay = new WaitOperation(session, run, end);
    stay.sent = session.frontLoop().await(stay);
    return stay;
  }

  CommandRun command() { return run.command(); }

  /** See {@link WaitRun#turnAt}. */
  int turnAt() { return run.turnAt(); }

  WaitHandle sent() { return sent; }

  @Override
  public Waiter waiter() { return run.place(); }

  @Override
  public WrittenRanges written() { return session.state().lane().written(); }

  @Override
  public boolean is(OperationTrait trait) { return false; }

  @Override
  public void writeTo(ByteWriter out) { run.writeTo(out); }

  @Override
  public void completed() { end.completed(this); }

  @Override
  public void failed(RegionFailure failure) { end.failed(this, failure); }
}
