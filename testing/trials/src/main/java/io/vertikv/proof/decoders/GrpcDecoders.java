package io.vertikv.proof.decoders;

import io.vertikv.proof.decoders.TestedDecoder.MemoryBound;
import io.vertikv.proof.decoders.TestedDecoder.Vocabulary;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tikv.grpc.BatchReader;
import io.vertikv.tikv.grpc.GrpcDeframer;
import io.vertikv.tikv.grpc.GzipParts;
import io.vertikv.tikv.grpc.MessageParts;
import io.vertikv.tikv.grpc.PortMemory;
import io.vertikv.tikv.grpc.StreamFailure;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Our part of gRPC: the frames of messages, and the readers of a batch that is too long to be held. HTTP/2 is Netty's. */
final class GrpcDecoders {
  private static final List<Class<? extends Exception>> ERRORS = List.of(StreamFailure.class, MalformedBytes.class);
  /** Deflate makes at most 1,032 bytes of one, and a request is copied once. The fixed part is for the 8,192 calls of a batch. */
  private static final MemoryBound MEMORY = new MemoryBound(4 << 20, 1032L * 2);
  private static final int REQUESTS = 1;
  private static final int IDS = 2;

  /** The calls are not made. The tests of TiKV's calls damage their requests. */
  private static final class NoCalls implements BatchReader.Calls {
    @Override
    public void request(int method, byte[] request) {}

    @Override
    public void refuse(int method, String reason) {}

    @Override
    public void id(long id) {}
  }

  private GrpcDecoders() {}

  static TestedDecoder frames() {
    return new TestedDecoder(random -> {
      if (random.nextInt(3) == 0)
        return new DecoderSample("gzip", BackupDecoders.gzip(batch(random)), packed -> frame(true, packed),
            GrpcDecoders::readFrames);
      ByteWriter stream = new ByteWriter();
      for (byte[] message : Draws.some(3, random, () -> batch(random)))
        stream.raw(random.nextBoolean() ? frame(false, message) : frame(true, BackupDecoders.gzip(message)));
      return new DecoderSample("stream", stream.toByteArray(), GrpcDecoders::readFrames);
    }, Vocabulary.of("\0 \1 \2 \0\0\0\0\0 \1\0\0\0\0 \0\2\0\0\1 \1\0\0\200\0 \37\213\10\0 \37\213\10\36 \377",
        LengthForm.BIG_ENDIAN, LengthForm.LITTLE_ENDIAN), ERRORS, MEMORY);
  }

  private static byte[] frame(boolean compressed, byte[] message) {
    return new ByteWriter().u8(compressed ? 1 : 0).u32(message.length).raw(message).toByteArray();
  }

  private static void readFrames(DecoderInput input) {
    inFullAccount(memory -> {
      GrpcDeframer deframer = new GrpcDeframer(memory, "gzip", _ -> {}, () -> new BatchReader(memory, new NoCalls()));
      try {
        for (byte[] piece : input.pieces())
          if (deframer.read(Buffer.buffer(piece)) != null) throw new AnnouncedMemory.Refused();
        if (deframer.isWithinMessage()) throw new MalformedBytes("the stream ends within a message");
      } finally {
        deframer.drop();
      }
    });
  }

  /** A node gives these readers only messages that are longer than any input here, so they are called without a frame. */
  static TestedDecoder batches() {
    return new TestedDecoder(random -> switch (random.nextInt(4)) {
      case 0 -> new DecoderSample("gzip", BackupDecoders.gzip(batch(random)), input -> readBatch(input, true));
      case 1 ->
        new DecoderSample("content of gzip", batch(random), BackupDecoders::gzip, input -> readBatch(input, true));
      default -> new DecoderSample("plain", batch(random), input -> readBatch(input, false));
    }, Vocabulary.of("\0 \12\0 \12\2\12\0 \12\201\200\200\20 \20\1 \22\0 \22\1\200 \31 \35 \13 \32\1 \200 \377",
        LengthForm.VARINT), ERRORS, MEMORY);
  }

  private static byte[] batch(RandomGenerator random) {
    ProtoWriter batch = new ProtoWriter();
    ByteWriter packedIds = new ByteWriter();
    for (int left = 1 + random.nextInt(4); left > 0; left--) {
      batch.message(REQUESTS, new ProtoWriter().bytes(1 + random.nextInt(30), Draws.bytes(20, random)));
      if (random.nextBoolean()) batch.item(IDS, random.nextInt(1000));
      else packedIds.varint(random.nextLong());
    }
    return batch.bytes(IDS, packedIds.toByteArray()).toByteArray();
  }

  private static void readBatch(DecoderInput input, boolean compressed) {
    inFullAccount(memory -> {
      BatchReader plain = new BatchReader(memory, new NoCalls());
      MessageParts parts = compressed ? new GzipParts(plain) : plain;
      try {
        for (byte[] piece : input.pieces())
          if (!parts.read(ByteBuffer.wrap(piece))) throw new AnnouncedMemory.Refused();
        parts.end();
      } finally {
        parts.drop();
      }
    });
  }

  /** A full account still admits small messages, and makes large ones wait. The reader must give back all that it has taken. */
  private static void inFullAccount(Consumer<PortMemory.Holding> read) {
    PortMemory account = new PortMemory(0);
    try {
      read.accept(account.new Holding());
    } catch (RuntimeException refusal) {
      requireEmpty(account, refusal);
      throw refusal;
    }
    requireEmpty(account, null);
  }

  private static void requireEmpty(PortMemory account, RuntimeException refusal) {
    if (account.bytes() != 0) throw new IllegalStateException(account.bytes() + " bytes stay in the account", refusal);
  }
}
