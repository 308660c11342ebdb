package io.vertikv.resp.session.operation;

import io.vertikv.resp.change.RegionTask;
import io.vertikv.resp.reply.CommandError;
import io.vertikv.resp.reply.ReplyCodec;
import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.session.Session;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.route.remote.PortableOperation;
import java.util.function.Consumer;

/**
 * A {@link RegionTask} on its way to the region of a key and back. It names no keys, so as of a timestamp it may read all of the region.
 *
 * <pre>
 * from sized | as of ts u64 | task        outcome: the region's end sized | reply
 * </pre>
 */
public final class RegionVisit implements PortableOperation {
  /** Told once, on the loop that has submitted it. */
  public interface Listener {
    /** @param end of the region; empty: nothing is behind it */
    void answered(RespReply reply, byte[] end);

    void failed(RegionFailure failure);
  }

  private final byte[] from;
  private final long asOf;
  private final RegionTask task;
  private final Session session;
  private final Listener listener;
  private RespReply reply;
  private byte[] end;

  /**
   * @param asOf     0: the newest state
   * @param session  whose earlier commands it must see; null: none
   * @param listener null: it has come from another node, and ends there
   */
  public RegionVisit(byte[] from, long asOf, RegionTask task, Session session, Listener listener) {
    this.from = from;
    this.asOf = asOf;
    this.task = task;
    this.session = session;
    this.listener = listener;
  }

  static RegionVisit readFrom(ByteReader in) {
    return new RegionVisit(in.sized(), in.u64(), RegionTask.readFrom(in), null, null);
  }

  @Override
  public void writeTo(ByteWriter out) {
    task.writeTo(OperationCodec.begin(OperationCodec.VISIT, out).sized(from).u64(asOf));
  }

  @Override
  public Mode mode() { return task.writes() ? Mode.WRITE : Mode.READ; }

  @Override
  public boolean isOfClient() { return task.isOfClient(); }

  @Override
  public Lane lane() { return session == null ? null : session.state().lane(); }

  @Override
  public long laneNumber() { return session == null ? 0 : session.id(); }

  @Override
  public long asOf() { return asOf; }

  @Override
  public void keys(Consumer<byte[]> each) {}

  @Override
  public void routingKeys(Consumer<byte[]> each) { each.accept(from); }

  @Override
  public void run(Tx tx) {
    // Met outside of the region, it sends the operation to where it is.
    if (!tx.range().contains(from)) tx.get(from);
    end = tx.range().end();
    try {
      reply = task.run(tx);
    } catch (CommandError error) {
      reply = RespReply.error(error.text());
    }
  }

  @Override
  public byte[] outcome() { return OperationCodec.outcome(out -> ReplyCodec.write(reply, out.sized(end))); }

  @Override
  public void recall(byte[] outcome) {
    ByteReader in = OperationCodec.outcome(outcome);
    end = in.sized();
    reply = ReplyCodec.read(in);
    in.expectEnd();
  }

  @Override
  public void completed() { listener.answered(reply, end); }

  @Override
  public void failed(RegionFailure failure) { listener.failed(failure); }
}
