package io.vertikv.resp.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.ChannelOutputShutdownEvent;
import io.netty.channel.socket.ChannelOutputShutdownException;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import io.vertikv.resp.node.RespConfig;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.client.CloseReason;
import io.vertikv.resp.session.client.Connection;
import io.vertikv.store.os.SystemError;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.TimeUnit;

/** One socket. Bytes in go to the session, which copies them; what it sends leaves when it says so. */
final class RespChannel extends ChannelInboundHandlerAdapter implements Connection {
  private static final int FIRST_BUFFER_BYTES = 512;
  /**
   * A connection that we end stays half open for so long: closing it with input unread would reset it, and the client might
   * never see why.
   */
  private static final int LINGER_MILLIS = 1000;

  private final FrontLoop frontLoop;
  private final RespConfig.Limits limits;
  private final ClientListener listener;
  private ChannelHandlerContext context;
  private Session session;
  private String peerAddress;
  private String localAddress;
  /** Nothing more is to be sent. */
  private boolean ending;
  /** The client sends no more. */
  private boolean inputEnded;
  /** Nothing can be sent any more. */
  private boolean outputEnded;

  RespChannel(FrontLoop frontLoop, RespConfig.Limits limits, ClientListener listener) {
    this.listener = listener;
    this.frontLoop = frontLoop;
    this.limits = limits;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    this.context = context;
    Channel channel = context.channel();
    window(limits.outputBytesHigh());
    // Who ends his side may still read, and what came before the end of a connection is run. So neither the end of the input
    // nor a write that fails may close the channel by itself: there may be more to read.
    channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
    channel.config().setAutoClose(false);
    session = frontLoop.open(this);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    try {
      if (session != null) session.received(bytes);
    } finally {
      bytes.release();
    }
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (session != null && context.channel().isWritable()) session.sent();
    context.fireChannelWritabilityChanged();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (session != null) session.disconnected();
    context.fireChannelInactive();
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof ChannelInputShutdownEvent || event instanceof SslCloseCompletionEvent) {
      inputEnded = true;
      if (session != null && !outputEnded) session.inputEnded();
    } else if (event instanceof ChannelOutputShutdownEvent) {
      outputEnded = true;
      if (session != null && !ending && !inputEnded) session.unheard();
    }
    // The session hears of it, and runs what it has.
    if (inputEnded && outputEnded) context.close();
    context.fireUserEventTriggered(event);
  }

  /** A reset by the peer, mostly; anything else is a defect. This connection is over, the others are not concerned. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
    // A reply that could not be sent. What the client had sent before is still read.
    if (failure instanceof ClosedChannelException || failure instanceof ChannelOutputShutdownException) return;
    // What TLS has to say comes wrapped.
    Throwable cause = failure instanceof DecoderException && failure.getCause() != null ? failure.getCause() : failure;
    frontLoop.closeLog().closed(peerAddress(), reasonFor(cause), cause);
    context.close();
  }

  /** Neither Java nor Netty has a type for a reset. */
  private static CloseReason reasonFor(Throwable cause) {
    if (!(cause instanceof IOException)) return CloseReason.DEFECT;
    return SystemError.CONNECTION_RESET.isIn(cause.getMessage()) ? CloseReason.RESET : CloseReason.NETWORK;
  }

  @Override
  public ByteBuf buffer() { return buffer(0); }

  @Override
  public ByteBuf buffer(int expectedBytes) { return context.alloc().directBuffer(FIRST_BUFFER_BYTES + expectedBytes); }

  @Override
  public void send(ByteBuf bytes) { context.write(bytes, context.voidPromise()); }

  @Override
  public void flush() { context.flush(); }

  @Override
  public void reading(boolean on) {
    if (!inputEnded) context.channel().config().setAutoRead(on);
  }

  @Override
  public boolean takesStreams() { return true; }

  @Override
  public long unsentBytes() {
    ChannelOutboundBuffer unsent = context.channel().unsafe().outboundBuffer();
    return unsent == null ? 0 : unsent.totalPendingWriteBytes();
  }

  @Override
  public void window(int bytes) {
    context.channel().config().setWriteBufferWaterMark(new WriteBufferWaterMark(bytes / 2, bytes));
  }

  @Override
  public void closeAfterSending() {
    if (ending) return;
    ending = true;
    ChannelFuture sent = context.writeAndFlush(Unpooled.EMPTY_BUFFER);
    sent.addListener(done -> endOutput());
  }

  private void endOutput() {
    // TLS has a farewell of its own, which closing sends.
    if (!usesTls() && !inputEnded && context.channel() instanceof DuplexChannel channel && channel.isActive()) {
      channel.shutdownOutput();
      channel.config().setAutoRead(true);
      channel.eventLoop().schedule(() -> { context.close(); }, LINGER_MILLIS, TimeUnit.MILLISECONDS);
    } else {
      context.close();
    }
  }

  @Override
  public void close() { context.close(); }

  @Override
  public boolean isLocal() {
    if (unixSocket() != null) return true;
    return context.channel().remoteAddress() instanceof InetSocketAddress peer && peer.getAddress().isLoopbackAddress();
  }

  @Override
  public boolean isClusterClient() { return listener.audience() == ClientListener.Audience.CLUSTER_CLIENTS; }

  @Override
  public boolean isReplicaClient() { return listener.audience() == ClientListener.Audience.REPLICA_CLIENTS; }

  @Override
  public String unixSocket() { return listener.unixSocket(); }

  @Override
  public boolean usesTls() { return context.pipeline().get(SslHandler.class) != null; }

  @Override
  public String peerAddress() {
    if (peerAddress == null) peerAddress = text(context.channel().remoteAddress());
    return peerAddress;
  }

  @Override
  public String localAddress() {
    if (localAddress == null) localAddress = text(context.channel().localAddress());
    return localAddress;
  }

  private String text(SocketAddress address) {
    if (unixSocket() != null) return unixSocket() + ":0";
    if (!(address instanceof InetSocketAddress internet)) return "?:0";
    String host = internet.getAddress().getHostAddress();
    return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + internet.getPort();
  }
}
