package io.vertikv.proof.decoders;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.vertikv.client.Reply;
import io.vertikv.proof.decoders.TestedDecoder.MemoryBound;
import io.vertikv.proof.decoders.TestedDecoder.Vocabulary;
import io.vertikv.proof.generate.TestCommand;
import io.vertikv.redis.command.Args;
import io.vertikv.redis.rdb.ByteSource;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.protocol.ProtocolError;
import io.vertikv.resp.protocol.RespDecoder;
import io.vertikv.resp.protocol.RespEncoder;
import io.vertikv.transfer.copy.CommandStream;
import io.vertikv.transfer.copy.RespInput;
import io.vertx.core.buffer.Buffer;
import java.io.EOFException;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The readers of RESP: of requests in a node, and of replies in the Java client and in the transfer. */
final class RespDecoders {
  private static final Vocabulary RESP = Vocabulary.of("\r\n \r \n * $ *1\r\n *-1\r\n $-1\r\n $0\r\n\r\n %1\r\n |1\r\n "
      + ">1\r\n ~1\r\n =3\r\ntxt\r\n !0\r\n\r\n -\r\n _\r\n ,inf\r\n ,1e #t\r\n ( : + - \" ' \\ \\x \\x4 \0 #TS:1\r\n "
      + "*1\r\n$5\r\nMULTI\r\n *1\r\n$4\r\nEXEC\r\n *1\r\n$6\r\nSELECT\r\n", LengthForm.DECIMAL);
  private static final List<String> COMMANDS = List.of("SET key value", "SELECT 1", "MULTI", "EXEC", "PING",
      "REPLCONF GETACK *", "HSET key a 1 b 2", "DEL a b c", "PEXPIREAT key 1700000000000", "PUBLISH channel text",
      "RESTORE key 0 payload ABSTTL", "EVAL return 0", "FLUSHALL ASYNC");
  private static final RespDecoder.Bounds BOUNDS = new RespDecoder.Bounds(512 << 20, 1 << 20, 64 << 10, 1 << 30,
      RespDecoder.UnauthenticatedLimits.DEFAULT);
  private static final int DEPTH_MAX = 4;

  private RespDecoders() {}

  static TestedDecoder requests() {
    return new TestedDecoder(random -> {
      boolean trusted = random.nextInt(4) > 0;
      TestCommand.Form form = random.nextBoolean() ? TestCommand.Form.ARRAY : TestCommand.Form.INLINE;
      return new DecoderSample(trusted ? "trusted" : "before AUTH", commands(form, random),
          input -> readRequests(input, trusted));
    }, RESP, List.of(ProtocolError.class), new MemoryBound(128 << 10, 256));
  }

  private static byte[] commands(TestCommand.Form form, RandomGenerator random) {
    return String.join("", Draws.some(5, random, () -> {
      List<String> words = new ArrayList<>(List.of(Draws.oneOf(COMMANDS, random).split(" ", -1)));
      if (random.nextInt(3) == 0) words.add(new String(Draws.bytes(40, random), ISO_8859_1));
      return TestCommand.of(words).as(form).encoded();
    })).getBytes(ISO_8859_1);
  }

  private static void readRequests(DecoderInput input, boolean trusted) {
    RespDecoder decoder = new RespDecoder(BOUNDS);
    decoder.trust(trusted);
    for (byte[] piece : input.pieces()) {
      decoder.append(Unpooled.wrappedBuffer(piece));
      decoder.decodeAhead(0);
      for (Args command = decoder.next(0); command != null; command = decoder.next(0))
        for (int i = 0; i < command.count(); i++)
          Objects.checkFromIndexSize(command.offset(i), command.length(i), command.buffer().length);
    }
  }

  static TestedDecoder clientReplies() {
    Function<Buffer, ?> reader = clientReader();
    return new TestedDecoder(random -> {
      int version = 2 + random.nextInt(2);
      return new DecoderSample("RESP" + version, replies(version, random),
          input -> Objects.requireNonNull(reader.apply(Buffer.buffer(input.bytes()))));
    }, RESP, List.of(IllegalArgumentException.class), new MemoryBound(128 << 10, 512));
  }

  /** The client's reader is not public, because all that is public there is a promise to applications. */
  @SuppressWarnings("unchecked")
  private static Function<Buffer, ?> clientReader() {
    try {
      Class<?> reader = Class.forName(Reply.class.getPackageName() + ".Resp");
      return MethodHandleProxies.asInterfaceInstance(Function.class,
          MethodHandles.privateLookupIn(reader, MethodHandles.lookup()).findStatic(reader, "readAll",
              MethodType.methodType(List.class, Buffer.class)));
    } catch (ReflectiveOperationException moved) {
      throw new IllegalStateException("the client has no Resp.readAll", moved);
    }
  }

  static TestedDecoder transferInput() {
    return new TestedDecoder(random -> random.nextBoolean()
        ? new DecoderSample("replies", replies(2, random), RespDecoders::readReplies)
        : new DecoderSample("commands of a master or an AOF", commands(TestCommand.Form.ARRAY, random),
            RespDecoders::readCommands),
        RESP, List.of(StreamCorruptedException.class, EOFException.class), new MemoryBound(512 << 10, 256));
  }

  private static void readReplies(DecoderInput input) throws IOException {
    RespInput in = new RespInput(input.source());
    while (in.source().peek() >= 0) in.reply();
  }

  private static void readCommands(DecoderInput input) throws IOException {
    ByteSource source = input.source();
    CommandStream commands = new CommandStream(source, 0);
    while (source.peek() >= 0) commands.next();
  }

  private static byte[] replies(int version, RandomGenerator random) {
    ByteBuf out = Unpooled.buffer();
    for (RespReply reply : Draws.some(3, random, () -> reply(0, random))) RespEncoder.write(reply, version, out);
    return ByteBufUtil.getBytes(out);
  }

  private static RespReply reply(int depth, RandomGenerator random) {
    Supplier<RespReply> item = () -> reply(depth + 1, random);
    return switch (random.nextInt(depth < DEPTH_MAX ? 14 : 9)) {
      case 0 -> RespReply.OK;
      case 1 -> RespReply.error(Draws.oneOf(List.of("ERR no", "MOVED 12 127.0.0.1:6379", "TRYAGAIN later"), random));
      case 2 -> RespReply.integer(random.nextLong() >> random.nextInt(Long.SIZE));
      case 3 -> RespReply.bulk(Draws.bytes(40, random));
      case 4 -> random.nextBoolean() ? RespReply.NIL : RespReply.NIL_ARRAY;
      case 5 -> RespReply.decimal(random.nextGaussian());
      case 6 -> new RespReply.Bool(random.nextBoolean());
      case 7 -> new RespReply.BigNumber("123456789012345678901234567890");
      case 8 -> RespReply.verbatim("text");
      case 9 -> RespReply.map(List.of(item.get(), item.get()));
      case 10 -> RespReply.set(Draws.some(3, random, item));
      case 11 -> new RespReply.Push(Draws.some(3, random, item));
      case 12 -> new RespReply.Attributed(List.of(RespReply.OK, item.get()), item.get());
      default -> RespReply.array(Draws.some(4, random, item));
    };
  }
}
