package io.vertikv.proof.sim.node;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.function.Consumer;

/**
 * The bytes that a client has sent and the server has not read. With a finite processor, the loop reads a bounded part in each pass, and nothing while
 * the socket is paused. Otherwise each piece is read as it has arrived.
 */
final class SocketInput {
  /** The largest buffer into which Netty reads. */
  private static final int READ_BYTES_MAX = 64 << 10;

  private final SimLoop loop;
  private final Consumer<ByteBuf> reader;
  private final ByteBuf unread = Unpooled.buffer(0);
  /** Runs when all bytes are read; null: the input has not ended, or that was reported. */
  private Runnable ended;
  private boolean paused;
  private boolean queued;

  SocketInput(SimLoop loop, Consumer<ByteBuf> reader) {
    this.loop = loop;
    this.reader = reader;
  }

  void arrived(ByteBuf piece) {
    if (!loop.cpu().isFinite()) {
      loop.execute(() -> reader.accept(piece));
      return;
    }
    unread.writeBytes(piece);
    queueRead();
  }

  void end(Runnable whenRead) {
    if (!loop.cpu().isFinite()) {
      loop.execute(whenRead);
      return;
    }
    ended = whenRead;
    queueRead();
  }

  void pause(boolean pauses) {
    paused = pauses;
    queueRead();
  }

  /** The connection is gone, and what the server has not read is lost. */
  void discard() {
    unread.clear();
    ended = null;
  }

  private void queueRead() {
    if (queued || (unread.isReadable() ? paused : ended == null)) return;
    queued = true;
    loop.executeRead(this::read);
  }

  private void read() {
    queued = false;
    if (!unread.isReadable()) {
      Runnable report = ended;
      ended = null;
      if (report != null) report.run();
    } else if (!paused) {
      byte[] bytes = new byte[Math.min(unread.readableBytes(), READ_BYTES_MAX)];
      unread.readBytes(bytes).discardSomeReadBytes();
      loop.cpu().spendOnSocket(CpuCost.SOCKET_READ, 0, bytes.length);
      reader.accept(Unpooled.wrappedBuffer(bytes));
      queueRead();
    }
  }
}
