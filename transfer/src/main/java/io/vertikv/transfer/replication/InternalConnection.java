package io.vertikv.transfer.replication;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.client.Connection;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.RespLink;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/** A session of this node without a socket, for one of its threads. Whoever uses it reads all replies before it sends more, so they need no limit. */
final class InternalConnection implements Connection {
  private static final String ADDRESS = "internal:0";
  private static final byte[] ENDED = new byte[0];

  private final FrontLoop home;
  private final BlockingQueue<byte[]> replies = new LinkedBlockingQueue<>();
  /** Of the loop; null: it was refused. */
  private Session session;

  private InternalConnection(FrontLoop home) { this.home = home; }

  static RespLink open(FrontLoop home) throws IOException {
    InternalConnection connection = new InternalConnection(home);
    connection.onLoop(() -> connection.session = home.open(connection));
    return new RespLink(connection.new Input(), connection.new Output(), () -> connection.withSession(Session::close));
  }

  private void onLoop(Runnable task) throws IOException {
    try {
      home.loop().execute(task);
    } catch (RejectedExecutionException stopped) {
      throw new IOException("the node has stopped", stopped);
    }
  }

  private void withSession(Consumer<Session> task) throws IOException {
    onLoop(() -> {
      if (session != null) task.accept(session);
    });
  }

  private final class Output extends OutputStream {
    @Override
    public void write(int oneByte) throws IOException { write(new byte[]{(byte) oneByte}, 0, 1); }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      ByteBuf copy = Unpooled.copiedBuffer(bytes, offset, length);
      withSession(open -> open.received(copy));
    }
  }

  private final class Input extends InputStream {
    private ByteBuffer chunk = ByteBuffer.allocate(0);
    private boolean ended;

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      try {
        if (!chunk.hasRemaining() && !ended) chunk = ByteBuffer.wrap(replies.take());
      } catch (InterruptedException interrupted) {
        throw ClusterLink.interrupted();
      }
      ended = !chunk.hasRemaining();
      int count = Math.min(length, chunk.remaining());
      chunk.get(into, offset, count);
      return ended ? -1 : count;
    }
  }

  @Override
  public ByteBuf buffer() { return Unpooled.buffer(); }

  @Override
  public void send(ByteBuf bytes) {
    if (bytes.isReadable()) replies.add(ByteBufUtil.getBytes(bytes));
    bytes.release();
  }

  @Override
  public void flush() {}

  @Override
  public void reading(boolean on) {}

  @Override
  public long unsentBytes() { return 0; }

  @Override
  public void closeAfterSending() {
    if (session == null) close();
    else session.close();
  }

  @Override
  public void close() { replies.add(ENDED); }

  @Override
  public boolean isInternal() { return true; }

  @Override
  public String peerAddress() { return ADDRESS; }

  @Override
  public String localAddress() { return ADDRESS; }
}
