package io.vertikv.proof.decoders;

import io.vertikv.proof.decoders.TestedDecoder.MemoryBound;
import io.vertikv.proof.decoders.TestedDecoder.Vocabulary;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import java.util.List;
import java.util.random.RandomGenerator;

/** The reader of protobuf, with a message that has a field of each kind. The tests of TiKV's calls and TiDB's plans damage real messages. */
final class ProtobufDecoder {
  private static final int NUMBER = 1;
  private static final int TEXT = 2;
  private static final int REAL = 3;
  private static final int NUMBERS = 4;
  private static final int STRINGS = 5;
  private static final int CHILDREN = 20;
  /** The reader parses a nested message only on request, so the depth is the caller's. */
  private static final int DEPTH_MAX = 3;

  private ProtobufDecoder() {}

  static TestedDecoder messages() {
    return new TestedDecoder(
        random -> new DecoderSample("message", message(0, random).toByteArray(),
            input -> read(ProtoMessage.of(input.bytes()), 0)),
        Vocabulary.of("\0 \10\1 \22\0 \31 \35 \13 \14 \42\1\1 \242\1\0 \200 \377", LengthForm.VARINT),
        List.of(MalformedBytes.class), new MemoryBound(64 << 10, 512));
  }

  private static ProtoWriter message(int depth, RandomGenerator random) {
    ProtoWriter message = new ProtoWriter().number(NUMBER, random.nextLong() >>> random.nextInt(Long.SIZE))
        .bytes(TEXT, Draws.bytes(10, random)).real(REAL, random.nextDouble()).item(NUMBERS, random.nextInt(300))
        .bytes(NUMBERS, new ByteWriter().varint(1).varint(random.nextInt()).toByteArray())
        .byteStrings(STRINGS, Draws.some(2, random, () -> Draws.bytes(4, random)));
    for (int left = random.nextInt(DEPTH_MAX - depth); left > 0; left--)
      message.message(CHILDREN, message(depth + 1, random));
    return message;
  }

  private static List<Object> read(ProtoMessage message, int depth) {
    return List.of(message.number(NUMBER), message.text(TEXT), message.real(REAL), message.numbers(NUMBERS),
        message.byteStrings(STRINGS), message.lastField(), message.withFieldsBelow(NUMBERS),
        depth == DEPTH_MAX ? List.of() : message.messages(CHILDREN, child -> read(child, depth + 1)));
  }
}
