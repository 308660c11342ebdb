package io.vertikv.resp.session.operation;

import io.vertikv.resp.session.Session;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.WaitHandle;
import io.vertikv.txn.region.WaitingOperation;
import io.vertikv.txn.region.WrittenRanges;
import io.vertikv.txn.region.wait.Waiter;
import io.vertikv.txn.route.remote.PortableOperation;
import java.util.function.Consumer;

/** One stay of a blocking command at a leader. */
final class WaitOperation implements WaitingOperation, PortableOperation {
  /** Who hears, on the session's loop, how it has ended. */
  interface End {
    void completed(WaitOperation stay);

    void failed(WaitOperation stay, RegionFailure why);
  }

  private final Session session;
  private final WaitRun run;
  private final End end;
  private WaitHandle sent;

  private WaitOperation(Session session, WaitRun run, End end) {
    this.session = session;
    this.run = run;
    this.end = end;
  }

  /** Sends it. */
  static WaitOperation begin(Session session, WaitRun run, End end) {
    WaitOperation stay = new WaitOperation(session, run, end);
    stay.sent = session.frontLoop().await(stay);
    return stay;
  }

  CommandRun command() { return run.command(); }

  WaitHandle sent() { return sent; }

  @Override
  public Waiter waiter() { return run.place(); }

  @Override
  public WrittenRanges written() { return session.state().lane().written(); }

  @Override
  public Mode mode() { return Mode.WRITE; }

  @Override
  public void keys(Consumer<byte[]> each) { run.keys(session.frontEnd().databases(), each); }

  @Override
  public void run(Tx tx) {
    long start = session.loop().nanoTime();
    run.run(tx, session.frontEnd().databasesFor(tx), session.frontEnd().events(),
        session.frontEnd().config().limits().outputBytesMax());
    command().took(session.loop().nanoTime() - start);
  }

  @Override
  public void writeTo(ByteWriter out) { run.writeTo(out); }

  @Override
  public byte[] outcome() { return OperationCodec.outcome(command()::writeOutcome); }

  @Override
  public void recall(byte[] outcome) {
    ByteReader in = OperationCodec.outcome(outcome);
    command().readOutcome(in);
    in.expectEnd();
  }

  @Override
  public void completed() { end.completed(this); }

  @Override
  public void failed(RegionFailure failure) { end.failed(this, failure); }

  @Override
  public String toString() { return command().route().name + " that waits"; }
}
