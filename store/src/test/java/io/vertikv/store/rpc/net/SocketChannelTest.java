package io.vertikv.store.rpc.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.DecoderException;
import io.vertikv.store.rpc.codec.FrameKind;
import io.vertikv.store.rpc.codec.HandshakeCodec;
import io.vertikv.store.rpc.link.LinkConnection;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The handler on a channel in memory. */
class SocketChannelTest implements LinkConnection.Events {
  private final List<String> ends = new ArrayList<>();
  private final SocketChannel connection = new SocketChannel("the test", _ -> this, (Boolean _) -> {});
  private final EmbeddedChannel channel = new EmbeddedChannel(connection);

  @Override
  public void received(ByteBuf bytes) {}

  @Override
  public void receivedAll() {}

  @Override
  public void closed(String reason) { ends.add(reason); }

  static Stream<Exception> failures() {
    return Stream.of(new IOException("reset"), new DecoderException(new IOException("reset")),
        new DecoderException("reset"), new IllegalStateException("reset"));
  }

  @ParameterizedTest
  @MethodSource("failures")
  void aFailureEndsTheConnectionWithItsReason(Exception failure) {
    channel.pipeline().fireExceptionCaught(failure);
    channel.runPendingTasks();
    assertFalse(channel.isOpen());
    assertEquals(List.of("reset"), ends);
    assertEquals(0, connection.unsentBytes());
  }

  @Test
  void aChannelThatCannotCloseOneDirectionIsClosedWholeAfterSending() {
    connection.write(Unpooled.wrappedBuffer(new byte[]{7}));
    connection.closeAfterSending();
    channel.runPendingTasks();
    assertEquals(7, channel.<ByteBuf>readOutbound().readByte());
    assertEquals(List.of("closed by this side"), ends);
  }

  @Test
  void aReasonIsTheFirstCauseAndShort() {
    assertEquals("the connection was closed",
        SocketDialer.reason(new IOException("wrapped", new ClosedChannelException())));
    assertEquals("java.io.EOFException", SocketDialer.reason(new EOFException()));
    assertEquals("x".repeat(100) + "…", SocketDialer.reason(new IOException("x".repeat(5_000))));
  }

  @Test
  void onlyAFailureThatPlainTextWouldMeetTooMeansThatNobodyIsThere() {
    for (Exception absent : List.of(new ConnectException(), new UnknownHostException(), new NoRouteToHostException()))
      assertTrue(SocketDialer.isAbsent(absent), absent::toString);
    assertFalse(SocketDialer.isAbsent(new SSLHandshakeException("refused")));
  }

  /** The other loop cannot serve a channel in memory, so the move never ends. */
  @Test
  void aSocketThatSendsMoreWhileItMovesIsClosedAndGetsNoOwner() {
    EventLoop other = new DefaultEventLoop();
    List<LinkConnection> owned = new ArrayList<>();
    SocketChannel accepted = new SocketChannel("the test", _ -> this,
        (int _) -> new SocketChannel.Destination(other, arrived -> {
          owned.add(arrived);
          return this;
        }));
    EmbeddedChannel socket = new EmbeddedChannel(accepted);
    ChannelHandlerContext context = socket.pipeline().context(accepted);
    socket.pipeline().addLast(SocketDialer.VERTX_HANDLER, new ChannelInboundHandlerAdapter());
    accepted.channelRead(context, greeting());
    socket.runPendingTasks();
    assertTrue(other.shutdownGracefully(0, 10, TimeUnit.SECONDS).awaitUninterruptibly(10, TimeUnit.SECONDS));
    accepted.channelRead(context, Unpooled.buffer().writeByte(1));
    accepted.channelInactive(context);
    assertFalse(socket.isOpen());
    assertEquals(List.of("moved to another loop"), ends);
    assertEquals(List.of(), owned);
  }

  @Test
  void aSocketWithoutAConnectionIsClosedWithoutWaitingForTheOtherSide() {
    EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    try {
      SocketChannel handler = new SocketChannel("the test", _ -> this, (Boolean _) -> {});
      NioSocketChannel socket = new NioSocketChannel();
      socket.pipeline().addLast(handler);
      assertTrue(loops.register(socket).awaitUninterruptibly(10, TimeUnit.SECONDS));
      socket.eventLoop().execute(handler::closeAfterSending);
      assertTrue(socket.closeFuture().awaitUninterruptibly(10, TimeUnit.SECONDS));
    } finally {
      assertTrue(loops.shutdownGracefully(0, 10, TimeUnit.SECONDS).awaitUninterruptibly(10, TimeUnit.SECONDS));
    }
  }

  private static ByteBuf greeting() {
    return Unpooled.buffer().writeInt(0).writeByte(FrameKind.HELLO.number()).writeZero(HandshakeCodec.HELLO_BYTES);
  }

  @Test
  void aSocketThatArrivesAtItsLoopWithoutAConnectionGetsNoOwner() throws InterruptedException {
    EventLoopGroup loops = new MultiThreadIoEventLoopGroup(2, NioIoHandler.newFactory());
    try {
      EventLoop accepting = loops.next();
      EventLoop other = loops.next();
      List<LinkConnection> owned = new ArrayList<>();
      SocketChannel accepted = new SocketChannel("the test", _ -> this,
          (int _) -> new SocketChannel.Destination(other, arrived -> {
            owned.add(arrived);
            return this;
          }));
      CountDownLatch registrations = new CountDownLatch(2);
      NioSocketChannel socket = new NioSocketChannel();
      socket.pipeline().addLast(new ChannelInboundHandlerAdapter() {
        @Override
        public void channelRegistered(ChannelHandlerContext context) { registrations.countDown(); }
      }, accepted).addLast(SocketDialer.VERTX_HANDLER, new ChannelInboundHandlerAdapter());
      assertTrue(accepting.register(socket).await(10, TimeUnit.SECONDS));

      socket.pipeline().fireChannelRead(greeting());

      assertTrue(registrations.await(10, TimeUnit.SECONDS));
      // The first loop may add its listener after the arrival, and the other loop then runs it.
      for (EventLoop each : List.of(accepting, other)) assertTrue(each.submit(() -> {}).await(10, TimeUnit.SECONDS));
      assertEquals(List.of("moved to another loop"), ends);
      assertEquals(List.of(), owned);
    } finally {
      assertTrue(loops.shutdownGracefully(0, 10, TimeUnit.SECONDS).await(10, TimeUnit.SECONDS));
    }
  }
}
