package io.vertikv.placement.tso;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.rpc.RequestKind;

/**
 * How stores ask for timestamps.
 *
 * <pre>
 * request  kind u8 = 3 (TIMESTAMPS) | version u8 = 2 | count u16, 1 to 32768
 * answer   version u8 = 2 | kind u8 | ...
 *   1 GIVEN      first u64 | count u16, 1 to 32768: the first and those that follow it, perhaps fewer than asked for
 *   2 ELSEWHERE  the leader's store u64, 0: not known
 *   3 NOT_NOW                               the leader, but it has none
 *   4 REFUSED    reason sized, UTF-8
 *   5 LEASED     as GIVEN | {@link LeaseNotice}: in its place while the record has retention leases
 * </pre>
 */
public final class TimestampWire {
  /** In one request: more than there are regions that have something to write at the same moment. */
  public static final int TIMESTAMPS_MAX = 4096;
  /** Only TiKV's clients ask for more than {@link #TIMESTAMPS_MAX}. */
  public static final int RUN_MAX = 32_768;
  private static final int VERSION = 2;
  private static final int GIVEN = 1;
  private static final int ELSEWHERE = 2;
  private static final int NOT_NOW = 3;
  private static final int REFUSED = 4;
  private static final int LEASED = 5;

  /** What the asked store says. */
  public sealed interface Answer {
    record Given(TimestampRun run, LeaseNotice leases) implements Answer {
      public Given(TimestampRun run) { this(run, LeaseNotice.NONE); }
    }

    record Elsewhere(long leaderStore) implements Answer {}

    record NotNow() implements Answer {}

    record Refused(String reason) implements Answer {}
  }

  private TimestampWire() {}

  public static byte[] request(int count) {
    return new ByteWriter(8).u8(RequestKind.TIMESTAMPS.code()).u8(VERSION).u16(count).toByteArray();
  }

  /** How many are asked for. */
  static int count(byte[] request) {
    ByteReader in = new ByteReader(request);
    if (in.u8() != RequestKind.TIMESTAMPS.code()) throw new MalformedBytes("not a request for timestamps");
    in.expectVersion(VERSION, "timestamp message");
    int count = checked(in.u16());
    in.expectEnd();
    return count;
  }

  static byte[] encode(Answer answer) {
    ByteWriter out = new ByteWriter(16).u8(VERSION);
    switch (answer) {
      case Answer.Given(TimestampRun run, LeaseNotice leases) -> {
        out.u8(leases.isNone() ? GIVEN : LEASED).u64(run.first()).u16(run.count());
        if (!leases.isNone()) leases.writeTo(out);
      }
      case Answer.Elsewhere elsewhere -> out.u8(ELSEWHERE).u64(elsewhere.leaderStore());
      case Answer.NotNow() -> out.u8(NOT_NOW);
      case Answer.Refused refused -> out.u8(REFUSED).text(refused.reason());
    }
    return out.toByteArray();
  }

  /** @throws MalformedBytes when it is none */
  public static Answer answer(byte[] bytes) {
    ByteReader in = new ByteReader(bytes);
    in.expectVersion(VERSION, "timestamp message");
    int kind = in.u8();
    Answer answer = switch (kind) {
      case GIVEN -> new Answer.Given(run(in));
      case LEASED -> new Answer.Given(run(in), LeaseNotice.readFrom(in));
      case ELSEWHERE -> new Answer.Elsewhere(in.u64());
      case NOT_NOW -> new Answer.NotNow();
      case REFUSED -> new Answer.Refused(in.text());
      default -> throw new MalformedBytes("timestamp answer of kind " + kind);
    };
    in.expectEnd();
    return answer;
  }

  private static TimestampRun run(ByteReader in) {
    long first = in.u64();
    int count = checked(in.u16());
    if (first <= 0 || first > Long.MAX_VALUE - count) throw new MalformedBytes("timestamps from " + first);
    return new TimestampRun(first, count);
  }

  private static int checked(int count) {
    if (count < 1 || count > RUN_MAX) throw new MalformedBytes(count + " timestamps");
    return count;
  }
}
