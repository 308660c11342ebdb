package io.vertikv.store.health;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestKind;

/**
 * The bytes of {@link RollbackCheck}'s messages. The decoders throw {@link MalformedBytes}.
 *
 * <pre>
 * request  kind u8 = GENERATION | version u8 = 1 | incarnation u64 | generation at its start u64 | present generation u64
 * answer   version u8 = 1 | incarnation u64 | generation u64: the highest that the sender of the request has announced
 * </pre>
 */
final class GenerationWire {
  private static final int VERSION = 1;

  private GenerationWire() {}

  record Announcement(long incarnation, long atStart, long present) {}

  static byte[] encode(Announcement said) {
    return new ByteWriter().u8(RequestKind.GENERATION.code()).u8(VERSION).u64(said.incarnation()).u64(said.atStart())
        .u64(said.present()).toByteArray();
  }

  static byte[] encode(Generations.Seen seen) {
    return new ByteWriter().u8(VERSION).u64(seen.incarnation()).u64(seen.generation()).toByteArray();
  }

  static Announcement announcement(byte[] request) {
    ByteReader in = body(request, 1);
    Announcement said = new Announcement(in.u64(), in.u64(), in.u64());
    in.expectEnd();
    return said;
  }

  static Generations.Seen seen(byte[] answer) {
    ByteReader in = body(answer, 0);
    Generations.Seen seen = new Generations.Seen(in.u64(), in.u64());
    in.expectEnd();
    return seen;
  }

  private static ByteReader body(byte[] message, int versionAt) {
    ByteReader in = new ByteReader(message);
    in.skip(versionAt);
    in.expectVersion(VERSION, "a message on generations");
    return in;
  }
}
