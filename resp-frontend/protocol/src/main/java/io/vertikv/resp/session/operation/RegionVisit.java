package io.vertikv.resp.session.operation;

import io.vertikv.redis.command.Databases;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.Tx;
import java.util.function.Consumer;

/**
 * One step of a {@link io.vertikv.txn.fanout.FanOut}: what the region of a key is asked, its answer, and where that region ends.
 *
 * <pre>
 * outcome: the region's end sized | answer
 * </pre>
 */
public abstract class RegionVisit implements OperationRun {
  private final byte[] from;
  /** Written on the region's loop, read on the session's after the outcome has come. */
  private byte[] end;

  RegionVisit(byte[] from) { this.from = from; }

  /** A key that must be in the region. */
  public byte[] from() { return from; }

  /** Empty: this is the last region. */
  public byte[] end() { return end; }

  public abstract RespReply reply();

  @Override
  public void routingKeys(Databases databases, Consumer<byte[]> each) { each.accept(from); }

  abstract void writeTo(ByteWriter out);

  abstract void writeAnswer(ByteWriter out);

  abstract void readAnswer(ByteReader in);

  /** Returns the end of the region. Another region sends the operation on to the region of the key. */
  public static byte[] enter(Tx tx, byte[] key) {
    Tx.requireInRegion(tx, key);
    return tx.region().range().end();
  }

  void enter(Tx tx) { end = enter(tx, from); }

  @Override
  public void writeOutcome(ByteWriter out) { writeAnswer(out.sized(end)); }

  @Override
  public void readOutcome(ByteReader in) {
    end = in.sized();
    readAnswer(in);
  }
}
