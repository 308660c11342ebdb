package io.vertikv.store.rpc.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.DecoderException;
import io.vertikv.store.rpc.link.FrameReader;
import io.vertikv.store.rpc.link.LinkConnection;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One socket with another store, as a {@link LinkConnection}. Sits before Vert.x's handler, which learns only of the end. */
final class SocketChannel extends ChannelInboundHandlerAdapter implements LinkConnection {
  private static final Logger LOG = LoggerFactory.getLogger(SocketChannel.class);
  /** Closing a socket with input unread would reset it, and the other side might never see why. */
  private static final int LINGER_MILLIS = 1000;

  /** The loop that serves an accepted socket, and who owns the socket there. */
  record Destination(EventLoop thread, Function<LinkConnection, Events> owner) {}

  private final String remote;
  /** By the number of the loop that greets; empty for a socket that was dialed here. */
  private final Optional<IntFunction<Destination>> destinations;
  private final Function<LinkConnection, Events> owner;
  private final Consumer<Boolean> ended;
  /** The socket is between two loops, and has no owner. */
  private boolean moving;
  /** The other side has said something, or this one has ended it. */
  private boolean heard;
  private ChannelHandlerContext context;
  private Events events;
  private String end = "closed by the other side";

  /** @param owner is told when the socket can be used, and hears from then on what happens to it */
  SocketChannel(String remote, Function<LinkConnection, Events> owner, IntFunction<Destination> destinations) {
    this(remote, owner, hungUp -> {}, Optional.of(destinations));
  }

  /** @param ended is told of the end, true: by the other side, without a word */
  SocketChannel(String remote, Function<LinkConnection, Events> owner, Consumer<Boolean> ended) {
    this(remote, owner, ended, Optional.empty());
  }

  private SocketChannel(String remote, Function<LinkConnection, Events> owner, Consumer<Boolean> ended,
      Optional<IntFunction<Destination>> destinations) {
    this.remote = remote;
    this.destinations = destinations;
    this.owner = owner;
    this.ended = ended;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext added) {
    context = added;
    events = owner.apply(this);
  }

  @Override
  public void channelRead(ChannelHandlerContext from, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    boolean first = !heard;
    heard = true;
    try {
      Destination other = first ? otherLoopFor(bytes) : null;
      // A store says nothing more before its greeting is answered.
      if (moving) close();
      else if (other != null) move(other, ByteBufUtil.getBytes(bytes));
      else events.received(bytes);
    } finally {
      bytes.release();
    }
  }

  /** Null: the socket stays on this loop. */
  private Destination otherLoopFor(ByteBuf firstBytes) {
    OptionalInt greeter = FrameReader.greetingLoop(firstBytes);
    if (destinations.isEmpty() || greeter.isEmpty()) return null;
    Destination destination = destinations.get().apply(greeter.getAsInt());
    return destination.thread.inEventLoop() ? null : destination;
  }

  /** All loops accept on one port, so only the greeting tells where a socket belongs. The new owner reads and checks the greeting. */
  private void move(Destination to, byte[] greeting) {
    moving = true;
    events.closed("moved to another loop");
    // Vert.x's handler is bound to the loop that has accepted the socket.
    context.pipeline().remove(SocketDialer.VERTX_HANDLER);
    Channel channel = context.channel();
    channel.deregister().addListener(left -> to.thread.register(channel).addListener(arrived -> {
      // Netty closes a channel that it cannot register.
      if (!arrived.isSuccess() || !channel.isActive()) return;
      moving = false;
      events = to.owner.apply(this);
      events.received(Unpooled.wrappedBuffer(greeting));
    }));
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext from) {
    if (!moving) events.receivedAll();
    from.fireChannelReadComplete();
  }

  @Override
  public void channelInactive(ChannelHandlerContext from) {
    ended.accept(!heard);
    if (!moving) events.closed(end);
    from.fireChannelInactive();
  }

  /** A reset by the other side, mostly; anything else is a defect. This connection is over, others are not concerned. */
  @Override
  public void exceptionCaught(ChannelHandlerContext from, Throwable failure) {
    end = SocketDialer.reason(failure);
    // What TLS has to say comes wrapped.
    boolean ofTheNetwork = failure instanceof IOException
        || failure instanceof DecoderException && failure.getCause() instanceof IOException;
    if (!ofTheNetwork) LOG.error("connection with {} closed", remote, failure);
    from.close();
  }

  @Override
  public ByteBuf buffer(int capacity) { return context.alloc().directBuffer(capacity); }

  @Override
  public void write(ByteBuf bytes) { context.write(bytes, context.voidPromise()); }

  @Override
  public void flush() { context.flush(); }

  @Override
  public long unsentBytes() {
    ChannelOutboundBuffer unsent = context.channel().unsafe().outboundBuffer();
    return unsent == null ? 0 : unsent.totalPendingWriteBytes();
  }

  @Override
  public void reading(boolean on) { context.channel().config().setAutoRead(on); }

  @Override
  public void closeAfterSending() {
    end = "closed by this side";
    heard = true;
    context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(sent -> {
      if (!(context.channel() instanceof DuplexChannel channel) || !channel.isActive()) {
        context.close();
        return;
      }
      channel.shutdownOutput();
      channel.eventLoop().schedule(() -> { context.close(); }, LINGER_MILLIS, TimeUnit.MILLISECONDS);
    });
  }

  @Override
  public void close() {
    end = "closed by this side";
    heard = true;
    context.close();
  }

  @Override
  public String remote() { return remote; }
}
