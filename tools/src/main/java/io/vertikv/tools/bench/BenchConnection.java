package io.vertikv.tools.bench;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/** The RESP connection of a {@link BenchClient}: greets the server, writes batches, and reports the replies. */
final class BenchConnection extends ChannelInboundHandlerAdapter {
  private final BenchClient client;
  private final byte[] greeting;
  private final RequestBatch batch;
  private final ReplyReader reader;
  private ChannelHandlerContext channel;
  private int greetingsLeft;

  /** @param greetingReplies so many replies must come to the greeting, each without error */
  BenchConnection(BenchClient client, byte[] greeting, int greetingReplies, RequestBatch batch, int repliesEach) {
    this.client = client;
    this.greeting = greeting;
    this.greetingsLeft = greetingReplies;
    this.batch = batch;
    this.reader = new ReplyReader(repliesEach);
  }

  /** A connection that sends nothing after its greeting. */
  static BenchConnection idle(RunEvents events, byte[] greeting, int greetingReplies) {
    return new BenchConnection(new BenchClient(events), greeting, greetingReplies, null, 1);
  }

  private void send(int requests) {
    batch.fill(requests);
    write(batch.bytes(), batch.length());
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    channel = context;
    write(greeting, greeting.length);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf in = (ByteBuf) message;
    LoopCounts tally = client.tally();
    long repliesBefore = reader.replies();
    long errorsBefore = reader.errors();
    try {
      byte[] bytes = tally == null ? new byte[in.readableBytes()] : tally.readBuffer();
      while (in.isReadable()) {
        int length = Math.min(in.readableBytes(), bytes.length);
        in.readBytes(bytes, 0, length);
        reader.read(bytes, length);
      }
    } finally {
      in.release();
    }
    long count = reader.replies() - repliesBefore;
    if (tally == null) greeted(count);
    else client.replied(count, reader.errors() - errorsBefore, reader.firstError());
  }

  private void greeted(long count) {
    if (reader.errors() > 0) {
      client.failed("the server refuses a connection: " + reader.firstError(), null);
      return;
    }
    // Once greeted, a server may go on about its own affairs.
    if (greetingsLeft <= 0) return;
    greetingsLeft -= (int) count;
    if (greetingsLeft > 0) return;
    reader.requestsBegin();
    client.ready(channel.channel().eventLoop(), this::send);
  }

  private void write(byte[] bytes, int length) {
    channel.writeAndFlush(channel.alloc().directBuffer(length).writeBytes(bytes, 0, length), channel.voidPromise());
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) { client.closed(reader.firstError()); }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    client.failed(String.valueOf(cause.getMessage()), cause);
    context.close();
  }
}
