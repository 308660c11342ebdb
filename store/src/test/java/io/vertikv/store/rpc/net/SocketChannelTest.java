package io.vertikv.store.rpc.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.vertikv.store.rpc.link.LinkConnection;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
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
        new IllegalStateException("reset"));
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
}
